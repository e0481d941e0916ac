package coop

import (
	"crypto/sha256"
	"io"
	"slices"

	"coop/crdt/history"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// Problem says why a record, or part of it, has no effect.
type Problem struct {
	_      struct{} `cbor:",toarray"`
	Record record.ID
	Kind   string
	Device record.Key
	Reason reason.Reason
}

// State is what people see: a copy that stays as it is while the co-op goes on.
type State struct {
	Acts                                  // with what is not in the minutes yet
	Contents                              // as of all records held
	Minuted  *Acts                        // by the minutes alone
	Pending  []record.ID                  // acts that are not in the minutes and are folded, in the provisional order
	Deferred table.Table[record.ID, bool] // those that are not folded either, see MaxProvisional
	Epochs   []record.ID                  // the anchors, from the founding record on
	Last     record.ID                    // the last leader of the minutes
	Records  int                          // how many records are held
	Order    int                          // how many of them are in the minutes
	Frontier [32]byte                     // digest of the frontier: equal where the same records are held
	Heads    []record.ID                  // records without a child

	Reseated   record.ID   // the re-seating that the minutes go on from; zero: none
	Reseatings []Reseating // all that may count, sorted by id

	pending map[record.ID]bool
}

// shown is what readers were given, kept until it changes; nil: nobody asked since.
type shown struct {
	state    *State // without its tables
	troubles []Trouble
	void     map[record.ID][]history.Ref // contents with a problem by owner, by Before; once there it is kept up
}

// State returns the state as of all records added so far. Its lists must not be changed.
func (c *Coop) State() *State {
	c.settle()
	c.showEdited()
	if c.shown.state == nil {
		c.shown.state = c.outline()
	}
	s := *c.shown.state
	s.Acts, s.Contents, s.Minuted = *c.layer.clone(), c.contents.clone(), c.minuted.clone()
	s.Deferred = c.deferred.Clone()
	return &s
}

// Provisional returns how many acts are not in the minutes, folded or not.
func (s *State) Provisional() int { return len(s.Pending) + s.Deferred.Len() }

// outline returns the state without its tables.
func (c *Coop) outline() *State {
	s := &State{
		Records: c.h.Len(), Order: c.course.records, Frontier: c.h.Digest(),
		Last: c.h.ID(c.minutes.Last()), Reseated: c.course.id(), Reseatings: c.reseatings(),
		pending: make(map[record.ID]bool, len(c.order)),
	}
	for _, w := range c.order {
		if n := c.h.At(w.ref); isAct(n.Kind) {
			s.Pending = append(s.Pending, n.ID)
			s.pending[n.ID] = true
		}
	}
	for _, e := range c.minutes.Epochs() {
		s.Epochs = append(s.Epochs, e.Anchor)
	}
	for _, ref := range c.h.Heads() {
		s.Heads = append(s.Heads, c.h.ID(ref))
	}
	return s
}

// InMinutes reports whether a payment, vote or other act is final.
func (s *State) InMinutes(id record.ID) bool {
	return !s.pending[id] && !s.Deferred.Has(id)
}

// Digest is a hash over everything in the state. It is equal on two nodes that
// hold the same records.
func (s *State) Digest() [32]byte {
	h := sha256.New()
	h.Write([]byte(record.DomainState))
	s.Minuted.writeTo(h)
	s.Acts.writeTo(h)
	s.Contents.writeTo(h)
	h.Write(record.Marshal(s.Pending))
	h.Write(record.Marshal(s.Epochs))
	h.Write(s.Last[:])
	h.Write(record.Marshal(s.Reseatings))
	h.Write(s.Frontier[:])
	return [32]byte(h.Sum(nil))
}

// write is WriteTo into a hash or a buffer, which cannot fail.
func write(w io.Writer, t io.WriterTo) {
	if _, err := t.WriteTo(w); err != nil {
		panic("coop: " + err.Error())
	}
}

// Changed counts the times the fold moved: it says whether a state is stale.
func (c *Coop) Changed() uint64 {
	c.settle()
	return c.changed
}

// Provisional returns how many acts are not in the minutes yet.
func (c *Coop) Provisional() int {
	c.settle()
	return c.acts
}

// People returns who is in the co-op, with what is not minuted yet. It must
// only be read, and not kept.
func (c *Coop) People() *member.State {
	c.settle()
	return c.layer.People
}

// Outdated says that the minutes go on by rules which this program lacks, or nil.
func (c *Coop) Outdated() error {
	if c.h.Len() == 0 {
		return nil
	}
	c.settleMinutes()
	return member.CheckRules(c.minuted.People.Rules)
}

// OpenProposals returns the proposals that are open, by id.
func (c *Coop) OpenProposals() []proposal.Proposal {
	c.settle()
	var open []proposal.Proposal
	for id := range c.layer.Proposals.Undecided.All() {
		p, _ := c.layer.Proposals.Proposals.Get(id)
		open = append(open, p)
	}
	return open
}

// Introduced reports whether a device belongs to somebody of the co-op: the
// minutes introduced it, or the acts not minuted yet do, leaving out removals.
// Of the latter those that were added last may be left out where the rest
// suffices, as if they came later.
func (c *Coop) Introduced(device record.Key) bool {
	if c.h.Len() == 0 {
		return false
	}
	c.settleMinutes()
	if c.introduced(device) {
		return true
	}
	c.settle()
	return c.introduced(device)
}

// catchUp lets the provisional layer catch up where that costs no more than what
// came since. A stream of records is judged one by one, and each could move the
// whole layer: so it is folded anew once for all that came together, when somebody
// asks Changed. Until then what is judged is judged as if the last ones came later.
func (c *Coop) catchUp() {
	c.settleMinutes()
	if c.valid >= c.layered || c.changed == 0 {
		c.settle()
	}
}

func (c *Coop) introduced(device record.Key) bool {
	return c.minuted.People.Devices.Has(device) || c.layer.People.Devices.Has(device) || c.lenient != nil &&
		c.lenient.People.Devices.Has(device)
}

// Stands reports whether this node takes what a device writes: it is
// introduced, the minutes did not remove it, and no fork of it is held.
func (c *Coop) Stands(device record.Key) bool {
	return c.Introduced(device) && !c.minuted.removed(device) && !c.forked(device)
}

// StandsByMinutes reports whether a device stands and the minutes introduced it.
func (c *Coop) StandsByMinutes(device record.Key) bool {
	return c.Stands(device) && c.minuted.People.Devices.Has(device)
}

func (c *Coop) forked(device record.Key) bool {
	_, _, ok := c.h.Fork(device)
	return ok
}

// WhyNot says why a device does not stand, or nil.
func (c *Coop) WhyNot(device record.Key) error {
	if c.forked(device) {
		return member.Forked(device)
	}
	_, err := c.minuted.People.Author(device)
	return err
}

// Claim is what decides whether a record may be taken for itself. It depends on
// the record alone, so that a record need not be read again to be judged again.
type Claim struct {
	Device   record.Key
	founding bool
	card     *history.Introduction // what a device's own card, its first record, says of it
}

// ClaimOf returns a record's claim. It checks the signatures of its card, if it
// has one.
func ClaimOf(r *record.Record) Claim {
	claim := Claim{Device: r.Device, founding: r.Founding()}
	if r.Kind != member.KindDeviceAdd || r.Seq != 1 {
		return claim
	}
	for _, in := range member.Introduces(r) {
		if in.Device == r.Device {
			claim.card = &in
			break
		}
	}
	return claim
}

// OfDevice is the claim of a record that is no card.
func OfDevice(device record.Key) Claim { return Claim{Device: device} }

// Card reports whether the record is the own card of a new device.
func (cl Claim) Card() bool { return cl.card != nil }

// Takes reports whether a record may be taken from a peer for itself: its
// device stands, or it is the founding record, or it is a device's own card
// and the person is in the co-op.
// It may judge by a fold that lacks what was added since Changed was asked: what it refuses then
// is to be asked again after that.
func (c *Coop) Takes(cl Claim) bool {
	if cl.founding {
		return true
	}
	if c.h.Len() == 0 {
		return false
	}
	c.catchUp()
	if c.introduced(cl.Device) && !c.minuted.removed(cl.Device) && !c.forked(cl.Device) {
		return true
	}
	return cl.card != nil && c.mayAdd(cl.Device, cl.card.Member, cl.card.SignedBy)
}

// MayAdd reports whether a device may come to the co-op by a certificate of this root,
// before anybody holds the record that adds it: see mayAdd.
func (c *Coop) MayAdd(root, device record.Key) bool {
	c.settle()
	return c.mayAdd(device, member.MemberID(c.h.Coop(), root), root)
}

// mayAdd reports whether a device card signed by this root may be taken: no fork
// of the device is held, the minutes removed neither it nor its person, who is
// introduced, has this root there, and room for a device, and no more cards of the
// root are held than a person may have devices. So many is a flood: what is beyond
// is taken where a device that stands has it in its past, see Uncovered.
func (c *Coop) mayAdd(device record.Key, person record.ID, root record.Key) bool {
	if c.forked(device) || c.minuted.removed(device) {
		return false
	}
	if c.cards[root] >= member.MaxDevices {
		return false
	}
	states := []*Acts{c.minuted, c.layer, c.lenient}
	for _, a := range states {
		if a == nil {
			continue
		}
		if m, ok := a.People.Person(person); ok {
			return m.Root == root && len(m.Devices) < member.MaxDevices && (a != c.minuted || !m.Gone())
		}
	}
	return false
}

// Uncovered returns the tips that others may never take unless this node writes on top of them. Those are the tips of
// devices that do not stand, or came by one of too many cards, which no record of the device own, or of a standing
// device the minutes introduced, has in its past. Of a forked device that must be another person's: see Toll.
func (c *Coop) Uncovered(own record.Key) []history.Ref {
	c.settle()
	bare := c.uncovered(own, record.ID{}, func(d record.Key) bool { return !c.Stands(d) || c.exceedsCardLimit(d) })
	asked := map[record.ID]bool{}
	for _, device := range c.h.Forked() {
		if by := c.Party(OfDevice(device)).Person; !asked[by] && len(bare) == 0 {
			asked[by] = true
			bare = c.uncovered(own, by,
				func(d record.Key) bool { return c.forked(d) && c.Party(OfDevice(d)).Person == by })
		}
	}
	return bare
}

// uncovered returns the tips of some devices that nobody covers, leaving out what one person does.
func (c *Coop) uncovered(own record.Key, but record.ID, needs func(record.Key) bool) []history.Ref {
	bare := c.h.Uncovered(func(tip history.Ref) bool {
		device := c.h.At(tip).Device
		return device == own || c.partyOf(tip).Person != but && c.StandsByMinutes(device)
	})
	return slices.DeleteFunc(bare, func(tip history.Ref) bool { return !needs(c.h.At(tip).Device) })
}

// crowded reports whether a device came by a card of its own that is not in the
// minutes yet, of a root of which this node holds as many as it takes.
func (c *Coop) exceedsCardLimit(device record.Key) bool {
	root, own := c.cardOf[device]
	return own && c.cards[root] >= member.MaxDevices && !c.minuted.People.Devices.Has(device)
}

// noteCard counts the devices that came by a card of their own, by the root that
// signed it.
func (c *Coop) noteCard(r *record.Record) {
	claim := ClaimOf(r)
	if _, known := c.cardOf[r.Device]; known || claim.card == nil {
		return
	}
	c.cardOf[r.Device] = claim.card.SignedBy
	c.cards[claim.card.SignedBy]++
}

// Problem returns why a record has no effect; false if it has.
func (s *State) Problem(id record.ID) (Problem, bool) {
	if p, ok := s.Acts.Problems.Get(id); ok {
		return p, true
	}
	if p, ok := s.Contents.Problems.Get(id); ok {
		return p, true
	}
	if i, ok := slices.BinarySearchFunc(s.Reseatings, id, Reseating.compare); ok && !s.Reseatings[i].Reason.Zero() {
		r := s.Reseatings[i]
		return Problem{Record: id, Kind: member.KindReseat, Device: r.Device, Reason: r.Reason}, true
	}
	return Problem{}, false
}

// Problems returns the problems of acts and contents, and why re-seatings do not
// count, by record.
func (s *State) Problems() table.Table[record.ID, Problem] {
	all := s.Acts.Problems.Clone()
	for id, p := range s.Contents.Problems.All() {
		all.Put(id, p)
	}
	for _, r := range s.Reseatings {
		if !r.Reason.Zero() {
			all.Put(r.Record, Problem{Record: r.Record, Kind: member.KindReseat, Device: r.Device, Reason: r.Reason})
		}
	}
	return all
}
