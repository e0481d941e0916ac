package activity_test

import (
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/shelf"
)

// change is the effect of one accepted act.
type change struct {
	before, after *coop.State
	act           *record.Record
	by            record.ID
}

// holes has, for each feature that closes a hole, a function that reports whether a change used the hole. None may do
// so under rules with the feature. Some must under older rules, which shows that the function and the generator work.
var holes = map[member.Feature]func(change) bool{
	member.Allowances:    spendsBeyondAllowance,
	member.KeylessPolls:  opensRecoveryByPoll,
	member.PeriodWitness: closesPeriodAlone,
	member.GoodStanding:  signsWhileSuspended,
	member.BoundPayouts:  paysClosedPayout,
	member.FinalRefunds:  refundsRefund,
	member.ShareRegister: bypassesShareRegister,
	member.LapsingPrices: keepsOldPrice,
	member.StandingTerms: fillsBasketWithoutTerms,
}

// payments returns the payments that the act began.
func (c change) payments() (all []ledger.Payment) {
	for _, id := range c.after.Ledger.Numbers.From(ledger.Number(c.before.Ledger.Numbers.Len())) {
		if p, _ := c.after.Ledger.Payments.Get(id); !c.before.Ledger.Payments.Has(id) {
			all = append(all, p)
		}
	}
	return all
}

func (c change) label(p ledger.Payment) string {
	label, _ := c.after.Ledger.Labels.Get(p.ID)
	return label
}

// spendsBeyondAllowance adds what an act cost a fund to its author's unreviewed costs. An invoice may be covered by
// earlier charges or be someone else's cost, so it also looks for anyone whose costs rose beyond the allowance.
func spendsBeyondAllowance(c change) bool {
	for cost := range c.after.Allowances.Unreviewed() {
		k := ledger.AccountKey{Unit: cost.Unit, Owner: cost.By}
		if c.after.Allowances.Used(k) > max(c.before.Allowances.Used(k), c.before.People.SpendingAllowance(k.Unit)) {
			return true
		}
	}
	unit, cost := "", int64(0)
	for _, p := range c.payments() {
		switch c.label(p) {
		case order.LabelSupplier, order.LabelRefund, shelf.RefundLabel:
			unit, cost = p.Unit, cost+p.Amount
		case order.LabelCharge:
			cost -= p.Amount
		}
	}
	if id, _ := order.NamedBy(c.act); c.act.Kind == order.KindSettle {
		for x := range c.before.Sales.Of(id) { // two signers have booked what customers paid
			cost -= x.Paid
		}
	}
	used := c.before.Allowances.Used(ledger.AccountKey{Unit: unit, Owner: c.by})
	return c.act.Kind != allowance.KindReview && cost > 0 && used+cost > c.before.People.SpendingAllowance(unit)
}

func opensRecoveryByPoll(c change) bool {
	p, _ := c.after.Proposals.Proposals.Get(c.act.ID)
	effects := proposal.AllEffects(p.Effects, c.after.Proposals.PollOf(p.ID).Choices)
	return c.act.Kind == proposal.KindPoll && slices.ContainsFunc(effects, proposal.Effect.IntroducesKeys)
}

func closesPeriodAlone(c change) bool {
	if c.after.Books.Closed() == c.before.Books.Closed() || c.act.Kind != period.KindEnd {
		return false
	}
	open, _ := c.before.Books.Open(c.before.People)
	ofAnother := func(device record.Key) bool { return c.before.People.OwnerOf(device) != c.by }
	return len(c.before.People.Voters()) > 1 && !slices.ContainsFunc(c.before.Books.Closers(open), ofAnother)
}

// signsWhileSuspended looks for a suspended member's signature on the co-op's money, meetings or shifts.
func signsWhileSuspended(c change) bool {
	return c.before.People.Suspensions.Has(c.by) && (c.act.Kind == allowance.KindReview ||
		c.act.Kind == bank.KindBook ||
		c.after.Funds.Answers.Len() > c.before.Funds.Answers.Len() ||
		c.after.Funds.Projects.Len() > c.before.Funds.Projects.Len() ||
		c.after.Meetings.Meetings.Len() > c.before.Meetings.Meetings.Len() ||
		c.after.Shifts.Slots.Len() > c.before.Shifts.Slots.Len())
}

// paysClosedPayout looks for a newly posted line whose payout had been declined or paid.
func paysClosedPayout(c change) bool {
	if c.act.Kind != bank.KindBook {
		return false
	}
	for k, versions := range c.after.Bank.Posted.All() {
		payout := versions[0].Payout
		if payout != (record.ID{}) && !c.before.Bank.Posted.Has(k) && !c.before.Bank.Payouts.Has(payout) {
			return true
		}
	}
	return false
}

func refundsRefund(c change) bool {
	return slices.ContainsFunc(c.payments(), func(p ledger.Payment) bool {
		refunded, _ := c.after.Ledger.Payments.Get(p.Reverses)
		return refunded.Reverses != record.ID{}
	})
}

// bypassesShareRegister leaves out the corrections that undo such an entry.
func bypassesShareRegister(c change) bool {
	return slices.ContainsFunc(c.payments(), func(p ledger.Payment) bool {
		kinds := []ledger.OwnerKind{c.after.Ledger.KindOf(p.From), c.after.Ledger.KindOf(p.To)}
		registered := strings.HasPrefix(c.label(p), "share/") || c.label(p) == period.LabelDividendShares
		return slices.Contains(kinds, ledger.OwnerCapital) && !registered && !c.after.Books.Corrections.Has(p.ID)
	})
}

// fillsBasketWithoutTerms looks for a basket that a standing order filled, although it does not name the supplier.
func fillsBasketWithoutTerms(c change) bool {
	if c.act.Kind != order.KindOpen {
		return false
	}
	o, _ := c.after.Orders.Orders.Get(c.act.ID)
	for who := range order.Within(c.after.Orders.Baskets, o.ID) {
		terms := c.before.Orders.TermsOf(order.Key{In: order.SeriesID(c.after.People.Coop, o.Series, o.Unit), Of: who})
		if terms.Orders == 0 || terms.Supplier != o.Supplier {
			return true
		}
	}
	return false
}

// keepsOldPrice looks for an item whose stock grew, and that is still sold at a price from before its last change.
func keepsOldPrice(c change) bool {
	if c.act.Kind != shelf.KindStock {
		return false
	}
	for id, was := range c.before.Shop.Items.All() {
		is, ok := c.after.Shop.Items.Get(id)
		sameMeasure := is.Per == was.Per && is.Unit == was.Unit // a new measure starts with a new price
		if ok && sameMeasure && is.Quantity > was.Quantity && is.Previous != was.Price {
			return true
		}
	}
	return false
}
