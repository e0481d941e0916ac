package activity

import (
	"fmt"
	"iter"
	"math"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/member"
)

func hoursEntries(a *Actor) iter.Seq[hours.Entry] { return a.Hours.Of(record.ID{}) }

// recentDay returns one of the last 60 days.
func (a *Actor) recentDay() bank.Day { return bank.Day(max(1, a.Now/day-a.Int64N(60))) }

var hoursWriters = map[string]writer{
	hours.KindAdd: rarely(func(a *Actor) any {
		l := hours.Line{Worker: oneOf(a, a.Me.ID, a.randomPerson()), Day: a.recentDay(), Minutes: 1 + a.Int64N(900)}
		if slot, ok := pick(a, a.Shifts.AttendedBy(l.Worker, 0)); ok && a.chance(2) {
			l.Shift, l.Slot = slot.Key.Shift, slot.Key.Number
		}
		l.Purpose = a.hoursPurpose()
		if v, ok := pick(a, recentVisits(a)); ok && a.varies(2) {
			l.Shift, l.Slot = v.Job.ID, uint32(v.Date)
		}
		return hours.AddBody{Lines: []hours.Line{l}}
	}),
	hours.KindCorrect: rarely(on(hoursEntries, func(a *Actor, e hours.Entry) any {
		return hours.CorrectBody{
			Seen: e.Seen(), Day: oneOf(a, e.Day, a.recentDay()), Minutes: 1 + a.Int64N(900), Purpose: a.hoursPurpose(),
		}
	})),
	hours.KindReview: rarely(on(hoursEntries, func(a *Actor, e hours.Entry) any {
		return hours.ReviewBody{Entries: []hours.Seen{e.Seen()}, Decline: a.chance(3)}
	})),
}

// checkHours checks that each person's time worked is the sum of the entries that someone else confirmed.
func checkHours(s *coop.Acts) error {
	for id := range s.People.Members.All() {
		var sum int64
		for e := range s.Hours.Of(id) {
			if e.Status == hours.Confirmed && e.By != id && s.Hours.PurposeOf(e).Kind == hours.Work {
				sum += e.Minutes
			}
		}
		if got := s.Hours.Worked(id, bank.Day(0).Time(), bank.Day(bank.MaxDay+1).Time(), math.MaxUint64); got != sum {
			return fmt.Errorf("%s has %d minutes, and entries for %d", id.Short(), got, sum)
		}
	}
	return checkHoursByDay(s)
}

// checkHoursByDay checks that the index by day has exactly the active entries, and that no visit or shift counts twice.
func checkHoursByDay(s *coop.Acts) error {
	rows, slots := map[record.ID]hours.Row{}, map[[2]any]bool{}
	for r := range s.Hours.During(0, bank.MaxDay) {
		if e, _ := s.Hours.Entries.Get(r.ID); r != s.Hours.RowOf(e) {
			return fmt.Errorf("the index has an earlier state of the hours %s", r.ID.Short())
		}
		rows[r.ID] = r
	}
	for id, e := range s.Hours.Entries.All() {
		if _, filed := rows[id]; filed != (e.Status.Active() && s.People.Has(member.ClientWork)) {
			return fmt.Errorf("the hours %s are %s, and filed: %v", id.Short(), e.Status, filed)
		}
		slot := [2]any{e.Worker, e.Slot}
		if slots[slot] {
			return fmt.Errorf("%s has two entries for one visit or shift", e.Worker.Short())
		}
		slots[slot] = e.Slot.Shift != record.ID{}
	}
	return nil
}
