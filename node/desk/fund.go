package desk

import (
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/reminder"
)

// FundSubject is the [Subject] of funds, expense claims, budget rounds, bills and journal entries.
var FundSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskApproveExpense, Find: (*View).approveExpenseTasks},
		{Kind: TaskRefusedExpense, Find: (*View).refusedExpenseTasks},
		{Kind: TaskAcceptJournal, Find: (*View).acceptJournalTasks},
		{Kind: TaskPledge, Find: (*View).pledgeTasks},
	},
	Kinds: []itemKind{
		{Name: "expense", Part: menu.Expenses, Reminders: reminder.Money},
		{Name: "round", Part: menu.Rounds, Reminders: reminder.Decisions},
		{Name: "bill", Part: menu.Bills, Reminders: reminder.Money},
		{Name: "journal", Part: menu.Bills, Reminders: reminder.Money},
		{Name: "fund", Reminders: reminder.Money},
	},
	Identify:        identifyFund,
	HasHistoryIn:    hasFundHistory,
	DescribeRecord:  describeFundRecord,
	DescribePayment: describeFundPayment,
	Notify:          notifyOfFund,
}

func identifyFund(s *coop.State, id record.ID) Item {
	if c, ok := s.Funds.Claims.Get(id); ok {
		return Item{Kind: "expense", ID: id, Title: c.Text}
	}
	if r, ok := s.Funds.Rounds.Get(id); ok {
		return Item{Kind: "round", ID: id, Title: r.Title}
	}
	if b, ok := s.Funds.Bills.Get(id); ok {
		return Item{Kind: "bill", ID: id, Title: b.Note}
	}
	if j, ok := s.Funds.Journals.Get(id); ok {
		return Item{Kind: "journal", ID: id, Title: j.Note}
	}
	if f, ok := s.Funds.Funds.Get(id); ok {
		return Item{Kind: "fund", ID: id, Title: f.Name}
	}
	return Item{}
}

func hasFundHistory(v *View, p menu.Part) bool {
	s, me := v.State, v.Me.ID
	switch p {
	case menu.Rounds:
		return mayHave(s.Funds.Rounds.All(), func(id record.ID, _ fund.Round) bool {
			return s.Funds.Allowances.Has(fund.PersonKey{Of: id, Person: me})
		})
	case menu.Expenses:
		return mayHave(s.Funds.Claims.All(), func(_ record.ID, c fund.Claim) bool {
			return c.By == me || c.Payee == me
		})
	case menu.Bills:
		return mayHave(s.Funds.BillOf.All(), func(request, _ record.ID) bool {
			p, _ := s.Ledger.Payments.Get(request)
			return p.By == me || p.From == me
		})
	}
	return false
}

// FindFund returns the ID of the fund with a name or an ID prefix. The treasury counts as one, and is the default.
func FindFund(s *coop.State, typed string) (record.ID, error) {
	typed = strings.TrimSpace(typed)
	if typed == "" || text.Same(typed, member.Treasury) || typed == s.People.Coop.String() {
		return s.People.Coop, nil
	}
	var found []record.ID
	for id, f := range s.Funds.Funds.All() {
		if text.Same(f.Name, typed) || parse.MatchesID(id, typed) {
			found = append(found, id)
		}
	}
	switch len(found) {
	case 0:
		if parse.MatchesID(s.People.Coop, typed) {
			return s.People.Coop, nil
		}
		return record.ID{}, reason.New("fund/none", typed)
	case 1:
		return found[0], nil
	}
	return record.ID{}, reason.New("fund/several", typed)
}

// FindExpense returns the expense claim with an ID prefix.
func FindExpense(s *coop.State, typed string) (fund.Claim, error) {
	return findRow(s.Funds.Claims, typed, reason.New("expense/none", typed))
}

// FindRound returns the budget round with an ID prefix, or the latest one with that title.
func FindRound(s *coop.State, typed string) (fund.Round, error) {
	for r := range s.Funds.AllRounds() {
		if text.Same(r.Title, strings.TrimSpace(typed)) {
			return r, nil
		}
	}
	return findRow(s.Funds.Rounds, typed, reason.New("round/none", typed))
}

// FindProject returns the project of a round that has a title or an ID prefix.
func FindProject(s *coop.State, round record.ID, typed string) (fund.Project, error) {
	for p := range s.Funds.ProjectsOf(round) {
		if text.Same(p.Title, strings.TrimSpace(typed)) {
			return p, nil
		}
	}
	none := reason.New("round/no-project", typed)
	if p, err := findRow(s.Funds.Projects, typed, none); err == nil && p.Round == round {
		return p, nil
	}
	return fund.Project{}, none
}

// FindBill returns the bill with an ID prefix.
func FindBill(s *coop.State, typed string) (fund.Bill, error) {
	return findRow(s.Funds.Bills, typed, reason.New("bill/none", typed))
}

// FindJournal returns the journal entry with an ID prefix.
func FindJournal(s *coop.State, typed string) (fund.Journal, error) {
	return findRow(s.Funds.Journals, typed, reason.New("journal/none", typed))
}

// ClaimAwaits says what an open claim is waiting for.
func (v *View) ClaimAwaits(c fund.Claim, t fund.Tally) error {
	switch unpayable := v.State.FundsEnv().CheckPayable(c); {
	case len(t.No) > 0:
		return reason.New("expense/is-refused", t.No[0])
	case t.Eligible == 0:
		return reason.New("expense/no-approver")
	case !t.Approved():
		return reason.New("expense/needs-approvals", t.Needed-len(t.Yes))
	case unpayable != nil:
		return reason.New("expense/is-unpayable", unpayable)
	}
	return reason.New("expense/is-payable")
}

