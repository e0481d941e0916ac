package fold

import (
	"errors"
	"fmt"
	"slices"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/store/format0/internal/member"
	"coop/node/store/format0/internal/minutes"
)

// line is a branch of the committed log. The founding starts the first, and each re-seating another.
type line struct {
	minutes *minutes.Minutes
	minuted *Acts
	opening *Acts

	by    *reseat
	below *line
	took  []record.ID

	asOf      map[history.Ref]*Acts
	judged    history.Ref
	judgedAll int
}

// reseat is a forced change of the tellers, with the verdict on it.
type reseat struct {
	member.Reseat
	ref     history.Ref
	id      record.ID
	device  record.Key
	good    map[record.ID]bool
	signers []record.ID
	why     error
}

// Reseating describes a forced change of the tellers. Its Reason is empty if it is in force.
type Reseating struct {
	_        struct{} `cbor:",toarray"`
	Record   record.ID
	Device   record.Key
	After    record.ID
	Replaces record.ID
	Tellers  []record.Key
	Signers  []record.ID
	Reason   string
	Took     []record.ID
}

func newLine(m *minutes.Minutes, begins *Acts) *line {
	return &line{minutes: m, minuted: begins, opening: begins.clone(), asOf: map[history.Ref]*Acts{},
		judged: history.None}
}

func (l *line) id() (id record.ID) {
	if l.by != nil {
		id = l.by.id
	}
	return id
}

// note remembers a record if it is a re-seating.
func (c *Coop) note(ref history.Ref) {
	n := c.h.At(ref)
	if n.Kind != member.KindReseat {
		return
	}
	body := c.load(ref).Body
	r := &reseat{ref: ref, id: n.ID, device: n.Device, good: map[record.ID]bool{}}
	var err error
	if r.Reseat, err = member.ParseReseat(body); err != nil {
		c.unread = append(c.unread, Reseating{Record: n.ID, Device: n.Device, Reason: err.Error()})
		return
	}
	rs := c.reseats[r.Replaces]
	at, _ := slices.BinarySearchFunc(rs, r.id, func(o *reseat, id record.ID) int { return o.id.Compare(id) })
	c.reseats[r.Replaces] = slices.Insert(rs, at, r)
}

// settleLines applies all committed batches and follows the re-seatings that are valid.
func (c *Coop) settleLines() (moved, rebuilt bool) {
	top := c.line
	for i := 0; i < len(c.lines); i++ {
		l := c.lines[i]
		m, taken := c.settleLine(l)
		moved, rebuilt = moved || m, rebuilt || taken
		next := c.follow(l)
		if above := c.lines[i+1:]; next != nil && len(above) > 0 && above[0].by == next {
			above[0].took = c.actsSince(l, next)
			continue
		}
		c.lines = c.lines[:i+1]
		if held := l.minutes.Held(); held != history.None && (next == nil || c.find(next.After) != held) {
			l.minutes.Hold(history.None, 0)
			i--
		} else if next != nil {
			c.lines = append(c.lines, c.begun(l, next))
		}
	}
	for i, l := range c.lines[1:] {
		below := c.lines[i].minutes
		if l.minutes.Begun() {
			after := c.find(l.by.After)
			in, _ := below.Place(after)
			below.Hold(after, in)
		}
	}
	c.line = c.lines[len(c.lines)-1]
	return moved, rebuilt || c.line != top
}

func (c *Coop) settleLine(l *line) (moved, taken bool) {
	to, taken := l.minutes.TakenBack()
	if taken {
		l.minuted = l.opening.clone()
		l.minutes.Rewind()
		clear(l.asOf)
		l.judged = history.None
		for range to {
			c.foldNext(l)
		}
	}
	for c.foldNext(l) {
		moved = true
	}
	return moved, taken
}

func (c *Coop) foldNext(l *line) bool {
	b, ok := l.minutes.Next()
	if !ok {
		return false
	}
	if b.Opens {
		l.opening = l.minuted.clone()
	}
	before := l.minuted.People.Tellers
	for _, ref := range b.Records {
		l.minuted.apply(c.act(ref))
	}
	if after := l.minuted.People.Tellers; !slices.Equal(before, after) {
		l.minutes.Seat(after)
	}
	return true
}

func (c *Coop) find(id record.ID) history.Ref {
	ref, _ := c.h.Find(id)
	return ref
}

func (c *Coop) follow(l *line) *reseat {
	rs := c.reseats[l.id()]
	if l.judged != l.minutes.Last() || l.judgedAll != len(rs) {
		l.judged, l.judgedAll = l.minutes.Last(), len(rs)
		for _, r := range rs {
			r.why = c.judge(l, r)
		}
	}
	for _, r := range rs {
		if r.why == nil {
			return r
		}
	}
	return nil
}

// judge decides whether a re-seating is valid on a branch.
func (c *Coop) judge(l *line, r *reseat) error {
	if after, ok := c.h.Find(r.After); !ok || !c.h.InPast(after, r.ref) {
		return fmt.Errorf("whoever wrote it had not seen %s, behind which it goes on", r.After.Short())
	}
	if l.by != nil && !c.h.InPast(l.by.ref, r.ref) {
		return errors.New("whoever wrote it had not seen the re-seating that it replaces")
	}
	return c.judgeTerms(l, r)
}

