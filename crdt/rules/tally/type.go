package tally

import "slices"

// Type is a type of poll. It fixes what a ballot looks like and how ballots are counted.
type Type string

// The types of poll, each with the marks of its ballots.
const (
	TypeSimple    Type = "simple"    // one mark: 0 no, 1 yes, 2 abstain
	TypeConsent   Type = "consent"   // one mark: 0 object, 1 consent, 2 stand aside
	TypeConsensus Type = "consensus" // one mark: 0 block, 1 agree, 2 abstain, 3 disagree
	TypeGradients Type = "gradients" // one mark from 0 (veto) to 7 (endorse); 3 abstains
	TypeApprove   Type = "approve"   // the indexes of the approved options, ascending
	TypeScore     Type = "score"     // a number up to Top for each option
	TypeDot       Type = "dot"       // a number for each option, at most Top in total
	TypeRank      Type = "rank"      // a rank for each option: 1 is best, 0 is last, and ranks may repeat
	TypeElect     Type = "elect"     // the indexes of options, best first
	TypeTime      Type = "time"      // for each option: 0 no, 1 if need be, 2 yes
	TypeCheck     Type = "check"     // as TypeSimple
	TypeOptIn     Type = "optin"     // one mark: 0 out, 1 in
	TypeDraw      Type = "draw"      // as TypeOptIn
)

// The other shapes of ballots.
const (
	Many    Shape = "many"    // any number of options
	Numbers Shape = "numbers" // a number for each option
	Ranks   Shape = "ranks"   // options in order of preference
)

// Stance is the meaning of an answer for a motion.
type Stance string

// The stances.
const (
	InFavour Stance = "in-favour"
	Neutral  Stance = "neutral"
	Against  Stance = "against"
	Blocking Stance = "blocking" // against, and counted towards [Clauses.Blocks]; the voter must give a reason
)

// Opposes reports whether s is [Against] or [Blocking].
func (s Stance) Opposes() bool { return s == Against || s == Blocking }

// Answer is one of the fixed marks of a type.
type Answer struct {
	Name   string // identifies the answer in commands and in the API
	Stance Stance
}

// typeSpec describes one type of poll.
type typeSpec struct {
	name       Type
	shape      Shape
	motion     bool
	answers    []Answer // indexed by mark
	maxOptions int      // 0 if the type has no options
	quorum     int64    // the default of [Clauses.Quorum]
	share      int64    // the default of [Clauses.Share], or 0 if the type requires no share

	check func(c Contest, marks []int) error        // validates a ballot
	count func(c Contest, votes []Vote, o *Outcome) // counts valid ballots into o, whose turnout is set
}

var typeSpecs = []typeSpec{
	simpleSpec, consentSpec, consensusSpec, gradientsSpec, approveSpec, scoreSpec, dotSpec, rankSpec, electSpec,
	timeSpec, checkSpec, optInSpec, drawSpec,
}

// Types returns all types of poll.
func Types() (all []Type) {
	for _, s := range typeSpecs {
		all = append(all, s.name)
	}
	return all
}

// spec returns the description of t, or the zero value if t is unknown.
func (t Type) spec() typeSpec {
	for i := range typeSpecs {
		if typeSpecs[i].name == t {
			return typeSpecs[i]
		}
	}
	return typeSpec{}
}

// Known reports whether t is one of [Types].
func (t Type) Known() bool { return t.spec().name != "" }

// Shape returns the kind of ballot form that t needs.
func (t Type) Shape() Shape { return t.spec().shape }

// Motion reports whether a poll of type t passes or fails a single question, and may end early.
func (t Type) Motion() bool { return t.spec().motion }

// MaxOptions returns how many options a poll of type t may have, or 0 if it has none.
func (t Type) MaxOptions() int { return t.spec().maxOptions }

// Answers returns the fixed answers of t, indexed by mark. For [TypeTime] they apply to each option. The other types
// with options have none.
func (t Type) Answers() []Answer { return slices.Clone(t.spec().answers) }

// Stance returns what a ballot means for a motion. It is [Neutral] for other types and for invalid marks.
func (t Type) Stance(marks []int) Stance {
	if s := t.spec(); s.motion && checkAnswer(s.answers, marks) == nil {
		return s.answers[marks[0]].Stance
	}
	return Neutral
}
