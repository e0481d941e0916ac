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
	Hidden    table.Table[record.ID, Hiding]    // by the document
	Erasures  table.Table[record.ID, record.ID] // by the document: the act or the proposal that erases it
	Problems  table.Table[record.ID, Problem]

	tallies tallies
	erased  []record.ID // those of Erasures that came since settleErased, or since this was cloned
}

func newActs(people *member.State, books *ledger.State) *Acts {
	a := &Acts{People: people, Proposals: proposal.New(), Ledger: books}
	table.Make(a.tables())
	return a
}

func (a *Acts) tables() []table.Any {
	return []table.Any{&a.Hidden, &a.Erasures, &a.Problems, &a.tallies}
}

func (a *Acts) clone() *Acts {
	c := *a
	c.erased = nil
	c.People, c.Proposals, c.Ledger = a.People.Clone(), a.Proposals.Clone(), a.Ledger.Clone()
	table.Part(c.tables())
	return &c
}

// part is what of a state is written as a whole.
type part interface {
	io.WriterTo
	Read(b []byte, owner any) (rest []byte, err error)
}

func (a *Acts) parts() []part {
	return []part{a.People, a.Proposals, a.Ledger, &a.Hidden, &a.Erasures, &a.Problems, &a.tallies}
}

func (a *Acts) writeTo(w io.Writer) {
	for _, p := range a.parts() {
		write(w, p)
	}
}

// removed reports whether a device is somebody's and was put out.
func (a *Acts) removed(device record.Key) bool {
	return a.People.Devices.Has(device) && !a.People.Stands(device)
}

// step is one act being applied.
type step struct {
	*Acts
	h        *history.History
	at       record.ID
	asked    mandate     // as of the last time all open proposals were judged
	departed []record.ID // who left or was expelled by the act
}

// mandate tells when open proposals are to be judged again: who votes has changed, or
// who keeps the minutes.
type mandate struct{ turnover, seating uint64 }

func (a *Acts) mandate() mandate { return mandate{a.People.Turnover, a.People.Seating} }

func (a *Acts) step(h *history.History, at record.ID) *step {
	return &step{Acts: a, h: h, at: at, asked: a.mandate()}
}

// apply gives one record to the state machine. It reports whether somebody's devices were put out. What is no act
// only counts its device's slots, so its body is not loaded.
func (c *Coop) apply(a *Acts, w *waiting) (removed bool) {
	c.work.Folded++
	n, before := c.h.At(w.ref), a.People.Removals
	s := a.step(c.h, n.ID)
	err := a.People.Advance(n.ID, n.Device, n.Seq)
	if err == nil && kinds[n.Kind].place == inOrder {
		if w.record == nil {
			w.record = c.load(w.ref).Remembering()
		}
		err = s.run(w.record)
		c.work.Judged += s.review()
	} else if err == nil && n.Kind == member.KindReseat {
		_, err = c.readReseat(w.ref)
	}
	if !a.People.Lenient { // nobody is shown that
		c.noteOutcome(a, w, err)
	}
	return a.People.Removals != before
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

func (s *step) applyLedger(by member.Member, r *record.Record) error {
	return s.Ledger.Apply(s.People, by, r)
}

func (s *step) applyProposal(by member.Member, r *record.Record) error {
	ids, err := s.Proposals.Apply(s.People, by, r)
	for _, id := range ids {
		s.judge(id)
	}
	return err
}

func (s *step) applyMember(by member.Member, r *record.Record) error {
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
// effects. What is not open any more costs nothing. It returns how many were judged.
func (s *step) review() (judged uint64) {
	for s.asked != s.mandate() {
		s.asked = s.mandate()
		for id := range s.Proposals.Undecided.Clone().All() {
			s.judge(id)
			judged++
		}
	}
	return judged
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
	return e.Act(proposal.Subjects{People: s.People, Ledger: s.Ledger, Depart: s.depart, Erase: s.erase}, p)
}

// Try says why an act of this device would be a Problem now, or nil. Nothing
// is changed: a node asks before it signs.
func (c *Coop) Try(device record.Key, kind string, body []byte) error {
	c.settle()
	if kind == member.KindReseat {
		return c.tryReseat(device, body)
	}
	// A thief must not keep somebody from putting the stolen device out.
	if err := c.Backlogged(device); err != nil && kind != member.KindRevoke && kind != member.KindSeatPass {
		return err
	}
	trial := c.layer.clone().step(c.h, record.ID{})
	return trial.run(&record.Record{Header: record.Header{Coop: c.h.Coop(), Device: device, Kind: kind}, Body: body})
}

// TryEffects says of each of these effects why it could not take place if they
// were all decided now, nil where it could. Nothing is changed.
func (c *Coop) TryEffects(effects []proposal.Effect) []error {
	c.settle()
	trial := c.layer.clone().step(c.h, record.ID{})
	errs := make([]error, len(effects))
	for i, e := range effects {
		errs[i] = trial.effect(proposal.Proposal{Effects: effects, Voters: proposal.Electorate(trial.People, effects),
			Since: trial.People.Acts}, e)
	}
	return errs
}