func (c *Coop) judgeTerms(l *line, r *reseat) error {
	now := l.minuted.People
	r.signers = nil
	for _, s := range r.Sigs {
		if now.Consents(s.Member, s.Key) && c.signed(r, s) {
			r.signers = append(r.signers, s.Member)
		}
	}
	if need := now.ReseatNeeds(); len(r.signers) < need {
		return fmt.Errorf("%d of the members have signed it, and it takes %d", len(r.signers), need)
	}
	after := c.find(r.After)
	if _, ok := l.minutes.Place(after); !ok {
		return fmt.Errorf("%s, behind which it goes on, leads no batch of the minutes", r.After.Short())
	}
	then := c.stateAt(l, after).People
	n := 0
	for _, who := range r.signers {
		if m, _ := then.Members.Get(who); m.Status == member.StatusMember {
			n++
		}
	}
	if need := then.ReseatNeeds(); n < need {
		return fmt.Errorf("%d of those who were members where it goes on have signed it, and it takes %d", n, need)
	}
	return then.CheckTellers(r.Tellers)
}

func (c *Coop) signed(r *reseat, s member.Consent) bool {
	good, ok := r.good[s.Member]
	if !ok {
		good = r.Verify(c.h.Coop(), s)
		r.good[s.Member] = good
	}
	return good
}

func (c *Coop) begun(below *line, r *reseat) *line {
	m := minutes.Reseat(below.minutes, c.find(r.After), r.ref, r.Tellers, c.anchors[r.id]...)
	c.holdStored(m, r.id)
	l := newLine(m, c.reseated(below, r))
	l.by, l.below, l.took = r, below, c.actsSince(below, r)
	return l
}

func (c *Coop) reseated(below *line, r *reseat) *Acts {
	s := step{Acts: c.stateAt(below, c.find(r.After)).clone(), at: r.id}
	s.People.Reseat(r.Tellers)
	s.execute(s.Proposals.Review(s.People, s.at))
	return s.Acts
}

// stateAt returns the state after a committed leader.
func (c *Coop) stateAt(l *line, leader history.Ref) *Acts {
	if leader == l.minutes.Last() {
		return l.minuted
	}
	if a, ok := l.asOf[leader]; ok {
		return a
	}
	begins, err := founded(c.load(0))
	if err != nil {
		panic("coop: the founding record was admitted and founds nothing: " + err.Error())
	}
	if l.by != nil {
		begins = c.reseated(l.below, l.by)
	}
	again := newLine(l.minutes.Again(), begins)
	for again.minutes.Last() != leader && c.foldNext(again) {
	}
	l.asOf[leader] = again.minuted
	return again.minuted
}

// keepStored sorts a node's stored anchors by the branch that they belong to.
func (c *Coop) keepStored(anchors []record.ID) {
	var by record.ID
	for _, id := range anchors {
		if r := c.reseat(id); r != nil {
			for by = id; r != nil; r = c.reseat(r.Replaces) {
				c.holds[r.Replaces] = r.After
			}
		} else {
			c.anchors[by] = append(c.anchors[by], id)
		}
	}
}

// holdStored stops a branch where the stored anchors say that a re-seating replaced it.
func (c *Coop) holdStored(m *minutes.Minutes, line record.ID) {
	if after, ok := c.h.Find(c.holds[line]); ok {
		m.Hold(after, len(c.anchors[line]))
	}
}

func (c *Coop) reseat(id record.ID) *reseat {
	for _, rs := range c.reseats {
		for _, r := range rs {
			if r.id == id {
				return r
			}
		}
	}
	return nil
}

func (c *Coop) actsSince(l *line, r *reseat) (acts []record.ID) {
	for _, ref := range l.minutes.Since(c.find(r.After), r.ref) {
		if n := c.h.At(ref); isAct(n.Kind) {
			acts = append(acts, n.ID)
		}
	}
	return acts
}

func (c *Coop) Place(ref history.Ref) int {
	l := c.line
	for l.by != nil && c.h.InPast(ref, c.find(l.by.After)) {
		l = l.below
	}
	return l.minutes.InBatch(ref)
}

func (c *Coop) reseatings() []Reseating {
	all := slices.Clone(c.unread)
	for _, rs := range c.reseats {
		for _, r := range rs {
			all = append(all, c.reseating(r))
		}
	}
	slices.SortFunc(all, func(a, b Reseating) int { return a.Record.Compare(b.Record) })
	return all
}

func (c *Coop) reseating(r *reseat) Reseating {
	out := Reseating{Record: r.id, Device: r.device, After: r.After, Replaces: r.Replaces, Tellers: r.Tellers}
	at := slices.IndexFunc(c.lines, func(l *line) bool { return l.id() == r.Replaces })
	switch {
	case at < 0:
		out.Reason = fmt.Sprintf("the re-seating %s, which it replaces, does not count", r.Replaces.Short())
	case r.why != nil:
		out.Reason, out.Signers = r.why.Error(), r.signers
	case c.lines[at+1].by != r:
		out.Reason, out.Signers =
			fmt.Sprintf("the re-seating %s counts in its place: of two the smaller id does",
				c.lines[at+1].by.id.Short()), r.signers
	default:
		out.Signers, out.Took = r.signers, c.lines[at+1].took
	}
	return out
}
