package booksapi

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// BookEntry is an entry of the co-op's books.
	BookEntry struct {
		ID record.ID `json:"id"`
		// line (of a bank account or cash box), opening (its opening balance), payment, journal (between categories) or
		// import (all that one statement added)
		Kind   string `json:"kind"`
		Status string `json:"status"` // waiting, booked, discarded or reversed
		Day    string `json:"day"`    // its accounting day, as YYYY-MM-DD
		Amount string `json:"amount"` // positive for money that Account received
		Unit   string `json:"unit"`

		Account  *api.Who  `json:"account,omitempty"` // the bank account, cash box or fund
		Other    *api.Who  `json:"other,omitempty"`   // the counter-account
		PayoutTo *api.Who  `json:"payout_to,omitempty"`
		From     *Category `json:"from,omitempty"` // the category that a journal entry credits
		To       *Category `json:"to,omitempty"`   // the one that it debits
		EntryPurpose

		By          []api.Who `json:"by"`          // who signed it
		Final       bool      `json:"final"`       // whether the members have adopted its year's accounts
		Confirmable bool      `json:"confirmable"` // whether the user's signature would book it

		Import *StatementImport `json:"import,omitempty"` // set for the kind import
	}

	// EntryCorrection reverses a booked entry, or states what it should say instead.
	EntryCorrection struct {
		ID      record.ID `json:"id"`
		Entry   record.ID `json:"entry"`
		Status  string    `json:"status"` // waiting, asking (the debtor), objected, booked or discarded
		Amount  string    `json:"amount"` // the entry's, without its sign
		Unit    string    `json:"unit"`
		Reverse bool      `json:"reverse"`
		Before  EntrySide `json:"before"`
		After   EntrySide `json:"after"` // for a reversal, only the reason as its description
		By      []api.Who `json:"by"`    // who signed it
		Time    time.Time `json:"time"`

		Debtor *api.Who  `json:"debtor,omitempty"` // the person whom it debits
		Until  time.Time `json:"until,omitzero"`   // from when it is booked unless they have objected

		Confirmable bool `json:"confirmable"` // whether the user may give the second signature
		MayDiscard  bool `json:"may_discard"`
		MayAccept   bool `json:"may_accept"` // whether it waits for the user's consent

		Payout     bool `json:"payout,omitempty"`      // whether it books money that left the bank to the debtor
		NeedsThird bool `json:"needs_third,omitempty"` // whether a third signer answers, because the debtor cannot
	}

	// EntrySide is the part of an entry that a correction can change.
	EntrySide struct {
		Other    *api.Who `json:"other,omitempty"`
		PayoutTo *api.Who `json:"payout_to,omitempty"`
		EntryPurpose
	}

	// BookEntryResponse is an entry with its history.
	BookEntryResponse struct {
		BookEntry
		Corrections []EntryCorrection `json:"corrections"` // newest first
		MayCorrect  bool              `json:"may_correct"` // whether the user may start a correction
		MayDiscard  bool              `json:"may_discard"`
		MayReverse  bool              `json:"may_reverse"` // whether that correction can be a reversal
	}

	// BookEntriesRequest requests the entries between categories, or searches all entries.
	BookEntriesRequest struct {
		Search string `json:"search,omitempty"` // words in a description, a category or a receipt's name
		api.Page
	}

	// BookEntriesResponse lists entries.
	BookEntriesResponse struct {
		Entries     []BookEntry       `json:"entries"`     // newest first
		Corrections []EntryCorrection `json:"corrections"` // the open and the last 100 booked ones; only on page one
		MayEnter    bool              `json:"may_enter"`   // whether the user may give a first signature
		Next        string            `json:"next,omitempty"`
	}
)

