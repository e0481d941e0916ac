package service

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/service/banking"
	"coop/node/service/books"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/node/service/networks"
	"coop/node/service/payments"
	"coop/node/service/payroll"
	"coop/node/service/people"
	"coop/node/service/sales"
	"coop/node/service/tellers"
	"coop/node/service/years"
	"coop/node/view"
)

// Membership statuses that only the effects in this file target.
var (
	everybody = append(slices.Clone(command.TraderStatuses), member.StatusArchive)
	expelled  = []member.Status{member.StatusExpelled}
)

// AllEffects has a row for each kind of effect in package proposal, except the one that only [MoveIn] proposes
// and the one that [decide.OpenProposal.Board] adds.
var AllEffects = byGroup(slices.Concat(
	firstEffects,
	market.DealEffects,
	decide.PollEffects,
	people.JoiningEffects,
	decide.MeetingEffects,
	banking.BankEffects,
	payments.FundEffects,
	books.Effects,
	years.YearEffects,
	decide.BoardEffects,
	people.ClassEffects,
	people.HearingEffects,
	decide.SecretEffects,
	sales.SaleEffects,
	people.LinkEffects,
	payroll.WageEffects,
	networks.NetworkEffects,
	people.DepartureEffects,
	nameEffects,
))

// NewAuthor returns the user of a view as an author who has no keys, which is enough to preview a command.
func NewAuthor(v *view.View) *command.Author {
	return &command.Author{View: v, Effects: AllEffects, EditTypes: Edits}
}

// byGroup sorts effects so that those of one group are adjacent, in the order of the groups' first effects.
func byGroup(specs []command.EffectSpec) command.Effects {
	var groups []*reason.Reason
	for _, s := range specs {
		groups = append(groups, s.Group)
	}
	slices.SortStableFunc(specs, func(a, b command.EffectSpec) int {
		return slices.Index(groups, a.Group) - slices.Index(groups, b.Group)
	})
	return specs
}

// expulsionField offers everybody in the co-op, and the guests who were dismissed. A single membership admin could
// otherwise let those back in.
func expulsionField() command.Field {
	f := command.PersonField(everybody)
	offerPresent := f.Offer
	f.Offer = func(v *view.View) []command.Choice {
		isDismissed := func(m member.Member) bool { return v.State.People.Dismissed.Has(m.ID) }
		return append(offerPresent(v), command.PersonChoices(v, isDismissed)...)
	}
	return f
}

// firstEffects describes the effects of rules version 1.
var firstEffects = []command.EffectSpec{
	{
		Kind: proposal.EffectMembers, Group: command.PeopleGroup, Title: reason.New("propose/members"),
		Fields: []command.Field{command.CandidatesField(command.GuestStatuses)},
	},
	{
		Kind: proposal.EffectOffice, Group: command.PeopleGroup, Title: reason.New("propose/office"),
		Fields: decide.RoleChangeFields(),
	},
	{
		Kind: proposal.EffectRest, Group: command.PeopleGroup, Title: reason.New("propose/rest"),
		Fields: []command.Field{command.PersonField(command.VoterStatuses)},
	},
	{
		Kind: proposal.EffectRecover, Group: command.PeopleGroup, Title: reason.New("propose/recover"),
		Fields: []command.Field{command.AnyPersonField(command.MemberStatuses).TextOnly(), tellers.JoinRequestField()},
		Before: proposal.EffectTellers, NeedsBefore: tellers.TellerLostKeys,
	},
	{
		Kind: proposal.EffectArchive, Group: command.PeopleGroup, Title: reason.New("propose/archive"),
		Fields: []command.Field{command.PersonField(command.GuestStatuses)},
	},
	{
		Kind: proposal.EffectExpel, Group: command.PeopleGroup, Title: reason.New("propose/expel"),
		Fields: []command.Field{expulsionField()},
	},
	{
		Kind: proposal.EffectReadmit, Group: command.PeopleGroup, Title: reason.New("propose/readmit"),
		Fields: []command.Field{command.PersonField(expelled)},
	},
	{
		Kind: proposal.EffectBudget, Group: command.MoneyGroup, Title: reason.New("propose/budget"),
		Fields: []command.Field{
			payments.RecipientField(), command.TotalField(), payments.PurposeField(),
			payments.PartsField(), payments.IntervalField(),
		},
	},
	{
		Kind: proposal.EffectBudgetEnd, Group: command.MoneyGroup, Title: reason.New("propose/budget-end"),
		Fields: []command.Field{payments.ProposalField().TextOnly(), payments.BudgetLineField()},
	},
	{
		Kind: proposal.EffectCreditLimit, Group: command.MoneyGroup, Title: reason.New("propose/credit-limit"),
		Fields: []command.Field{
			command.PersonField(command.TraderStatuses),
			command.AmountField().Labelled(reason.New("form/credit-limit")),
		},
	},
	{
		Kind: proposal.EffectBylaw, Group: command.RulesGroup, Title: reason.New("propose/bylaw"),
		Fields: []command.Field{decide.ClauseField(), decide.ClauseValueField()},
	},
	{
		Kind: proposal.EffectTellers, Group: command.RulesGroup, Title: reason.New("propose/tellers"),
		Fields: []command.Field{tellers.SeatsField(command.MemberStatuses)},
	},
	{Kind: proposal.EffectErase, Title: reason.New("propose/erase"), Fields: []command.Field{decide.DocumentField()}},
	{
		Kind: proposal.EffectRules, Group: command.RulesGroup, Title: reason.New("propose/upgrade"),
		Fields: []command.Field{decide.VersionField()},
	},
}

// nameEffects describes the effect that renames the co-op.
var nameEffects = []command.EffectSpec{{
	Kind: proposal.EffectName, Group: command.RulesGroup, Title: reason.New("propose/name"),
	Fields: []command.Field{decide.CoopNameField()},
}}
