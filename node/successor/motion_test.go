package successor

import (
	"fmt"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/command"
	"coop/node/view"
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
		a := &command.Author{View: &view.View{Me: member.Member{ID: me}}}
		if got := m.mayVote(a, s, m.find(s)); got != c.want {
			t.Errorf("%s: votes is %v, want %v", name, got, c.want)
		}
	}
}

func TestAddedRolesAreRestored(t *testing.T) {
	founder, other := record.ID{1}, record.ID{2}
	plan := Plan{People: []person{
		{ID: founder, Offices: append(member.Offices(), member.Buyer)},
		{ID: other, Offices: []string{member.Auditor, "board"}},
	}}
	var got []string
	for _, m := range plan.restorations(founder) {
		for _, e := range m.Effects {
			got = append(got, fmt.Sprint(e.Member[0], e.Name, e.On))
		}
	}
	if want := []string{"1buyertrue", "2auditortrue", "2boardtrue"}; !slices.Equal(got, want) {
		t.Errorf("restored %v, want %v", got, want)
	}
}

func TestPollWithOptionsIsNotReopened(t *testing.T) {
	me := record.ID{1}
	s := &coop.State{Acts: coop.Acts{People: member.New(), Proposals: proposal.New()}}
	old := proposal.Proposal{ID: record.ID{9}, Author: me, Title: "The board", Status: proposal.StatusOpen}
	s.Proposals.Polls.Put(old.ID, proposal.Poll{ID: old.ID, Type: tally.TypeElect})
	p := planner{Source{State: s, Me: me}, &Plan{}, map[record.ID]record.ID{me: me}}
	p.addProposal(old)
	if len(p.Proposals) != 0 || len(p.Lost) != 1 {
		t.Errorf("planned %v and reported %v as lost", p.Proposals, p.Lost)
	}
}
