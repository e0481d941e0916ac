package payroll

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/period"
	"coop/crdt/rules/wage"
	"coop/crdt/rules/year"
	"coop/node/reminder"
	"coop/node/service/debts"
	"coop/node/view"
)

// TaskWages is the task of entering a month's pay list, signing it, or making its transfers.
const TaskWages view.TaskKind = "wages"

// WageSubject is the [view.Subject] of workers' pay.
var WageSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskWages, Find: wageTasks},
	},
	Kinds:           []view.ItemKind{{Name: "pay-list", Part: menu.Clients, Reminders: reminder.Money}},
	Identify:        identifyWage,
	Searchable:      searchableWageIDs,
	HasHistoryIn:    hasWageHistory,
	DescribeRecord:  describeWageRecord,
	DescribePayment: describeWagePayment,
	Notify:          notifyOfWage,
}

func recentMonthsWithoutPay(v *view.View) []period.Month {
	const remindedMonths = 3
	now := year.MonthOf(v.Today())
	return MonthsWithoutPay(v, now-remindedMonths, now)
}

func wageTasks(v *view.View) (list view.TaskList) {
	s := v.State
	for id, l := range s.Wages.Waiting.All() {
		if l.MaySign(s.People, v.Me.ID) {
			what := reason.New("task/sign-wages", view.MonthName(l.Month()))
			list.Add(view.Task{What: what, About: id, Dismiss: view.DismissKey(TaskWages, l.Record)})
		}
	}
	if !v.Me.Holds(member.Treasurer) {
		return list
	}
	for _, m := range recentMonthsWithoutPay(v) {
		if id := wage.ListID(m); !s.Wages.Waiting.Has(id) {
			list.Add(view.Task{
				What: reason.New("task/enter-wages", view.MonthName(m)), Dismiss: view.DismissKey(TaskWages, id),
			})
		}
	}
	asked := map[record.ID]bool{}
	for _, u := range debts.OwedCacheOf(v).UnpaidWages(s) {
		m := year.MonthOf(u.Day)
		if id := wage.ListID(m); u.Left < 0 && !asked[id] && s.Wages.Booked.Has(id) {
			asked[id] = true
			what := reason.New("task/send-wages", view.MonthName(m))
			list.Add(view.Task{What: what, About: id, Dismiss: view.DismissKey(TaskWages, u.ID, u.Left)})
		}
	}
	return list
}

// identifyWage also takes a debt for its list, so that payments link there.
func identifyWage(s *coop.State, id record.ID) view.Item {
	if debt, ok := s.Wages.Debts.Get(id); ok {
		id = wage.ListID(year.MonthOf(debt.Day))
	}
	if l, ok := s.Wages.Latest(id); ok {
		return view.Item{Kind: "pay-list", ID: id, Title: view.MonthName(l.Month())}
	}
	return view.Item{}
}

func hasWageHistory(v *view.View, p menu.Part) bool {
	return p == menu.Clients && v.State.Ledger.Owners.Has(wage.AccountID(v.Me.ID))
}

func searchableWageIDs(v *view.View) (ids []record.ID) {
	for _, m := range slices.Backward(listedMonths(v.State)) {
		ids = append(ids, wage.ListID(m))
	}
	return ids
}

func describeWageRecord(_ *view.View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case wage.KindEnter:
		return reason.New("wage/says-enter")
	case wage.KindReview:
		return reason.New("wage/says-review")
	}
	return nil
}

func describeWagePayment(v *view.View, p ledger.Payment, label string) *reason.Reason {
	if label != wage.Label {
		return nil
	}
	debt, _ := v.State.Wages.Debts.Get(p.For)
	return debts.DescribeWage(debt)
}

// notifyOfWage tells workers of pay that was booked or changed, and a signer of a rejection.
func notifyOfWage(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if kind != wage.KindEnter && kind != wage.KindReview {
		return
	}
	problem, rejected := r.State.Problem(n.ID)
	if rejected && n.By == r.Me.ID && problem.Reason.Code != "wage/not-waiting" {
		r.Notify(n, view.WhyYours, r.Me.ID, reason.New("wage/news-rejected", problem.Reason))
	}
	if rejected || kind == wage.KindEnter || n.By == r.Me.ID {
		return
	}
	b, _ := view.DecodeFields[wage.ReviewBody](r.Load(ref))
	debt, _ := r.State.Wages.Debts.Get(wage.DebtID(b.List, r.Me.ID))
	if r.State.Ledger.Payments.Has(ledger.DerivedID(debt.ID, wage.Label, b.Version)) {
		sum := reason.Amount{N: debt.Amount, Unit: debt.Unit}
		r.Notify(n, view.WhyYours, b.List, reason.New("wage/news", view.MonthName(year.MonthOf(debt.Day)), sum))
	}
}
