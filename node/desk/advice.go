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
func (v *View) Advice() *reason.Reason {
	if v.Me.ID == (record.ID{}) {
		return nil
	}
	people := v.State.People
	votes := slices.Contains(people.Voters(), v.Me.ID)
	if gone := v.lostTellers(); votes && len(v.State.Committed.People.Tellers)-len(gone) < v.Needs() {
		return reason.New("minutes/stand-still", gone, v.replaceTellers(nil))
	}
	var out, silent, fine []record.Key
	for _, key := range people.Tellers {
		device, _ := people.Devices.Get(key)
		switch {
		case !people.Stands(key) && device.Member == v.Me.ID:
			return reason.New("teller/yours-is-out", key, v.SeatAdvice(key))
		case !people.Stands(key):
			out = append(out, key)
		case v.isSilent(key):
			silent = append(silent, key)
		default:
			fine = append(fine, key)
		}
	}
	if len(v.State.Pending) > 0 && !v.Reachable() {
		if !v.lostOwnTeller() && !v.tellersOverdue() {
			return nil // a proposal could not be committed either
		}
		return v.Stuck()
	}
	switch {
	case !votes || v.tellerVoteOpen():
		return nil
	case out != nil:
		return reason.New("tellers/out", out, v.ChangeTellers())
	case silent != nil:
		return reason.New("tellers/silent", silent, v.ChangeTellers())
	case len(fine) >= tellersWanted || len(people.Voters()) < tellersWanted:
		return nil
	case v.tooFewComputers():
		return nil
	}
	seats := v.Suggest(But())
	if len(seats) < tellersWanted {
		return reason.New("tellers/few-there", fine)
	}
	return reason.New("tellers/few", fine, reason.New("tellers/propose", seats))
}

// lostTellers returns the committed teller devices that are no longer authorized or are silent.
func (v *View) lostTellers() (keys []record.Key) {
	for _, key := range v.State.Committed.People.Tellers {
		if !v.State.People.Stands(key) || v.isSilent(key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// Stuck says what to do in case the unreachable tellers are lost for good. It returns nil unless operations wait for
// them and the user is a voter.
func (v *View) Stuck() *reason.Reason {
	votes := slices.Contains(v.State.People.Voters(), v.Me.ID)
	if !v.searchedForPeers() || len(v.State.Pending) == 0 || v.Reachable() || !votes {
		return nil
	}
	if !v.lostOwnTeller() && v.awaitsJourney() {
		return nil
	}
	return reason.New("minutes/out-of-reach", v.unreachableTellers(), v.replaceTellers(v.unreachableTellers()))
}

// searchedForPeers reports whether the node has been online long enough to call a peer unreachable.
func (v *View) searchedForPeers() bool {
	return !v.Since.IsZero() && v.Now.Sub(v.Since) >= peerSearchTime
}

// Misses reports whether nothing can be committed without another device of the user's that is unreachable. Its seat
// cannot be handed over, because that would have to be committed too.
func (v *View) Misses() bool {
	seats := v.State.Committed.People.Tellers
	return len(seats) <= v.Needs() && slices.ContainsFunc(seats, func(key record.Key) bool {
		device, _ := v.State.People.Devices.Get(key)
		return device.Member == v.Me.ID && !v.Reached(key)
	})
}

// lostOwnTeller is like [View.Misses], but only after a recovery. Otherwise that device is probably just turned off.
func (v *View) lostOwnTeller() bool { return v.Misses() && v.Restored() }

// replaceTellers says how to replace tellers that may be lost: by a forced change of tellers or, if too few voters are
// left to sign one, by founding a successor co-op. The argument lists the unreachable teller devices.
func (v *View) replaceTellers(away []record.Key) *reason.Reason {
	committed := v.State.Committed.People
	voters := committed.Voters()
	needs := member.ForcedChangeNeeds(len(voters))
	lost := v.unavailableMembers(voters, away)
	if left := len(voters) - len(lost); left < needs {
		return reason.New("reseat/too-few-left", needs, len(voters), lost, left)
	}
	seats := v.suggestReplacement(away)
	if seats == nil {
		return reason.New("reseat/reach-them")
	}
	return reason.New("reseat/sign-others", needs, len(voters), seats)
}

// unavailableMembers returns the members in who whose devices are all unauthorized, silent or in away.
func (v *View) unavailableMembers(who []record.ID, away []record.Key) (lost []record.ID) {
	for _, id := range who {
		m, _ := v.State.People.Members.Get(id)
		there := func(key record.Key) bool {
			return v.State.People.Stands(key) && v.seemsActive(key) && !slices.Contains(away, key)
		}
		if !slices.ContainsFunc(m.Devices, there) {
			lost = append(lost, id)
		}
	}
	return lost
}

// pendingSince returns the timestamp of the first uncommitted operation, or the current time if there is none.
func (v *View) pendingSince() time.Time {
	if len(v.State.Pending) > 0 {
		h := v.Coop.History()
		if ref, held := h.Find(v.State.Pending[0]); held {
			return time.UnixMilli(h.At(ref).Time)
		}
	}
	return v.Now
}

// isSilent reports whether another device wrote nothing for silentAfter while tellers did, or while an operation
// waited. A teller gets longer if journeys are that slow.
func (v *View) isSilent(key record.Key) bool {
	last := v.Wrote(key)
	if key == v.Device || v.Now.Sub(last) <= silentAfter {
		return false
	}
	if slices.Contains(v.State.Committed.People.Tellers, key) && v.Now.Sub(last) <= v.usualConfirmation() {
		return false
	}
	if v.Now.Sub(v.pendingSince()) > silentAfter {
		return true
	}
	return !last.IsZero() && slices.ContainsFunc(v.State.People.Tellers, func(k record.Key) bool {
		return v.Wrote(k).Sub(last) > silentAfter
	})
}

// seemsActive reports whether a device is not silent, or is reachable and not a teller. A working teller would have
// written something.
func (v *View) seemsActive(key record.Key) bool {
	return !v.isSilent(key) || (v.Reached(key) && !slices.Contains(v.State.People.Tellers, key))
}

// tellerVoteOpen reports whether a proposal to change the tellers is open.
func (v *View) tellerVoteOpen() bool {
	return v.underVote(func(e proposal.Effect) bool { return e.Kind == proposal.EffectTellers })
}

// HandoverBlocked says what a recovered user must do if only their lost device could confirm the handover of its seat.
// It returns nil otherwise.
func (v *View) HandoverBlocked() *reason.Reason {
	if !v.lostOwnTeller() {
		return nil
	}
	return reason.New("device/replace-first", v.unreachableTellers(), v.replaceTellers(v.unreachableTellers()))
}

// SeatAdvice says how to revoke a device of the user's that is a teller.
func (v *View) SeatAdvice(from record.Key) *reason.Reason {
	if why := v.HandoverBlocked(); why != nil {
		return why
	}
	for _, key := range v.Computers(v.Me) {
		if key != from {
			return reason.New("device/pass-seat", from, key)
		}
	}
	return reason.New("device/no-other")
}
