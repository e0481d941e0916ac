package proposal

import (
	"slices"

	"coop/crdt/rules/tally"
)

// Rule is the class of a proposal. It selects the counting method and limits
// the effects that the proposal may have.
type Rule string

// The rules.
const (
	Ordinary       Rule = "ordinary"       // for polls: a simple majority with a quorum
	Governance     Rule = "governance"     // for people, roles, credit and budgets: more than half of all members
	Constitutional Rule = "constitutional" // for bylaws and tellers: two thirds of all members
)

// ruleSpec is a row of [ruleSpecs].
type ruleSpec struct {
	rule     Rule
	method   tally.Method
	includes Rule // another rule whose effects this rule may decide too, or ""
}

// ruleSpecs lists the rules from the least to the most demanding.
var ruleSpecs = []ruleSpec{
	{rule: Ordinary, method: tally.SimpleMajority()},
	{rule: Governance, method: tally.AbsoluteMajority()},
	{rule: Constitutional, method: tally.TwoThirds(), includes: Governance},
}

// spec returns the row of r, or the zero row if r is unknown.
func (r Rule) spec() (spec ruleSpec) {
	if i := slices.IndexFunc(ruleSpecs, func(s ruleSpec) bool { return s.rule == r }); i >= 0 {
		spec = ruleSpecs[i]
	}
	return spec
}

// Method returns the counting method of r, or the zero method if r is unknown.
func (r Rule) Method() tally.Method { return r.spec().method }

// Poll reports whether r requires the quorum of the bylaws instead of a fixed
// share of yes votes.
func (r Rule) Poll() bool { return r.Method().UsesQuorum }

// Count counts votes under r. Outstanding is the number of people in the
// electorate who may still vote, and quorum is a percentage.
func (r Rule) Count(votes Count, electorate, outstanding int, quorum int64) tally.Result {
	return countBy(r.Method(), votes, electorate, outstanding, quorum)
}

func countBy(m tally.Method, votes Count, electorate, outstanding int, quorum int64) tally.Result {
	return m.Count(tally.Poll{
		Electorate: electorate, Outstanding: outstanding, Quorum: quorum,
		Ballots: []tally.Ballot{
			{Marks: []int{tally.Yes}, Voters: votes.Yes},
			{Marks: []int{tally.No}, Voters: votes.No},
			{Marks: []int{tally.Abstain}, Voters: votes.Abstain},
		},
	})
}

func ruleNames() (names []string) {
	for _, s := range ruleSpecs {
		names = append(names, string(s.rule))
	}
	return names
}

// RuleFor returns the most demanding rule that any of the effects requires, or
// [Ordinary] if there are no effects.
func RuleFor(effects []Effect) Rule {
	for _, s := range slices.Backward(ruleSpecs) {
		if slices.ContainsFunc(effects, func(e Effect) bool { return effectSpecs[e.Kind].rule == s.rule }) {
			return s.rule
		}
	}
	return Ordinary
}

// Needed returns how many people of an electorate of n must vote yes, or 0 if
// that depends on how the others vote.
func Needed(rule Rule, n int) int { return rule.Count(Count{}, n, n, 0).Support.Needed }
