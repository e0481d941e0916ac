package payments

import (
	"strings"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/reminder"
	"coop/node/view"
)

// TaskAnswerPayment asks the user to answer a payment or a payment request.
const TaskAnswerPayment view.TaskKind = "confirm"

// PaymentSubject is the [view.Subject] of payments and payment requests.
var PaymentSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskAnswerPayment, Find: confirmTasks, BeforeUpgrade: true, ForAccount: true, Awaited: true},
	},
	Kinds:          []view.ItemKind{{Name: "payment", Reminders: reminder.Money}},
	DescribeRecord: describeMoney,
	NotifyOfOthers: notifyOfPayment,
}

// PaymentOfRecord returns the payment or request that a record creates or answers.
func PaymentOfRecord(v *view.View, act record.ID) (ledger.Payment, bool) {
	if p, ok := v.State.Ledger.Payments.Get(act); ok {
		return p, true
	}
	ref, held := v.Coop.History().Find(act)
	if !held {
		return ledger.Payment{}, false
	}
	var answer ledger.AnswerBody
	r, _ := coop.Unwrap(v.Load(ref))
	if !strings.HasPrefix(r.Kind, "ledger/") || record.Unmarshal(r.Body, &answer) != nil {
		return ledger.Payment{}, false
	}
	return v.State.Ledger.Payments.Get(answer.ID)
}

// PaymentPurpose returns the purpose of the budget line from which the treasury made a payment, or "" for any other
// payment.
func PaymentPurpose(v *view.View, p ledger.Payment) string {
	if key, ok := BudgetLineOf(v, p); ok {
		return v.BudgetPurpose(key)
	}
	return ""
}

// BudgetLineOf returns the budget line from which a payment was made.
func BudgetLineOf(v *view.View, p ledger.Payment) (key ledger.BudgetKey, ok bool) {
	if p.From != v.State.People.Coop {
		return key, false
	}
	h := v.Coop.History()
	ref, held := h.Find(p.ID)
	if held && h.At(ref).Kind == ledger.KindDated && p.Reverses == (record.ID{}) {
		var body ledger.DatedBody
		err := record.UnmarshalFields(v.Load(ref).Body, &body, v.State.People.Rules)
		return ledger.BudgetKey{Proposal: p.For, Line: body.Budget - 1}, err == nil
	}
	if !held || h.At(ref).Kind != ledger.KindInstalment {
		return key, false
	}
	key.Proposal = p.For
	if !v.State.Ledger.Budgets.Has(ledger.BudgetKey{Proposal: p.For, Line: 1}) {
		return key, true // the only line, so the record need not be read from disk
	}
	var body ledger.InstalmentBody
	err := record.Unmarshal(v.Load(ref).Body, &body)
	key.Line = body.Line
	return key, err == nil
}

func describeMoney(_ *view.View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case ledger.KindTransfer:
		var b ledger.TransferBody
		if record.Unmarshal(r.Body, &b) == nil {
			return view.WithNote("record/pays", b.Note, reason.Amount{N: b.Amount, Unit: b.Unit}, b.To)
		}
	case ledger.KindRequest:
		var b ledger.RequestBody
		if record.Unmarshal(r.Body, &b) == nil {
			return view.WithNote("record/asks", b.Note, reason.Amount{N: b.Amount, Unit: b.Unit}, b.From)
		}
	case ledger.KindDated:
		if b, ok := view.DecodeFields[ledger.DatedBody](r); ok {
			sum, day := reason.Amount{N: b.Amount, Unit: b.Unit}, bank.Day(b.Day).String()
			if b.Note == "" {
				return reason.New("slip/says", sum, b.From, b.To, day)
			}
			return reason.New("slip/says-note", sum, b.From, b.To, day, b.Note)
		}
	case ledger.KindAccept, ledger.KindDecline, ledger.KindCancel:
		var b ledger.AnswerBody
		if record.Unmarshal(r.Body, &b) == nil {
			_, verb, _ := strings.Cut(r.Kind, "/")
			return view.WithNote("record/"+verb+"s", b.Note, b.ID)
		}
	case ledger.KindRule:
		var b ledger.RuleBody
		if record.Unmarshal(r.Body, &b) == nil {
			return describeRule(b)
		}
	case ledger.KindInstalment:
		var b ledger.InstalmentBody
		if record.Unmarshal(r.Body, &b) == nil {
			return view.WithNote("record/instalment", b.Note, b.Number, b.Line, b.Proposal)
		}
	}
	return nil
}

