package orders

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/format/pricelist"
	"coop/node/view"
)

// newSeriesName returns a name that no order and no supplier has. It is made from a title or, if a number would make
// that go out of date, from the supplier's name.
func newSeriesName(s *coop.State, title, supplier string) string {
	taken := map[string]bool{text.Fold(supplier): true}
	for o := range s.Orders.Latest() {
		taken[text.Fold(o.Series)] = true
	}
	for _, other := range s.Orders.Suppliers.All() {
		taken[text.Fold(other.Name)] = true
	}
	if strings.ContainsFunc(title, unicode.IsDigit) {
		title = supplier
	}
	const roomForNumber = 10
	name, n := title, 2
	if text.Same(title, supplier) { // its plain name is for orders that do not repeat
		n = 1
	}
	for ; taken[text.Fold(name)]; n++ {
		name = pricelist.Clip(title, order.MaxTitleLen-roomForNumber) + " #" + strconv.Itoa(n)
	}
	return name
}

func hasStandingOrders(s *coop.State, series, unit string) bool {
	for range order.Within(s.Orders.Standing, order.SeriesID(s.People.Coop, series, unit)) {
		return true
	}
	return false
}

// strandsStanding reports whether a new name for the series of a repeating order would leave its standing orders
// without any order to fill. They cannot follow: their members sign the name, also to pause or end them while offline.
func strandsStanding(a *command.Author, o order.Order, series string) bool {
	supplier, _ := a.State.Orders.Suppliers.Get(o.Supplier)
	_, shared := SharesSeries(a.View, o)
	return a.State.Orders.PlanOf(o.ID).Repeat && !shared && !text.Same(o.Series, supplier.Name) &&
		hasStandingOrders(a.State, o.Series, o.Unit) && !hasStandingOrders(a.State, series, o.Unit)
}

// seriesWhenRepeated returns the series of an order that begins to repeat. It stays in its supplier's only if members
// have standing orders there, which no other repeating order fills.
func seriesWhenRepeated(a *command.Author, o order.Order, title string) string {
	supplier, _ := a.State.Orders.Suppliers.Get(o.Supplier)
	_, shared := SharesSeries(a.View, o)
	if !a.State.Orders.KeepsSettled(o) || !text.Same(o.Series, supplier.Name) ||
		(!shared && hasStandingOrders(a.State, o.Series, o.Unit)) {
		return o.Series
	}
	return newSeriesName(a.State, title, supplier.Name)
}

// readOrderFund returns the fund with a name, by default the treasury.
func readOrderFund(s *coop.State, typed string) (record.ID, error) {
	if fund, ok := view.FindOwner(s, typed, ledger.OwnerFund); ok && typed != "" {
		return fund.ID, nil
	}
	return view.FindAccount(s, cmp.Or(typed, member.Treasury))
}

// categoryLines returns categories as [order.EditBody] has them.
func categoryLines(categories []string) (lines string) {
	for _, c := range slices.Sorted(slices.Values(categories)) {
		if c = text.Line(c); c != "" {
			lines += c + "\n"
		}
	}
	return lines
}

// offerCategories returns the records that make an open order's own articles follow a new choice of categories.
func offerCategories(s *coop.State, o order.Order, categories []string) ([]command.Unsigned, error) {
	plan, catalogue := s.Orders.PlanOf(o.ID), slices.Collect(s.Orders.Catalogue(o.Supplier))
	lots, known := s.Orders.Demand(o).Lots, slices.Clone(catalogue)
	for _, lot := range lots {
		known = append(known, lot.Article)
	}
	chosen := OpenOrder{Categories: slices.DeleteFunc(slices.Clone(categories), IsBlank)}
	if err := chosen.checkCategories([]supplierList{{articles: known}}); err != nil || o.Status != order.Open {
		return nil, err
	}
	in := func(all []string, a order.Article) bool { return len(all) == 0 || hasCategory(all, a.Category) }
	var put []order.Article
	var withdraw []string
	for _, lot := range lots {
		current, sold := s.Orders.CatalogueArticle(o.Supplier, lot.Code)
		switch was, is := in(plan.Categories, lot.Article), in(chosen.Categories, lot.Article); {
		case was && !is && !lot.Withdrawn:
			withdraw = append(withdraw, lot.Code)
		case !was && is && lot.Withdrawn && (sold || o.Supplier == record.ID{}):
			put = append(put, cmp.Or(current, lot.Article))
		}
	}
	for _, a := range chosen.inCategories(catalogue) {
		if offer, _ := s.Orders.FindOffer(o, a.Code); !plan.Catalogue && !offer.Listed && !in(plan.Categories, a) {
			put = append(put, a)
		}
	}
	return amendRecords(o, put, withdraw), nil
}

// endSeries returns the records that stop a repeating order, and cancel the open orders that continue it.
func endSeries(orders *order.State, o order.Order) (all []command.Unsigned) {
	latest := orders.LatestOf(o)
	if orders.PlanOf(latest.ID).Repeat {
		all = command.FieldRecord(order.KindEdit, order.EditBody{Order: latest.ID, Changed: order.TermRepeat})
	}
	for o.ID != latest.ID {
		if o, _ = orders.Orders.Get(orders.PlanOf(o.ID).Next); o.Status == order.Open {
			all = append(all, command.FieldRecord(order.KindCancel, order.NameBody{Order: o.ID})...)
		}
	}
	return all
}
