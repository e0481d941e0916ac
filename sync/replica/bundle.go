package replica

import (
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/sync/wire"
)

// Export is a bundle on its way out: what peers that hold certain records would be
// sent, for a file. It holds what it says at the moment it began; what is admitted
// later is not in it.
type Export struct {
	r     *Replica
	first []wire.Message // not handed out yet
	s     session
}

// Export begins a bundle of all that one of its readers lacks. Each reader is said by
// some records that it holds, with their past; without readers it is a bundle of
// everything. Records that this node does not know count for nothing: it cannot tell what
// their authors had seen. A newcomer does not know yet whether what it holds is the
// co-op: it gives no records, but its card.
func (r *Replica) Export(readers ...[]record.ID) *Export {
	h := r.coop.History()
	own := wire.Pull{Digest: h.Digest(), Tips: r.ids(r.deepestFirst(h.Heads()), wire.MaxTips)}
	head := wire.Bundle{Coop: r.coopID(), Assumes: []record.ID{}}
	if !r.joined {
		e := &Export{r: r, first: []wire.Message{head, own}, s: session{answer: true, told: own.Digest}}
		if len(r.cfg.Card) > 0 {
			e.first = append(e.first, wire.Vouch{Card: r.cfg.Card, Certificates: []record.Certificate{}})
		}
		return e
	}
	lacking := r.lacking(readers)
	head.Assumes = record.SortIDs(r.ids(r.below(lacking), wire.MaxTips))
	return &Export{r: r, first: append([]wire.Message{head, own}, r.lackInBundle()...),
		s: session{answer: true, serving: lacking, told: own.Digest}}
}

// lacking returns the records that one of some readers does not hold, parents first.
func (r *Replica) lacking(readers [][]record.ID) (refs []history.Ref) {
	h := r.coop.History()
	if len(readers) == 0 {
		return h.Beyond(nil)
	}
	for _, held := range readers {
		known, _ := r.known(held)
		refs = append(refs, h.Beyond(known)...)
	}
	slices.Sort(refs)
	return slices.Compact(refs)
}

// below returns what some records go on from: the parents that are not among them.
func (r *Replica) below(refs []history.Ref) (parents []history.Ref) {
	for _, ref := range refs {
		v := r.coop.History().At(ref)
		for _, p := range append([]history.Ref{v.Prev}, v.Parents...) {
			if _, among := slices.BinarySearch(refs, p); !among && p != history.None {
				parents = append(parents, p)
			}
		}
	}
	slices.Sort(parents)
	return slices.Compact(parents)
}

// Brief names no bodies that are lacking, for where there is little room.
func (e *Export) Brief() {
	e.first = slices.DeleteFunc(e.first, func(m wire.Message) bool { _, lack := m.(wire.Lack); return lack })
}

// Left returns how many records are still to come.
func (e *Export) Left() int { return len(e.s.serving) }

// Next returns the next message of the bundle, at last End. After that it returns nil. An
// error means that this node cannot read its own store.
func (e *Export) Next() (wire.Message, error) {
	if len(e.first) > 0 {
		m := e.first[0]
		e.first = e.first[1:]
		return m, nil
	}
	return e.r.nextRecords(&e.s)
}

// Import is a bundle on its way in. Its records are taken as those of a pull
// are, and as durable: what was taken before it broke off stays, and to import
// it again goes on from there.
type Import struct {
	r    *Replica
	s    *session // of nobody: it is not among the sessions
	head wire.Bundle

	bodies  []*record.Record // of records that are hollow here
	size    int              // of those, in bytes
	delayed *reason.Reason
	knocked bool        // it had the card of a newcomer
	own     *wire.Pull  // what its writer held
	lacks   []record.ID // of that, without a body
}

// Import begins to take a bundle. An error means that it is of no use here.
func (r *Replica) Import(head wire.Bundle) (*Import, error) {
	if id := r.coopID(); head.Coop != id {
		return nil, reason.New("bundle/other-coop")
	}
	return &Import{r: r, s: &session{pulling: true,
		staging: newStaging(r.cfg.Stage, r.cfg.StagedMost, &shared{}, r.coop.Changed())}, head: head}, nil
}

