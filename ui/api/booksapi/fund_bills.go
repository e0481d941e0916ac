package booksapi

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/books"
	"coop/node/service/payments"
	"coop/node/service/years"
	"coop/ui/api"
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
		By     api.Who    `json:"by"`
		To     api.Who    `json:"to"`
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

		Warnings []*api.Localized `json:"warnings,omitempty"` // in a preview, the doubts about the file and the day
	}

	// BillLine is one person's part of a bill.
	BillLine struct {
		Request record.ID `json:"request,omitzero"` // the payment request; absent from a preview
		Who     api.Who   `json:"who"`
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
		By        api.Who         `json:"by"`
		Note      string          `json:"note"`
		For       *record.ID      `json:"for,omitempty"` // the listing or proposal that it is for
		Time      time.Time       `json:"time"`
		Status    string          `json:"status"`  // open, paid, declined or cancelled
		Committed bool            `json:"minuted"` // whether its status is committed
		Legs      []JournalLeg    `json:"legs"`
		Changes   []JournalChange `json:"changes"`
		Accepted  []api.Who       `json:"accepted"`
		EndedBy   *api.Who        `json:"ended_by,omitempty"` // who declined or cancelled it
		Answer    string          `json:"answer,omitempty"`   // their note

		Warnings []*api.Localized `json:"warnings,omitempty"` // in a preview, what was guessed about the file

		// The remaining fields are set only while it is open.
		Awaited      []api.Who `json:"awaited,omitempty"`       // the payers who have not accepted it
		LacksSigners bool      `json:"lacks_signers,omitempty"` // whether two people must still accept for the co-op
		MayAccept    bool      `json:"may_accept,omitempty"`
		MayDecline   bool      `json:"may_decline,omitempty"`
	}

	// JournalLeg is one payment of a journal entry.
	JournalLeg struct {
		From    api.Who    `json:"from"`
		To      api.Who    `json:"to"`
		Amount  string     `json:"amount"`
		Unit    string     `json:"unit"`
		Fees    string     `json:"fees,omitempty"`    // the trade levies that its payer adds
		Payment *record.ID `json:"payment,omitempty"` // once it is made
	}

	// JournalChange is the net effect of a journal entry on one account, including fees.
	JournalChange struct {
		Who    api.Who `json:"who"`
		Change string  `json:"change"`
		Unit   string  `json:"unit"`
	}
)

func listBills(pr *api.Presenter, q api.Page) (BillsResponse, error) {
	rows, next, err := api.PageByRank(pr, q, pr.State.Funds.AllBills(), payments.FindBill,
		func(b fund.Bill) (int64, record.ID) { return b.Rank, b.ID },
		func(b fund.Bill) Bill { return billTotals(pr, b, billRequests(pr, b)) })
	return BillsResponse{Bills: rows, Next: next}, err
}

