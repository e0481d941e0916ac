package desk

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/rules/proposal"
)

// PartOfFounding reports whether p is one of the proposals by which a new co-op adopts the latest rules and sets their
// clauses. The founder's node writes and passes them together with the founding record, so lists leave them out.
func PartOfFounding(s *coop.State, p proposal.Proposal) bool {
	if len(p.Voters) != 1 || p.Status != proposal.StatusPassed || len(p.Effects) == 0 {
		return false
	}
	founder, _ := s.People.Members.Get(p.Author)
	other := func(e proposal.Effect) bool {
		return e.Kind != proposal.EffectRules && e.Kind != proposal.EffectBylaw && e.Kind != proposal.EffectClass
	}
	return founder.Admitted == s.People.Coop && p.Opened == founder.Since && !slices.ContainsFunc(p.Effects, other)
}
