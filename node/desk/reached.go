package desk

import (
	"slices"
	"sort"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/sync/replica"
)

// reachableFor is how long a record of this device shows that a teller who built on it is reachable. It is long enough
// for the next payment, and short enough that a partition in between is unlikely.
const reachableFor = 2 * time.Minute

// Reachable reports whether enough tellers are reachable to commit an operation. An idle node may have no evidence
// about tellers to which it is not connected; see [Desk.PingDue].
func (d *Desk) Reachable() bool {
	here := 0
	for _, key := range d.State.Minuted.People.Tellers {
		if d.Reached(key) {
			here++
		}
	}
	return here >= d.Needs()
}

// Reached reports whether a device is reachable: it is this one, it is connected or in [Links.Carried], or it has built
// on a recent record of this device. Only the timestamps of this device's own records are trusted.
func (d *Desk) Reached(device record.Key) bool {
	if device == d.Device || d.Connected(device) || d.isCarried(device) {
		return true
	}
	if !d.hasLivePeer() {
		return false // no peer could pass anything on
	}
	mine, wrote := d.firstRecentRecord(d.Parted[device])
	h := d.Coop.History()
	return wrote && slices.ContainsFunc(h.TipsOf(device), func(tip history.Ref) bool { return h.InPast(mine, tip) })
}

// Answering returns a view in which the peers that have sent nothing since [Here.AskedAt] are disconnected. A session
// outlives its link by several seconds.
func (d *Desk) Answering() *Desk {
	silent := func(p replica.Peer) bool { return p.Live && p.Heard.Before(d.AskedAt) }
	if !slices.ContainsFunc(d.Peers, silent) {
		return d
	}
	view := *d
	view.Others, view.Peers = d.Others.Clone(), slices.DeleteFunc(slices.Clone(d.Peers), silent)
	for _, p := range d.Peers {
		if silent(p) {
			view.Parted[p.Device] = d.AskedAt
		}
	}
	if !view.hasLivePeer() {
		view.Links = nil
	}
	return &view
}

// firstRecentRecord returns this device's oldest record that is newer than both reachableFor and after.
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
		return first, false // no recent record, or the clock was set back
	}
	return h.Back(tips[0], uint64(older-1)), true
}

// repingAfter is how long the result of a ping is trusted before another is sent.
const repingAfter = 15 * time.Second

// PingDue reports whether a ping could show that enough tellers are reachable: too few are known to be, some peer is
// connected that could pass it on, and this device has not just sent one. See [replica.Replica.Ping].
func (d *Desk) PingDue() bool {
	if d.Reachable() || !d.hasLivePeer() {
		return false
	}
	h := d.Coop.History()
	return !slices.ContainsFunc(h.TipsOf(d.Device), func(tip history.Ref) bool {
		last := h.At(tip)
		justSent := d.Now.Sub(time.UnixMilli(last.Time)).Abs() < repingAfter
		return last.Kind == coop.KindAck && len(last.Parents) == 0 && justSent
	})
}

// Connected reports whether this node has a live session with a device.
func (d *Desk) Connected(device record.Key) bool {
	return slices.ContainsFunc(d.Peers, func(p replica.Peer) bool { return p.Live && p.Device == device })
}

func (d *Desk) hasLivePeer() bool {
	return slices.ContainsFunc(d.Peers, func(p replica.Peer) bool { return p.Live })
}

// Holds reports whether a device is known to hold a record: it is this device, it built on the record, or it once
// reported the same records as this node.
func (d *Desk) Holds(device record.Key, ref history.Ref) bool {
	h := d.Coop.History()
	return device == d.Device || int(ref) < d.Shared[device] ||
		slices.ContainsFunc(h.TipsOf(device), func(tip history.Ref) bool { return h.InPast(ref, tip) })
}

// Apart returns since when no peer has been connected. It returns zero if one is, or if the node has no network.
func (d *Desk) Apart() time.Time {
	if d.Since.IsZero() || d.hasLivePeer() {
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

const (
	maxKept        = 99          // bounds the result of [Desk.Kept]
	maxTypingPause = time.Minute // between two edits of drafts that count as one change
)

// Kept returns the records that the user signed on this device and that no other device is known to hold, latest
// first. Of a stretch of typing in drafts, it returns only the last edit. Its cost is linear in the co-op's devices.
func (d *Desk) Kept() (ids []record.ID) { return d.heldOnlyBy([]record.Key{d.Device}) }

// Undelivered is like [Desk.Kept] for the records that no other person is known to hold. It is empty if there is none.
func (d *Desk) Undelivered() []record.ID {
	if d.Solitary() {
		return nil
	}
	return d.heldOnlyBy(append([]record.Key{d.Device}, d.Own().Me.Devices...))
}

func (d *Desk) heldOnlyBy(devices []record.Key) (ids []record.ID) {
	h := d.Coop.History()
	tips := h.TipsOf(d.Device)
	if len(tips) != 1 {
		return nil
	}
	back := func(n int) history.Ref { return h.Back(tips[0], uint64(n)) }
	alone := int(h.At(tips[0]).Seq) - d.countHeld(d.Device, devices)
	var typed time.Time // the time of the next record, if that edits a draft
	for n := 0; n < min(alone, maxScannedRecords) && len(ids) < maxKept; n++ {
		at := h.At(back(n))
		if isAutomatic(at.Kind) {
			continue
		}
		next := typed
		typed = time.Time{}
		if at.Kind == document.KindEditText {
			typed = time.UnixMilli(at.Time)
		}
		if typed.IsZero() || next.IsZero() || next.Sub(typed) > maxTypingPause {
			ids = append(ids, at.ID)
		}
	}
	return ids
}

// Reach says who is known to hold a record.
type Reach struct {
	Held, Unknown []record.ID  // current members and guests who are known to hold it, and the others
	Archives      []record.ID  // archives that are known to hold it
	Tellers       []record.Key // teller devices that are known to hold it
}

// ReachOf returns who is known to hold a stored record.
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

// heardWithin is the period in which [Desk.HeardOf] counts a person as active.
const heardWithin = 24 * time.Hour

// Heard returns when a member was last heard from: now if one of their devices is connected, and otherwise the latest
// disconnection or record timestamp. It returns zero if they never were.
func (d *Desk) Heard(m member.Member) time.Time { return d.HeardFrom(m.Devices...) }

// HeardFrom is like [Desk.Heard] for the given devices.
func (d *Desk) HeardFrom(devices ...record.Key) (last time.Time) {
	for _, key := range devices {
		if key == d.Device || d.Connected(key) || d.isCarried(key) {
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

// HeardOf says how many other people were heard from in the last day. It returns nil if there are no others.
func (d *Desk) HeardOf() *reason.Reason {
	if d.Sample {
		return nil
	}
	heard, others := 0, 0
	for _, m := range d.State.People.Members.All() {
		if m.Gone() || m.Status == member.StatusArchive || m.WithoutDevice() || m.ID == d.Me.ID {
			continue
		}
		others++
		if d.Now.Sub(d.Heard(m)).Abs() <= heardWithin {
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

// OutOfReach names the unreachable tellers if too few are reachable, and returns nil otherwise.
func (d *Desk) OutOfReach() *reason.Reason {
	if d.Reachable() {
		return nil
	}
	return reason.New("tellers/out-of-reach", d.unreachableTellers())
}

// unreachableTellers returns the committed teller devices that are not reachable.
func (d *Desk) unreachableTellers() []record.Key {
	return slices.DeleteFunc(slices.Clone(d.State.Minuted.People.Tellers), d.Reached)
}
