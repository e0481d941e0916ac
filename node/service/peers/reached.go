package peers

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
	"coop/crdt/rules/proposal"
	"coop/node/view"
	"coop/sync/replica"
)

// reachableFor is how long a record of this device shows that a teller who built on it is reachable. It is long enough
// for the next payment, and short enough that a partition in between is unlikely.
const reachableFor = 2 * time.Minute

// Reachable reports whether enough tellers are reachable to commit an operation. An idle node may have no evidence
// about tellers to which it is not connected; see [PingDue].
func Reachable(v *view.View) bool {
	here := 0
	for _, key := range v.State.Committed.People.Tellers {
		if Reached(v, key) {
			here++
		}
	}
	return here >= Needs(v)
}

// Reached reports whether a device is reachable: it is this one, it is connected or in [view.Links.Carried], or it has
// built on a recent record of this device. Only the timestamps of this device's own records are trusted.
func Reached(v *view.View, device record.Key) bool {
	if device == v.Device || Connected(v, device) || v.IsCarried(device) {
		return true
	}
	if !hasLivePeer(v) {
		return false // no peer could pass anything on
	}
	mine, wrote := firstRecentRecord(v, v.Parted[device])
	h := v.Coop.History()
	return wrote && slices.ContainsFunc(h.TipsOf(device), func(tip history.Ref) bool { return h.InPast(mine, tip) })
}

// Answering returns a view in which the peers that have sent nothing since [view.Local.AskedAt] are disconnected. A
// session outlives its link by several seconds.
func Answering(v *view.View) *view.View {
	silent := func(p replica.Peer) bool { return p.Live && p.Heard.Before(v.AskedAt) }
	if !slices.ContainsFunc(v.Peers, silent) {
		return v
	}
	view := *v
	view.Others, view.Peers = v.Others.Clone(), slices.DeleteFunc(slices.Clone(v.Peers), silent)
	for _, p := range v.Peers {
		if silent(p) {
			view.Parted[p.Device] = v.AskedAt
		}
	}
	if !hasLivePeer(&view) {
		view.Links = nil
	}
	return &view
}

