package tellers

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/peers"
	"coop/node/view"
)

// candidate is a device that could become a teller.
type candidate struct {
	key       record.Key
	seat      int  // its index among the current tellers, or their number if it is not one
	reachable bool // see [peers.Reached]
	wrote     time.Time
}

// compare puts current tellers first, then reachable devices, then those that wrote most recently.
func (c candidate) compare(o candidate) int {
	absent := func(c candidate) int {
		if c.reachable {
			return 0
		}
		return 1
	}
	return cmp.Or(
		cmp.Compare(c.seat, o.seat), cmp.Compare(absent(c), absent(o)), o.wrote.Compare(c.wrote), c.key.Compare(o.key),
	)
}

// ChangeAdvice says how to propose a set of tellers without the given people.
func ChangeAdvice(v *view.View, but ...record.ID) *reason.Reason {
	seats := Suggest(v, Excluding(but...))
	if seats == nil {
		return reason.New("tellers/nobody-else")
	}
	return reason.New("tellers/propose", seats)
}

// Suggest returns a set of tellers to propose, with at most one device per member among those that fit.
func Suggest(v *view.View, fits func(member.Device) bool) (keys []record.Key) {
	lost := map[record.ID]bool{} // members for whom a recovery request is pending
	for _, c := range v.PendingJoins() {
		lost[c.Request.Recovers] = true
	}
	var all []candidate
	for _, m := range v.State.People.Members.All() {
		if own := candidates(v, m, lost[m.ID], fits); len(own) > 0 {
			all = append(all, slices.MinFunc(own, candidate.compare))
		}
	}
	slices.SortFunc(all, candidate.compare)
	for _, c := range all[:min(len(all), max(Wanted, len(v.State.People.Tellers)))] {
		keys = append(keys, c.key)
	}
	return keys
}

// Excluding returns a filter for [Suggest] that rejects the devices of the given people.
func Excluding(who ...record.ID) func(member.Device) bool {
	return func(d member.Device) bool { return !slices.Contains(who, d.Member) }
}

// candidates returns a member's devices that could become tellers. It leaves out phones, inactive devices and, if
// the member is said to have lost their keys, unreachable ones.
func candidates(v *view.View, m member.Member, lost bool, fits func(member.Device) bool) (all []candidate) {
	people := v.State.People
	for _, key := range m.Devices {
		device, _ := people.Devices.Get(key)
		there := peers.Reached(v, key)
		seatedArchive := m.Status == member.StatusArchive && slices.Contains(people.Tellers, key)
		if (m.Status != member.StatusMember && !seatedArchive) || !people.Stands(key) || !fits(device) ||
			!seemsActive(v, key) || (lost && !there) {
			continue
		}
		if v.Coop.IsPhone(key) {
			continue
		}
		c := candidate{key: key, seat: len(people.Tellers), reachable: there, wrote: v.Wrote(key)}
		if i := slices.Index(people.Tellers, key); i >= 0 {
			c.seat = i
		}
		all = append(all, c)
	}
	return all
}

// tellerDevice returns the authorized device that is a member's teller, or otherwise their first authorized device.
func tellerDevice(people *member.State, m member.Member) (key record.Key, ok bool) {
	for _, k := range m.Devices {
		if people.Stands(k) && (!ok || slices.Contains(people.Tellers, k)) {
			key, ok = k, true
		}
	}
	return key, ok
}

// Computers returns a member's authorized devices that are not phones.
func Computers(v *view.View, m member.Member) []record.Key {
	return slices.DeleteFunc(slices.Clone(m.Devices), func(key record.Key) bool {
		return !v.State.People.Stands(key) || v.Coop.IsPhone(key)
	})
}

// TooFewComputers reports whether so many voters have only phones that the co-op cannot have the tellers it should.
func TooFewComputers(v *view.View) bool {
	others := 0
	for _, id := range v.State.People.Voters() {
		m, _ := v.State.People.Members.Get(id)
		if len(Computers(v, m)) > 0 || !slices.ContainsFunc(m.Devices, v.Coop.IsPhone) {
			others++
		}
		if others == Wanted {
			return false
		}
	}
	return true
}
