package booksapi

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/year"
	"coop/node/report"
	"coop/node/service/accounts"
	"coop/node/service/years"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/internal/ical"
)

type (
	// FinancialYear is a year of the co-op's accounts. An entry belongs to it by its accounting day.
	FinancialYear struct {
		ID         record.ID       `json:"id"`
		Name       string          `json:"name"`               // such as 2026 or 2026/27
		First      string          `json:"first"`              // its first day, such as 2026-01-01
		Last       string          `json:"last"`               // its last day
		Status     string          `json:"status"`             // open, audited or final
		Ended      bool            `json:"ended"`              // whether its last day has passed
		Signatures []YearSignature `json:"signatures"`         // those that stand
		Decision   *api.Decision   `json:"decision,omitempty"` // the proposal that made it final
	}

	// YearSignature is an auditor's approval of a year's accounts.
	YearSignature struct {
		Auditor     api.Who        `json:"auditor"`
		Record      record.ID      `json:"record"`
		Time        time.Time      `json:"time"`
		Note        string         `json:"note,omitempty"`         // after a withdrawal, its reason
		Waits       *api.Localized `json:"waits,omitempty"`        // what its confirmation is waiting for
		CancelledBy *record.ID     `json:"cancelled_by,omitempty"` // the record that changed the figures or withdrew it
		Withdrawn   bool           `json:"withdrawn,omitempty"`    // whether the auditor took it back

		Lacks *[]string `json:"lacks,omitempty"` // the kinds of what was still to do when they signed
		// how many of the year's entries they had signed themselves
		OwnEntries int               `json:"own_entries,omitempty"`
		Remarks    *[]*api.Localized `json:"remarks,omitempty"` // says both in words
	}

	// YearsResponse lists the current financial year and the earlier ones that have entries, latest first.
	YearsResponse struct {
		Years []FinancialYear `json:"years"`
	}

	// YearRequest requests a financial year.
	YearRequest struct {
		// its name or ID; default: the latest that has ended and is not final, or else the current one
		Year string `json:"year,omitempty"`
	}

	// YearResponse is a financial year as an auditor sees it.
	YearResponse struct {
		FinancialYear
		Missing     []YearGap       `json:"missing"`
		Totals      []YearTotals    `json:"totals"`             // for each unit that is in use
		Digest      record.ID       `json:"digest"`             // the hash of the figures, which auditors sign
		Needs       int64           `json:"needs"`              // how many signatures the audit needs
		Cancelled   []YearSignature `json:"cancelled"`          // of auditors who have not signed again
		Proposal    *api.Decision   `json:"proposal,omitempty"` // an open proposal to adopt these figures
		MaySign     bool            `json:"may_sign"`           // whether the user can sign, and has not done so
		MayWithdraw bool            `json:"may_withdraw"`       // whether the user can take back a signature
		MayAdopt    bool            `json:"may_adopt"`          // whether the user can propose to adopt it

		// what the totals leave out, because it waits for a signature
		Waiting []Waiting `json:"waiting,omitempty"`

		Duplicates []YearGap `json:"duplicates,omitempty"` // what may count twice
		Uncleared  []YearGap `json:"uncleared,omitempty"`  // where the bank may show another balance on the last day
	}

	// YearGap is something that a year's accounts still lack.
	YearGap struct {
		// reconcile, unsigned, suspense, transfer, category, entry, claim, cost, declined, order, owed, period,
		// pending or duplicate
		Kind  string         `json:"kind"`
		What  *api.Localized `json:"what"`
		ID    *record.ID     `json:"id,omitempty"`    // the account, entry, claim, invoice, order or period
		About *api.Item      `json:"about,omitempty"` // describes that
		Unit  string         `json:"unit,omitempty"`  // for the kind category
	}

	// YearTotals holds the totals of a year's report in one unit.
	YearTotals struct {
		Unit        string `json:"unit"`
		Income      string `json:"income"`
		Spending    string `json:"spending"`
		Surplus     string `json:"surplus"`
		Late        string `json:"late"` // the part of the surplus that belongs to earlier, final years
		Assets      string `json:"assets"`
		Liabilities string `json:"liabilities"`
		Equity      string `json:"equity"`
	}

	// ProposedAccounts describes the accounts that a proposal adopts.
	ProposedAccounts struct {
		Year    string            `json:"year"`
		Warning *api.Localized    `json:"warning,omitempty"` // why they cannot or should not be adopted as proposed
		Remarks *[]*api.Localized `json:"remarks,omitempty"` // those of its signatures
	}
)

