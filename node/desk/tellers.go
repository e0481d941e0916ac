package desk

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/desk/internal/wording"
)

const (
	// tellersWanted is how many tellers a co-op should have once it has that many members. With three, one may be
	// offline or lost.
	tellersWanted = 3

	// silentAfter is how long a teller may write nothing while others do before members are warned.
	silentAfter = 30 * 24 * time.Hour

	// awayAfter is the least time that an operation waits for unreachable tellers before members are warned. A teller's
	// laptop may be off for a long weekend.
	awayAfter = 4 * 24 * time.Hour

	// peerSearchTime is how long a node searches for peers after starting before it calls them unreachable.
	peerSearchTime = 10 * time.Second
)

// Teller is a validator device according to the committed state.
type Teller struct {
	Device    member.Device
	Here      bool // whether it is this device
	Connected bool
	Reached   bool      // see [Desk.Reached]
	Wrote     time.Time // see [Desk.Wrote]
}

// Tellers returns the tellers according to the committed state.
func (d *Desk) Tellers() []Teller {
	var all []Teller
	for _, key := range d.State.Minuted.People.Tellers {
		device, _ := d.State.People.Devices.Get(key)
		all = append(all, Teller{
			Device: device, Here: key == d.Device, Connected: d.Connected(key), Reached: d.Reached(key),
			Wrote: d.Wrote(key),
		})
	}
	return all
}

// Needs returns the quorum: how many tellers must communicate to commit an operation.
func (d *Desk) Needs() int {
	m := d.Coop.Minutes()
	return m.Status(m.Last()).Needs
}

// WaitsFor says what an uncommitted operation waits for. It returns nil for a committed or unknown record.
func (d *Desk) WaitsFor(id record.ID) *reason.Reason {
	ref, held := d.Coop.History().Find(id)
	if !held || d.Coop.Minutes().Minuted(ref) {
		return nil
	}
	if d.Coop.Frozen() != nil {
		return reason.New("bug/waits")
	}
	w := d.Coop.Minutes().Status(ref)
	needs := w.Needs
	var others []*reason.Reason
	for _, t := range d.Tellers() {
		if t.Here {
			needs--
			continue
		}
		others = append(others, t.describe(slices.Contains(w.SeenBy, t.Device.Key)))
	}
	waits := wording.WaitsFor(needs, w.Of, others)
	if d.State.Deferred.Has(id) {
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
func (d *Desk) Unseats(p proposal.Proposal) (who []record.ID) {
	reseated := d.State.Reseated
	if p.Status != proposal.StatusOpen || reseated == (record.ID{}) || d.inPast(reseated, p.ID) {
		return nil
	}
	for _, e := range p.Effects {
		for _, key := range d.State.Minuted.People.Tellers {
			device, _ := d.State.People.Devices.Get(key)
			if e.Kind == proposal.EffectTellers && !slices.Contains(e.Keys, key) {
				who = append(who, device.Member)
			}
		}
	}
	return who
}

// Reseatings returns the forced changes of tellers that took effect, each following the one that it replaced.
func Reseatings(s *coop.State) []coop.Reseating {
	var counts []coop.Reseating
	var at record.ID
	for {
		i := slices.IndexFunc(s.Reseatings, func(r coop.Reseating) bool { return r.Reason.Zero() && r.Replaces == at })
		if i < 0 {
			return counts
		}
		counts, at = append(counts, s.Reseatings[i]), s.Reseatings[i].Record
	}
}
