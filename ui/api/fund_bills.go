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
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api/internal/facts"
)

type (
	// BillsA is a page of bills, without their lines.
	BillsA struct {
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

		Warnings []*Said `json:"warnings,omitempty"` // in a preview, the doubts about the file and the day
	}

	// BillLine is one person's part of a bill.
	BillLine struct {
		Request record.ID `json:"request,omitzero"` // the payment request; absent from a preview
		Who     Who       `json:"who"`
		Amount  string    `json:"amount"`
		Note    string    `json:"note,omitempty"` // if it differs from the bill's
		Status  string    `json:"status"`         // pending, accepted (paid), declined or cancelled
	}

	// JournalEntriesA is a page of journal entries.
	JournalEntriesA struct {
		Entries []JournalEntry `json:"entries"`
		Next    string         `json:"next,omitempty"`
	}

	// JournalEntry is a set of payments that are made together or not at all.
	JournalEntry struct {
		ID       record.ID       `json:"id,omitzero"` // absent from a preview
		By       Who             `json:"by"`
		Note     string          `json:"note"`
		For      *record.ID      `json:"for,omitempty"` // the listing or proposal that it is for
		Time     time.Time       `json:"time"`
		Status   string          `json:"status"`  // open, paid, declined or cancelled
		Minuted  bool            `json:"minuted"` // whether its status is committed
		Legs     []JournalLeg    `json:"legs"`
		Changes  []JournalChange `json:"changes"`
		Accepted []Who           `json:"accepted"`
		EndedBy  *Who            `json:"ended_by,omitempty"` // who declined or cancelled it
		Answer   string          `json:"answer,omitempty"`   // their note

		Warnings []*Said `json:"warnings,omitempty"` // in a preview, what was guessed about the file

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

func listBills(v *View, q Page) (BillsA, error) {
	rows, next, err := pageByRank(v, q, v.State.Funds.AllBills(), desk.FindBill,
		func(b fund.Bill) (int64, record.ID) { return b.Rank, b.ID },
		func(b fund.Bill) Bill { return billTotals(v, b, billRequests(v, b)) })
	return BillsA{Bills: rows, Next: next}, err
}

func billRequests(v *View, b fund.Bill) (all []ledger.Payment) {
	for _, id := range b.Requests {
		p, _ := v.State.Ledger.Payments.Get(id)
		if p.Status == ledger.StatusDeclined { // a decision pays for someone who has left
			if paid, _ := v.State.Ledger.Payments.Get(facts.CorrectionOf(v.Desk, p)); paid.Amount == p.Amount {
				p.Status = ledger.StatusAccepted
			}
		}
		all = append(all, p)
	}
	return all
}

func getBill(v *View, q IDQ) (Bill, error) {
	b, err := desk.FindBill(v.State, q.ID)
	if err != nil {
		return Bill{}, err
	}
	requests := billRequests(v, b)
	out := billWithLines(v, b, requests)
	code, _ := v.State.Bank.Requested.Get(requests[0].ID)
	v.fillBillBooking(&out, bank.Day(v.State.Ledger.StatedDay(requests[0])), code)
	return out, nil
}

func (v *View) fillBillBooking(out *Bill, day bank.Day, code category.Code) {
	if day != 0 {
		out.Day = day.String()
	}
	if code != "" {
		out.Category = new(v.category(code))
	}
}

func previewBill(v *View, w wish.SendBill) (Bill, error) {
	b, err := w.Body(v.Desk)
	if err != nil {
		return Bill{}, err
	}
	var requests []ledger.Payment
	for _, l := range b.Lines {
		requests = append(requests, ledger.Payment{
			From: l.From, Amount: l.Amount, Note: l.Note, Status: ledger.StatusPending,
		})
	}
	bill := fund.Bill{By: v.Me.ID, To: cmp.Or(b.To, v.Me.ID), Unit: b.Unit, Note: b.Note, Time: v.Now.UnixMilli()}
	out := billWithLines(v, bill, requests)
	v.fillBillBooking(&out, bank.Day(b.Day), b.Category)
	out.Warnings = v.tableWarnings(w)
	if doubt := v.DayWarning(bank.Day(b.Day)); b.Day != 0 && doubt != nil {
		out.Warnings = append(out.Warnings, v.localize(doubt))
	}
	return out, nil
}

func billTotals(v *View, b fund.Bill, requests []ledger.Payment) Bill {
	out := Bill{
		ID: b.ID, By: v.who(b.By), To: v.who(b.To), Note: b.Note, Unit: b.Unit, People: len(requests),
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
	out.Total, out.Paid = v.amount(total, b.Unit), v.amount(paid, b.Unit)
	return out
}

func billWithLines(v *View, b fund.Bill, requests []ledger.Payment) Bill {
	out := billTotals(v, b, requests)
	for _, p := range requests {
		line := BillLine{Request: p.ID, Who: v.who(p.From), Amount: v.amount(p.Amount, b.Unit)}
		line.Status = p.Status.String()
		if p.Note != b.Note {
			line.Note = p.Note
		}
		out.Lines = append(out.Lines, line)
	}
	slices.SortStableFunc(out.Lines, func(a, b BillLine) int { return compareNames(a.Who, b.Who) })
	return out
}

func listJournalEntries(v *View, q Page) (JournalEntriesA, error) {
	signers := bank.SignersOf(v.State.People)
	rows, next, err := pageByRank(v, q, v.State.Funds.AllJournals(), desk.FindJournal,
		func(j fund.Journal) (int64, record.ID) { return j.Rank, j.ID },
		func(j fund.Journal) JournalEntry { return describeJournalEntry(v, j, signers) })
	return JournalEntriesA{Entries: rows, Next: next}, err
}

func getJournalEntry(v *View, q IDQ) (JournalEntry, error) {
	j, err := desk.FindJournal(v.State, q.ID)
	if err != nil {
		return JournalEntry{}, err
	}
	return describeJournalEntry(v, j, bank.SignersOf(v.State.People)), nil
}

func previewJournalEntry(v *View, w wish.ProposeJournal) (JournalEntry, error) {
	env, signers := v.State.FundsEnv(), bank.SignersOf(v.State.People)
	b, err := w.Body(v.Desk)
	if err != nil {
		return JournalEntry{}, err
	}
	j, err := env.NewJournal(v.Me.ID, b)
	if err != nil {
		return JournalEntry{}, err
	}
	j.Time = v.Now.UnixMilli()
	if env.MayAccept(signers, j, v.Me.ID) {
		j.Accepted = []record.ID{v.Me.ID}
	}
	out := describeJournalEntry(v, j, signers)
	out.Warnings = v.tableWarnings(w)
	return out, nil
}

func describeJournalEntry(v *View, j fund.Journal, signers bank.Signers) JournalEntry {
	committed, _ := v.State.Minuted.Funds.Journals.Get(j.ID)
	out := JournalEntry{
		ID: j.ID, By: v.who(j.By), Note: j.Note, For: idOf(j.For), Time: time.UnixMilli(j.Time).UTC(),
		Status: string(j.Status), Minuted: committed.Status == j.Status, Accepted: v.whos(j.Accepted), Answer: j.Answer,
	}
	for i, l := range j.Legs {
		leg := JournalLeg{From: v.who(l.From), To: v.who(l.To), Amount: v.amount(l.Amount, l.Unit), Unit: l.Unit}
		if fees := j.Charges[i].Total(); fees > 0 {
			leg.Fees = v.amount(fees, l.Unit)
		}
		if j.Status == fund.Paid {
			leg.Payment = new(j.Payment(i))
		}
		out.Legs = append(out.Legs, leg)
	}
	for _, c := range j.Changes() {
		unit := c.Account.Unit
		out.Changes = append(out.Changes, JournalChange{v.who(c.Account.Owner), v.amount(c.Amount, unit), unit})
	}
	switch env, me := v.State.FundsEnv(), v.Me.ID; j.Status {
	case fund.Open:
		payers, lacksSigners := env.Awaited(signers, j)
		out.Awaited, out.LacksSigners = v.whos(payers), lacksSigners
		out.MayAccept = v.AsksToAccept(signers, j) ||
			(lacksSigners && signers.For(j.Payees()...).May(me) && !slices.Contains(j.Accepted, me))
		out.MayDecline = j.By == me || env.MayAccept(signers, j, me)
	case fund.Declined, fund.Cancelled:
		out.EndedBy = new(v.who(j.Decliner))
	}
	return out
}
