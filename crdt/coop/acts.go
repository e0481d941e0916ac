package coop

import (
	"cmp"
	"io"

	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// Acts is what the acts have made of the co-op at one place in their order.
type Acts struct {
	People    *member.State
	Proposals *proposal.State
	Ledger    *ledger.State
	Hidden    table.Table[record.ID, Hiding] // by the document
	Problems  table.Table[record.ID, Problem]
}

func newActs(people *member.State, books *ledger.State) *Acts {
	a := &Acts{People: people, Proposals: proposal.New(), Ledger: books}
	table.Make(a.tables())
	return a
}

func (a *Acts) tables() []table.Any { return []table.Any{&a.Hidden, &a.Problems} }

func (a *Acts) clone() *Acts {
	c := *a
	c.People, c.Proposals, c.Ledger = a.People.Clone(), a.Proposals.Clone(), a.Ledger.Clone()
	table.Part(c.tables())
	return &c
}

// part is what of a state is written as a whole.
type part interface {
	io.WriterTo
	Read([]byte) (rest []byte, err error)
}

func (a *Acts) parts() []part { return []part{a.People, a.Proposals, a.Ledger, &a.Hidden, &a.Problems} }

func (a *Acts) writeTo(w io.Writer) {
	for _, p := range a.parts() {
		write(w, p)
	}
}

// act is one record in its place in the order. What is no act is needed only
// to count the device's slots, so its body is not loaded.
type act struct {
	vertex history.Vertex
	record func() *record.Record
}

func (c *Coop) act(ref history.Ref) act {
	return act{c.h.At(ref), func() *record.Record { return c.load(ref) }}
}

// removed reports whether a device is somebody's and was put out.
func (a *Acts) removed(device record.Key) bool {
	return a.People.Devices.Has(device) && !a.People.Stands(device)
}

// step is one act being applied.
type step struct {
	*Acts
	at       record.ID
	asked    mandate     // as of the last time all open proposals were judged
	departed []record.ID // who left or was expelled by the act
}

// mandate tells when open proposals are to be judged again: who votes has changed, or
// who keeps the minutes.
type mandate struct{ turnover, seating uint64 }

func (a *Acts) mandate() mandate { return mandate{a.People.Turnover, a.People.Seating} }

func (a *Acts) step(at record.ID) *step { return &step{Acts: a, at: at, asked: a.mandate()} }

// apply gives one record to the state machine. It reports whether somebody's
// devices were put out.
func (a *Acts) apply(act act) (removed bool) {
	n := act.vertex
	if n.Prev == history.None && n.Depth == 1 {
		return false // the founding record made the state
	}
	s := a.step(n.ID)
	before := a.People.Removals
	if err := a.People.Advance(n.ID, n.Device, n.Seq); err != nil {
		a.problem(n, err)
		return a.People.Removals != before
	}
	if kinds[n.Kind].place != inOrder {
		return false
	}
	if err := s.run(act.record()); err != nil {
		a.problem(n, err)
	}
	s.review()
	return a.People.Removals != before
}

func (a *Acts) problem(n history.Vertex, err error) {
	a.Problems.Put(n.ID, Problem{Record: n.ID, Kind: n.Kind, Device: n.Device, Reason: reason.Agreed(err)})
}

// run gives an act to its subject and lets what it decides take effect.
func (s *step) run(r *record.Record) error {
	by, err := s.People.AuthorOf(r)
	if err := cmp.Or(member.CheckRules(s.People.Rules), err, by.MayWrite(r.Kind)); err != nil {
		return err
	}
	by = s.People.Wake(by.ID)
	if act := kinds[r.Kind].act; act != nil {
		return act(s, by, r)
	}
	return reason.New("act/unknown", r.Kind)
}

func (s *step) books(by member.Member, r *record.Record) error {
	return s.Ledger.Apply(s.People, by, r)
}

func (s *step) decisions(by member.Member, r *record.Record) error {
	ids, err := s.Proposals.Apply(s.People, by, r)
	for _, id := range ids {
		s.judge(id)
	}
	return err
}

func (s *step) people(by member.Member, r *record.Record) error {
	if err := s.People.Apply(by, r); err != nil {
		return err
	}
	if r.Kind == member.KindLeave {
		s.depart(by.ID)
	}
	return nil
}

// judge judges one open proposal, and lets it take effect if it passes.
func (s *step) judge(id record.ID) {
	if p, passed := s.Proposals.Judge(s.People, id, s.at, s.departed); passed {
		s.execute(p)
	}
}

// review judges all open proposals again, by id, if the mandate has changed, until it
// changes no more: once for an act and once for each decision, whatever it has of
// effects. What is not open any more costs nothing.
func (s *step) review() {
	for s.asked != s.mandate() {
		s.asked = s.mandate()
		for id := range s.Proposals.Undecided.Clone().All() {
			s.judge(id)
		}
	}
}

// depart settles what somebody who is no longer there leaves behind.
func (s *step) depart(who record.ID) {
	s.Ledger.Depart(s.People, who)
	s.departed = append(s.departed, who)
}

// execute lets the effects of a decision take place, in their order. One that
// cannot does not stop the others: why is kept with the proposal.
func (s *step) execute(p proposal.Proposal) {
	s.People.Decides(p.ID)
	for i, e := range p.Effects {
		if err := s.effect(p, e); err != nil {
			s.Proposals.EffectFailed(p.ID, i, err)
		}
	}
}

func (s *step) effect(p proposal.Proposal, e proposal.Effect) error {
	return e.Act(proposal.Subjects{People: s.People, Ledger: s.Ledger, Depart: s.depart}, p)
}

// Try says why an act of this device would be a Problem now, or nil. Nothing
// is changed: a node asks before it signs.
func (c *Coop) Try(device record.Key, kind string, body []byte) error {
	c.settle()
	if kind == member.KindReseat {
		return c.tryReseat(body)
	}
	trial := c.layer.clone().step(record.ID{})
	return trial.run(&record.Record{Header: record.Header{Coop: c.h.Coop(), Device: device, Kind: kind}, Body: body})
}

// TryEffects says of each of these effects why it could not take place if they
// were all decided now, nil where it could. Nothing is changed.
func (c *Coop) TryEffects(effects []proposal.Effect) []error {
	c.settle()
	trial := c.layer.clone().step(record.ID{})
	errs := make([]error, len(effects))
	for i, e := range effects {
		errs[i] = trial.effect(proposal.Proposal{Effects: effects, Voters: proposal.Electorate(trial.People, effects),
			Since: trial.People.Acts}, e)
	}
	return errs
}
