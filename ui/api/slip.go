package api

import (
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/node/report"
	"coop/node/service/books"
	"coop/node/service/payments"
	"coop/node/view"
)

var slipCommands = []CommandSpec{
	declareCommand[payments.EnterSlips]("enter-slips", "enter payments from paper slips, each with its day"),
	declareCommand[payments.AcceptSlips]("accept-slips", "accept several payments and requests, also for others"),
}

// The endpoints for paper slips.
var (
	SlipsPreviewRoute = query(previewSlips, Route[payments.EnterSlips, SlipsResponse]{
		Path: "slips/preview", Acts: true,
		Does: "show what entering paper slips would do",
	})
	WaitingSlipsRoute = query(listWaitingSlips, Route[Nothing, PaymentsResponse]{
		Path: "slips/waiting", Screen: screenPayments,
		Does: "list the payments and requests that the user can accept, also for others, oldest first",
	})
)

type (
	// SlipsResponse says what entering some slips would do.
	SlipsResponse struct {
		Slips    []SlipRow    `json:"slips"`
		New      int          `json:"new"`    // how many are not skipped
		Totals   []Amount     `json:"totals"` // of those, for each unit that they use
		Warnings []*Localized `json:"warnings,omitempty"`
	}

	// SlipRow is one row of a sheet of slips.
	SlipRow struct {
		Row    int    `json:"row"`
		Day    string `json:"day"`
		From   Who    `json:"from"`
		To     Who    `json:"to"`
		Amount string `json:"amount"`
		Unit   string `json:"unit"`
		Note   string `json:"note,omitempty"`

		// paid, sent (the payee must accept), requested (the payer must), needs-signer (someone else must, for a payer
		// without a device) or skipped
		Outcome string     `json:"outcome"`
		Says    *Localized `json:"says"`              // the outcome in words
		Earlier *record.ID `json:"earlier,omitempty"` // the equal payment because of which it is skipped
	}
)

func previewSlips(pr *Presenter, cmd payments.EnterSlips) (SlipsResponse, error) {
	plan, err := cmd.Plan(pr.View)
	if err != nil {
		return SlipsResponse{}, err
	}
	out, totals := SlipsResponse{Totals: []Amount{}}, map[string]int64{}
	for _, s := range plan.Slips {
		outcome, says := slipOutcome(pr, s)
		out.Slips = append(out.Slips, SlipRow{
			Row: s.Row, Day: bank.Day(s.Day).String(), From: pr.who(s.From), To: slipPayee(pr, s), Unit: s.Unit,
			Note: s.Note, Amount: pr.amount(s.Amount, s.Unit), Outcome: outcome, Says: pr.localize(says),
			Earlier: idOf(s.Earlier),
		})
		if s.Earlier == (record.ID{}) {
			out.New, totals[s.Unit] = out.New+1, totals[s.Unit]+s.Amount
		}
	}
	for _, u := range pr.State.People.Units {
		if n := totals[u.Code]; n > 0 {
			out.Totals = append(out.Totals, Amount{Amount: pr.amount(n, u.Code), Unit: u.Code})
		}
	}
	out.Warnings = appendEach(nil, plan.Warnings, pr.localize)
	return out, nil
}

func slipOutcome(pr *Presenter, s payments.PlannedSlip) (string, *reason.Reason) {
	refunded, _ := pr.State.Ledger.Returned.Get(s.Earlier)
	switch earlier, _ := pr.State.Ledger.Payments.Get(s.Earlier); {
	case s.Corrects:
		return "skipped", reason.New("slip/other-amount")
	case earlier.Asked && earlier.Status == ledger.StatusPending:
		return "skipped", reason.New("slip/requested")
	case earlier.Status == ledger.StatusDeclined || earlier.Status == ledger.StatusCancelled:
		return "skipped", reason.New("slip/undone")
	case earlier.Amount > 0 && refunded == earlier.Amount:
		return "skipped", reason.New("slip/refunded")
	case s.Earlier != record.ID{}:
		return "skipped", reason.New("slip/earlier")
	case s.Awaits == record.ID{}:
		return "paid", reason.New("slip/paid")
	case s.Awaits == s.To:
		return "sent", reason.New("slip/awaits", s.To)
	case pr.State.People.WithoutDevice(s.From):
		return "needs-signer", reason.New("slip/needs-signer", s.From)
	}
	return "requested", reason.New("slip/awaits", s.From)
}

