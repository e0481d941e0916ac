package desk

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// Advice says what should be done about the tellers, or returns nil. Its cost is linear in the co-op's members and
// devices.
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
		if !d.lostOwnTeller() && !d.tellersOverdue() {
			return nil // a proposal could not be committed either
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
	case d.tooFewComputers():
		return nil
	}
	seats := d.Suggest(But())
	if len(seats) < tellersWanted {
		return reason.New("tellers/few-there", fine)
	}
	return reason.New("tellers/few", fine, reason.New("tellers/propose", seats))
}

// lostTellers returns the committed teller devices that are no longer authorized or are silent.
func (d *Desk) lostTellers() (keys []record.Key) {
	for _, key := range d.State.Minuted.People.Tellers {
		if !d.State.People.Stands(key) || d.isSilent(key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// Stuck says what to do in case the unreachable tellers are lost for good. It returns nil unless operations wait for
// them and the user is a voter.
func (d *Desk) Stuck() *reason.Reason {
	votes := slices.Contains(d.State.People.Voters(), d.Me.ID)
	if !d.searchedForPeers() || len(d.State.Pending) == 0 || d.Reachable() || !votes {
		return nil
	}
	if !d.lostOwnTeller() && d.awaitsJourney() {
		return nil
	}
	return reason.New("minutes/out-of-reach", d.unreachableTellers(), d.replaceTellers(d.unreachableTellers()))
}

// searchedForPeers reports whether the node has been online long enough to call a peer unreachable.
func (d *Desk) searchedForPeers() bool {
	return !d.Since.IsZero() && d.Now.Sub(d.Since) >= peerSearchTime
}

// Misses reports whether nothing can be committed without another device of the user's that is unreachable. Its seat
// cannot be handed over, because that would have to be committed too.
func (d *Desk) Misses() bool {
	seats := d.State.Minuted.People.Tellers
	return len(seats) <= d.Needs() && slices.ContainsFunc(seats, func(key record.Key) bool {
		device, _ := d.State.People.Devices.Get(key)
		return device.Member == d.Me.ID && !d.Reached(key)
	})
}

// lostOwnTeller is like [Desk.Misses], but only after a recovery. Otherwise that device is probably just turned off.
func (d *Desk) lostOwnTeller() bool { return d.Misses() && d.Restored() }

// replaceTellers says how to replace tellers that may be lost: by a forced change of tellers or, if too few voters are
// left to sign one, by founding a successor co-op. The argument lists the unreachable teller devices.
func (d *Desk) replaceTellers(away []record.Key) *reason.Reason {
	minuted := d.State.Minuted.People
	voters := minuted.Voters()
	needs := member.ReseatNeeds(len(voters))
	lost := d.unavailableMembers(voters, away)
	if left := len(voters) - len(lost); left < needs {
		return reason.New("reseat/too-few-left", needs, len(voters), lost, left)
	}
	seats := d.suggestReplacement(away)
	if seats == nil {
		return reason.New("reseat/reach-them")
	}
	return reason.New("reseat/sign-others", needs, len(voters), seats)
}

// unavailableMembers returns the members in who whose devices are all unauthorized, silent or in away.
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

// pendingSince returns the timestamp of the first uncommitted operation, or the current time if there is none.
func (d *Desk) pendingSince() time.Time {
	if len(d.State.Pending) > 0 {
		h := d.Coop.History()
		if ref, held := h.Find(d.State.Pending[0]); held {
			return time.UnixMilli(h.At(ref).Time)
		}
	}
	return d.Now
}

// isSilent reports whether another device wrote nothing for silentAfter while tellers did, or while an operation
// waited. A teller gets longer if journeys are that slow.
func (d *Desk) isSilent(key record.Key) bool {
	last := d.Wrote(key)
	if key == d.Device || d.Now.Sub(last) <= silentAfter {
		return false
	}
	if slices.Contains(d.State.Minuted.People.Tellers, key) && d.Now.Sub(last) <= d.usualConfirmation() {
		return false
	}
	if d.Now.Sub(d.pendingSince()) > silentAfter {
		return true
	}
	return !last.IsZero() && slices.ContainsFunc(d.State.People.Tellers, func(k record.Key) bool {
		return d.Wrote(k).Sub(last) > silentAfter
	})
}

// seemsActive reports whether a device is not silent, or is reachable and not a teller. A working teller would have
// written something.
func (d *Desk) seemsActive(key record.Key) bool {
	return !d.isSilent(key) || (d.Reached(key) && !slices.Contains(d.State.People.Tellers, key))
}

// tellerVoteOpen reports whether a proposal to change the tellers is open.
func (d *Desk) tellerVoteOpen() bool {
	return d.underVote(func(e proposal.Effect) bool { return e.Kind == proposal.EffectTellers })
}

// HandoverBlocked says what a recovered user must do if only their lost device could confirm the handover of its seat.
// It returns nil otherwise.
func (d *Desk) HandoverBlocked() *reason.Reason {
	if !d.lostOwnTeller() {
		return nil
	}
	return reason.New("device/replace-first", d.unreachableTellers(), d.replaceTellers(d.unreachableTellers()))
}

// SeatAdvice says how to revoke a device of the user's that is a teller.
func (d *Desk) SeatAdvice(from record.Key) *reason.Reason {
	if why := d.HandoverBlocked(); why != nil {
		return why
	}
	for _, key := range d.Computers(d.Me) {
		if key != from {
			return reason.New("device/pass-seat", from, key)
		}
	}
	return reason.New("device/no-other")
}
