package carry

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
)

// TestVotesOnlyForWhatWasDecided checks which of the founder's proposals get an automatic vote.
func TestVotesOnlyForWhatWasDecided(t *testing.T) {
	founder, me := record.ID{1}, record.ID{2}
	budget := proposal.Effect{Kind: proposal.EffectBudget, Member: founder, Unit: "euro", Amount: 90}
	larger := budget
	larger.Amount++
	plan := Plan{People: []person{{ID: founder, Offices: member.Offices(), Grants: []proposal.Effect{budget}}}}
	m := plan.restorations(founder)[0]
	open := func(author record.ID, effects ...proposal.Effect) proposal.Proposal {
		return proposal.Proposal{
			Author: author, Effects: effects, Rule: proposal.Governance, Status: proposal.StatusOpen,
			Voters: []record.ID{founder, me},
		}
	}
	for name, c := range map[string]struct {
		proposals []proposal.Proposal
		want      bool
	}{
		"the same":        {[]proposal.Proposal{open(founder, budget)}, true},
		"a larger amount": {[]proposal.Proposal{open(founder, larger)}, false},
		"one more effect": {[]proposal.Proposal{open(founder, budget, budget)}, false},
		"another author":  {[]proposal.Proposal{open(me, budget)}, false},
		"opened twice":    {[]proposal.Proposal{open(founder, budget), open(founder, budget)}, false},
	} {
		s := &coop.Acts{People: member.New(), Proposals: proposal.New()}
		for i, p := range c.proposals {
			p.ID = record.ID{9, byte(i)}
			s.Proposals.Proposals.Put(p.ID, p)
		}
		a := &wish.Author{Desk: &desk.Desk{Me: member.Member{ID: me}}}
		if got := m.mayVote(a, s, m.find(s)); got != c.want {
			t.Errorf("%s: votes is %v, want %v", name, got, c.want)
		}
	}
}
