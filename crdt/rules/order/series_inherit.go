package order

import (
	"cmp"

	"coop/crdt/record"
)

// inheritedTerms are those that later orders always take, whether they opened before or after the edit.
const inheritedTerms = TermFund | TermSeries | TermCategories

// editSuccessors applies the inherited terms of an edit to the later orders that are in progress, and to the last one.
func (x act) editSuccessors(b EditBody) error {
	changed := b.Changed & inheritedTerms
	edited, _ := x.Orders.Get(b.Order)
	for id := x.PlanOf(b.Order).Next; changed != 0 && id != (record.ID{}); id = x.PlanOf(id).Next {
		o, _ := x.Orders.Get(id)
		fixed := o.Status.Final()
		if o.Unit != edited.Unit || o.Status == Incomplete || (fixed && x.PlanOf(id).Next != (record.ID{})) {
			continue
		}
		for range x.customersIn(id) {
			fixed = true
			break
		}
		next := EditBody{Order: id, Changed: changed, Fund: b.Fund, Series: b.Series, Categories: b.Categories}
		if fixed && changed&TermFund != 0 {
			next.Changed &^= TermFund
			x.editChoices(id, func(c *choices) { c.Edited, c.LaterFund = c.Edited|TermFund, edited.Fund })
		}
		if err := x.editOne(next); err != nil {
			return err
		}
	}
	return nil
}

// laterFund returns the fund of the order that continues o.
func (s *State) laterFund(o Order) record.ID {
	c, _ := lookup(s.choices, o.ID)
	return cmp.Or(c.LaterFund, o.Fund)
}

// inherit gives a new order the edited terms of the one that it follows, which its author may not have seen.
func (s *State) inherit(b *OpenBody) {
	c, _ := lookup(s.choices, b.Follows)
	before, _ := s.Orders.Get(b.Follows)
	setTerm(c.Edited&TermFund, &b.Fund, s.laterFund(before))
	setTerm(c.Edited&TermSeries, &b.Series, before.Series)
	setTerm(c.Edited&TermCategories, &b.Categories, s.PlanOf(b.Follows).Categories)
}