func describeFundRecord(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case fund.KindClaim:
		b, _ := decodeFields[fund.ClaimBody](r)
		return reason.New("says/expense-claim", reason.Amount{N: b.Amount, Unit: b.Unit}, b.Text)
	case fund.KindClaimAnswer:
		b, _ := decodeFields[fund.AnswerBody](r)
		if b.Yes {
			return reason.New("says/expense-approve", b.ID)
		}
		return reason.New("says/expense-refuse", b.ID)
	case fund.KindClaimCancel:
		b, _ := decodeFields[fund.NameBody](r)
		return reason.New("says/expense-cancel", b.ID)
	case fund.KindProject:
		b, _ := decodeFields[fund.ProjectBody](r)
		return reason.New("says/round-propose", b.Title, b.Round)
	case fund.KindPledge:
		b, _ := decodeFields[fund.PledgeBody](r)
		return reason.New("says/round-pledge", b.Round)
	case fund.KindRoundClose:
		b, _ := decodeFields[fund.NameBody](r)
		return reason.New("says/round-close", b.ID)
	case fund.KindBill:
		b, _ := decodeFields[fund.BillBody](r)
		return reason.New("says/bill", b.Note)
	case fund.KindJournal:
		b, _ := decodeFields[fund.JournalBody](r)
		return reason.New("says/journal", b.Note)
	case fund.KindJournalAnswer:
		b, _ := decodeFields[fund.AnswerBody](r)
		if b.Yes {
			return reason.New("says/journal-accept", b.ID)
		}
		return reason.New("says/journal-decline", b.ID)
	}
	return nil
}

func describeFundPayment(_ *View, p ledger.Payment, label string) *reason.Reason {
	switch label {
	case fund.LabelGrant:
		return reason.New("cause/fund-grant")
	case fund.LabelExpense:
		return reason.New("cause/expense")
	case fund.LabelAward:
		return reason.New("cause/round-award", p.For)
	case fund.LabelLeg:
		return reason.New("cause/journal")
	}
	return nil
}

func notifyOfFund(r *notifier, n Notification, kind string, ref history.Ref) {
	for _, decision := range r.Decided[n.ID] {
		for round := range r.State.Funds.OpenRounds() {
			if round.Decision == decision {
				r.notify(n, WhyAll, round.ID, reason.New("news/round-open", round.ID))
			}
		}
	}
	switch kind {
	case fund.KindClaimAnswer:
		b, _ := decodeFields[fund.AnswerBody](r.Load(ref))
		r.readClaimAnswer(n, b)
	case ledger.KindCancel:
		r.readBillCancellation(n, r.Load(ref))
	case fund.KindRoundClose:
		b, _ := decodeFields[fund.NameBody](r.Load(ref))
		if round, _ := r.State.Funds.Rounds.Get(b.ID); round.ClosedBy == n.ID {
			sum := reason.Amount{N: round.Awarded, Unit: round.Unit}
			r.notify(n, WhyAll, round.ID, reason.New("news/round-closed", round.ID, sum))
		}
	case fund.KindBill:
		b, _ := r.State.Funds.Bills.Get(n.ID)
		if n.by != r.Me.ID && slices.Contains(b.Requests, fund.RequestID(b.ID, r.Me.ID)) {
			n.ID = fund.RequestID(b.ID, r.Me.ID)
			r.notifyOfTransfer(n)
		}
	case fund.KindJournal:
		r.readJournalEnd(n, n.ID)
	case fund.KindJournalAnswer:
		b, _ := decodeFields[fund.AnswerBody](r.Load(ref))
		r.readJournalEnd(n, b.ID)
	}
}

// readClaimAnswer tells the claimant and the payee that a claim was paid or refused.
func (r *notifier) readClaimAnswer(n Notification, b fund.AnswerBody) {
	c, _ := r.State.Funds.Claims.Get(b.ID)
	if _, void := r.State.Problem(n.ID); void || (r.Me.ID != c.By && r.Me.ID != c.Payee) {
		return
	}
	switch {
	case c.EndedBy == n.ID:
		sum := reason.Amount{N: c.Amount, Unit: c.Unit}
		r.notify(n, WhyAccount, c.ID, reason.New("news/expense-paid", c.ID, sum, c.Payee))
	case !b.Yes:
		r.notify(n, WhyAccount, c.ID, reason.New("news/expense-refused", n.by, c.ID))
	}
}

// readJournalEnd tells everyone involved in a journal entry that someone else has posted or ended it.
func (r *notifier) readJournalEnd(n Notification, id record.ID) {
	switch j, _ := r.State.Funds.Journals.Get(id); {
	case j.EndedBy != n.ID || n.by == r.Me.ID || !j.Involves(r.Me.ID):
	case j.Status == fund.Paid:
		r.notify(n, WhyAccount, id, reason.New("news/journal-posted", id))
	default:
		r.notify(n, WhyAccount, id, reason.New("news/journal-declined", n.by, id))
	}
}

// readBillCancellation tells the treasurers when someone else gives up money that the co-op has asked for.
func (r *notifier) readBillCancellation(n Notification, cancel *record.Record) {
	var b ledger.AnswerBody
	if record.Unmarshal(cancel.Body, &b) != nil || n.by == r.Me.ID || !r.Me.Holds(member.Treasurer) {
		return
	}
	p, _ := r.State.Ledger.Payments.Get(b.ID)
	id, billed := r.State.Funds.BillOf.Get(p.ID)
	if _, rejected := r.State.Problem(n.ID); billed && !rejected && r.State.Ledger.IsFund(r.State.People, p.To) {
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		r.notify(n, WhyTreasurer, id, reason.New("news/bill-cancelled", n.by, sum, p.From, p.Note))
	}
}