func presentFinancialYear(pr *api.Presenter, y year.Year) FinancialYear {
	adoption, _ := pr.State.Years.AdoptionOf(y)
	return FinancialYear{
		ID: years.YearID(pr.State, y), Name: y.Name(), First: y.FirstDay().String(), Last: y.LastDay().String(),
		Status: string(pr.State.YearEnv().Status(y)), Ended: years.CheckYearOver(pr.View, y) == nil,
		Signatures: standingSignatures(pr, y), Decision: pr.Decision(adoption.Decision),
	}
}

// lackNames words the kinds of gaps.
var lackNames = map[string]*reason.Reason{
	years.GapReconcile: reason.New("lack/reconcile"), years.GapUnsigned: reason.New("lack/unsigned"),
	years.GapSuspense: reason.New("lack/suspense"), years.GapTransfer: reason.New("lack/transfer"),
	years.GapPay:      reason.New("lack/pay"),
	years.GapCategory: reason.New("lack/category"), years.GapEntry: reason.New("lack/entry"),
	years.GapUnbilled: reason.New("lack/unbilled"),
	years.GapClaim:    reason.New("lack/claim"), years.GapCost: reason.New("lack/cost"),
	years.GapOrder: reason.New("lack/order"), years.GapPeriod: reason.New("lack/period"),
	years.GapPending: reason.New("lack/pending"), years.GapOwed: reason.New("lack/owed"),
}

// standingSignatures returns the signatures of a year that stand, with their reservations.
func standingSignatures(pr *api.Presenter, y year.Year) []YearSignature {
	all := yearSignatures(pr, pr.State.Years.SignaturesOf(y))
	for i := range all {
		s := &all[i]
		var remarks []*api.Localized
		lacks := pr.State.YearEnv().Lacks(y, s.Auditor.ID)
		for _, kind := range lacks {
			if name := lackNames[kind]; name != nil {
				remarks = append(remarks, pr.Localize(reason.New("year/signed-despite", s.Auditor.ID, name)))
			}
		}
		if slices.ContainsFunc(lacks, func(kind string) bool { return lackNames[kind] == nil }) {
			name := reason.New("lack/other")
			remarks = append(remarks, pr.Localize(reason.New("year/signed-despite", s.Auditor.ID, name)))
		}
		if s.OwnEntries = years.OwnEntries(pr.View, y, s.Auditor.ID); s.OwnEntries > 0 {
			remarks = append(remarks, pr.Localize(reason.New("year/own-entries", s.Auditor.ID, s.OwnEntries)))
		}
		s.Lacks, s.Remarks = api.OptionalList(lacks), api.OptionalList(remarks)
	}
	return all
}

func yearSignatures(pr *api.Presenter, signatures []year.Signature) []YearSignature {
	all := []YearSignature{}
	for _, s := range signatures {
		all = append(all, YearSignature{
			Auditor: pr.Who(s.Auditor), Record: s.Record, Time: time.UnixMilli(s.Time).UTC(), Note: s.Note,
			Waits: pr.PendingReason(s.Record), CancelledBy: api.OptionalID(s.CancelledBy), Withdrawn: s.Withdrawn,
		})
	}
	return all
}

// ListYears returns the financial years up to today. It is the handler of [YearsRoute].
func ListYears(pr *api.Presenter, _ api.Nothing) (out YearsResponse, err error) {
	out.Years = api.AppendEach(out.Years, pr.State.YearEnv().UpTo(pr.Today()), func(y year.Year) FinancialYear {
		return presentFinancialYear(pr, y)
	})
	return out, nil
}

