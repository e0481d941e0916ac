package fold

import (
	"fmt"
	"strings"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/crdt/table"
	"coop/node/store/format0/internal/ledger"
	"coop/node/store/format0/internal/member"
	"coop/node/store/format0/internal/proposal"
)

// Acts is the state at one position in the order of operations.
type Acts struct {
	People    *member.State
	Proposals *proposal.State
	Ledger    *ledger.State
	Problems  table.Table[record.ID, Problem]
}

func (a *Acts) clone() *Acts {
	return &Acts{People: a.People.Clone(), Proposals: a.Proposals.Clone(), Ledger: a.Ledger.Clone(),
		Problems: table.Clone(a.Problems)}
}

// act is a record at its position in the order. Its body is loaded on demand.
type act struct {
	node   history.Vertex
	record func() *record.Record
}

func (c *Coop) act(ref history.Ref) act {
	return act{c.h.At(ref), func() *record.Record { return c.load(ref) }}
}

func isAct(kind string) bool { return !IsContent(kind) && kind != KindAck }

// step is the application of one operation.
type step struct {
	*Acts
	at record.ID
}

// apply applies one record, and reports whether that removed any device.
func (a *Acts) apply(act act) (removed bool) {
	n := act.node
	if n.Prev == history.None && n.Depth == 1 {
		return false
	}
	s := step{Acts: a, at: n.ID}
	before := a.People.Removals
	if err := a.People.Advance(n.ID, n.Device, n.Seq); err != nil {
		a.problem(n, err)
		return a.People.Removals != before
	}
	if !isAct(n.Kind) || n.Kind == member.KindReseat {
		return false
	}
	if err := s.run(act.record()); err != nil {
		a.problem(n, err)
	}
	return a.People.Removals != before
}

func (a *Acts) problem(n history.Vertex, err error) {
	a.Problems.Put(n.ID, Problem{Record: n.ID, Kind: n.Kind, Device: n.Device, Reason: err.Error()})
}

// run passes an operation to the package of its subject, and applies what it decides.
func (s *step) run(r *record.Record) error {
	by, err := s.People.AuthorOf(r)
	if err != nil {
		return err
	}
	s.People.Wake(by.ID)
	subject, _, _ := strings.Cut(r.Kind, "/")
	switch subject {
	case "member", "device", "seat":
		return s.people(by, r)
	case "ledger":
		return s.Ledger.Apply(s.People, by, r)
	case "proposal", "vote":
		passed, err := s.Proposals.Apply(s.People, by, r)
		s.execute(passed)
		return err
	}
	return fmt.Errorf("this version does not know what %q means", r.Kind)
}

func (s *step) people(by member.Member, r *record.Record) error {
	seating := s.People.Seating
	if err := s.People.Apply(by, r); err != nil {
		return err
	}
	if r.Kind == member.KindLeave {
		s.depart(by.ID, by.Name+" left")
	}
	if s.People.Seating != seating {
		s.execute(s.Proposals.Review(s.People, s.at))
	}
	return nil
}

// depart settles the payments and proposals of someone who left or was expelled.
func (s *step) depart(who record.ID, why string) {
	s.Ledger.Depart(who, why)
	s.execute(s.Proposals.Review(s.People, s.at))
}

// execute applies the effects of passed proposals in order. A failed effect does not stop the others.
func (s *step) execute(passed []proposal.Proposal) {
	for _, p := range passed {
		for i, e := range p.Effects {
			if err := s.effect(p, e); err != nil {
				s.Proposals.EffectFailed(p.ID, i, err.Error())
			}
		}
	}
}

func (s *step) effect(p proposal.Proposal, e proposal.Effect) error {
	switch e.Kind {
	case proposal.EffectMembers:
		return s.People.MakeMember(e.Members)
	case proposal.EffectOffice:
		return s.People.SetOffice(e.Member, e.Name, e.On)
	case proposal.EffectExpel:
		return s.expel(e.Member)
	case proposal.EffectRecover:
		return s.People.Recover(e.Member, e.Card)
	case proposal.EffectRest:
		return s.People.Rest(e.Member)
	case proposal.EffectBylaw:
		return s.People.SetClause(e.Name, e.Amount, e.Text)
	case proposal.EffectTellers:
		if err := s.People.SetTellers(e.Keys); err != nil {
			return err
		}
		s.execute(s.Proposals.Review(s.People, s.at))
		return nil
	case proposal.EffectCreditLimit:
		return s.Ledger.SetLimit(s.People, e.Member, e.Unit, e.Amount)
	case proposal.EffectBudget:
		line := ledger.Line{Payee: e.Member, Unit: e.Unit, Total: e.Amount, Instalments: e.Parts, PeriodDays: e.Days}
		return s.Ledger.AddBudget(s.People, p.ID, line)
	}
	panic("coop: effect " + e.Kind + " passed its check and is unknown")
}

func (s *step) expel(who record.ID) error {
	if err := s.People.Expel(who); err != nil {
		return err
	}
	m, _ := s.People.Members.Get(who)
	s.depart(who, m.Name+" was expelled")
	return nil
}
