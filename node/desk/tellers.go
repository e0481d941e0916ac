package desk

import (
	"cmp"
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
	findMax = 10 * time.Second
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
		others = append(others, t.says(slices.Contains(w.SeenBy, t.Device.Key)))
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
func (t Teller) says(seen bool) *reason.Reason {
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

// Advice says what should be done about the tellers; nil if nothing. It costs all members
// and their devices.
func (d *Desk) Advice() *reason.Reason {
	if d.Me.ID == (record.ID{}) {
		return nil
	}
	people := d.State.People
	votes := slices.Contains(people.Voters(), d.Me.ID)
	if gone := d.gone(); votes && len(d.State.Minuted.People.Tellers)-len(gone) < d.Needs() {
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
		case d.silent(key):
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
	case !votes || d.deciding():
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
func (d *Desk) gone() (keys []record.Key) {
	for _, key := range d.State.Minuted.People.Tellers {
		if !d.State.People.Stands(key) || d.silent(key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// Stuck says what to do if those tellers should be gone for good who cannot be reached now,
// where acts wait for them; nil where there is no need, or this member has no say in it.
func (d *Desk) Stuck() *reason.Reason {
	if !d.looked() || len(d.State.Pending) == 0 || d.Reachable() || !slices.Contains(d.State.People.Voters(), d.Me.ID) {
		return nil
	}
	return reason.New("minutes/out-of-reach", d.away(), d.replaceTellers(d.away()))
}

// looked reports whether this node looked for its peers for long enough to say who cannot be reached.
func (d *Desk) looked() bool { return !d.Since.IsZero() && d.Now.Sub(d.Since) >= findMax }

// Misses reports whether another computer of this member cannot be reached, and nothing becomes final without it. Its
// seat cannot pass to another one: that would have to become final, too.
func (d *Desk) Misses() bool {
	seats := d.State.Minuted.People.Tellers
	return len(seats) <= d.Needs() && slices.ContainsFunc(seats, func(key record.Key) bool {
		device, _ := d.State.People.Devices.Get(key)
		return device.Member == d.Me.ID && !d.Reached(key)
	})
}

// AddedItself reports whether this computer came to its member by the 24 words, which somebody typed on it.
func (d *Desk) AddedItself() bool {
	h := d.Coop.History()
	ref, held := h.IntroducedBy(d.Device)
	return held && h.At(ref).Kind == member.KindDeviceAdd && h.At(ref).Device == d.Device
}

// replaceTellers says what to do about tellers who may be lost: put others in their place
// or, where too few are left to sign that, go on with the co-op without it. Away are the
// devices of tellers that cannot be reached.
func (d *Desk) replaceTellers(away []record.Key) *reason.Reason {
	minuted := d.State.Minuted.People
	voters := minuted.Voters()
	needs := member.ReseatNeeds(len(voters))
	lost := d.lost(voters, away)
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
func (d *Desk) lost(who []record.ID, away []record.Key) (lost []record.ID) {
	for _, id := range who {
		m, _ := d.State.People.Members.Get(id)
		there := func(key record.Key) bool {
			return d.State.People.Stands(key) && d.heard(key) && !slices.Contains(away, key)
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
func (d *Desk) silent(key record.Key) bool {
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
func (d *Desk) heard(key record.Key) bool {
	return !d.silent(key) || d.Reached(key) && !slices.Contains(d.State.People.Tellers, key)
}

// deciding reports whether a proposal for other tellers is open.
func (d *Desk) deciding() bool {
	for _, p := range d.Open() {
		if slices.ContainsFunc(p.Effects, func(e proposal.Effect) bool { return e.Kind == proposal.EffectTellers }) {
			return true
		}
	}
	return false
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

// candidate is the device with which somebody could keep the minutes.
type candidate struct {
	key   record.Key
	seat  int
	there bool // see Desk.Reached
	wrote time.Time
}

// compare puts first who is a teller, then who is there, then who wrote last.
func (c candidate) compare(o candidate) int {
	absent := func(c candidate) int { return map[bool]int{false: 1}[c.there] }
	return cmp.Or(
		cmp.Compare(c.seat, o.seat), cmp.Compare(absent(c), absent(o)), o.wrote.Compare(c.wrote), c.key.Compare(o.key),
	)
}

// ChangeTellers says how to propose other tellers than somebody.
func (d *Desk) ChangeTellers(but ...record.ID) *reason.Reason {
	seats := d.Suggest(But(but...))
	if seats == nil {
		return reason.New("tellers/nobody-else")
	}
	return reason.New("tellers/propose", seats)
}

// Suggest returns who could be tellers, each with the best of those of their devices that
// fit.
func (d *Desk) Suggest(fits func(member.Device) bool) (keys []record.Key) {
	lost := map[record.ID]bool{} // who, by a card at the door, has none of their devices
	for _, c := range d.AtDoor() {
		lost[c.Card.Recovers] = true
	}
	var all []candidate
	for _, m := range d.State.People.Members.All() {
		if own := d.candidates(m, lost[m.ID], fits); len(own) > 0 {
			all = append(all, slices.MinFunc(own, candidate.compare))
		}
	}
	slices.SortFunc(all, candidate.compare)
	for _, c := range all[:min(len(all), max(tellersWanted, len(d.State.People.Tellers)))] {
		keys = append(keys, c.key)
	}
	return keys
}

// But fits all devices but those of some people.
func But(who ...record.ID) func(member.Device) bool {
	return func(d member.Device) bool { return !slices.Contains(who, d.Member) }
}

// candidates returns the devices with which a member could keep the minutes: not those of
// which nothing was heard for long, nor any that is not there while a card at the door says
// that all are lost.
func (d *Desk) candidates(m member.Member, lost bool, fits func(member.Device) bool) (all []candidate) {
	people := d.State.People
	for _, key := range m.Devices {
		device, _ := people.Devices.Get(key)
		there := d.Reached(key)
		if m.Status != member.StatusMember || !people.Stands(key) || !fits(device) || !d.heard(key) || lost && !there {
			continue
		}
		c := candidate{key: key, seat: len(people.Tellers), there: there, wrote: d.Wrote(key)}
		if i := slices.Index(people.Tellers, key); i >= 0 {
			c.seat = i
		}
		all = append(all, c)
	}
	return all
}

// TellerDevice returns the device with which a member is or would be a teller: the one that
// has a seat, or the first, among those that stand.
func TellerDevice(people *member.State, m member.Member) (key record.Key, ok bool) {
	for _, k := range m.Devices {
		if people.Stands(k) && (!ok || slices.Contains(people.Tellers, k)) {
			key, ok = k, true
		}
	}
	return key, ok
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
