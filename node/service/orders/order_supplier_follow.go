package orders

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// OrderUpdate is the effect of a catalogue change on an open order. Its lists have only the articles that are in a
// basket.
type OrderUpdate struct {
	Order   order.Order
	Skipped bool               // whether the buyer leaves the order as it is
	Changed [][2]order.Article // before and after
	Removed []order.Article    // taken out of the baskets, because they are gone, repacked or replaced

	suspends bool     // whether lines return when their article does
	restored []string // the names of such articles
	put      []order.Article
	withdraw []string
	withheld []string      // the codes of those of put that a buyer had withdrawn before another article took them
	losers   [][]record.ID // for each of Removed, the members who ordered it
}

// updateOrders returns what c does to the supplier's open orders, and the records that do it. skip names orders to
// leave alone.
func (c CatalogueChange) updateOrders(
	v *view.View, skip []order.Order,
) (updates []OrderUpdate, all []command.Unsigned) {
	s := v.State
	for o := range s.Orders.Active() {
		if o.Status != order.Open || o.Supplier != c.Supplier.ID {
			continue
		}
		u := c.update(v, o)
		if len(u.put)+len(u.withdraw) == 0 {
			continue
		}
		u.Skipped = slices.ContainsFunc(skip, func(other order.Order) bool { return other.ID == o.ID })
		updates = append(updates, u)
		if !u.Skipped {
			all = append(all, u.records()...)
		}
	}
	return updates, all
}

// records withdraws first, so that another article can take a code.
func (u OrderUpdate) records() []command.Unsigned {
	return append(amendRecords(u.Order, nil, u.withdraw), amendRecords(u.Order, u.put, u.withheld)...)
}

// update compares the articles of which an order has its own copy. What a buyer corrected or withdrew there stays.
func (c CatalogueChange) update(v *view.View, o order.Order) OrderUpdate {
	s, past := v.State, articleHistory{view: v, order: o}
	u, plan, lots := OrderUpdate{Order: o}, s.Orders.PlanOf(o.ID), map[string]order.Lot{}
	for _, lot := range s.Orders.Demand(o).Lots {
		lots[order.CodeKey(lot.Code)] = lot
	}
	u.suspends = s.Orders.KeepsSettled(o)
	offers := func(a order.Article) bool {
		return len(plan.Categories) == 0 || hasCategory(plan.Categories, a.Category)
	}
	for _, pair := range c.Changed {
		if lot, listed := lots[order.CodeKey(pair[0].Code)]; listed {
			after := pair[1]
			withdrawn := false
			n := len(u.put)
			if c.replaces(pair) {
				after, withdrawn = past.returning(lot, after)
			}
			u.change(&s.Orders, lot, pair[0], after, c.replaces(pair), offers(pair[1]))
			if withdrawn && len(u.put) > n {
				u.withheld = append(u.withheld, after.Code)
			}
		}
	}
	var gone []order.Lot
	for _, a := range c.Removed {
		if lot, listed := lots[order.CodeKey(a.Code)]; listed && !lot.Withdrawn {
			gone = append(gone, lot)
		}
	}
	whole := plan.Catalogue || hasWholeCatalogue(s, o, lots, offers)
	if whole || 2*len(gone) < len(lots) { // otherwise the order is for another list, such as one for Christmas
		for _, lot := range gone {
			u.remove(lot)
		}
	}
	awaited, leftOut := map[uint32]bool{}, map[string]bool{}
	for who, missed := range order.Within(s.Orders.Missed, o.ID) {
		for _, n := range s.Orders.Suspended(o.ID, who) {
			awaited[n] = true
		}
		for _, code := range missed.Codes {
			leftOut[order.CodeKey(code)] = u.suspends && plan.Catalogue
		}
	}
	offerAgain := func(a order.Article) { // standing orders get an article only if the order lists it
		if _, listed := lots[order.CodeKey(a.Code)]; !listed && leftOut[order.CodeKey(a.Code)] && offers(a) {
			u.put = append(u.put, a)
		}
	}
	for _, pair := range c.Changed {
		offerAgain(pair[1])
	}
	for _, a := range c.Added {
		offerAgain(a)
		lot, listed := lots[order.CodeKey(a.Code)]
		if (lot.Withdrawn || (!listed && whole && !plan.Catalogue)) && offers(a) {
			if listed {
				var withdrawn bool
				if a, withdrawn = past.returning(lot, a); withdrawn {
					continue
				}
			}
			u.put = append(u.put, a)
			if listed && awaited[lot.Number] && text.Same(lot.Name, a.Name) && s.Orders.Matches(o, lot.Pack(), a) {
				u.restored = append(u.restored, a.Name)
			}
		}
	}
	return u
}

// hasWholeCatalogue reports whether an order has copies of all articles of the catalogue that it could offer.
func hasWholeCatalogue(s *coop.State, o order.Order, lots map[string]order.Lot, offers func(order.Article) bool) bool {
	for a := range s.Orders.Catalogue(o.Supplier) {
		if _, listed := lots[order.CodeKey(a.Code)]; !listed && offers(a) {
			return false
		}
	}
	return true
}

// replaces reports whether another article has taken a code. Only a buyer can say that a new name is the same article.
func (c CatalogueChange) replaces(pair [2]order.Article) bool {
	return !text.Same(pair[0].Name, pair[1].Name) && !c.same[order.CodeKey(pair[1].Code)]
}

// movesVariety reports whether a name changes only because the article's variety moves between it and the note. A price
// list has it in the name only while another article shares that.
func movesVariety(pair [2]order.Article) bool {
	for i, short := range pair {
		variety, longer := strings.CutPrefix(pair[1-i].Name, short.Name+", ")
		if longer && strings.HasPrefix(short.Note+", ", variety+", ") {
			return true
		}
	}
	return false
}

