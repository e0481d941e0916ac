package api

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/node/service/books"
	"coop/node/service/payments"
)

type (
	// BillsResponse is a page of bills, without their lines.
	BillsResponse struct {
		Bills []Bill `json:"bills"`
		Next  string `json:"next,omitempty"`
	}

	// Bill is a set of payment requests.
	Bill struct {
		ID     record.ID  `json:"id,omitzero"` // absent from a preview
		By     Who        `json:"by"`
		To     Who        `json:"to"`
		Note   string     `json:"note"`
		Unit   string     `json:"unit"`
		Total  string     `json:"total"`
		Paid   string     `json:"paid"`
		People int        `json:"people"`
		Unpaid int        `json:"unpaid"` // how many requests are still unanswered
		Time   time.Time  `json:"time"`
		Lines  []BillLine `json:"lines,omitempty"`

		Day      string    `json:"day,omitempty"` // on which its payments count, as YYYY-MM-DD, if it states one
		Category *Category `json:"category,omitempty"`

		Warnings []*Localized `json:"warnings,omitempty"` // in a preview, the doubts about the file and the day
	}

	// BillLine is one person's part of a bill.
	BillLine struct {
		Request record.ID `json:"request,omitzero"` // the payment request; absent from a preview
		Who     Who       `json:"who"`
		Amount  string    `json:"amount"`
		Note    string    `json:"note,omitempty"` // if it differs from the bill's
		Status  string    `json:"status"`         // pending, accepted (paid), declined or cancelled
	}

	// JournalEntriesResponse is a page of journal entries.
	JournalEntriesResponse struct {
		Entries []JournalEntry `json:"entries"`
		Next    string         `json:"next,omitempty"`
	}

	// JournalEntry is a set of payments that are made together or not at all.
	JournalEntry struct {
		ID        record.ID       `json:"id,omitzero"` // absent from a preview
		By        Who             `json:"by"`
		Note      string          `json:"note"`
		For       *record.ID      `json:"for,omitempty"` // the listing or proposal that it is for
		Time      time.Time       `json:"time"`
		Status    string          `json:"status"`  // open, paid, declined or cancelled
		Committed bool            `json:"minuted"` // whether its status is committed
		Legs      []JournalLeg    `json:"legs"`
		Changes   []JournalChange `json:"changes"`
		Accepted  []Who           `json:"accepted"`
		EndedBy   *Who            `json:"ended_by,omitempty"` // who declined or cancelled it
		Answer    string          `json:"answer,omitempty"`   // their note

		Warnings []*Localized `json:"warnings,omitempty"` // in a preview, what was guessed about the file

		// The remaining fields are set only while it is open.
		Awaited      []Who `json:"awaited,omitempty"`       // the payers who have not accepted it
		LacksSigners bool  `json:"lacks_signers,omitempty"` // whether two people must still accept for the co-op
		MayAccept    bool  `json:"may_accept,omitempty"`
		MayDecline   bool  `json:"may_decline,omitempty"`
	}

	// JournalLeg is one payment of a journal entry.
	JournalLeg struct {
		From    Who        `json:"from"`
		To      Who        `json:"to"`
		Amount  string     `json:"amount"`
		Unit    string     `json:"unit"`
		Fees    string     `json:"fees,omitempty"`    // the trade levies that its payer adds
		Payment *record.ID `json:"payment,omitempty"` // once it is made
	}

	// JournalChange is the net effect of a journal entry on one account, including fees.
	JournalChange struct {
		Who    Who    `json:"who"`
		Change string `json:"change"`
		Unit   string `json:"unit"`
	}
)

func listBills(pr *Presenter, q Page) (BillsResponse, error) {
	rows, next, err := pageByRank(pr, q, pr.State.Funds.AllBills(), payments.FindBill,
		func(b fund.Bill) (int64, record.ID) { return b.Rank, b.ID },
		func(b fund.Bill) Bill { return billTotals(pr, b, billRequests(pr, b)) })
	return BillsResponse{Bills: rows, Next: next}, err
}

func billRequests(pr *Presenter, b fund.Bill) (all []ledger.Payment) {
	for _, id := range b.Requests {
		p, _ := pr.State.Ledger.Payments.Get(id)
		if p.Status == ledger.StatusDeclined { // a decision pays for someone who has left
			if paid, _ := pr.State.Ledger.Payments.Get(books.CorrectionOf(pr.View, p)); paid.Amount == p.Amount {
				p.Status = ledger.StatusAccepted
			}
		}
		all = append(all, p)
	}
	return all
}

func getBill(pr *Presenter, q IDRequest) (Bill, error) {
	b, err := payments.FindBill(pr.State, q.ID)
	if err != nil {
		return Bill{}, err
	}
	requests := billRequests(pr, b)
	out := billWithLines(pr, b, requests)
	code, _ := pr.State.Bank.Requested.Get(requests[0].ID)
	pr.fillBillBooking(&out, bank.Day(pr.State.Ledger.StatedDay(requests[0])), code)
	return out, nil
}

func (pr *Presenter) fillBillBooking(out *Bill, day bank.Day, code category.Code) {
	if day != 0 {
		out.Day = day.String()
	}
	if code != "" {
		out.Category = new(pr.category(code))
	}
}

