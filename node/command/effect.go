package command

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/view"
)

// EffectSpec describes how people enter one kind of effect. The text syntax,
// its help and the web form are all derived from it.
type EffectSpec struct {
	Kind   string
	Group  *reason.Reason // its section in a menu of effects; nil leaves it out of menus
	Title  *reason.Reason // its name, with a description as the hint; nil uses the sentence of the effect
	Fields []Field        // in the order of the text syntax
	Bare   bool           // whether its kind alone is a valid text

	// Before names an effect that may have to precede this one in the same
	// proposal. The form includes its fields while NeedsBefore returns a reason.
	Before      string
	NeedsBefore func(*view.View) *reason.Reason
}

// Membership statuses that effects may target.
var (
	GuestStatuses  = []member.Status{member.StatusAssociate}
	VoterStatuses  = []member.Status{member.StatusMember}
	MemberStatuses = []member.Status{member.StatusMember, member.StatusResting}
	TraderStatuses = slices.Concat(MemberStatuses, GuestStatuses)
)

// The sections of a menu of effects.
var (
	PeopleGroup = reason.New("propose/people")
	MoneyGroup  = reason.New("propose/money")
	RulesGroup  = reason.New("propose/rules")
)

// Effects has the kinds of effect that people can propose.
type Effects []EffectSpec

func (all Effects) find(kind string) (EffectSpec, bool) {
	i := slices.IndexFunc(all, func(s EffectSpec) bool { return s.Kind == kind })
	if i < 0 {
		return EffectSpec{}, false
	}
	return all[i], true
}

// Title returns the name of a kind of effect.
func (all Effects) Title(kind string) *reason.Reason {
	spec, _ := all.find(kind)
	return spec.menuTitle()
}

// EffectKind describes a kind of effect for menus and help.
type EffectKind struct {
	Kind   string
	Group  *reason.Reason // its section in a menu, or nil if menus leave it out
	Title  *reason.Reason // its name; the hint, if any, describes it
	Syntax []string       // the forms that [Author.ParseEffect] accepts, such as "expel:NAME"
}

// Kinds lists every kind of effect. The kinds of one group are adjacent.
func (all Effects) Kinds() (kinds []EffectKind) {
	for _, s := range all {
		kinds = append(kinds, EffectKind{Kind: s.Kind, Group: s.Group, Title: s.menuTitle(), Syntax: s.syntax()})
	}
	return kinds
}

// menuTitle returns the title, or else the effect's own sentence with gaps for
// its arguments.
func (s EffectSpec) menuTitle() *reason.Reason {
	if s.Title != nil {
		return s.Title
	}
	sentence := proposal.Effect{Kind: s.Kind}.Says(ledger.New())
	for i := range sentence.Args {
		sentence.Args[i] = reason.Arg{Kind: reason.KindText, Value: []byte("…")}
	}
	return sentence
}

// EditBody changes the body of an effect that has its own body type. See [proposal.NewEffect].
func EditBody[B any](e *proposal.Effect, change func(*B)) {
	body := proposal.BodyOf[B](*e)
	change(&body)
	*e = proposal.NewEffect(e.Kind, body)
}
