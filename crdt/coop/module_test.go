package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// TestAddedKindsAreGated checks that under rules 1 every later kind is rejected like one that does not exist.
func TestAddedKindsAreGated(t *testing.T) {
	_, desks := found(t, "Ana")
	ana, added := desks[0], 0
	for _, kind := range coop.Kinds() {
		if err := ana.c.Try(ana.device(), kind, nil); err != nil && errorText(err) == "rules/upgrade-needed(2)" {
			added++
			refuse(t, ana.problem(ana.write(kind, record.MarshalFields(proposal.PollBody{}))), "act/unknown")
		}
	}
	if added == 0 {
		t.Error("no kind needs rules 2")
	}
}

// TestAddedRolesAndClausesAreGated checks that proposal/open never accepts a later role, and that later clauses need
// the upgrade.
func TestAddedRolesAndClausesAreGated(t *testing.T) {
	_, old := found(t, "Ana")
	_, upgraded := foundUpgraded(t, "Ana")
	ana := upgraded[0]
	buyer := proposal.Effect{Kind: proposal.EffectOffice, Member: ana.id(), Name: member.Buyer, On: true}
	b := proposal.OpenBody{Title: "A buyer", Rule: proposal.Governance, Effects: []proposal.Effect{buyer}, ClosesAt: 1}
	refuse(t, ana.problem(ana.write(proposal.KindOpen, record.Marshal(b))), "office/unknown")
	noneFailed(t, ana.proposal(ana.decide(nil, buyer)))
	equal(t, "Ana is a buyer", ana.member(ana).Holds(member.Buyer), true)

	for _, c := range member.ClausesIn(2)[len(member.Clauses()):] {
		refuse(t, errorText(old[0].c.People().CheckClause(c.Name, c.Default, "")), "clause/unknown")
	}
}
