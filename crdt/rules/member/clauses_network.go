package member

import "coop/crdt/reason"

// MembersAre is the clause that says whether the members are people or, in a network, [Coops].
const MembersAre = "members-are"

// Coops is the value of [MembersAre] in a network.
const Coops = "co-ops"

var networkClauses = []Clause{{Name: MembersAre, Kind: ClauseChoice, Added: &Addition{
	Since: Networks.Since(), Group: reason.New("bylaw/group-membership"), Label: reason.New("bylaw/members-are"),
	Choices: []Choice{{"people", reason.New("bylaw/members-people")}, {Coops, reason.New("bylaw/members-coops")}},
}}}

// IsNetwork reports whether the co-op's members are co-ops.
func (s *State) IsNetwork() bool {
	i, set := s.Bylaws.find(MembersAre)
	return set && s.Bylaws[i].Text == Coops
}
