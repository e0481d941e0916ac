package tellers

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/internal/wording"
	"coop/node/service/peers"
	"coop/node/view"
)

const (
	// Wanted is how many tellers a co-op should have once it has that many members. With three, one may be
	// offline or lost.
	Wanted = 3

	// silentAfter is how long a teller may write nothing while others do before members are warned.
	silentAfter = 30 * 24 * time.Hour

	// peerSearchTime is how long a node searches for peers after starting before it calls them unreachable.
	peerSearchTime = 10 * time.Second
)

// Teller is a validator device according to the committed state.
type Teller struct {
	Device    member.Device
	Here      bool // whether it is this device
	Connected bool
	Reached   bool      // see [peers.Reached]
	Wrote     time.Time // see [view.View.Wrote]
}

// Tellers returns the tellers according to the committed state.
func Tellers(v *view.View) []Teller {
	var all []Teller
	for _, key := range v.State.Committed.People.Tellers {
		device, _ := v.State.People.Devices.Get(key)
		all = append(all, Teller{
			Device: device, Here: key == v.Device, Connected: peers.Connected(v, key), Reached: peers.Reached(v, key),
			Wrote: v.Wrote(key),
		})
	}
	return all
}

// WaitsFor says what an uncommitted operation waits for. It returns nil for a committed or unknown record.
func WaitsFor(v *view.View, id record.ID) *reason.Reason {
	ref, held := v.Coop.History().Find(id)
	if !held || v.Coop.Log().Committed(ref) {
		return nil
	}
	if v.Coop.Frozen() != nil {
		return reason.New("bug/waits")
	}
	status := v.Coop.Log().Status(ref)
	needs := status.Needs
	var others []*reason.Reason
	for _, t := range Tellers(v) {
		if t.Here {
			needs--
			continue
		}
		others = append(others, t.describe(slices.Contains(status.SeenBy, t.Device.Key)))
	}
	waits := wording.WaitsFor(needs, status.Of, others)
	if v.State.Deferred.Has(id) {
		return reason.New("waits/deferred", waits)
	}
	return waits
}

// describe says whether a teller has received an operation, and whether it is reachable.
func (t Teller) describe(seen bool) *reason.Reason {
	code := "teller/"
	if seen {
		code = "teller/has-it-"
	}
	switch {
	case t.Connected:
		return reason.New(code+"connected", t.Device.Key)
	case t.Reached:
		return reason.New(code+"reached", t.Device.Key)
	case t.Wrote.IsZero():
		return reason.New("teller/silent", t.Device.Key)
	}
	return reason.New(code+"wrote", t.Device.Key, t.Wrote)
}

// Unseats returns the tellers whom an open proposal would remove although they were installed by a forced change that
// its author had not seen.
func Unseats(v *view.View, p proposal.Proposal) (who []record.ID) {
	forced := v.State.ForcedBy
	if p.Status != proposal.StatusOpen || forced == (record.ID{}) || v.InPast(forced, p.ID) {
		return nil
	}
	for _, e := range p.Effects {
		for _, key := range v.State.Committed.People.Tellers {
			device, _ := v.State.People.Devices.Get(key)
			if e.Kind == proposal.EffectTellers && !slices.Contains(e.Keys, key) {
				who = append(who, device.Member)
			}
		}
	}
	return who
}

// UnsyncedAfter is how long a teller may go without syncing before it warns that it may have been replaced.
const UnsyncedAfter = 7 * 24 * time.Hour

// UnsyncedWarning returns a warning if this device is a teller that the members may have replaced without its
// knowledge, or nil. What it confirms would then be reverted, or could undo the replacement.
func UnsyncedWarning(v *view.View) *reason.Reason {
	if v.State == nil || v.Sample || v.Synced.IsZero() || v.Now.Sub(v.Synced) < UnsyncedAfter {
		return nil
	}
	people := v.State.Committed.People
	signers := len(people.Voters())
	if slices.Contains(people.Voters(), v.Me.ID) && len(v.Me.Devices) == 1 {
		signers--
	}
	if !slices.Contains(people.Tellers, v.Device) || signers < member.ForcedChangeNeeds(len(people.Voters())) {
		return nil
	}
	return reason.New("teller/unsynced", int(v.Now.Sub(v.Synced)/view.Day))
}

// ForcedChanges returns the forced changes of tellers that took effect, each following the one that it replaced.
func ForcedChanges(s *coop.State) []coop.ForcedChange {
	var applied []coop.ForcedChange
	var at record.ID
	for {
		i := slices.IndexFunc(s.ForcedChanges, func(r coop.ForcedChange) bool {
			return r.Reason.Zero() && r.Replaces == at
		})
		if i < 0 {
			return applied
		}
		applied, at = append(applied, s.ForcedChanges[i]), s.ForcedChanges[i].Record
	}
}
