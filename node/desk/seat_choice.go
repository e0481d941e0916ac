package desk

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// ReplacementCandidates returns the devices that a forced change could make tellers, by member. Only a committed
// device qualifies. A phone is a poor teller, so one is listed only if it is among the advised.
func (d *Desk) ReplacementCandidates(advised []record.Key) (keys []record.Key) {
	for _, m := range d.State.Minuted.People.Members.All() {
		for _, key := range m.Devices {
			suitable := m.Status == member.StatusMember && !d.Coop.IsPhone(key)
			if (suitable || slices.Contains(advised, key)) && d.mayReplace(key) {
				keys = append(keys, key)
			}
		}
	}
	return keys
}

// mayReplace reports whether a forced change could make a device a teller.
func (d *Desk) mayReplace(key record.Key) bool {
	return d.State.People.Stands(key) && d.State.Minuted.People.CheckTellers([]record.Key{key}) == nil
}

// AdvisedReplacement returns the tellers to sign in if those that are unreachable now are lost.
func (d *Desk) AdvisedReplacement() []record.Key { return d.suggestReplacement(d.unreachableTellers()) }

// ReplacementAdvice says how to go on in that case.
func (d *Desk) ReplacementAdvice() *reason.Reason { return d.replaceTellers(d.unreachableTellers()) }

// suggestReplacement returns the tellers to sign in for those that are away. If no computer is left, it returns one
// phone, which is enough to confirm a new computer and to pass a proposal.
func (d *Desk) suggestReplacement(away []record.Key) []record.Key {
	fits := func(key record.Key) bool { return !slices.Contains(away, key) && d.mayReplace(key) }
	if seats := d.Suggest(func(o member.Device) bool { return fits(o.Key) }); seats != nil {
		return seats
	}
	var phones []candidate
	for _, m := range d.State.People.Members.All() {
		for _, key := range m.Devices {
			if m.Status == member.StatusMember && d.Coop.IsPhone(key) && fits(key) && d.seemsActive(key) {
				phones = append(phones, candidate{key: key, reachable: d.Reached(key), wrote: d.Wrote(key)})
			}
		}
	}
	if phones == nil {
		return nil
	}
	return []record.Key{slices.MinFunc(phones, candidate.compare).key}
}

// Superseded reports whether a device is unreachable, and another computer of its owner has been heard from since.
// The owner's name alone is then no good way to choose it.
func (d *Desk) Superseded(key record.Key) bool {
	device, _ := d.State.People.Devices.Get(key)
	owner, _ := d.State.People.Members.Get(device.Member)
	return !d.Reached(key) && slices.ContainsFunc(d.Computers(owner), func(other record.Key) bool {
		return d.HeardFrom(other).After(d.HeardFrom(key))
	})
}

// Abandoned reports whether a device is [Desk.Superseded], and has not been heard from for a month.
func (d *Desk) Abandoned(key record.Key) bool {
	heard := d.HeardFrom(key)
	return !heard.IsZero() && d.Now.Sub(heard) > silentAfter && d.Superseded(key)
}
