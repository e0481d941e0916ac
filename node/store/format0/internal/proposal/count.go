package proposal

import (
	"coop/crdt/record"
)

// Needed returns how many of n voters must vote yes, or zero for a poll.
func Needed(rule Rule, n int) int {
	switch rule {
	case Governance:
		return n/2 + 1
	case Constitutional:
		return (2*n + 2) / 3
	}
	return 0
}

// Turnout returns how many votes a poll needs.
func Turnout(quorum int64, n int) int { return (int(quorum)*n + 99) / 100 }

func (p Proposal) Silent() int { return len(p.Voters) - len(p.Gone) - p.Count.Cast() }

func (p Proposal) carried(c Count) bool {
	if p.Rule == Ordinary {
		return c.Yes > c.No && c.Cast() >= Turnout(p.Quorum, len(p.Voters))
	}
	return c.Yes >= Needed(p.Rule, len(p.Voters))
}

// verdict counts among the electorate at opening only. Format 1 also counts among current members.
func (p Proposal) verdict(closed bool) Status {
	all, none := p.Count, p.Count
	all.Yes += p.Silent()
	none.No += p.Silent()
	switch {
	case p.carried(p.Count) && (closed || (p.carried(none) && !p.patient())):
		return StatusPassed
	case closed || !p.carried(all):
		return StatusRejected
	}
	return StatusOpen
}

func (p Proposal) patient() bool {
	for _, e := range p.Effects {
		if e.Kind == EffectRest {
			return true
		}
	}
	return false
}

func (c *Count) add(o Option, n int) {
	switch o {
	case Yes:
		c.Yes += n
	case No:
		c.No += n
	case Abstain:
		c.Abstain += n
	}
}

func (p *Proposal) replace(b Ballot, v Vote) {
	if old, ok := b.last(false); ok {
		p.Count.add(old.Option, -1)
	}
	p.Count.add(v.Option, 1)
}

func (s *State) Voted(id, voter record.ID) (Vote, bool) {
	b, _ := s.Ballots.Get(BallotKey{Proposal: id, Voter: voter})
	return b.last(false)
}