func isWanted(lot order.Lot) bool { return len(lot.Claims)+len(lot.Dropped) > 0 || lot.Promised > 0 }

func (u *OrderUpdate) remove(lot order.Lot) {
	u.withdraw = append(u.withdraw, lot.Code)
	if isWanted(lot) {
		var members []record.ID
		for _, c := range slices.Concat(lot.Claims, lot.Dropped) {
			if !c.Customer {
				members = append(members, c.Member)
			}
		}
		u.Removed, u.losers = append(u.Removed, lot.Article), append(u.losers, members)
	}
}

func (u *OrderUpdate) change(s *order.State, lot order.Lot, before, after order.Article, replaced, offered bool) {
	a := mergeArticle(lot.Article, before, after)
	if replaced || a.Check() != nil {
		a = after
	}
	offStep := func(c order.Claim) bool { return c.CheckSteps(a) != nil }
	repacked := a.Per != lot.Per || (lot.Measure != "" && !s.Matches(u.Order, lot.Pack(), a)) ||
		slices.ContainsFunc(slices.Concat(lot.Claims, lot.Dropped), offStep)
	switch {
	case a == lot.Article && !lot.Withdrawn, lot.Withdrawn && !replaced:
	case lot.Withdrawn:
		if offered && lot.Promised == 0 {
			u.put = append(u.put, a)
		}
	case replaced || repacked:
		u.remove(lot)
		if offered && lot.Promised == 0 {
			u.put = append(u.put, a)
		}
	default:
		u.put = append(u.put, a)
		if isWanted(lot) {
			u.Changed = append(u.Changed, [2]order.Article{lot.Article, a})
		}
	}
}

// mergeArticle returns after with the fields in which a buyer has made own differ from before.
func mergeArticle(own, before, after order.Article) order.Article {
	keep(&after.Name, own.Name, before.Name)
	keep(&after.Measure, own.Measure, before.Measure)
	keep(&after.Category, own.Category, before.Category)
	keep(&after.Note, own.Note, before.Note)
	keep(&after.Net, own.Net, before.Net)
	keep(&after.Quoted, own.Quoted, before.Quoted)
	keep(&after.Deposit, own.Deposit, before.Deposit)
	keep(&after.QuotedDeposit, own.QuotedDeposit, before.QuotedDeposit)
	keep(&after.Tax, own.Tax, before.Tax)
	keep(&after.Per, own.Per, before.Per)
	keep(&after.Case, own.Case, before.Case)
	keep(&after.Step, own.Step, before.Step)
	return after
}

func keep[T comparable](field *T, own, before T) {
	if own != before {
		*field = own
	}
}

// codesInUse returns the keys of the supplier's codes that are in a basket or a standing order.
func (c CatalogueChange) codesInUse(s *coop.State) map[string]bool {
	used := map[string]bool{}
	for o := range s.Orders.Active() {
		if o.Status == order.Open && o.Supplier == c.Supplier.ID {
			for _, lot := range s.Orders.Demand(o).Lots {
				used[order.CodeKey(lot.Code)] = cmp.Or(used[order.CodeKey(lot.Code)], isWanted(lot))
			}
		}
	}
	for key, standing := range s.Orders.Standing.All() {
		for i := 0; i < len(standing.Lines) && s.Orders.TermsOf(key).Supplier == c.Supplier.ID; i++ {
			used[order.CodeKey(standing.Lines[i].Code)] = true
		}
	}
	return used
}

// renamedInUse returns the changes of name that matter to somebody: those of articles in use, or with details.
func (c CatalogueChange) renamedInUse(s *coop.State) (renamed [][2]order.Article) {
	used := c.codesInUse(s)
	for _, pair := range c.Changed {
		if before := pair[0]; before.Name != pair[1].Name && !text.Same(before.Name, pair[1].Name) &&
			!movesVariety(pair) &&
			(used[order.CodeKey(before.Code)] || len(s.Orders.DetailsOf(c.Supplier.ID, before).Names) > 0) {
			renamed = append(renamed, pair)
		}
	}
	return renamed
}

// warnings returns what a buyer should know about the baskets before making the change.
func (c CatalogueChange) warnings(same []string) (all []*reason.Reason) {
	price := func(a order.Article) reason.Amount { return reason.Amount{N: a.Price(0), Unit: c.Supplier.Unit} }
	doubted := false
	for _, u := range c.Orders {
		if u.Skipped {
			continue
		}
		for _, pair := range u.Changed {
			if 4*pair[1].Price(0) > 5*pair[0].Price(0) { // as for standing orders
				if pair[0].Deposit == pair[1].Deposit { // the buyer's list has it in another column
					pair[0].Deposit, pair[1].Deposit = 0, 0
				}
				all = append(all, reason.New("supplier/price-jumps", pair[1].Name, price(pair[0]), price(pair[1])))
			}
		}
		if len(u.restored) > 0 {
			all = append(all, reason.New("supplier/restores", u.Order.Title, u.restored))
		}
		if u.suspends && len(u.Removed) > 0 && len(c.Removed) > c.Same+len(c.Changed) && !doubted {
			all, doubted = append(all, reason.New("supplier/mostly-gone", c.Supplier.Name)), true
		}
		for i, a := range u.Removed {
			if len(u.losers[i]) > 0 {
				all = append(all, reason.New("supplier/leaves-baskets", a.Name, u.losers[i]))
			}
		}
	}
	for _, code := range same {
		renamed := func(pair [2]order.Article) bool { return pair[0].Code == code && pair[0].Name != pair[1].Name }
		if !slices.ContainsFunc(c.Changed, renamed) {
			all = append(all, reason.New("supplier/not-renamed", code))
		}
	}
	return all
}
