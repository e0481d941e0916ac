package desk

import (
	"slices"
	"sort"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/replica"
)

// reachedFor is how long a record of this device shows that a teller can be reached who has
// written on top of it: time for the next payment, and little to be cut off in.
const reachableFor = 2 * time.Minute

// Reachable reports whether enough tellers can be reached to bring an act into the minutes.
func (d *Desk) Reachable() bool {
	here := 0
	for _, key := range d.State.Minuted.People.Tellers {
		if d.Reached(key) {
			here++
		}
	}
	return here >= d.Needs()
}

// Reached reports whether a device is there: it is this computer, it is connected, or it has
// written on top of what this device wrote a short while ago, through whomever that went.
// When its record was written says nothing: only the clock of this computer is asked, about
// this device's own records.
func (d *Desk) Reached(device record.Key) bool {
	if device == d.Device || d.Connected(device) {
		return true
	}
	if !slices.ContainsFunc(d.Peers, func(p replica.Peer) bool { return p.Live }) {
		return false // nobody is there through whom a way could go
	}
	mine, wrote := d.firstRecentRecord(d.Parted[device])
	h := d.Coop.History()
	return wrote && slices.ContainsFunc(h.TipsOf(device), func(tip history.Ref) bool { return h.InPast(mine, tip) })
}

// wroteLately returns the first record that this device wrote a short while ago, and after
// another time.
func (d *Desk) firstRecentRecord(after time.Time) (first history.Ref, ok bool) {
	h := d.Coop.History()
	tips := h.TipsOf(d.Device)
	if len(tips) != 1 {
		return first, false
	}
	longest := min(reachableFor, d.Now.Sub(after))
	age := func(back int) time.Duration {
		return d.Now.Sub(time.UnixMilli(h.At(h.Back(tips[0], uint64(back))).Time))
	}
	older := sort.Search(int(h.At(tips[0]).Seq), func(back int) bool { return age(back) > longest })
	if older == 0 || age(older-1) < -reachableFor {
		return first, false // nothing lately, or by another clock
	}
	return h.Back(tips[0], uint64(older-1)), true
}

// repingAfter is how long the result of a ping is trusted before another is sent.
const repingAfter = 15 * time.Second

// PingDue reports whether a ping could show that enough tellers are reachable: too few are known to be, some peer is
// connected that could pass it on, and this device has not just sent one. See [replica.Replica.Ping].
func (d *Desk) PingDue() bool {
	if d.Reachable() || !slices.ContainsFunc(d.Peers, func(p replica.Peer) bool { return p.Live }) {
		return false
	}
	h := d.Coop.History()
	return !slices.ContainsFunc(h.TipsOf(d.Device), func(tip history.Ref) bool {
		last := h.At(tip)
		justSent := d.Now.Sub(time.UnixMilli(last.Time)).Abs() < repingAfter
		return last.Kind == coop.KindAck && len(last.Parents) == 0 && justSent
	})
}

// Connected reports whether a device is connected to this node.
func (d *Desk) Connected(device record.Key) bool {
	return slices.ContainsFunc(d.Peers, func(p replica.Peer) bool { return p.Live && p.Device == device })
}

// Holds reports whether a device is known to hold a record: it is this one, it wrote on top of
// the record, or it once said that it holds what this one held.
func (d *Desk) Holds(device record.Key, ref history.Ref) bool {
	h := d.Coop.History()
	return device == d.Device || int(ref) < d.Shared[device] ||
		slices.ContainsFunc(h.TipsOf(device), func(tip history.Ref) bool { return h.InPast(ref, tip) })
}

// Apart is since when no other computer is connected, as far as this node can tell; zero: one is, or this
// node has no network.
func (d *Desk) Apart() time.Time {
	if d.Since.IsZero() || slices.ContainsFunc(d.Peers, func(p replica.Peer) bool { return p.Live }) {
		return time.Time{}
	}
	last := d.Since
	for _, at := range d.Parted {
		if at.After(last) {
			last = at
		}
	}
	return last
}

