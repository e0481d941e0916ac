package peers

import (
	"slices"
	"sort"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/view"
	"coop/sync/replica"
)

// reachableFor is how long a record of this device shows that a teller who built on it is reachable. It is long enough
// for the next payment, and short enough that a partition in between is unlikely.
const reachableFor = 2 * time.Minute

// TellersReachable reports whether enough tellers are reachable to commit an operation. An idle node may have no
// evidence about tellers to which it is not connected; see [PingDue].
func TellersReachable(v *view.View) bool {
	here := 0
	for _, key := range v.State.Committed.People.Tellers {
		if Reached(v, key) {
			here++
		}
	}
	return here >= Quorum(v)
}

// Quorum returns the quorum: how many tellers must communicate to commit an operation.
func Quorum(v *view.View) int {
	l := v.Coop.Log()
	return l.Status(l.Last()).Needs
}

// OutOfReach names the unreachable tellers if too few are reachable, and returns nil otherwise.
func OutOfReach(v *view.View) *reason.Reason {
	if TellersReachable(v) {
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

// WithoutSilent returns a view in which the peers that have sent nothing since [view.Local.AskedAt] are disconnected. A
// session outlives its link by several seconds.
func WithoutSilent(v *view.View) *view.View {
	silent := func(p replica.Peer) bool { return p.Live && p.Heard.Before(v.AskedAt) }
	if !slices.ContainsFunc(v.Peers, silent) {
		return v
	}
	answering := *v
	answering.Others = v.Others.Clone()
	answering.Peers = slices.DeleteFunc(slices.Clone(v.Peers), silent)
	for _, p := range v.Peers {
		if silent(p) {
			answering.Parted[p.Device] = v.AskedAt
		}
	}
	if !hasLivePeer(&answering) {
		answering.Links = nil
	}
	return &answering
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
	if TellersReachable(v) || !hasLivePeer(v) {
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

// IsOtherPerson reports whether p is a live session with a device that is not the user's.
func IsOtherPerson(v *view.View, p replica.Peer) bool {
	return p.Live && !slices.Contains(v.Me.Devices, p.Device)
}

func hasLivePeer(v *view.View) bool {
	return slices.ContainsFunc(v.Peers, func(p replica.Peer) bool { return p.Live })
}

// OfflineSince returns since when no peer has been connected. It returns zero if one is, or if the node has no network.
func OfflineSince(v *view.View) time.Time {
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
