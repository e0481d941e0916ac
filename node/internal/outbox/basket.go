package outbox

import (
	"fmt"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/node/view"
)

// keepBasket stores changes to a basket, together with those that already wait.
func (b *Box) keepBasket(v *view.View, cmd orders.FillBasket) (kept bool, err error) {
	o, err := orders.FindOrder(v.State, cmd.Order)
	if err != nil {
		return false, err
	}
	cmd.Order = o.ID.String() // a prefix could become ambiguous
	e := newEntry(v, o.ID)
	e.Basket = &cmd
	e.Terms = basketTerms(v)
	e.Articles = map[string]string{}
	e.Previous = savedBasket(v, o, v.Me.ID)
	earlier, found := b.Find(e.Topic, v.Me.ID)
	continues := found && earlier.Waits() && cmd.Add
	if continues {
		e.extend(earlier)
	}
	draft, err := e.Basket.Draft(v)
	if err != nil {
		return false, err
	}
	if continues && !draft.Changed {
		return true, b.save(b.without(e))
	}
	for code := range draft.Estimates {
		if e.Articles[code] == "" {
			e.Articles[code] = articleTerms(v, o, code)
		}
	}
	return true, b.add(v, e)
}

// extend adds the lines of an earlier entry that e does not change. They keep the terms on which they were saved.
func (e *Entry) extend(earlier Entry) {
	e.Terms = earlier.Terms
	e.Previous = earlier.Previous
	changed := e.Basket.Lines
	isChanged := func(code string) bool {
		return slices.ContainsFunc(changed, func(l orders.BasketLine) bool { return l.Code == code })
	}
	for code, terms := range earlier.Articles {
		if !isChanged(code) {
			e.Articles[code] = terms
		}
	}
	unchanged := slices.DeleteFunc(slices.Clone(earlier.Basket.Lines), func(l orders.BasketLine) bool {
		return isChanged(l.Code)
	})
	e.Basket.Lines = append(unchanged, changed...)
	e.Basket.Add = earlier.Basket.Add
	e.Basket.Renew = e.Basket.Renew || earlier.Basket.Renew
}

// checkBasket returns the reason why a basket must not be signed without asking, or nil.
func (e Entry) checkBasket(v *view.View) error {
	o, _ := v.State.Orders.Orders.Get(e.About)
	switch {
	case e.TooLate(v):
		return reason.New("outbox/order-closed")
	case savedBasket(v, o, e.Account) != e.Previous:
		return reason.New("outbox/basket-changed")
	}
	holds := basketTerms(v) == e.Terms
	for code, terms := range e.Articles {
		holds = holds && articleTerms(v, o, code) == terms
	}
	if !holds {
		return reason.New("outbox/prices")
	}
	return nil
}

// takesBasket reports whether an order is open, and its deadline is still ahead. It goes by the clock even if that is
// in doubt, as it is on a phone that was not opened for days.
func takesBasket(v *view.View, id record.ID) bool {
	o, found := v.State.Orders.Orders.Get(id)
	overdue := o.ClosesAt != 0 && v.Now.UnixMilli() > o.ClosesAt
	return found && o.Status == order.Open && !overdue
}

func basketTerms(v *view.View) string { return fmt.Sprint(order.Margin(v.State.People)) }

func articleTerms(v *view.View, o order.Order, code string) string {
	a, offered := orders.OfferedArticle(v.State, o, code)
	if !offered {
		return "not offered"
	}
	return fmt.Sprintf("%q %q %d for %d", a.Name, a.Measure, a.Price(o.Markup), a.Per)
}

// savedBasket describes the lines of a basket. It names articles by their codes, because their numbers depend on the
// order of acts that may still be pending.
func savedBasket(v *view.View, o order.Order, account record.ID) string {
	basket, _ := v.State.Orders.Baskets.Get(order.Key{In: o.ID, Of: account})
	articles := v.State.Orders.Articles(o)
	var lines []string
	for _, l := range basket.Lines {
		code := articles[l.Article].Article.Code
		lines = append(lines, fmt.Sprintf("%q %d+%d at %d", code, l.Count, l.Tolerance, l.MaxPrice))
	}
	slices.Sort(lines)
	return strings.Join(lines, ", ")
}
