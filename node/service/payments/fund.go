package payments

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
	"coop/node/command"
	"coop/node/reminder"
	"coop/node/view"
)

// FundSubject is the [view.Subject] of funds, expense claims, budget rounds, bills and journal entries.
var FundSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskApproveExpense, Find: approveExpenseTasks},
		{Kind: TaskRefusedExpense, Find: refusedExpenseTasks},
		{Kind: TaskAcceptJournal, Find: acceptJournalTasks},
		{Kind: TaskPledge, Find: pledgeTasks},
	},
	Kinds: []view.ItemKind{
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

func identifyFund(s *coop.State, id record.ID) view.Item {
	if c, ok := s.Funds.Claims.Get(id); ok {
		return view.Item{Kind: "expense", ID: id, Title: c.Text}
	}
	if r, ok := s.Funds.Rounds.Get(id); ok {
		return view.Item{Kind: "round", ID: id, Title: r.Title}
	}
	if b, ok := s.Funds.Bills.Get(id); ok {
		return view.Item{Kind: "bill", ID: id, Title: b.Note}
	}
	if j, ok := s.Funds.Journals.Get(id); ok {
		return view.Item{Kind: "journal", ID: id, Title: j.Note}
	}
	if f, ok := s.Funds.Funds.Get(id); ok {
		return view.Item{Kind: "fund", ID: id, Title: f.Name}
	}
	return view.Item{}
}

func hasFundHistory(v *view.View, p menu.Part) bool {
	s, me := v.State, v.Me.ID
	switch p {
	case menu.Rounds:
		return view.MayHave(s.Funds.Rounds.All(), func(id record.ID, _ fund.Round) bool {
			return s.Funds.Allowances.Has(fund.PersonKey{Of: id, Person: me})
		})
	case menu.Expenses:
		return view.MayHave(s.Funds.Claims.All(), func(_ record.ID, c fund.Claim) bool {
			return c.By == me || c.Payee == me
		})
	case menu.Bills:
		return view.MayHave(s.Funds.BillOf.All(), func(request, _ record.ID) bool {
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

// FundOrTreasury returns the ID with which a body names a fund. It is zero for the treasury.
func FundOrTreasury(a *command.Author, typed string) (id record.ID, err error) {
	if typed == "" {
		return id, nil
	}
	if o, ok := view.FindOwner(a.State, typed, ledger.OwnerFund); ok {
		return o.ID, nil
	}
	if treasury, err := view.FindAccount(a.State, typed); err != nil || treasury != a.State.People.Coop {
		return id, reason.New("levy/no-fund", typed)
	}
	return id, nil
}

// FindRound returns the budget round with an ID prefix, or the latest one with that title.
func FindRound(s *coop.State, typed string) (fund.Round, error) {
	for r := range s.Funds.AllRounds() {
		if text.Same(r.Title, strings.TrimSpace(typed)) {
			return r, nil
		}
	}
	return view.FindRow(s.Funds.Rounds, typed, reason.New("round/none", typed))
}

// findProject returns the project of a round that has a title or an ID prefix.
func findProject(s *coop.State, round record.ID, typed string) (fund.Project, error) {
	for p := range s.Funds.ProjectsOf(round) {
		if text.Same(p.Title, strings.TrimSpace(typed)) {
			return p, nil
		}
	}
	none := reason.New("round/no-project", typed)
	if p, err := view.FindRow(s.Funds.Projects, typed, none); err == nil && p.Round == round {
		return p, nil
	}
	return fund.Project{}, none
}

// FindBill returns the bill with an ID prefix.
func FindBill(s *coop.State, typed string) (fund.Bill, error) {
	return view.FindRow(s.Funds.Bills, typed, reason.New("bill/none", typed))
}

// FindJournal returns the journal entry with an ID prefix.
func FindJournal(s *coop.State, typed string) (fund.Journal, error) {
	return view.FindRow(s.Funds.Journals, typed, reason.New("journal/none", typed))
}

// ClaimAwaits says what an open claim is waiting for.
func ClaimAwaits(v *view.View, c fund.Claim, t fund.Tally) error {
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

func describeFundRecord(_ *view.View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case fund.KindClaim:
		b, _ := view.DecodeFields[fund.ClaimBody](r)
		return reason.New("says/expense-claim", reason.Amount{N: b.Amount, Unit: b.Unit}, b.Text)
	case fund.KindClaimAnswer:
		b, _ := view.DecodeFields[fund.AnswerBody](r)
		if b.Yes {
			return reason.New("says/expense-approve", b.ID)
		}
		return reason.New("says/expense-refuse", b.ID)
	case fund.KindClaimCancel:
		b, _ := view.DecodeFields[fund.NameBody](r)
		return reason.New("says/expense-cancel", b.ID)
	case fund.KindProject:
		b, _ := view.DecodeFields[fund.ProjectBody](r)
		return reason.New("says/round-propose", b.Title, b.Round)
	case fund.KindPledge:
		b, _ := view.DecodeFields[fund.PledgeBody](r)
		return reason.New("says/round-pledge", b.Round)
	case fund.KindRoundClose:
		b, _ := view.DecodeFields[fund.NameBody](r)
		return reason.New("says/round-close", b.ID)
	case fund.KindBill:
		b, _ := view.DecodeFields[fund.BillBody](r)
		return reason.New("says/bill", b.Note)
	case fund.KindJournal:
		b, _ := view.DecodeFields[fund.JournalBody](r)
		return reason.New("says/journal", b.Note)
	case fund.KindJournalAnswer:
		b, _ := view.DecodeFields[fund.AnswerBody](r)
		if b.Yes {
			return reason.New("says/journal-accept", b.ID)
		}
		return reason.New("says/journal-decline", b.ID)
	}
	return nil
}

func describeFundPayment(_ *view.View, p ledger.Payment, label string) *reason.Reason {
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

func notifyOfFund(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	for _, decision := range r.Decided[n.ID] {
		for round := range r.State.Funds.OpenRounds() {
			if round.Decision == decision {
				r.Notify(n, view.WhyAll, round.ID, reason.New("news/round-open", round.ID))
			}
		}
	}
	switch kind {
	case fund.KindClaimAnswer:
		b, _ := view.DecodeFields[fund.AnswerBody](r.Load(ref))
		readClaimAnswer(r, n, b)
	case ledger.KindCancel:
		readBillCancellation(r, n, r.Load(ref))
	case fund.KindRoundClose:
		b, _ := view.DecodeFields[fund.NameBody](r.Load(ref))
		if round, _ := r.State.Funds.Rounds.Get(b.ID); round.ClosedBy == n.ID {
			sum := reason.Amount{N: round.Awarded, Unit: round.Unit}
			r.Notify(n, view.WhyAll, round.ID, reason.New("news/round-closed", round.ID, sum))
		}
	case fund.KindBill:
		b, _ := r.State.Funds.Bills.Get(n.ID)
		if n.By != r.Me.ID && slices.Contains(b.Requests, fund.RequestID(b.ID, r.Me.ID)) {
			n.ID = fund.RequestID(b.ID, r.Me.ID)
			notifyOfTransfer(r, n)
		}
	case fund.KindJournal:
		readJournalEnd(r, n, n.ID)
	case fund.KindJournalAnswer:
		b, _ := view.DecodeFields[fund.AnswerBody](r.Load(ref))
		readJournalEnd(r, n, b.ID)
	}
}

// readClaimAnswer tells the claimant and the payee that a claim was paid or refused.
func readClaimAnswer(r *view.Notifier, n view.Notification, b fund.AnswerBody) {
	c, _ := r.State.Funds.Claims.Get(b.ID)
	if _, void := r.State.Problem(n.ID); void || (r.Me.ID != c.By && r.Me.ID != c.Payee) {
		return
	}
	switch {
	case c.EndedBy == n.ID:
		sum := reason.Amount{N: c.Amount, Unit: c.Unit}
		r.Notify(n, view.WhyAccount, c.ID, reason.New("news/expense-paid", c.ID, sum, c.Payee))
	case !b.Yes:
		r.Notify(n, view.WhyAccount, c.ID, reason.New("news/expense-refused", n.By, c.ID))
	}
}

// readJournalEnd tells everyone involved in a journal entry that someone else has posted or ended it.
func readJournalEnd(r *view.Notifier, n view.Notification, id record.ID) {
	switch j, _ := r.State.Funds.Journals.Get(id); {
	case j.EndedBy != n.ID || n.By == r.Me.ID || !j.Involves(r.Me.ID):
	case j.Status == fund.Paid:
		r.Notify(n, view.WhyAccount, id, reason.New("news/journal-posted", id))
	default:
		r.Notify(n, view.WhyAccount, id, reason.New("news/journal-declined", n.By, id))
	}
}

// readBillCancellation tells the treasurers when someone else gives up money that the co-op has asked for.
func readBillCancellation(r *view.Notifier, n view.Notification, cancel *record.Record) {
	var b ledger.AnswerBody
	if record.Unmarshal(cancel.Body, &b) != nil || n.By == r.Me.ID || !r.Me.Holds(member.Treasurer) {
		return
	}
	p, _ := r.State.Ledger.Payments.Get(b.ID)
	id, billed := r.State.Funds.BillOf.Get(p.ID)
	if _, rejected := r.State.Problem(n.ID); billed && !rejected && r.State.Ledger.IsFund(r.State.People, p.To) {
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		r.Notify(n, view.WhyTreasurer, id, reason.New("news/bill-cancelled", n.By, sum, p.From, p.Note))
	}
}
