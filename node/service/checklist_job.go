package service

import (
	"math"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/order"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/service/market"
	"coop/node/service/orders"
	"coop/node/view"
)

// The steps of a [Checklist] that depend on the co-op's main job.
const (
	StepBank     = "bank"     // done when the co-op has a bank account or a cash box
	StepSupplier = "supplier" // done when it has a catalogue or an order
	StepOrder    = "order"    // done when it has an order
	StepShelf    = "shelf"    // done when its shop has an item
	StepShift    = "shift"    // done when it has a shift
	StepDecision = "decision" // done when it has a proposal that is not about setting it up
	StepTopUp    = "top-up"   // done when the user's statement has an entry or, on pages, money paid in
	StepBasket   = "basket"   // done when the user has ordered
	StepExchange = "exchange" // done when the user has a deal, or has paid or been paid
	StepHours    = "hours"    // done when the user has recorded hours
	StepBoard    = "board"    // done when the co-op has a board; the checklist does not wait for it
)

// jobSteps returns the steps that lead the user to the co-op's main job. Those in before come ahead of inviting
// people, since they give newcomers something to do.
func jobSteps(v *view.View) (before, after []Step) {
	s, choice := v.State, v.State.Menus.Choice()
	if choice.Main == "" {
		return nil, []Step{{Name: StepPost, Done: s.Listings.Len() > 0}}
	}
	switch mainJob := choice.Job(); {
	case mainJob == menu.Orders:
		before = append(bankSteps(v, choice), orderSteps(v)...)
	case mainJob == menu.Shop:
		before = bankSteps(v, choice)
		if s.People.MayBuy(v.Me) {
			before = append(before, Step{Name: StepShelf, Done: s.Shop.Items.Len() > 0})
		}
	case mainJob == menu.Offers:
		done := hasExchanged(usualAccount(v))
		return []Step{{Name: StepPost, Done: market.HasListing(v)}},
			[]Step{{Name: StepExchange, Done: done, Blocked: !done && s.People.Members.Len() < 2}}
	case mainJob == menu.Shifts && v.Me.Holds(member.Sponsor):
		before = []Step{{Name: StepShift, Done: s.Shifts.Shifts.Len() > 0}}
	case mainJob == menu.Hours && v.Me.Full():
		after = []Step{
			{Name: StepDecision, Done: view.MayHave(s.Proposals.Proposals.All(), isEverydayProposal)},
			{Name: StepHours, Done: view.NotEmpty(s.Hours.Of(v.Me.ID))},
		}
	}
	if v.Me.Holds(member.Sponsor) {
		after = append(after, Step{Name: StepBoard, Done: s.People.Boards.Len() > 0})
	}
	return before, after
}

// usualAccount returns the view of the household's account for a partner, and v for everyone else.
func usualAccount(v *view.View) *view.View {
	if id, ok := view.HouseholdOf(v.State.People, v.Me); ok {
		owner, _ := v.State.People.Members.Get(id)
		return v.As(owner)
	}
	return v
}

func bankSteps(v *view.View, choice menu.Choice) []Step {
	switch units := accounts.TopUpUnits(v); {
	case !choice.Uses(menu.Bank):
	case v.Me.Holds(member.Treasurer):
		return []Step{{Name: StepBank, Done: units != nil}}
	case units != nil:
		done := func(unit string) bool { return banking.HasEntries(usualAccount(v), unit) }
		if v.OnPages() {
			done = func(unit string) bool { return hasPaidIn(usualAccount(v), unit) }
		}
		return []Step{{Name: StepTopUp, Done: slices.ContainsFunc(units, done)}}
	}
	return nil
}

// hasPaidIn reports whether the user has ever paid money in or had credit, or is well past their first steps.
func hasPaidIn(v *view.View, unit string) bool {
	const maxEntries = 50
	l, read := v.State.Ledger, 0
	for e, p := range l.Statement(ledger.AccountKey{Unit: unit, Owner: v.Me.ID}, 0) {
		read++
		if read > maxEntries || e.Balance > 0 || v.State.Bank.Accounts.Has(p.From) {
			return true
		}
	}
	return false
}

func orderSteps(v *view.View) []Step {
	ordering := &v.State.Orders
	opened := ordering.Orders.Len() > 0
	if !v.State.People.MayBuy(v.Me) {
		return []Step{{Name: StepBasket, Done: orders.HasEverOrdered(usualAccount(v)), Blocked: !opened}}
	}
	stocked := opened || view.MayHave(ordering.Suppliers.All(), func(id record.ID, _ order.Supplier) bool {
		return view.NotEmpty(ordering.Catalogue(id))
	})
	return []Step{{Name: StepSupplier, Done: stocked}, {Name: StepOrder, Done: opened, Blocked: !stocked}}
}

func hasExchanged(v *view.View) bool {
	s := v.State
	for p := range s.Ledger.LatestOf(v.Me.ID, math.MaxUint64) {
		if label, _ := s.Ledger.Labels.Get(p.ID); p.Status == ledger.StatusAccepted && label != period.LabelOpening {
			return true
		}
	}
	return view.NotEmpty(s.Deals.OfParty(v.Me.ID, s.Deals.Next()))
}

func isEverydayProposal(_ record.ID, p proposal.Proposal) bool {
	setup := []string{
		proposal.EffectRules, proposal.EffectBylaw, proposal.EffectMembers, proposal.EffectTellers,
		proposal.EffectClass,
	}
	return len(p.Effects) == 0 || !slices.Contains(setup, p.Effects[0].Kind)
}
