package wish

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
)

// EffectSpec describes how people enter one kind of effect. The text syntax,
// its help and the web form are all derived from it.
type EffectSpec struct {
	kind   string
	group  *reason.Reason // its section in a menu of effects; nil leaves it out of menus
	title  *reason.Reason // its name, with a description as the hint; nil uses the sentence of the effect
	fields []field        // in the order of the text syntax
	bare   bool           // whether its kind alone is a valid text

	// before names an effect that may have to precede this one in the same
	// proposal. The form includes its fields while needsBefore returns a reason.
	before      string
	needsBefore func(*desk.View) *reason.Reason
}

// Membership statuses that effects may target.
var (
	GuestStatuses  = []member.Status{member.StatusAssociate}
	VoterStatuses  = []member.Status{member.StatusMember}
	MemberStatuses = []member.Status{member.StatusMember, member.StatusResting}
	TraderStatuses = slices.Concat(MemberStatuses, GuestStatuses)
	everybody      = append(slices.Clone(TraderStatuses), member.StatusArchive)
	expelled       = []member.Status{member.StatusExpelled}
)

// The sections of a menu of effects.
var (
	peopleGroup = reason.New("propose/people")
	moneyGroup  = reason.New("propose/money")
	rulesGroup  = reason.New("propose/rules")
)

// Effects has the kinds of effect that people can propose.
type Effects []EffectSpec

// AllEffects has a row for each kind of effect in package proposal, except the one that only [MoveIn] proposes
// and the one that [OpenProposal.Board] adds.
var AllEffects = byGroup(slices.Concat(
	firstEffects, dealEffects, pollEffects, joiningEffects, meetingEffects, bankEffects, fundEffects, booksEffects,
	yearEffects, boardEffects, classEffects, hearingEffects, secretEffects, saleEffects, linkEffects, wageEffects,
	networkEffects, departureEffects, nameEffects,
))

// byGroup sorts effects so that those of one group are adjacent, in the order of the groups' first effects.
func byGroup(specs []EffectSpec) Effects {
	var groups []*reason.Reason
	for _, s := range specs {
		groups = append(groups, s.group)
	}
	slices.SortStableFunc(specs, func(a, b EffectSpec) int {
		return slices.Index(groups, a.group) - slices.Index(groups, b.group)
	})
	return specs
}

// firstEffects describes the effects of rules version 1.
var firstEffects = []EffectSpec{
	{
		kind: proposal.EffectMembers, group: peopleGroup, title: reason.New("propose/members"),
		fields: []field{peopleField(GuestStatuses)},
	},
	{
		kind: proposal.EffectOffice, group: peopleGroup, title: reason.New("propose/office"),
		fields: []field{personField(MemberStatuses), officeField(), removalField()},
	},
	{
		kind: proposal.EffectRest, group: peopleGroup, title: reason.New("propose/rest"),
		fields: []field{personField(VoterStatuses)},
	},
	{
		kind: proposal.EffectRecover, group: peopleGroup, title: reason.New("propose/recover"),
		fields: []field{personField(MemberStatuses).textOnly(), joinRequestField()},
		before: proposal.EffectTellers, needsBefore: tellerLostKeys,
	},
	{
		kind: proposal.EffectArchive, group: peopleGroup, title: reason.New("propose/archive"),
		fields: []field{personField(GuestStatuses)},
	},
	{
		kind: proposal.EffectExpel, group: peopleGroup, title: reason.New("propose/expel"),
		fields: []field{personField(everybody)},
	},
	{
		kind: proposal.EffectReadmit, group: peopleGroup, title: reason.New("propose/readmit"),
		fields: []field{personField(expelled)},
	},
	{
		kind: proposal.EffectBudget, group: moneyGroup, title: reason.New("propose/budget"),
		fields: []field{
			recipientField(),
			totalField(), purposeField(), partsField(), intervalField(),
		},
	},
	{
		kind: proposal.EffectBudgetEnd, group: moneyGroup, title: reason.New("propose/budget-end"),
		fields: []field{proposalField().textOnly(), budgetLineField()},
	},
	{
		kind: proposal.EffectCreditLimit, group: moneyGroup, title: reason.New("propose/credit-limit"),
		fields: []field{personField(TraderStatuses), amountField().labelled(reason.New("form/credit-limit"))},
	},
	{
		kind: proposal.EffectBylaw, group: rulesGroup, title: reason.New("propose/bylaw"),
		fields: []field{clauseField(), clauseValueField()},
	},
	{
		kind: proposal.EffectTellers, group: rulesGroup, title: reason.New("propose/tellers"),
		fields: []field{seatsField(MemberStatuses)},
	},
	{kind: proposal.EffectErase, title: reason.New("propose/erase"), fields: []field{documentField()}},
	{
		kind: proposal.EffectRules, group: rulesGroup, title: reason.New("propose/upgrade"),
		fields: []field{versionField()},
	},
}

var nameEffects = []EffectSpec{{
	kind: proposal.EffectName, group: rulesGroup, title: reason.New("propose/name"), fields: []field{coopNameField()},
}}

// NewAuthor returns the user of a view as an author who has no keys, which is enough to preview a command.
func NewAuthor(v *desk.View) *Author { return &Author{View: v, Effects: AllEffects} }

func (all Effects) find(kind string) (EffectSpec, bool) {
	i := slices.IndexFunc(all, func(s EffectSpec) bool { return s.kind == kind })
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
	Syntax []string       // the forms that [OpenProposal.Effects] accepts, such as "expel:NAME"
}

// Kinds lists every kind of effect. The kinds of one group are adjacent.
func (all Effects) Kinds() (kinds []EffectKind) {
	for _, s := range all {
		kinds = append(kinds, EffectKind{Kind: s.kind, Group: s.group, Title: s.menuTitle(), Syntax: s.syntax()})
	}
	return kinds
}

// menuTitle returns the title, or else the effect's own sentence with gaps for
// its arguments.
func (s EffectSpec) menuTitle() *reason.Reason {
	if s.title != nil {
		return s.title
	}
	sentence := proposal.Effect{Kind: s.kind}.Says(ledger.New())
	for i := range sentence.Args {
		sentence.Args[i] = reason.Arg{Kind: reason.KindText, Value: []byte("…")}
	}
	return sentence
}

// editBody changes the body of an effect that has its own body type. See [proposal.NewEffect].
func editBody[B any](e *proposal.Effect, change func(*B)) {
	body := proposal.BodyOf[B](*e)
	change(&body)
	*e = proposal.NewEffect(e.Kind, body)
}

// checkRulesKnown refuses an upgrade to rules that this program lacks. If no
// program had them, nobody could write to the co-op again.
func checkRulesKnown(effects ...proposal.Effect) error {
	for _, e := range effects {
		if e.Kind == proposal.EffectRules && e.Amount > member.Rules {
			return reason.New("rules/lacking", e.Amount, member.Rules)
		}
	}
	return nil
}
