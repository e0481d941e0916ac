package desk

import (
	"slices"
	"time"

	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Advice says what should be done about the tellers; nil if nothing. It costs all members
// and their devices.
func (d *Desk) Advice() *reason.Reason {
	if d.Me.ID == (record.ID{}) {
		return nil
	}
	people := d.State.People
	votes := slices.Contains(people.Voters(), d.Me.ID)
	if gone := d.lostTellers(); votes && len(d.State.Minuted.People.Tellers)-len(gone) < d.Needs() {
		return reason.New("minutes/stand-still", gone, d.replaceTellers(nil))
	}
	var out, silent, fine []record.Key
	for _, key := range people.Tellers {
		device, _ := people.Devices.Get(key)
		switch {
		case !people.Stands(key) && device.Member == d.Me.ID:
			return reason.New("teller/yours-is-out", key, d.SeatAdvice(key))
		case !people.Stands(key):
			out = append(out, key)
		case d.isSilent(key):
			silent = append(silent, key)
		default:
			fine = append(fine, key)
		}
	}
	if len(d.State.Pending) > 0 && !d.Reachable() {
		if !d.Misses() && d.Now.Sub(d.pendingSince()) <= awayAfter {
			return nil // a proposal would wait as well
		}
		return d.Stuck()
	}
	switch {
	case !votes || d.tellerVoteOpen():
		return nil
	case out != nil:
		return reason.New("tellers/out", out, d.ChangeTellers())
	case silent != nil:
		return reason.New("tellers/silent", silent, d.ChangeTellers())
	case len(fine) >= tellersWanted || len(people.Voters()) < tellersWanted:
		return nil
	case len(d.Suggest(But())) < tellersWanted:
		return reason.New("tellers/few-there", fine)
	}
	return reason.New("tellers/few", fine, d.ChangeTellers())
}

// gone are the devices with a seat by the minutes that can sign no more, or are silent.
func (d *Desk) lostTellers() (keys []record.Key) {
	for _, key := range d.State.Minuted.People.Tellers {
		if !d.State.People.Stands(key) || d.isSilent(key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// Stuck says what to do if those tellers should be gone for good who cannot be reached now,
// where acts wait for them; nil where there is no need, or this member has no say in it.
func (d *Desk) Stuck() *reason.Reason {
	if !d.searchedForPeers() || len(d.State.Pending) == 0 || d.Reachable() || !slices.Contains(d.State.People.Voters(), d.Me.ID) {
		return nil
	}
	return reason.New("minutes/out-of-reach", d.unreachableTellers(), d.replaceTellers(d.unreachableTellers()))
}

// looked reports whether this node looked for its peers for long enough to say who cannot be reached.
func (d *Desk) searchedForPeers() bool {
	return !d.Since.IsZero() && d.Now.Sub(d.Since) >= peerSearchTime
}

// Misses reports whether another computer of this member cannot be reached, and nothing becomes final without it. Its
// seat cannot pass to another one: that would have to become final, too.
func (d *Desk) Misses() bool {
	seats := d.State.Minuted.People.Tellers
	return len(seats) <= d.Needs() && slices.ContainsFunc(seats, func(key record.Key) bool {
		device, _ := d.State.People.Devices.Get(key)
		return device.Member == d.Me.ID && !d.Reached(key)
	})
}

// replaceTellers says what to do about tellers who may be lost: put others in their place
// or, where too few are left to sign that, go on with the co-op without it. Away are the
// devices of tellers that cannot be reached.
func (d *Desk) replaceTellers(away []record.Key) *reason.Reason {
	minuted := d.State.Minuted.People
	voters := minuted.Voters()
	needs := member.ReseatNeeds(len(voters))
	lost := d.unavailableMembers(voters, away)
	if left := len(voters) - len(lost); left < needs {
		return reason.New("reseat/too-few-left", needs, len(voters), lost, left)
	}
	seats := d.Suggest(func(o member.Device) bool {
		return !slices.Contains(away, o.Key) && minuted.CheckTellers([]record.Key{o.Key}) == nil
	})
	if seats == nil {
		return reason.New("reseat/reach-them")
	}
	return reason.New("reseat/sign-others", needs, len(voters), seats)
}

// lost returns those who have no device that is known to be there: all are put out,
// silent, or away.
func (d *Desk) unavailableMembers(who []record.ID, away []record.Key) (lost []record.ID) {
	for _, id := range who {
		m, _ := d.State.People.Members.Get(id)
		there := func(key record.Key) bool {
			return d.State.People.Stands(key) && d.seemsActive(key) && !slices.Contains(away, key)
		}
		if !slices.ContainsFunc(m.Devices, there) {
			lost = append(lost, id)
		}
	}
	return lost
}

// pendingSince is when the first act was signed that waits for the minutes, by its author's
// clock; now, if none waits.
func (d *Desk) pendingSince() time.Time {
	if len(d.State.Pending) > 0 {
		h := d.Coop.History()
		if ref, held := h.Find(d.State.Pending[0]); held {
			return time.UnixMilli(h.At(ref).Time)
		}
	}
	return d.Now
}

// silent reports whether another device has written nothing for long, while tellers have, or
// while an act waited for the minutes.
func (d *Desk) isSilent(key record.Key) bool {
	last := d.Wrote(key)
	if key == d.Device || d.Now.Sub(last) <= silentAfter {
		return false
	}
	if d.Now.Sub(d.pendingSince()) > silentAfter {
		return true
	}
	return !last.IsZero() && slices.ContainsFunc(d.State.People.Tellers, func(k record.Key) bool {
		return d.Wrote(k).Sub(last) > silentAfter
	})
}

// heard reports whether a device can be thought to be there: it wrote lately, or it is
// reached and no teller, who would have written.
func (d *Desk) seemsActive(key record.Key) bool {
	return !d.isSilent(key) || d.Reached(key) && !slices.Contains(d.State.People.Tellers, key)
}

// deciding reports whether a proposal for other tellers is open.
func (d *Desk) tellerVoteOpen() bool {
	for _, p := range d.Open() {
		if slices.ContainsFunc(p.Effects, func(e proposal.Effect) bool { return e.Kind == proposal.EffectTellers }) {
			return true
		}
	}
	return false
}

// SeatAdvice says how to revoke a device of this member that has a teller's seat.
func (d *Desk) SeatAdvice(from record.Key) *reason.Reason {
	for _, key := range d.Me.Devices {
		if key != from && d.State.People.Stands(key) {
			return reason.New("device/pass-seat", from, key)
		}
	}
	return reason.New("device/no-other")
}