func getYear(pr *api.Presenter, q YearRequest) (out YearResponse, err error) {
	y := years.YearToClose(pr.View)
	if q.Year != "" {
		y, err = years.FindYear(pr.View, q.Year)
	}
	if err != nil {
		return out, err
	}
	e, signed := pr.State.YearEnv(), pr.State.Years.HasSigned(pr.Me.ID, y)
	out = YearResponse{
		FinancialYear: presentFinancialYear(pr, y), Missing: []YearGap{}, Totals: yearTotals(pr, y),
		Digest:    e.Digest(y),
		Needs:     pr.State.People.Bylaws.Number(member.Auditors),
		Cancelled: yearSignatures(pr, pr.State.Years.CancelledOf(y)),
		Proposal:  pr.Decision(years.AdoptionProposal(pr.View, y)), MaySign: !signed &&
			years.MaySignYear(pr.View, y) == nil,
		MayWithdraw: signed && e.Status(y) != year.Final,
	}
	out.MayAdopt = pr.Me.Full() && years.MayAdoptYear(pr.View, y) && out.Proposal == nil
	gap := func(g years.Gap) YearGap {
		return YearGap{g.Kind, pr.Localize(g.What), api.OptionalID(g.About), pr.Item(g.About), g.Unit}
	}
	for _, unit := range view.Units(pr.State) {
		out.Waiting = append(out.Waiting, listWaiting(pr, unit, forProvisional(y.FirstDay(), y.LastDay()))...)
	}
	out.Missing = api.AppendEach(out.Missing, years.YearGaps(pr.View, y), gap)
	out.Duplicates = api.AppendEach(nil, years.YearDuplicates(pr.View, y), gap)
	out.Uncleared = api.AppendEach(nil, years.YearUncleared(pr.View, y), gap)
	return out, nil
}

func yearTotals(pr *api.Presenter, y year.Year) []YearTotals {
	all := []YearTotals{}
	for _, unit := range view.Units(pr.State) {
		r := report.BooksOf(&pr.State.Acts, unit).Annual(y)
		amount := func(f report.Figure) string { return pr.FormatAmount(f.Amount, unit) }
		if len(r.Assets.Parts)+len(r.Liabilities.Parts)+len(r.Income.Parts)+len(r.Spending.Parts) > 0 {
			all = append(all, YearTotals{
				Unit: unit, Income: amount(r.Income), Spending: amount(r.Spending), Surplus: amount(r.Surplus),
				Late: amount(r.Late), Assets: amount(r.Assets), Liabilities: amount(r.Liabilities),
				Equity: amount(r.Equity),
			})
		}
	}
	return all
}

// ProposedAccountsOf returns what voters should know about an effect that adopts accounts, or nil for any other.
func ProposedAccountsOf(pr *api.Presenter, effect proposal.Effect) *ProposedAccounts {
	if effect.Kind != proposal.EffectAccounts {
		return nil
	}
	b, e := proposal.BodyOf[year.AdoptBody](effect), pr.State.YearEnv()
	out := &ProposedAccounts{Year: b.Year().Name()}
	var remarks []*api.Localized
	for _, s := range standingSignatures(pr, b.Year()) {
		if s.Remarks != nil {
			remarks = append(remarks, *s.Remarks...)
		}
	}
	out.Remarks = api.OptionalList(remarks)
	err := cmp.Or(years.CheckYearOver(pr.View, b.Year()), e.MayAdopt(b))
	if err != nil && e.Status(b.Year()) != year.Final {
		out.Warning = pr.Localize(reason.Of(err))
	}
	return out
}

// writeYearEvents writes the deadlines for the user's objections to corrections. Those who keep or audit the accounts
// also get the last day of the financial year, on which stock and cash are counted.
func writeYearEvents(w *ical.Writer, pr *api.Presenter) {
	for c := range pr.State.Bank.OpenCorrections() {
		if c.Status == bank.StatusAsking && c.Debtor == pr.Me.ID {
			summary := pr.Label(reason.New("task/answer-correction", accounts.CorrectedAmount(pr.State, c)))
			w.Event("objection", c.ID, "DTSTART:"+presentEntryCorrection(pr, c).Until.Format(ical.TimeFormat), summary)
		}
	}
	keepsBooks := pr.Me.Holds(member.Treasurer) || pr.Me.Holds(member.Auditor)
	if keepsBooks && pr.State.Bank.Accounts.Len() > 0 {
		y := pr.State.YearEnv().Of(pr.Today())
		day := "DTSTART;VALUE=DATE:" + strings.ReplaceAll(y.LastDay().String(), "-", "")
		w.Event("year", years.YearID(pr.State, y), day, pr.Label(reason.New("year/last-day", y.Name())))
	}
}
