package desk

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// ReplacementCandidates returns the devices that a forced change could make tellers, by member. Only a committed
// device qualifies. A phone is a poor teller, so one is listed only if it is among the advised.
func (v *View) ReplacementCandidates(advised []record.Key) (keys []record.Key) {
	for _, m := range v.State.Committed.People.Members.All() {
		for _, key := range m.Devices {
			suitable := m.Status == member.StatusMember && !v.Coop.IsPhone(key)
			if (suitable || slices.Contains(advised, key)) && v.mayReplace(key) {
				keys = append(keys, key)
			}
		}
	}
	return keys
}

// mayReplace reports whether a forced change could make a device a teller.
func (v *View) mayReplace(key record.Key) bool {
	return v.State.People.Stands(key) && v.State.Committed.People.CheckTellers([]record.Key{key}) == nil
}

// AdvisedReplacement returns the tellers to sign in if those that are unreachable now are lost.
func (v *View) AdvisedReplacement() []record.Key { return v.suggestReplacement(v.unreachableTellers()) }

// ReplacementAdvice says how to go on in that case.
func (v *View) ReplacementAdvice() *reason.Reason { return v.replaceTellers(v.unreachableTellers()) }

// suggestReplacement returns the tellers to sign in for those that are away. If no computer is left, it returns one
// phone, which is enough to confirm a new computer and to pass a proposal.
func (v *View) suggestReplacement(away []record.Key) []record.Key {
	fits := func(key record.Key) bool { return !slices.Contains(away, key) && v.mayReplace(key) }
	if seats := v.Suggest(func(o member.Device) bool { return fits(o.Key) }); seats != nil {
		return seats
	}
	var phones []candidate
	for _, m := range v.State.People.Members.All() {
		for _, key := range m.Devices {
			if m.Status == member.StatusMember && v.Coop.IsPhone(key) && fits(key) && v.seemsActive(key) {
				phones = append(phones, candidate{key: key, reachable: v.Reached(key), wrote: v.Wrote(key)})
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
func (v *View) Superseded(key record.Key) bool {
	device, _ := v.State.People.Devices.Get(key)
	owner, _ := v.State.People.Members.Get(device.Member)
	return !v.Reached(key) && slices.ContainsFunc(v.Computers(owner), func(other record.Key) bool {
		return v.HeardFrom(other).After(v.HeardFrom(key))
	})
}

// Abandoned reports whether a device is [View.Superseded], and has not been heard from for a month.
func (v *View) Abandoned(key record.Key) bool {
	heard := v.HeardFrom(key)
	return !heard.IsZero() && v.Now.Sub(heard) > silentAfter && v.Superseded(key)
}
