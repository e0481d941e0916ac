package desk

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
)

const (
	// tellersWanted is how many tellers a co-op should have as soon as it has so many
	// members: with three, one may be away or lost.
	tellersWanted = 3

	// silentAfter is how long a teller may write nothing, while others do, before people are
	// told.
	silentAfter = 30 * 24 * time.Hour

	// awayAfter is how long an act may wait for tellers who cannot be reached before people
	// are told by themselves: to be apart for hours is nothing to speak of.
	awayAfter = 24 * time.Hour

	// findMax is how long a node that was just started looks for its peers before it says
	// that they cannot be reached.
	peerSearchTime = 10 * time.Second
)

// Teller is a device that has a teller's seat by the minutes.
type Teller struct {
	Device    member.Device
	Here      bool // it is this computer
	Connected bool
	Reached   bool      // see Desk.Reached
	Wrote     time.Time // its latest record that is here, as its own clock said; zero: none is
}

// Tellers returns those who have a seat by the minutes.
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

// Needs is how many tellers must talk to each other for an act to get into the minutes.
func (d *Desk) Needs() int {
	m := d.Coop.Minutes()
	return m.Status(m.Last()).Needs
}

// WaitsFor says what an act that is not in the minutes waits for; nil for one that is, and for
// what is no record here.
func (d *Desk) WaitsFor(id record.ID) *reason.Reason {
	ref, held := d.Coop.History().Find(id)
	if !held || d.Coop.Minutes().Minuted(ref) {
		return nil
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
	waits := waitsFor(needs, w.Of, others)
	if d.State.Deferred.Has(id) {
		return reason.New("waits/deferred", waits)
	}
	return waits
}

// waitsFor says how many other tellers something needs, and where they are. This computer is
// not among them: what it can do as a teller it does by itself.
func waitsFor(needs, tellers int, others []*reason.Reason) *reason.Reason {
	switch {
	case needs == 0:
		return reason.New("waits/here")
	case tellers == 1:
		return reason.New("waits/only", others)
	case len(others) == 1:
		return reason.New("waits/other", others)
	case needs == len(others):
		return reason.New("waits/all", others)
	}
	return reason.New("waits/some", others, needs)
}

// says whether a teller has seen something, and where they are.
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

// Unseats returns those tellers whom an open proposal would put out of their seats although
// a re-seating put them there that its author had not seen.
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

// Reseatings returns the re-seatings that count, in the order in which each went on from the one
// before.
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