// BundleGap is the code of a bundle whose reader lacks what it goes on from.
const BundleGap = "bundle/gap"

// Message takes the next message of the bundle. With an End, or an error, the import is over.
func (i *Import) Message(now time.Time, m wire.Message) error {
	err := i.message(now, m)
	if err == nil {
		return nil
	}
	i.end()
	if _, all := i.r.known(i.head.Assumes); !all {
		return reason.New(BundleGap, err)
	}
	return err
}

func (i *Import) message(now time.Time, m wire.Message) error {
	if !i.s.pulling {
		return wire.ErrUnexpected
	}
	switch m := m.(type) {
	case wire.Pull:
		i.own = &m
		return nil
	case wire.Vouch:
		return i.knock(now, m.Card)
	case wire.Lack:
		i.lacks = m.IDs
		return nil
	case wire.Records:
		i.gather(m.Records)
		return i.r.handleRecords(now, i.s, m)
	case wire.End:
		return i.Close()
	}
	return wire.ErrUnexpected
}

// fillLen is how many bytes of late bodies are taken together: each time their documents are judged anew.
const fillLen = 16 << 20

func (i *Import) gather(rs []*record.Record) {
	for _, r := range rs {
		if ref, held := i.r.coop.History().Find(r.ID); held && !r.Hollow && i.r.coop.Hollow(ref) {
			i.bodies, i.size = append(i.bodies, r), i.size+sentLen(r)
		}
	}
	if i.size >= fillLen {
		i.fill()
	}
}

func (i *Import) fill() {
	i.r.coop.Fill(i.bodies)
	i.bodies, i.size = nil, 0
}

// Close ends an import: of a bundle that broke off too, what may be taken by now is taken. It is no
// pull from a peer, who would know what this device wrote last.
func (i *Import) Close() error {
	if !i.s.pulling {
		return nil
	}
	err := i.r.rejudge(i.s)
	i.end()
	return err
}

func (i *Import) end() {
	i.fill()
	i.s.pulling = false
	if st := i.s.staging; st != nil && len(st.delayed) > 0 {
		all := delays(st.delayed)
		for k := range all {
			all[k].InFile = true
		}
		i.r.leftInFile, i.delayed, st.told = leftInFile{all, st.heads()}, all[0].Why(), true
	}
	i.r.endPull(i.s)
}

// Delayed says, once the import is over, that somebody brought more than their allowance; or nil.
func (i *Import) Delayed() *reason.Reason { return i.delayed }

// Taken returns how many records were taken so far.
func (i *Import) Taken() int { return i.s.got }

// Holds returns records that the writer held, with their past; false where the bundle did
// not say so yet.
func (i *Import) Holds() ([]record.ID, bool) {
	if i.own == nil {
		return nil, false
	}
	return i.r.heldWhole(i.own.Tips, i.lacks), true
}

// knock does with the card of a newcomer what is done with one that is shown at the door.
// There is one in a bundle: whoever made it could else fill the door.
func (i *Import) knock(now time.Time, shown []byte) error {
	if i.knocked {
		return wire.ErrUnexpected
	}
	i.knocked = true
	device := deviceOf(shown)
	if !i.r.joined || i.r.coop.Introduced(device) || i.r.refused(shown) {
		return nil
	}
	in, _, err := i.r.judgeCard(now, device, shown)
	if err == nil && !in {
		i.r.event(Event{Kind: EventCard, Device: device, Card: shown})
	}
	return err
}

// deviceOf returns whose card this is, as it says; zero where it cannot be read.
func deviceOf(shown []byte) record.Key {
	if request, err := member.ParseDeviceRequest(shown); err == nil {
		return request.Device
	}
	card, _ := member.ParseCard(shown)
	return card.Device
}
