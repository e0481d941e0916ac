package activity

import (
	"fmt"
	"iter"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/wage"
)

func waitingPayLists(a *Actor) iter.Seq[record.ID] { return keys(a.Wages.Waiting.All()) }

var wageWriters = map[string]writer{
	wage.KindEnter: rarely((*Actor).payList),
	wage.KindReview: on(waitingPayLists, func(a *Actor, id record.ID) any {
		l, _ := a.Wages.Waiting.Get(id)
		return wage.ReviewBody{List: id, Version: l.Record, Agree: !a.chance(5)}
	}),
}

// payList returns a list or a correction for a recent month. It takes all unpaid hours, so that lists compete for them.
func (a *Actor) payList() any {
	l := wage.List{Day: a.recentDay(), Unit: a.unit()}
	if latest, ok := a.Wages.Latest(l.ID()); ok {
		l = latest
	}
	b := wage.EnterBody{Day: l.Day, Unit: l.Unit, Replaces: l.Record, Before: max(l.Day-31, 0)}
	for id := range a.People.Members.All() {
		items := slices.Collect(a.Hours.Unpaid.Between(id, 0, bank.MaxDay))
		if _, listed := a.Wages.HoursOf(l.ID(), id); listed && len(items)%2 == 0 {
			items = nil
		}
		gross := a.amount()
		if len(items) > 0 || a.chance(2) {
			slip := wage.Slip{Worker: id, Gross: gross, Net: a.Int64N(gross + 1), Employer: gross / 5}
			slip.Earlier = gross % 3 * slip.Employer
			b.Lines = append(b.Lines, wage.Line{Slip: slip, Hours: hours.Select(items)})
		}
	}
	return b
}

func payRate(a *Actor) any {
	r := wage.Rate{From: a.recentDay(), Unit: a.unit(), Amount: a.amount(), Monthly: a.chance(3)}
	if a.chance(3) {
		r.Class = "Apprentices"
	} else {
		r.Worker = oneOf(a, record.ID{}, a.randomPerson())
	}
	return r
}

// checkPaidHours checks that each confirmed minute is either unpaid or on one slip.
func checkPaidHours(s *coop.Acts) error {
	lists := record.SortIDs(slices.AppendSeq(slices.Collect(keys(s.Wages.Booked.All())), keys(s.Wages.Waiting.All())))
	if s.Wages.Debts.Len()+len(lists) == 0 {
		return nil
	}
	for worker := range s.People.Members.All() {
		items, minutes := slices.Collect(s.Hours.Unpaid.Between(worker, 0, bank.MaxDay)), map[record.ID]int64{}
		for _, list := range lists {
			paid, _ := s.Wages.HoursOf(list, worker)
			items = append(items, paid...)
		}
		for _, item := range items {
			minutes[item.Entry] += item.Minutes
		}
		for e := range s.Hours.Of(worker) {
			if e.Status != hours.Confirmed {
				e.Minutes = 0
			}
			if minutes[e.ID] != e.Minutes {
				return fmt.Errorf("of the %d minutes of %s, %d are paid or unpaid",
					e.Minutes, e.ID.Short(), minutes[e.ID])
			}
		}
	}
	return nil
}

// checkWages checks that what was posted as pay adds up to the booked lists, and reached no person's account.
func checkWages(s *coop.Acts) error {
	if s.Wages.Debts.Len() == 0 {
		return nil
	}
	unposted := map[record.ID]int64{}
	for id, l := range s.Wages.Booked.All() {
		for _, slip := range l.Slips {
			unposted[wage.DebtID(id, slip.Worker)] += slip.Net
			unposted[wage.DebtID(id, record.ID{})] += slip.Gross + slip.Employer - slip.Net
		}
	}
	for id, label := range s.Ledger.Labels.All() {
		if label != wage.Label {
			continue
		}
		p, _ := s.Ledger.Payments.Get(id)
		if p.To == s.People.Coop {
			p.From, p.To, p.Amount = p.To, p.From, -p.Amount
		}
		if debt, _ := s.Wages.Debts.Get(p.For); p.From != s.People.Coop || p.To != wage.AccountID(debt.Worker) {
			return fmt.Errorf("the pay %s is posted to another account", id.Short())
		}
		unposted[p.For] -= p.Amount
	}
	for id := range s.Wages.Debts.All() {
		if unposted[id] != 0 {
			return fmt.Errorf("%d of the pay %s are not posted", unposted[id], id.Short())
		}
	}
	return nil
}
