package desk

import (
	"math"
	"sort"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Standing is a person's membership status at some point in the order of operations.
type Standing struct {
	member.Change           // the change that led to it
	Since         time.Time // the time of that change, by its signer's clock
	Joined        time.Time // when they last joined
}

// CauseOf returns [member.ChangeDied] or [member.ChangeResigned] if that is recorded as the cause of a change, by a
// decision or by two officers. Otherwise it returns "".
func (d *Desk) CauseOf(c member.Change) string {
	if p, decided := d.State.Proposals.Proposals.Get(c.Decision); decided && c.Status != member.StatusMember {
		return p.CauseOfDeparture(c.Member)
	}
	m, _ := d.State.People.Members.Get(c.Member)
	if c.Status != member.StatusLeft || !m.WithoutDevice() {
		return ""
	}
	ref, _ := d.Coop.History().Find(c.Act)
	var b member.DevicelessChange
	if d.State.People.DecodeBody(d.Load(ref), &b) != nil || member.CheckCause(b.What) != nil {
		return ""
	}
	return b.What
}

// CauseOfStatus is [Desk.CauseOf] for the present status of m.
func (d *Desk) CauseOfStatus(m member.Member) string {
	if m.Status != member.StatusLeft {
		return d.State.People.Departed(m)
	}
	for _, c := range d.State.People.Register.Down(math.MaxUint64) {
		if c.Member == m.ID {
			return d.CauseOf(c)
		}
	}
	return ""
}

// Register returns the register of members just after the operation asOf, or the current one if asOf is zero. The
// result is final if no further operation can be ordered before that point.
func (d *Desk) Register(asOf record.ID) (people map[record.ID]Standing, final bool) {
	rows, h := d.State.People.Register, d.Coop.History()
	end := rows.Len()
	final = end == d.State.Minuted.People.Register.Len()
	if ref, held := h.Find(asOf); held {
		final = d.Coop.Minutes().Minuted(ref)
		end = sort.Search(end, func(i int) bool {
			change, _ := rows.Get(member.Row(i))
			by, _ := h.Find(change.Act)
			return d.Coop.Precedes(ref, by)
		})
	}
	people = map[record.ID]Standing{}
	for row, change := range rows.All() {
		if int(row) == end {
			break
		}
		if change.Status.Gone() && d.State.People.Linked(change.Member) { // they go on under their earlier entry
			delete(people, change.Member)
			continue
		}
		by, _ := h.Find(change.Act)
		was, known := people[change.Member]
		now := Standing{Change: change, Since: time.UnixMilli(h.At(by).Time), Joined: was.Joined}
		if !known || (was.Status.Gone() && !now.Status.Gone()) {
			now.Joined = now.Since
		}
		people[change.Member] = now
	}
	return people, final
}