func getBookEntry(pr *api.Presenter, q api.IDRequest) (out BookEntryResponse, err error) {
	id, err := accounts.FindEntry(pr.View, q.ID)
	if err != nil {
		return out, err
	}
	s := pr.State
	p, isPayment := s.Ledger.Payments.Get(id)
	if isPayment && (p.Asked || p.Status != ledger.StatusAccepted) {
		return out, reason.New("entry/none", q.ID)
	}
	out = BookEntryResponse{BookEntry: bookEntry(pr, id), Corrections: []EntryCorrection{}}
	for c := range s.Bank.CorrectionsOf(id) {
		out.Corrections = append(out.Corrections, presentEntryCorrection(pr, c))
		if len(out.Corrections) == api.DefaultPageSize {
			break
		}
	}
	if pr.Me.Holds(member.Treasurer) {
		out.MayDiscard = out.Status == string(bank.StatusWaiting)
		out.MayCorrect = out.Status == string(bank.StatusBooked) && !out.Final &&
			(out.Kind != "payment" || bank.Categorizable(s.People, s.Ledger, p))
		out.MayReverse = out.MayCorrect && (out.Kind != "payment" || bank.Reversible(s.People, s.Ledger, id))
	}
	return out, nil
}

// bookEntry describes an entry between categories, or a payment.
func bookEntry(pr *api.Presenter, id record.ID) BookEntry {
	s := pr.State
	if e, ok := s.Bank.Entries.Get(id); ok {
		return entryBetweenCategories(pr, e)
	}
	if x, ok := s.Bank.TargetImport(s.Ledger, id); ok {
		return importEntry(pr, x)
	}
	p, _ := s.Ledger.Payments.Get(id)
	booked, _ := s.Bank.Bookings.Get(id)
	out := BookEntry{
		ID: id, Kind: "payment", Status: string(bank.StatusBooked), Day: s.YearEnv().DateOf(p).Day.String(),
		Unit: p.Unit, By: signedBy(pr, p.By), Final: s.YearEnv().IsFinal(id),
	}
	account, other, amount := sidesOf(pr, p)
	purpose := bank.Purpose{Split: booked.Split, Document: booked.Document}
	if k := booked.Line; k.Day != 0 {
		out.Kind, amount = "line", k.Amount
		if k.N == 0 {
			out.Kind = "opening"
		}
	}
	if l, ok := s.Bank.LineOf(id); ok {
		other, purpose = l.Versions[0].Other, s.Bank.PurposeOf(l.Key)
		out.PayoutTo = payoutRecipient(pr, l.Versions[0].Payout)
		out.By = signedBy(pr, l.Versions[0].By, l.Versions[1].By)
	} else if booked.Cancelled() {
		out.Status = string(bank.StatusReversed)
	}
	out.Account, out.Other, out.Amount = new(pr.Who(account)), new(pr.Who(other)), pr.FormatAmount(amount, p.Unit)
	out.EntryPurpose = presentEntryPurpose(pr, purpose, p.Unit)
	return out
}

// sidesOf returns the co-op's account in a payment, the other one, and what the first received. The ledger has a
// bank account with the opposite sign.
func sidesOf(pr *api.Presenter, p ledger.Payment) (account, other record.ID, received int64) {
	switch s := pr.State; {
	case s.Bank.Accounts.Has(p.From):
		return p.From, p.To, p.Amount
	case s.Bank.Accounts.Has(p.To):
		return p.To, p.From, -p.Amount
	case s.Ledger.IsFund(s.People, p.From):
		return p.From, p.To, -p.Amount
	}
	return p.To, p.From, p.Amount
}

func entryBetweenCategories(pr *api.Presenter, e bank.Entry) BookEntry {
	var fund *api.Who
	if id := pr.State.Bank.FundOf(e.ID); id != (record.ID{}) {
		fund = new(pr.Who(id))
	}
	return BookEntry{
		ID: e.ID, Kind: "journal", Status: string(e.Status), Day: e.Day.String(),
		Amount: pr.FormatAmount(e.Amount, e.Unit),
		Unit:   e.Unit, From: new(presentCategory(pr, e.Credit)), To: new(presentCategory(pr, e.Debit)), Account: fund,
		EntryPurpose: EntryPurpose{Attached: PresentAttached(pr, e.Document)}, By: signedBy(pr, e.By, e.Second),
		Final:       e.Counts != 0 && e.Counts <= pr.State.Years.FinalThrough(),
		Confirmable: banking.MayConfirmEntry(pr.View, e),
	}
}

