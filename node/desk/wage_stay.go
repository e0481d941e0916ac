package desk

import (
	"slices"
	"sync"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/member"
	"coop/crdt/rules/wage"
)

// A stay is the time from a person's admission to their departure.
type stay struct {
	from, until int64      // Unix milliseconds
	end         member.Row // the departure in the register, or 0 while the stay lasts
}

// stays returns each person's stays, oldest first.
func (v *View) stays() map[record.ID][]stay {
	all, h := map[record.ID][]stay{}, v.Coop.History()
	for row, c := range v.State.People.Register.All() {
		act, _ := h.Find(c.Act)
		own := all[c.Member]
		switch present := len(own) > 0 && own[len(own)-1].end == 0; {
		case present && c.Status.Gone():
			own[len(own)-1].until, own[len(own)-1].end = h.At(act).Time, row
		case !present && !c.Status.Gone():
			all[c.Member] = append(own, stay{from: h.At(act).Time})
		}
	}
	return all
}

// earnsSalary reports whether a monthly rate counts for a worker on a day. People may have worked for the co-op before
// it used Coop, so the first admission limits neither their own rate, nor anyone who was there before all rates.
// A departure does not change a list that was entered before it.
func (l PayList) earnsSalary(worker record.ID, r wage.Rate, day bank.Day) bool {
	own := l.stays()[worker]
	return slices.ContainsFunc(own, func(s stay) bool {
		begun := dayAt(s.from) <= day || (s == own[0] && (r.Worker == worker || s.from <= r.FirstTime))
		return begun && (s.end == 0 || s.end >= l.Register || day <= dayAt(s.until))
	})
}

// payableItems returns a worker's unpaid hours in some days, without the absences that were recorded in advance for
// days after they left.
func payableItems(
	s *coop.State, stays func() map[record.ID][]stay, worker record.ID, first, last bank.Day,
) []hours.Item {
	items := answeredItems(&s.Hours, s.Hours.Unpaid.Between(worker, first, last))
	if m, _ := s.People.Members.Get(worker); !m.Gone() {
		return items
	}
	return slices.DeleteFunc(items, func(item hours.Item) bool {
		e, _ := s.Hours.Entries.Get(item.Entry)
		return item.Minutes > 0 && s.Hours.PurposeOf(e).Kind.Absent() && leftBefore(s, stays, worker, item.Day)
	})
}

func leftBefore(s *coop.State, stays func() map[record.ID][]stay, who record.ID, day bank.Day) bool {
	if m, _ := s.People.Members.Get(who); !m.Gone() {
		return false
	}
	own := stays()[who]
	return len(own) > 0 && day > dayAt(own[len(own)-1].until)
}

// AbsentAfterLeaving reports whether a former member has confirmed leave or sickness in some days after they left.
func (v *View) AbsentAfterLeaving(who record.ID, first, last bank.Day) bool {
	stays := sync.OnceValue(v.stays)
	for e := range v.State.Hours.Between(who, first, last) {
		absent := e.Status == hours.Confirmed && v.State.Hours.PurposeOf(e).Kind.Absent()
		if absent && leftBefore(v.State, stays, who, e.Day) {
			return true
		}
	}
	return false
}
