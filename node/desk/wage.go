package desk

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/wage"
	"coop/crdt/rules/year"
	"coop/node/reminder"
)

// TaskWages is the task of entering a month's pay list, signing it, or making its transfers.
const TaskWages TaskKind = "wages"

// GapPay is the kind of [Gap] for a month whose pay is not booked.
const GapPay = "pay"

// WageSubject is the [Subject] of workers' pay.
var WageSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskWages, Find: (*View).wageTasks},
	},
	Kinds:           []itemKind{{Name: "pay-list", Part: menu.Clients, Reminders: reminder.Money}},
	Identify:        identifyWage,
	Searchable:      searchableWageIDs,
	HasHistoryIn:    hasWageHistory,
	DescribeRecord:  describeWageRecord,
	DescribePayment: describeWagePayment,
	Notify:          notifyOfWage,
}

func (v *View) wageTasks() (list TaskList) {
	s := v.State
	for id, l := range s.Wages.Waiting.All() {
		if l.MaySign(s.People, v.Me.ID) {
			what := reason.New("task/sign-wages", MonthName(l.Month()))
			list.add(Task{What: what, About: id, Dismiss: dismissKey(TaskWages, l.Record)})
		}
	}
	if !v.Me.Holds(member.Treasurer) {
		return list
	}
	const remindedMonths = 3
	now := year.MonthOf(v.Today())
	for _, m := range v.monthsWithoutPay(now-remindedMonths, now) {
		if id := wage.ListID(m); !s.Wages.Waiting.Has(id) {
			list.add(Task{What: reason.New("task/enter-wages", MonthName(m)), Dismiss: dismissKey(TaskWages, id)})
		}
	}
	asked := map[record.ID]bool{}
	for _, u := range UnpaidWages(s) {
		m := year.MonthOf(u.Day)
		if id := wage.ListID(m); u.Left < 0 && !asked[id] && s.Wages.Booked.Has(id) {
			asked[id] = true
			what := reason.New("task/send-wages", MonthName(m))
			list.add(Task{What: what, About: id, Dismiss: dismissKey(TaskWages, u.ID, u.Left)})
		}
	}
	return list
}

func (v *View) wageGaps(y year.Year) (gaps []Gap) {
	for _, m := range v.monthsWithoutPay(y.First, y.Until) {
		gaps = append(gaps, Gap{Kind: GapPay, What: reason.New("gap/pay", MonthName(m))})
	}
	for m := y.First; m < y.Until; m++ {
		if v.State.Wages.Booked.Has(wage.ListID(m)) && v.NewPayList(m).lacksHours() {
			gaps = append(gaps, Gap{Kind: GapPay, What: reason.New("gap/pay-hours", MonthName(m))})
		} else if v.State.Wages.Booked.Has(wage.ListID(m)) && v.NewPayList(m).hasHoursAfter(y.LastDay()) {
			gaps = append(gaps, Gap{Kind: GapPay, What: reason.New("gap/pay-moved", MonthName(m))})
		}
	}
	for id, l := range v.State.Wages.Waiting.All() {
		booked, _ := v.State.Wages.Booked.Get(id)
		if y.Contains(l.Before) && earlierCost(l) != earlierCost(booked) {
			gaps = append(gaps, Gap{Kind: GapPay, What: reason.New("gap/pay-unsigned", MonthName(l.Month()))})
		}
	}
	return gaps
}

// earlierCost returns what l costs the financial year before its own.
func earlierCost(l wage.List) (sum int64) {
	for _, slip := range l.Slips {
		sum += slip.Earlier
	}
	return sum
}

// identifyWage also takes a debt for its list, so that payments link there.
func identifyWage(s *coop.State, id record.ID) Item {
	if debt, ok := s.Wages.Debts.Get(id); ok {
		id = wage.ListID(year.MonthOf(debt.Day))
	}
	if l, ok := s.Wages.Latest(id); ok {
		return Item{Kind: "pay-list", ID: id, Title: MonthName(l.Month())}
	}
	return Item{}
}

func hasWageHistory(v *View, p menu.Part) bool {
	return p == menu.Clients && v.State.Ledger.Owners.Has(wage.AccountID(v.Me.ID))
}

func searchableWageIDs(v *View) (ids []record.ID) {
	for _, m := range slices.Backward(listedMonths(v.State)) {
		ids = append(ids, wage.ListID(m))
	}
	return ids
}

func describeWageRecord(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case wage.KindEnter:
		return reason.New("wage/says-enter")
	case wage.KindReview:
		return reason.New("wage/says-review")
	}
	return nil
}

func describeWagePayment(v *View, p ledger.Payment, label string) *reason.Reason {
	if label != wage.Label {
		return nil
	}
	debt, _ := v.State.Wages.Debts.Get(p.For)
	return describeWage(debt)
}

// notifyOfWage tells workers of pay that was booked or changed, and a signer of a rejection.
func notifyOfWage(r *notifier, n Notification, kind string, ref history.Ref) {
	if kind != wage.KindEnter && kind != wage.KindReview {
		return
	}
	problem, rejected := r.State.Problem(n.ID)
	if rejected && n.by == r.Me.ID && problem.Reason.Code != "wage/not-waiting" {
		r.notify(n, WhyYours, r.Me.ID, reason.New("wage/news-rejected", problem.Reason))
	}
	if rejected || kind == wage.KindEnter || n.by == r.Me.ID {
		return
	}
	b, _ := decodeFields[wage.ReviewBody](r.Load(ref))
	debt, _ := r.State.Wages.Debts.Get(wage.DebtID(b.List, r.Me.ID))
	if r.State.Ledger.Payments.Has(ledger.DerivedID(debt.ID, wage.Label, b.Version)) {
		sum := reason.Amount{N: debt.Amount, Unit: debt.Unit}
		r.notify(n, WhyYours, b.List, reason.New("wage/news", MonthName(year.MonthOf(debt.Day)), sum))
	}
}