func billRequests(pr *api.Presenter, b fund.Bill) (all []ledger.Payment) {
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

func getBill(pr *api.Presenter, q api.IDRequest) (Bill, error) {
	b, err := payments.FindBill(pr.State, q.ID)
	if err != nil {
		return Bill{}, err
	}
	requests := billRequests(pr, b)
	out := billWithLines(pr, b, requests)
	code, _ := pr.State.Bank.Requested.Get(requests[0].ID)
	fillBillBooking(pr, &out, bank.Day(pr.State.Ledger.StatedDay(requests[0])), code)
	return out, nil
}

func fillBillBooking(pr *api.Presenter, out *Bill, day bank.Day, code category.Code) {
	if day != 0 {
		out.Day = day.String()
	}
	if code != "" {
		out.Category = new(presentCategory(pr, code))
	}
}

func previewBill(pr *api.Presenter, cmd payments.SendBill) (Bill, error) {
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
	fillBillBooking(pr, &out, bank.Day(b.Day), b.Category)
	out.Warnings = TableWarnings(pr, cmd)
	if doubt := payments.DayWarning(pr.View, bank.Day(b.Day)); b.Day != 0 && doubt != nil {
		out.Warnings = append(out.Warnings, pr.Localize(doubt))
	}
	return out, nil
}

func billTotals(pr *api.Presenter, b fund.Bill, requests []ledger.Payment) Bill {
	out := Bill{
		ID: b.ID, By: pr.Who(b.By), To: pr.Who(b.To), Note: b.Note, Unit: b.Unit, People: len(requests),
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
	out.Total, out.Paid = pr.FormatAmount(total, b.Unit), pr.FormatAmount(paid, b.Unit)
	return out
}

func billWithLines(pr *api.Presenter, b fund.Bill, requests []ledger.Payment) Bill {
	out := billTotals(pr, b, requests)
	for _, p := range requests {
		line := BillLine{Request: p.ID, Who: pr.Who(p.From), Amount: pr.FormatAmount(p.Amount, b.Unit)}
		line.Status = p.Status.String()
		if p.Note != b.Note {
			line.Note = p.Note
		}
		out.Lines = append(out.Lines, line)
	}
	slices.SortStableFunc(out.Lines, func(a, b BillLine) int { return api.CompareNames(a.Who, b.Who) })
	return out
}

func listJournalEntries(pr *api.Presenter, q api.Page) (JournalEntriesResponse, error) {
	signers := bank.SignersOf(pr.State.People)
	rows, next, err := api.PageByRank(pr, q, pr.State.Funds.AllJournals(), payments.FindJournal,
		func(j fund.Journal) (int64, record.ID) { return j.Rank, j.ID },
		func(j fund.Journal) JournalEntry { return describeJournalEntry(pr, j, signers) })
	return JournalEntriesResponse{Entries: rows, Next: next}, err
}

func getJournalEntry(pr *api.Presenter, q api.IDRequest) (JournalEntry, error) {
	j, err := payments.FindJournal(pr.State, q.ID)
	if err != nil {
		return JournalEntry{}, err
	}
	return describeJournalEntry(pr, j, bank.SignersOf(pr.State.People)), nil
}

func previewJournalEntry(pr *api.Presenter, cmd payments.ProposeJournal) (JournalEntry, error) {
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
	out.Warnings = TableWarnings(pr, cmd)
	return out, nil
}

func describeJournalEntry(pr *api.Presenter, j fund.Journal, signers bank.Signers) JournalEntry {
	committed, _ := pr.State.Committed.Funds.Journals.Get(j.ID)
	out := JournalEntry{
		ID: j.ID, By: pr.Who(j.By), Note: j.Note, For: api.OptionalID(j.For), Time: time.UnixMilli(j.Time).UTC(),
		Status: string(j.Status), Committed: committed.Status == j.Status, Accepted: pr.Whos(j.Accepted),
		Answer: j.Answer,
	}
	for i, l := range j.Legs {
		leg := JournalLeg{
			From: pr.Who(l.From), To: pr.Who(l.To), Amount: pr.FormatAmount(l.Amount, l.Unit), Unit: l.Unit,
		}
		if fees := j.Charges[i].Total(); fees > 0 {
			leg.Fees = pr.FormatAmount(fees, l.Unit)
		}
		if j.Status == fund.Paid {
			leg.Payment = new(j.Payment(i))
		}
		out.Legs = append(out.Legs, leg)
	}
	for _, c := range j.Changes() {
		unit := c.Account.Unit
		out.Changes = append(out.Changes, JournalChange{pr.Who(c.Account.Owner), pr.FormatAmount(c.Amount, unit), unit})
	}
	switch env, me := pr.State.FundsEnv(), pr.Me.ID; j.Status {
	case fund.Open:
		payers, lacksSigners := env.Awaited(signers, j)
		out.Awaited, out.LacksSigners = pr.Whos(payers), lacksSigners
		out.MayAccept = payments.AsksToAccept(pr.View, signers, j) ||
			(lacksSigners && signers.For(j.Payees()...).May(me) && !slices.Contains(j.Accepted, me))
		out.MayDecline = j.By == me || env.MayAccept(signers, j, me)
	case fund.Declined, fund.Cancelled:
		out.EndedBy = new(pr.Who(j.Decliner))
	}
	return out
}

// TableWarnings returns what was guessed about the table of a command, and what is doubtful about an opening sheet.
func TableWarnings(pr *api.Presenter, cmd command.Command) []*api.Localized {
	var all []*reason.Reason
	switch cmd := cmd.(type) {
	case years.ProposeOpening:
		cmd, all, _ = cmd.ReadTable(pr.View) // the command has succeeded
		if b, err := cmd.Body(service.NewAuthor(pr.View)); err == nil {
			all = append(all, service.OpeningWarnings(pr.View, b)...)
		}
	case interface{ TableWarnings() []*reason.Reason }:
		all = cmd.TableWarnings()
	}
	return api.AppendEach(nil, all, pr.Localize)
}