// firstRecentRecord returns this device's oldest record that is newer than both reachableFor and after.
func firstRecentRecord(v *view.View, after time.Time) (first history.Ref, ok bool) {
	h := v.Coop.History()
	tips := h.TipsOf(v.Device)
	if len(tips) != 1 {
		return first, false
	}
	longest := min(reachableFor, v.Now.Sub(after))
	age := func(back int) time.Duration {
		return v.Now.Sub(time.UnixMilli(h.At(h.Back(tips[0], uint64(back))).Time))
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
func PingDue(v *view.View) bool {
	if Reachable(v) || !hasLivePeer(v) {
		return false
	}
	h := v.Coop.History()
	return !slices.ContainsFunc(h.TipsOf(v.Device), func(tip history.Ref) bool {
		last := h.At(tip)
		justSent := v.Now.Sub(time.UnixMilli(last.Time)).Abs() < repingAfter
		return last.Kind == coop.KindAck && len(last.Parents) == 0 && justSent
	})
}

// Connected reports whether this node has a live session with a device.
func Connected(v *view.View, device record.Key) bool {
	return slices.ContainsFunc(v.Peers, func(p replica.Peer) bool { return p.Live && p.Device == device })
}

func hasLivePeer(v *view.View) bool {
	return slices.ContainsFunc(v.Peers, func(p replica.Peer) bool { return p.Live })
}

// Holds reports whether a device is known to hold a record: it is this device, it built on the record, or it once
// reported the same records as this node.
func Holds(v *view.View, device record.Key, ref history.Ref) bool {
	h := v.Coop.History()
	return device == v.Device || int(ref) < v.Shared[device] ||
		slices.ContainsFunc(h.TipsOf(device), func(tip history.Ref) bool { return h.InPast(ref, tip) })
}

// Apart returns since when no peer has been connected. It returns zero if one is, or if the node has no network.
func Apart(v *view.View) time.Time {
	if v.Since.IsZero() || hasLivePeer(v) {
		return time.Time{}
	}
	last := v.Since
	for _, at := range v.Parted {
		if at.After(last) {
			last = at
		}
	}
	return last
}

const (
	maxKept        = 99          // bounds the result of [Kept]
	maxTypingPause = time.Minute // between two edits of drafts that count as one change
)

// Kept returns the records that the user signed on this device and that no other device is known to hold, latest
// first. Of a stretch of typing in drafts, it returns only the last edit. Its cost is linear in the co-op's devices.
func Kept(v *view.View) (ids []record.ID) { return heldOnlyBy(v, []record.Key{v.Device}) }

// Undelivered is like [Kept] for the records that no other person is known to hold. It is empty if there is none.
func Undelivered(v *view.View) []record.ID {
	if Solitary(v) {
		return nil
	}
	return heldOnlyBy(v, append([]record.Key{v.Device}, v.Own().Me.Devices...))
}

func heldOnlyBy(v *view.View, devices []record.Key) (ids []record.ID) {
	h := v.Coop.History()
	tips := h.TipsOf(v.Device)
	if len(tips) != 1 {
		return nil
	}
	back := func(n int) history.Ref { return h.Back(tips[0], uint64(n)) }
	alone := int(h.At(tips[0]).Seq) - countHeld(v, v.Device, devices)
	var typed time.Time // the time of the next record, if that edits a draft
	for n := 0; n < min(alone, view.MaxScannedRecords) && len(ids) < maxKept; n++ {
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
func ReachOf(v *view.View, id record.ID) (r Reach) {
	ref, _ := v.Coop.History().Find(id)
	holds := func(key record.Key) bool { return Holds(v, key, ref) }
	for _, m := range v.State.People.Members.All() {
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
	for _, key := range v.State.Committed.People.Tellers {
		if holds(key) {
			r.Tellers = append(r.Tellers, key)
		}
	}
	return r
}

// heardWithin is the period in which [HeardOf] counts a person as active.
const heardWithin = 24 * time.Hour

// Heard returns when a member was last heard from: now if one of their devices is connected, and otherwise the latest
// disconnection or record timestamp. It returns zero if they never were.
func Heard(v *view.View, m member.Member) time.Time { return HeardFrom(v, m.Devices...) }

// HeardFrom is like [Heard] for the given devices.
func HeardFrom(v *view.View, devices ...record.Key) (last time.Time) {
	for _, key := range devices {
		if key == v.Device || Connected(v, key) || v.IsCarried(key) {
			return v.Now
		}
		for _, at := range []time.Time{v.Parted[key], v.Wrote(key)} {
			if at.After(last) {
				last = at
			}
		}
	}
	return last
}

// HeardOf says how many other people were heard from in the last day. It returns nil if there are no others.
func HeardOf(v *view.View) *reason.Reason {
	if v.Sample {
		return nil
	}
	heard, others := 0, 0
	for _, m := range v.State.People.Members.All() {
		if m.Gone() || m.Status == member.StatusArchive || m.WithoutDevice() || m.ID == v.Me.ID {
			continue
		}
		others++
		if v.Now.Sub(Heard(v, m)).Abs() <= heardWithin {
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
func OutOfReach(v *view.View) *reason.Reason {
	if Reachable(v) {
		return nil
	}
	return reason.New("tellers/out-of-reach", UnreachableTellers(v))
}

// UnreachableTellers returns the committed teller devices that are not reachable.
func UnreachableTellers(v *view.View) []record.Key {
	return slices.DeleteFunc(slices.Clone(v.State.Committed.People.Tellers), func(device record.Key) bool {
		return Reached(v, device)
	})
}

// isAutomatic reports whether nodes write a kind of record without being asked.
func isAutomatic(kind string) bool {
	return kind == coop.KindAck || kind == proposal.KindClose || coop.IsAutomatic(kind)
}

// LacksMost is the count at which [Lacks] stops.
const LacksMost = 100

// Lacks returns how many of the latest thousand records, apart from acknowledgements, a device is not known to hold.
func Lacks(v *view.View, device record.Key) (n int) {
	h := v.Coop.History()
	for i := h.Len() - 1; i >= max(0, h.Len()-10*LacksMost) && n < LacksMost; i-- {
		if ref := history.Ref(i); h.At(ref).Kind != coop.KindAck && !Holds(v, device, ref) {
			n++
		}
	}
	return n
}

// Needs returns the quorum: how many tellers must communicate to commit an operation.
func Needs(v *view.View) int {
	l := v.Coop.Log()
	return l.Status(l.Last()).Needs
}
