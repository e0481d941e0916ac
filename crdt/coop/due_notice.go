package coop

import (
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// runningNotice is a time to object, with the record that states that it is over.
type runningNotice struct {
	member.Notice
	since record.ID // the record that began it
	days  int64
	kind  string
	body  any
}

// dueNotices states which of the notices are over. It also runs on devices that are not tellers, since one of them
// may be needed as a witness. Such a device may write nothing for weeks, so it starts its clock with an
// acknowledgement.
func (c *Coop) dueNotices(device record.Key, now time.Time, all []runningNotice) (due []Automatic, next time.Time) {
	people := c.People()
	for _, n := range all {
		awaited := n.Awaits(people, device)
		if !awaited && !n.NeedsWitness(people, device) {
			continue
		}
		since, held := c.HeldSince(device, n.since)
		switch end := since.Add(time.Duration(n.days) * 24 * time.Hour); {
		case !held && !c.forked(device) && !slices.Contains(people.Tellers, device):
			return []Automatic{{Kind: KindAck}}, now
		case !held || !awaited:
		case end.After(now):
			next = earliest(next, end)
		default:
			due = append(due, Automatic{n.kind, record.MarshalFields(n.body)})
		}
	}
	return due, next
}