// signedBy names the signers that are not zero.
func signedBy(pr *api.Presenter, ids ...record.ID) []api.Who {
	all := []api.Who{}
	for _, id := range ids {
		if id != (record.ID{}) {
			all = append(all, pr.Who(id))
		}
	}
	return all
}

func presentEntryCorrection(pr *api.Presenter, c bank.Correction) EntryCorrection {
	sum, to := accounts.CorrectedAmount(pr.State, c), c.Change
	out := EntryCorrection{
		ID: c.ID, Entry: to.Target, Status: string(c.Status), Amount: pr.FormatAmount(sum.N, sum.Unit), Unit: sum.Unit,
		Reverse: to.Reverse, By: signedBy(pr, c.By, c.Second), Time: time.UnixMilli(pr.SortableTime(c.Time)).UTC(),
		Before: EntrySide{pr.OptionalWho(c.WasOther), nil, presentEntryPurpose(pr, c.Was, sum.Unit)},
		After: EntrySide{
			pr.OptionalWho(to.Other), payoutRecipient(pr, to.Payout), presentEntryPurpose(pr, to.Purpose, sum.Unit),
		},
		Debtor: pr.OptionalWho(c.Debtor), Confirmable: banking.MayConfirmCorrection(pr.View, c),
		MayDiscard: c.Open() && pr.Me.Holds(member.Treasurer),
		MayAccept:  c.Open() && c.Status != bank.StatusWaiting && c.MayAnswer(pr.State.People, pr.Me.ID),
		Payout:     c.IsPayout(), NeedsThird: c.Open() && c.NeedsThird(pr.State.People),
	}
	if c.Status == bank.StatusAsking && !out.NeedsThird {
		out.Until = time.UnixMilli(pr.SortableTime(c.AskedAt)).UTC().AddDate(0, 0, bank.ObjectionDays)
	}
	return out
}

func listBookEntries(pr *api.Presenter, q BookEntriesRequest) (out BookEntriesResponse, err error) {
	page, err := api.NewPager(q.Page, api.RankedID.Compare, api.ParseRankedID)
	if err != nil {
		return out, err
	}
	out = BookEntriesResponse{Corrections: []EntryCorrection{}, MayEnter: pr.Me.Holds(member.Treasurer)}
	if words := strings.Fields(text.Fold(q.Search)); len(words) > 0 {
		searchBookEntries(pr, words, page)
	} else {
		api.OfferRanked(page, entriesByDay(pr), func(record.ID) bool { return true })
		if q.After == "" {
			out.Corrections = recentCorrections(pr)
		}
	}
	out.Entries, out.Next = api.ConvertRanked(page, func(id record.ID) BookEntry { return bookEntry(pr, id) })
	return out, nil
}

// recentCorrections returns the open corrections and the latest booked ones, through which reversed entries can
// still be found.
func recentCorrections(pr *api.Presenter) []EntryCorrection {
	all := pr.State.Bank.Corrections
	latest := view.Derive(pr.View, "latest corrections", all.Identity(), func() (booked []bank.Correction) {
		for _, c := range all.All() {
			if c.Status == bank.StatusBooked {
				booked = append(booked, c)
			}
		}
		slices.SortStableFunc(booked, func(a, b bank.Correction) int { return cmp.Compare(b.Time, a.Time) })
		return slices.Clone(booked[:min(len(booked), api.DefaultPageSize)])
	})
	return api.ConvertAll(append(slices.Collect(pr.State.Bank.OpenCorrections()), latest...),
		func(c bank.Correction) EntryCorrection { return presentEntryCorrection(pr, c) })
}

// entriesByDay returns the entries between categories that were not discarded, newest first.
func entriesByDay(pr *api.Presenter) []api.RankedID {
	all := pr.State.Bank.Entries
	return view.Derive(pr.View, "entries by day", all.Identity(), func() (rows []api.RankedID) {
		for id, e := range all.All() {
			if e.Status != bank.StatusDiscarded {
				rows = append(rows, api.RankedID{Rank: int64(e.Day), ID: id})
			}
		}
		slices.SortFunc(rows, api.RankedID.Compare)
		return rows
	})
}