func previewBill(pr *Presenter, cmd payments.SendBill) (Bill, error) {
	b, err := cmd.Body(pr.View)
	if err != nil {
		return Bill{}, err
	}
	var requests []ledger.Payment
	for _, l := range b.Lines {
		requests = append(requests, ledger.Payment{
			From: l.From, Amount: l.Amount, Note: l.Note, Status: ledger.StatusPending,
		})
	}
	bill := fund.Bill{By: pr.Me.ID, To: cmp.Or(b.To, pr.Me.ID), Unit: b.Unit, Note: b.Note, Time: pr.Now.UnixMilli()}
	out := billWithLines(pr, bill, requests)
	pr.fillBillBooking(&out, bank.Day(b.Day), b.Category)
	out.Warnings = pr.tableWarnings(cmd)
	if doubt := payments.DayWarning(pr.View, bank.Day(b.Day)); b.Day != 0 && doubt != nil {
		out.Warnings = append(out.Warnings, pr.localize(doubt))
	}
	return out, nil
}

func billTotals(pr *Presenter, b fund.Bill, requests []ledger.Payment) Bill {
	out := Bill{
		ID: b.ID, By: pr.who(b.By), To: pr.who(b.To), Note: b.Note, Unit: b.Unit, People: len(requests),
		Time: time.UnixMilli(b.Time).UTC(),
	}
	var total, paid int64
	for _, p := range requests {
		switch total += p.Amount; p.Status {
		case ledger.StatusAccepted:
			paid += p.Amount
		case ledger.StatusPending:
			out.Unpaid++
		}
	}
	out.Total, out.Paid = pr.amount(total, b.Unit), pr.amount(paid, b.Unit)
	return out
}

func billWithLines(pr *Presenter, b fund.Bill, requests []ledger.Payment) Bill {
	out := billTotals(pr, b, requests)
	for _, p := range requests {
		line := BillLine{Request: p.ID, Who: pr.who(p.From), Amount: pr.amount(p.Amount, b.Unit)}
		line.Status = p.Status.String()
		if p.Note != b.Note {
			line.Note = p.Note
		}
		out.Lines = append(out.Lines, line)
	}
	slices.SortStableFunc(out.Lines, func(a, b BillLine) int { return compareNames(a.Who, b.Who) })
	return out
}

func listJournalEntries(pr *Presenter, q Page) (JournalEntriesResponse, error) {
	signers := bank.SignersOf(pr.State.People)
	rows, next, err := pageByRank(pr, q, pr.State.Funds.AllJournals(), payments.FindJournal,
		func(j fund.Journal) (int64, record.ID) { return j.Rank, j.ID },
		func(j fund.Journal) JournalEntry { return describeJournalEntry(pr, j, signers) })
	return JournalEntriesResponse{Entries: rows, Next: next}, err
}

func getJournalEntry(pr *Presenter, q IDRequest) (JournalEntry, error) {
	j, err := payments.FindJournal(pr.State, q.ID)
	if err != nil {
		return JournalEntry{}, err
	}
	return describeJournalEntry(pr, j, bank.SignersOf(pr.State.People)), nil
}

func previewJournalEntry(pr *Presenter, cmd payments.ProposeJournal) (JournalEntry, error) {
	env, signers := pr.State.FundsEnv(), bank.SignersOf(pr.State.People)
	b, err := cmd.Body(pr.View)
	if err != nil {
		return JournalEntry{}, err
	}
	j, err := env.NewJournal(pr.Me.ID, b)
	if err != nil {
		return JournalEntry{}, err
	}
	j.Time = pr.Now.UnixMilli()
	if env.MayAccept(signers, j, pr.Me.ID) {
		j.Accepted = []record.ID{pr.Me.ID}
	}
	out := describeJournalEntry(pr, j, signers)
	out.Warnings = pr.tableWarnings(cmd)
	return out, nil
}

func describeJournalEntry(pr *Presenter, j fund.Journal, signers bank.Signers) JournalEntry {
	committed, _ := pr.State.Committed.Funds.Journals.Get(j.ID)
	out := JournalEntry{
		ID: j.ID, By: pr.who(j.By), Note: j.Note, For: idOf(j.For), Time: time.UnixMilli(j.Time).UTC(),
		Status: string(j.Status), Committed: committed.Status == j.Status, Accepted: pr.whos(j.Accepted),
		Answer: j.Answer,
	}
	for i, l := range j.Legs {
		leg := JournalLeg{From: pr.who(l.From), To: pr.who(l.To), Amount: pr.amount(l.Amount, l.Unit), Unit: l.Unit}
		if fees := j.Charges[i].Total(); fees > 0 {
			leg.Fees = pr.amount(fees, l.Unit)
		}
		if j.Status == fund.Paid {
			leg.Payment = new(j.Payment(i))
		}
		out.Legs = append(out.Legs, leg)
	}
	for _, c := range j.Changes() {
		unit := c.Account.Unit
		out.Changes = append(out.Changes, JournalChange{pr.who(c.Account.Owner), pr.amount(c.Amount, unit), unit})
	}
	switch env, me := pr.State.FundsEnv(), pr.Me.ID; j.Status {
	case fund.Open:
		payers, lacksSigners := env.Awaited(signers, j)
		out.Awaited, out.LacksSigners = pr.whos(payers), lacksSigners
		out.MayAccept = payments.AsksToAccept(pr.View, signers, j) ||
			(lacksSigners && signers.For(j.Payees()...).May(me) && !slices.Contains(j.Accepted, me))
		out.MayDecline = j.By == me || env.MayAccept(signers, j, me)
	case fund.Declined, fund.Cancelled:
		out.EndedBy = new(pr.who(j.Decliner))
	}
	return out
}