func listWaitingSlips(pr *Presenter, _ Nothing) (PaymentsResponse, error) {
	return PaymentsResponse{Payments: convertAll(payments.WaitingSlips(pr.View), pr.payment)}, nil
}

// statedDay returns the day that a payment, an imported balance or a correction states, or "".
func statedDay(pr *Presenter, p ledger.Payment) string {
	day := pr.State.Ledger.StatedDay(p)
	if label, _ := pr.State.Ledger.Labels.Get(p.ID); label == period.LabelOpening || label == period.LabelAdjustment {
		day = pr.State.Ledger.DayOf(p.ID)
	}
	if day != 0 {
		return bank.Day(day).String()
	}
	return ""
}

// acceptedLater returns [Payment.Counts].
func acceptedLater(pr *Presenter, p ledger.Payment) string {
	if p.Asked || p.Status != ledger.StatusAccepted || statedDay(pr, p) != "" || pr.State.Ledger.Labels.Has(p.ID) ||
		!pr.State.People.Has(member.FinancialYears) {
		return ""
	}
	if day := pr.State.YearEnv().DateOf(p).Day; int64(day) > ledger.DayAt(p.Time) {
		return day.String()
	}
	return ""
}

// payerAbsence returns [Payment.PayerAbsent] for a request.
func payerAbsence(pr *Presenter, p ledger.Payment) string {
	switch payer, _ := pr.State.People.Members.Get(p.From); {
	case pr.State.Ledger.StatedDay(p) == 0 && !(payer.Gone() && pr.State.Ledger.IsFund(pr.State.People, p.To)):
	case p.Status == ledger.StatusPending && payer.WithoutDevice():
		return "no-device"
	case p.Status == ledger.StatusDeclined && payer.Gone() && books.CorrectionOf(pr.View, p) == record.ID{}:
		return "gone"
	}
	return ""
}

// listedAt returns [Payment.Date] in Unix milliseconds.
func listedAt(pr *Presenter, p ledger.Payment) int64 {
	if day := statedDay(pr, p); day != "" {
		return Payment{Day: day}.Date().UnixMilli()
	}
	return p.Time
}

// Date returns the local time to show for p: noon of the day that it states, or else its time.
func (p Payment) Date() time.Time { return Movement{Day: p.Day, Time: p.Time}.Date() }

// CountsOn returns [Payment.Counts] as a local time.
func (p Payment) CountsOn() time.Time { return Movement{Day: p.Counts}.Date() }

func doubtEntered(v *view.View, cmd payments.EnterSlips) []*reason.Reason {
	plan, _ := cmd.Plan(v)
	all := plan.Warnings
	for _, slip := range plan.Slips {
		if slip.Awaits == slip.From && v.State.People.WithoutDevice(slip.From) {
			all = append(all, reason.New("import/row", slip.Row, reason.New("slip/needs-signer", slip.From)))
		}
	}
	return all
}

func doubtAccepted(v *view.View, list ...string) (all []*reason.Reason) {
	for _, typed := range list {
		p, _ := view.FindPayment(v.State, typed)
		if doubt := payments.SlipDoubt(v, p); doubt != nil {
			all = append(all, doubt)
		}
	}
	return all
}

// unacceptedSlips says how many slips of a range of days still wait for an answer. It returns nil if none does.
func unacceptedSlips(pr *Presenter, unit string, days report.Days) *Localized {
	first, last := formatReportDays(days)
	waiting := 0
	for k := range pr.State.Ledger.PendingOf.All() {
		p, _ := pr.State.Ledger.Payments.Get(k.ID)
		day := statedDay(pr, p)
		if k.Member == p.Answerer() && p.Unit == unit && day != "" && day >= first && (last == "" || day <= last) {
			waiting++
		}
	}
	if waiting == 0 {
		return nil
	}
	return pr.localize(reason.New("slip/left-out", waiting))
}

// warnOfDays adds the result of [Server.doubtsBefore], or else any doubt about the day of a command's payment.
func warnOfDays(pr *Presenter, doubts []*reason.Reason, out *CommandResult) {
	if p := out.Payment; doubts == nil && p != nil && p.Day != "" {
		if doubt := payments.DayWarning(pr.View, bank.DayOf(p.Date())); doubt != nil {
			doubts = append(doubts, doubt)
		}
	}
	out.Warnings = appendEach(out.Warnings, doubts, pr.localize)
}