// keptMost is how many records Kept names.
const maxKept = 99

// Kept returns what this computer's person signed that no other computer is known to hold, the latest
// first. It costs all devices of the co-op.
func (d *Desk) Kept() (ids []record.ID) {
	h := d.Coop.History()
	tips := h.TipsOf(d.Device)
	if len(tips) != 1 {
		return nil
	}
	back := func(n int) history.Ref { return h.Back(tips[0], uint64(n)) }
	alone := int(h.At(tips[0]).Seq)
	for key := range d.State.People.Devices.All() {
		if key != d.Device && alone > 0 && d.Holds(key, back(alone-1)) {
			alone = sort.Search(alone, func(n int) bool { return d.Holds(key, back(n)) })
		}
	}
	for n := 0; n < alone && len(ids) < maxKept; n++ {
		// Who keeps the minutes writes these without their person.
		if at := h.At(back(n)); at.Kind != coop.KindAck && at.Kind != proposal.KindClose {
			ids = append(ids, at.ID)
		}
	}
	return ids
}

// Reach is how far a record has come, by what is known here.
type Reach struct {
	Held, Unknown []record.ID  // who is in the co-op and is known to hold it, and who is not
	Archives      []record.ID  // that are known to hold it
	Tellers       []record.Key // devices with a teller's seat that are known to hold it
}

// ReachOf returns how far a record that is held has come.
func (d *Desk) ReachOf(id record.ID) (r Reach) {
	ref, _ := d.Coop.History().Find(id)
	holds := func(key record.Key) bool { return d.Holds(key, ref) }
	for _, m := range d.State.People.Members.All() {
		switch {
		case m.Gone():
		case m.Status == member.StatusArchive:
			if slices.ContainsFunc(m.Devices, holds) {
				r.Archives = append(r.Archives, m.ID)
			}
		case slices.ContainsFunc(m.Devices, holds):
			r.Held = append(r.Held, m.ID)
		default:
			r.Unknown = append(r.Unknown, m.ID)
		}
	}
	for _, key := range d.State.Minuted.People.Tellers {
		if holds(key) {
			r.Tellers = append(r.Tellers, key)
		}
	}
	return r
}

// lately is how long ago somebody counts as heard from when people ask who is silent.
const heardWithin = 24 * time.Hour

// Heard is when something was last heard of somebody here: now, while a device of theirs is
// connected; else when one of them parted, or wrote by its own clock. Zero: never.
func (d *Desk) Heard(m member.Member) time.Time { return d.HeardFrom(m.Devices...) }

// HeardFrom is Heard for some devices.
func (d *Desk) HeardFrom(devices ...record.Key) (last time.Time) {
	for _, key := range devices {
		if key == d.Device || d.Connected(key) {
			return d.Now
		}
		for _, at := range []time.Time{d.Parted[key], d.Wrote(key)} {
			if at.After(last) {
				last = at
			}
		}
	}
	return last
}

// HeardOf says of how many others something was heard lately; nil where there is nobody else.
func (d *Desk) HeardOf() *reason.Reason {
	heard, others := 0, 0
	for _, m := range d.State.People.Members.All() {
		if m.Gone() || m.Status == member.StatusArchive || m.ID == d.Me.ID {
			continue
		}
		if others++; d.Now.Sub(d.Heard(m)).Abs() <= heardWithin {
			heard++
		}
	}
	switch {
	case others == 0:
		return nil
	case heard == others:
		return reason.New("people/heard-all")
	}
	return reason.New("people/heard", heard, others)
}

// OutOfReach says which tellers lack where too few can be reached; nil where enough are.
func (d *Desk) OutOfReach() *reason.Reason {
	if d.Reachable() {
		return nil
	}
	return reason.New("tellers/out-of-reach", d.unreachableTellers())
}

// away are the devices with a teller's seat that cannot be reached.
func (d *Desk) unreachableTellers() []record.Key {
	return slices.DeleteFunc(slices.Clone(d.State.Minuted.People.Tellers), d.Reached)
}
