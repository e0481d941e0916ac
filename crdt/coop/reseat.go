package coop

import (
	"math"
	"slices"

	"coop/crdt/history"
	"coop/crdt/member"
	"coop/crdt/minutes"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// course is one course of the minutes, and what the acts in it have made of the
// co-op. The first of Coop.courses is what the tellers' records say by themselves.
// Each further one goes on from the one below with a re-seating. The last is what
// people see.
type course struct {
	minutes *minutes.Minutes
	minuted *Acts // after the last batch
	opening *Acts // as it was when the open epoch began, to go back to
	records int   // that are minuted; it is right for the last course

	by     *reseat // that began it; nil: the founding did
	below  *course
	took   []record.ID // acts that were final on the course below, behind where this one goes on,
	tookTo history.Ref // up to this leader

	asOf      map[history.Ref]*Acts         // behind committed leaders, as far as somebody asked
	voters    table.Table[history.Ref, int] // how many members there are behind each leader that changed it
	judged    history.Ref                   // the last leader when the re-seatings of this course were judged,
	judgedBy  int                           // how many records of tellers were counted,
	judgedAll int                           // and how many re-seatings there were
}

// reseat is a re-seating that is held.
type reseat struct {
	member.Reseat
	ref      history.Ref
	id       record.ID
	device   record.Key
	good     map[record.ID]bool // verdicts on its signatures, as far as they mattered
	signers  []record.ID        // who count
	why      error              // it does not count on the course it was judged on; nil: it does
	judgedAt []history.Ref      // the leaders behind which it took the state to judge it
	began    bool               // see takenUp
	copied   bool               // one with its terms and a greater id has begun
}

// Reseating is a re-seating for people.
type Reseating struct {
	_        struct{} `cbor:",toarray"`
	Record   record.ID
	Device   record.Key // whose record it is
	After    record.ID  // the leader behind which the minutes go on
	Replaces record.ID  // an earlier re-seating; zero: none
	Tellers  []record.Key
	Signers  []record.ID   // members whose signature counts, sorted
	Reason   reason.Reason // why it does not count; zero: the minutes go on from it
	Took     []record.ID   // acts that were in the minutes, were taken out by it, and are ordered anew
}

func newCourse(m *minutes.Minutes, begins *Acts) *course {
	l := &course{minutes: m, minuted: begins, opening: begins.clone(), asOf: map[history.Ref]*Acts{},
		judged: history.None, tookTo: history.None, voters: table.New[history.Ref, int]()}
	l.countVoters()
	return l
}

// countVoters notes how many members there are behind the last leader. What it noted of leaders that were taken back
// may stay: each that follows is compared with it.
func (l *course) countVoters() {
	if last, n := l.minutes.Last(), len(l.minuted.People.Voters()); l.voters.Len() == 0 || l.votersAt(last) != n {
		l.voters.Put(last, n)
	}
}

// votersAt returns how many members there were behind one of its leaders. Each has those before in its past, and so a
// later place.
func (l *course) votersAt(leader history.Ref) int {
	for _, n := range l.voters.Down(leader) {
		return n
	}
	return 0
}

// id names a course by the re-seating that began it; zero: the founding did.
func (l *course) id() (id record.ID) {
	if l.by != nil {
		id = l.by.id
	}
	return id
}

// MaxReseats is how many re-seatings of one chain are looked at. Each is judged anew whenever a teller writes, and a
// co-op needs one in years. It is a constant of the protocol.
const MaxReseats = 4

// readReseat returns what a re-seating says, or why it never counts. That depends on its past alone.
func (c *Coop) readReseat(ref history.Ref) (member.Reseat, error) {
	if err := c.mayReseat(c.h.At(ref).Prev); err != nil {
		return member.Reseat{}, err
	}
	body, _ := c.body(ref)
	return member.ParseReseat(body)
}

// mayReseat says that a chain has all its re-seatings up to a record, or nil.
func (c *Coop) mayReseat(prev history.Ref) error {
	if prev == history.None {
		return nil
	}
	had := 0
	for _, earlier := range c.reseatsBy[c.h.At(prev).Device] {
		if c.h.InPast(earlier, prev) {
			had++
		}
	}
	if had >= MaxReseats {
		return reason.New("reseat/too-many", MaxReseats)
	}
	return nil
}

// note remembers a record if it is a re-seating that may count.
func (c *Coop) noteReseat(ref history.Ref) {
	n := c.h.At(ref)
	if n.Kind != member.KindReseat {
		return
	}
	terms, err := c.readReseat(ref)
	if err != nil {
		return
	}
	r := &reseat{Reseat: terms, ref: ref, id: n.ID, device: n.Device, good: map[record.ID]bool{}}
	c.reseatsBy[n.Device] = append(c.reseatsBy[n.Device], ref)
	rs := c.reseats[r.Replaces]
	at, _ := slices.BinarySearchFunc(rs, r.id, func(o *reseat, id record.ID) int { return o.id.Compare(id) })
	c.reseats[r.Replaces] = slices.Insert(rs, at, r)
}

// settleCourses lets every course catch up, from the lowest: where one moved, the
// re-seating that goes on from it may be another, and with it all courses above.
// It reports whether the minutes moved, and whether they did more than grow.
func (c *Coop) settleCourses() (moved, anew bool) {
	top := c.course
	for i := 0; i < len(c.courses); i++ {
		l := c.courses[i]
		m, taken := c.settleCourse(l)
		moved, anew = moved || m, anew || taken
		next := c.chooseReseat(l)
		if above := c.courses[i+1:]; next != nil && len(above) > 0 && above[0].by == next {
			c.noteReverted(above[0])
			continue
		}
		c.courses = c.courses[:i+1]
		if held := l.minutes.Held(); held != history.None && (next == nil || c.find(next.After) != held) {
			l.minutes.Hold(history.None, 0)
			i-- // what that held back may count now
		} else if next != nil {
			c.courses = append(c.courses, c.startCourse(l, next))
		}
	}
	for i, l := range c.courses[1:] {
		if below := c.courses[i].minutes; l.minutes.Begun() {
			after := c.find(l.by.After)
			in, _ := below.Place(after)
			below.Hold(after, in)
		}
	}
	c.course = c.courses[len(c.courses)-1]
	c.settleErased(anew || c.course != top)
	return moved, anew || c.course != top
}

// settleCourse folds what a course has new, and anew what does not stand any more:
// then more tellers lied than the order can bear, and what they signed proves it.
func (c *Coop) settleCourse(l *course) (moved, taken bool) {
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

// foldNext applies the next batch of a course.
func (c *Coop) foldNext(l *course) bool {
	b, ok := l.minutes.Next()
	if !ok {
		return false
	}
	if b.Opens {
		l.opening = l.minuted.clone()
	}
	before := l.minuted.People.Tellers
	for _, ref := range b.Records {
		c.apply(l.minuted, &waiting{ref: ref})
	}
	l.records += len(b.Records)
	l.countVoters()
	if after := l.minuted.People.Tellers; !slices.Equal(before, after) {
		l.minutes.Seat(after)
	}
	return true
}

func (c *Coop) find(id record.ID) history.Ref {
	ref, _ := c.h.Find(id)
	return ref
}

// follow returns the re-seating that goes on from a course, or nil: of those that
// count, and are no late copy, the one with the smallest id. They are judged anew when the course moved
// or there is one more.
func (c *Coop) chooseReseat(l *course) (chosen *reseat) {
	rs := c.reseats[l.id()]
	if l.judged != l.minutes.Last() || l.judgedBy != l.minutes.Counted() || l.judgedAll != len(rs) {
		l.judged, l.judgedBy, l.judgedAll = l.minutes.Last(), l.minutes.Counted(), len(rs)
		for _, r := range rs {
			r.why = c.checkReseat(l, r)
		}
	}
	counting := slices.DeleteFunc(slices.Clone(rs), func(r *reseat) bool { return r.why != nil })
	for i, r := range slices.Backward(counting) {
		r.copied = slices.ContainsFunc(counting[i+1:], func(o *reseat) bool { return o.began && o.same(r) })
		if !r.copied {
			r.began, chosen = c.isAdopted(r, counting[:i]), r
		}
	}
	return chosen
}

func (r *reseat) same(o *reseat) bool {
	return r.After == o.After && slices.Equal(r.Tellers, o.Tellers)
}

// takenUp reports whether enough tellers of a re-seating saw it before any of some others with the same terms. Anybody
// can write its signatures again, until the id is smaller: that must not take back what those tellers made final.
func (c *Coop) isAdopted(r *reseat, smaller []*reseat) bool {
	sawFirst := func(tip history.Ref) bool {
		first := c.h.FirstWith(r.ref, tip)
		return first != history.None &&
			!slices.ContainsFunc(smaller, func(o *reseat) bool { return o.same(r) && c.h.InPast(o.ref, first) })
	}
	n := 0
	for _, teller := range r.Tellers {
		if slices.ContainsFunc(c.h.TipsOf(teller), sawFirst) {
			n++
		}
	}
	return n >= minutes.Quorum(len(r.Tellers))
}

// judge says why a re-seating does not count on a course, or nil.
func (c *Coop) checkReseat(l *course, r *reseat) error {
	if after, ok := c.h.Find(r.After); !ok || !c.h.InPast(after, r.ref) {
		return reason.New("reseat/leader-unseen", r.After)
	}
	if l.by != nil && !c.h.InPast(l.by.ref, r.ref) {
		return reason.New("reseat/replaced-unseen", r.Replaces)
	}
	return c.checkReseatTerms(l, r)
}

// judgeTerms is judge without the place of the record, or for one that is not written.
// That the members at the end of the course must have signed keeps out who could speak
// for all at its beginning. The end is what was final for who had not heard of the
// record: else old tellers who have, and go on, would void it when the co-op has grown.
// What is costly comes last: it takes so many members to get there.
func (c *Coop) checkReseatTerms(l *course, r *reseat) error {
	r.signers, r.judgedAt = nil, nil
	after := c.find(r.After)
	if _, ok := l.minutes.Place(after); !ok {
		return reason.New("reseat/no-leader", r.After)
	}
	end := l.minutes.Last()
	if r.id != (record.ID{}) {
		end = l.minutes.LastWithout(after, r.ref)
	}
	few := func(code string, n, voters int) error {
		if need := member.ReseatNeeds(voters); n < need {
			return reason.New(code, n, need)
		}
		return nil
	}
	good := 0
	for _, s := range r.Sigs {
		if l.minuted.People.Had(s.Member, s.Key) && c.verifyConsent(r, s) {
			good++
		}
	}
	if err := few("reseat/few-signed", good, l.votersAt(end)); err != nil {
		return err
	}
	r.judgedAt = append(r.judgedAt, end)
	now := c.stateAt(l, end).People
	for _, s := range r.Sigs {
		if now.Consents(s.Member, s.Key) && c.verifyConsent(r, s) {
			r.signers = append(r.signers, s.Member)
		}
	}
	if err := few("reseat/few-signed", len(r.signers), len(now.Voters())); err != nil {
		return err
	}
	r.judgedAt = append(r.judgedAt, after)
	then := c.stateAt(l, after).People
	n := 0
	for _, who := range r.signers {
		if m, _ := then.Members.Get(who); m.Status == member.StatusMember {
			n++
		}
	}
	if err := few("reseat/few-signed-then", n, len(then.Voters())); err != nil {
		return err
	}
	return then.CheckTellers(r.Tellers)
}

// signed reports whether a consent is good. It is verified once.
func (c *Coop) verifyConsent(r *reseat, s member.Consent) bool {
	good, ok := r.good[s.Member]
	if !ok {
		good = r.Verify(c.h.Coop(), s)
		r.good[s.Member] = good
	}
	return good
}

// begun returns the course that a re-seating begins.
func (c *Coop) startCourse(below *course, r *reseat) *course {
	m := minutes.Reseat(below.minutes, c.find(r.After), r.ref, r.Tellers, c.anchors[r.id]...)
	c.restoreHold(m, r.id)
	l := newCourse(m, c.reseatedActs(below, r))
	l.by, l.below = r, below
	c.noteReverted(l)
	return l
}

// reseated returns what the acts have made of the co-op where a re-seating goes
// on, with its tellers seated.
func (c *Coop) reseatedActs(below *course, r *reseat) *Acts {
	s := c.stateAt(below, c.find(r.After)).clone().step(c.h, r.id)
	s.People.Reseat(r.id, r.Tellers)
	s.review()
	return s.Acts
}

// stateAt returns what the acts have made of the co-op on a course up to one of
// its leaders, or up to where it begins. It must not be changed.
func (c *Coop) stateAt(l *course, leader history.Ref) *Acts {
	if leader == l.minutes.Last() {
		return l.minuted
	}
	if a, ok := l.asOf[leader]; ok {
		return a
	}
	again := c.restartCourse(l)
	for again.minutes.Last() != leader && c.foldNext(again) {
	}
	l.asOf[leader] = again.minuted
	return again.minuted
}

// again returns a course with nothing folded yet.
func (c *Coop) restartCourse(l *course) *course {
	begins, err := foundingActs(c.load(0))
	if err != nil {
		panic("coop: the founding record was admitted and founds nothing: " + err.Error())
	}
	if l.by != nil {
		begins = c.reseatedActs(l.below, l.by)
	}
	return newCourse(l.minutes.Again(), begins)
}

// keepStored takes the anchors that Anchors returned earlier apart: which belong
// to which course, and which leaders the re-seatings among them hold.
func (c *Coop) indexAnchors(anchors []record.ID) {
	clear(c.anchors)
	var by record.ID
	for _, id := range anchors {
		if r := c.findReseat(id); r != nil {
			for by = id; r != nil; r = c.findReseat(r.Replaces) {
				c.holds[r.Replaces] = r.After
			}
		} else {
			c.anchors[by] = append(c.anchors[by], id)
		}
	}
}

// holdStored lets fresh minutes hold what they held when their anchors were
// stored.
func (c *Coop) restoreHold(m *minutes.Minutes, course record.ID) {
	if after, ok := c.h.Find(c.holds[course]); ok {
		m.Hold(after, len(c.anchors[course]))
	}
}

// reseat returns a re-seating that is held, or nil.
func (c *Coop) findReseat(id record.ID) *reseat {
	for _, rs := range c.reseats {
		for _, r := range rs {
			if r.id == id {
				return r
			}
		}
	}
	return nil
}

// noteTaken finds the acts behind where a course goes on that were final below for somebody who had not heard of its
// re-seating. Old tellers who have go on acking, and what that brings in was final for nobody. It costs what is new.
func (c *Coop) noteReverted(l *course) {
	below, after := l.below.minutes, c.find(l.by.After)
	last := below.LastWithout(after, l.by.ref)
	if _, stands := below.Place(l.tookTo); !stands || !c.h.InPast(l.tookTo, last) {
		l.took, l.tookTo = nil, after
	}
	for _, ref := range below.Between(l.tookTo, last) {
		if n := c.h.At(ref); isAct(n.Kind) {
			l.took = append(l.took, n.ID)
		}
	}
	l.tookTo = last
}

// Place returns the number of the batch of the minutes a record is in, counted
// from 1, a re-seating as one; 0 if it is not minuted or founded the co-op.
func (c *Coop) Place(ref history.Ref) int {
	l := c.course
	for l.by != nil && c.h.InPast(ref, c.find(l.by.After)) {
		l = l.below
	}
	return l.minutes.InBatch(ref)
}

// Precedes reports whether one record comes before another in the order of acts: that of the
// minutes, then the provisional one.
func (c *Coop) Precedes(a, b history.Ref) bool {
	if at, other := c.effectiveBatch(a), c.effectiveBatch(b); at != other {
		return at < other
	}
	return c.h.Before(a, b)
}

// turn is the batch with which a record takes effect. A re-seating does behind the leader that
// it goes on from, before all else: it counts as a batch, whichever its record is in.
func (c *Coop) effectiveBatch(ref history.Ref) int {
	for _, l := range c.courses[1:] {
		if l.by.ref == ref {
			return c.Place(c.find(l.by.After)) + 1
		}
	}
	if !c.minutes.Minuted(ref) {
		return math.MaxInt
	}
	return c.Place(ref)
}

// reseatings returns the re-seatings that are held, for people, sorted by id.
func (c *Coop) reseatings() (all []Reseating) {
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
	at := slices.IndexFunc(c.courses, func(l *course) bool { return l.id() == r.Replaces })
	switch {
	case at < 0:
		out.Reason = *reason.New("reseat/replaces-none", r.Replaces)
	case r.why != nil:
		out.Reason, out.Signers = reason.Agreed(r.why), r.signers
	case r.copied:
		out.Reason, out.Signers = *reason.New("reseat/copy"), r.signers
	case c.courses[at+1].by != r:
		out.Reason, out.Signers = *reason.New("reseat/smaller-id", c.courses[at+1].by.id), r.signers
	default:
		out.Signers, out.Took = r.signers, c.courses[at+1].took
	}
	return out
}

// tryReseat says why a re-seating would not count if this node wrote it now.
func (c *Coop) tryReseat(device record.Key, body []byte) error {
	for _, tip := range c.h.TipsOf(device) {
		if err := c.mayReseat(tip); err != nil {
			return err
		}
	}
	terms, err := member.ParseReseat(body)
	switch {
	case err != nil:
		return err
	case c.by == nil && terms.Replaces != record.ID{}:
		return reason.New("reseat/replaces-none", terms.Replaces)
	case terms.Replaces != c.course.id():
		return reason.New("reseat/other-counts", c.course.id())
	}
	return c.checkReseatTerms(c.course, &reseat{Reseat: terms, good: map[record.ID]bool{}})
}

func (r Reseating) compare(id record.ID) int { return r.Record.Compare(id) }