// describeRule describes an auto-accept rule.
func describeRule(b ledger.RuleBody) *reason.Reason {
	var clauses []*reason.Reason
	for _, c := range b.Accepts {
		most := reason.Amount{N: c.Max, Unit: c.Unit}
		if len(c.From) == 0 {
			clauses = append(clauses, reason.New("record/rule-for-all", most))
		} else {
			clauses = append(clauses, reason.New("record/rule-for", most, c.From))
		}
	}
	if clauses == nil {
		return reason.New("record/rule-none")
	}
	return reason.New("record/rule", clauses)
}

func notifyOfPayment(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	switch kind {
	case ledger.KindTransfer, ledger.KindRequest, ledger.KindInstalment, ledger.KindDated:
		notifyOfTransfer(r, n)
	case ledger.KindAccept, ledger.KindDecline:
		notifyOfAnswer(r, n, ref)
	}
}

// notifyOfTransfer reports a payment or request to the user and, to a treasurer, a payment into the treasury.
func notifyOfTransfer(r *view.Notifier, n view.Notification) {
	p, ok := r.State.Ledger.Payments.Get(n.ID)
	if !ok || p.Status == ledger.StatusCancelled || p.Status == ledger.StatusDeclined {
		return
	}
	sum := reason.Amount{N: p.Amount, Unit: p.Unit}
	switch {
	case p.Asked && p.From == r.Me.ID && p.Status == ledger.StatusPending:
		what := reason.New("news/asks", p.To, sum)
		if p.By != p.To { // someone else entered it from a slip
			what = r.WithHelper(what, p.ID)
		}
		r.Notify(n, view.WhyAccount, p.ID, what)
	case !p.Asked && p.To == r.Me.ID:
		r.Notify(n, view.WhyAccount, p.ID, reason.New("news/pays", p.From, sum))
	case !p.Asked && p.To == r.State.People.Coop && r.Me.Holds(member.Treasurer):
		r.Notify(n, view.WhyTreasurer, p.ID, reason.New("news/pays-in", p.From, sum))
	}
}

// notifyOfAnswer reports the answer to a payment or request that the user made, and the refusal of one that they
// entered as a helper.
func notifyOfAnswer(r *view.Notifier, n view.Notification, ref history.Ref) {
	var b ledger.AnswerBody
	if record.Unmarshal(r.Load(ref).Body, &b) != nil {
		return
	}
	p, ok := r.State.Ledger.Payments.Get(b.ID)
	helper, _ := r.State.People.Acted.Get(b.ID)
	if !ok || (p.By != r.Me.ID && (helper != r.Me.ID || p.Status != ledger.StatusDeclined)) {
		return
	}
	sum := reason.Amount{N: p.Amount, Unit: p.Unit}
	switch {
	case p.Status == ledger.StatusAccepted:
		r.Notify(n, view.WhyAccount, p.ID, reason.New("news/accepted", n.By, sum))
	case p.Status == ledger.StatusDeclined && p.Asked && p.To != r.Me.ID && r.State.Ledger.StatedDay(p) != 0:
		r.Notify(n, view.WhyAccount, p.ID, reason.New("news/declined-slip", n.By, sum, p.To))
	case p.Status == ledger.StatusDeclined && p.Asked:
		r.Notify(n, view.WhyAccount, p.ID, reason.New("news/declined-request", n.By, sum))
	case p.Status == ledger.StatusDeclined:
		r.Notify(n, view.WhyAccount, p.ID, reason.New("news/declined", n.By, sum))
	}
}

// AwaitingAnswer returns the payments that the user has to accept and the requests that the user is asked to pay.
func AwaitingAnswer(v *view.View) (pending []ledger.Payment) {
	for _, p := range v.State.Ledger.Pending(v.Me.ID) {
		forOfficer := p.To == v.Own().Me.ID && v.Me.WithoutDevice() // a helper cannot pay their own request
		if p.Answerer() == v.Me.ID && !forOfficer {
			pending = append(pending, p)
		}
	}
	return pending
}

// initiator returns the account that made a payment or sent a request.
func initiator(p ledger.Payment) record.ID {
	if p.Asked {
		return p.To
	}
	return p.From
}

func confirmTasks(v *view.View) (list view.TaskList) {
	for _, p := range view.Interleave(AwaitingAnswer(v), initiator) {
		sum := reason.Amount{N: p.Amount, Unit: p.Unit}
		what := reason.New("task/accept", p.From, sum)
		if p.Asked {
			what = reason.New("task/pay", p.To, sum)
		}
		if doubt := SlipDoubt(v, p); doubt != nil {
			what = reason.New("task/doubted", what, doubt)
		}
		list.Add(view.Task{What: what, Payment: &p})
	}
	return list
}
