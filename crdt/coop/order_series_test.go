package coop_test

import (
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

// weeks is a mill whose buyer Bo has opened a repeating order, in which Cy has a standing order. Ana is the teller.
type weeks struct {
	*mill
	first  record.ID
	closes time.Time
}

func newWeeks(t *testing.T, schedule order.Schedule) weeks {
	t.Parallel()
	w := weeks{mill: newMill(t, member.Rules), closes: time.Date(2031, 1, 7, 20, 0, 0, 0, time.UTC)} // a Tuesday
	w.clock = w.closes.AddDate(0, 0, -3).UnixMilli()
	w.appoint(w.bo, member.Buyer)
	w.do(w.bo, order.KindSupplier, order.SupplierBody{Name: "Farm", Unit: "euro"})
	w.list(order.CatalogueBody{Put: []order.Article{potatoes}})
	w.first = w.do(w.bo, order.KindOpen, order.OpenBody{Title: "Veg", Note: "At the hall", Unit: "euro", Series: "Farm",
		Supplier: w.supplier(), Catalogue: true, Repeat: true, Schedule: schedule, ClosesAt: w.closes.UnixMilli(),
		Pickup: w.closes.AddDate(0, 0, 2).UnixMilli()})
	w.do(w.cy, order.KindStanding, order.StandingBody{Series: "Farm", Unit: "euro",
		Lines: []order.StandingLine{{Code: "p", Count: 1, MaxPrice: 200}},
		Terms: order.StandingTerms{Supplier: w.supplier(), Packs: []order.Pack{potatoes.Pack()}, MaxTotal: 200, Orders: 9}})
	return w
}

func (w weeks) list(b order.CatalogueBody) {
	b.Supplier = w.supplier()
	w.do(w.bo, order.KindCatalogue, b)
}

// next has only the teller's computer on, until the order that follows the latest is open.
func (w weeks) next() order.Order {
	w.t.Helper()
	var latest order.Order
	for latest = range w.ana.c.State().Orders.Repeating() {
	}
	for day := range 40 {
		at := time.UnixMilli(latest.ClosesAt).UTC().AddDate(0, 0, day).Add(time.Hour)
		due, _ := w.ana.c.Due(w.ana.device(), at)
		for _, r := range due {
			w.ana.write(r.Kind, r.Body)
		}
		w.settle()
		if o, ok := w.ana.c.State().Orders.Orders.Get(w.ana.c.State().Orders.PlanOf(latest.ID).Next); ok {
			return o
		}
	}
	w.t.Fatal("no order followed")
	return latest
}

func (w weeks) placed(o order.Order) bool {
	return w.ana.c.State().Orders.Baskets.Has(order.Key{In: o.ID, Of: w.cy.id()})
}

func TestSeriesRunsWithoutABuyersComputer(t *testing.T) {
	w := newWeeks(t, order.Schedule{})
	week := func(n int) int64 { return w.closes.AddDate(0, 0, 7*n).UnixMilli() }
	cycle := order.CycleBody{Follows: w.first, ClosesAt: week(1), Pickup: week(1) + 2*24*3600_000, Day: "2031-01-14"}
	w.refused(w.ana, "order/cycle-early", order.KindCycle, cycle)
	w.do(w.bo, order.KindEdit, order.EditBody{Order: w.first, Changed: order.TermNote | order.TermPickup,
		Note: "Holiday", Pickup: week(0) + 1000, Once: true})
	w.do(w.bo, order.KindEdit, order.EditBody{Order: w.first, Changed: order.TermMinimum, Minimum: 7})
	w.do(w.bo, order.KindClose, order.NameBody{Order: w.first})
	if _, problem := w.force(w.cy, order.KindCycle, record.MarshalFields(cycle)); problem == "" {
		t.Error("a member who is no teller continued the series")
	}
	w.refused(w.ana, "order/range", order.KindCycle, order.CycleBody{Follows: w.first, ClosesAt: week(1), Day: cycle.Day})

	second := w.next()
	equal(t, "the title and note", second.Title+"; "+second.Note, "Veg, 2031-01-14; At the hall")
	equal(t, "the terms", [3]int64{second.ClosesAt, w.ana.c.State().Orders.PlanOf(second.ID).Pickup, second.Minimum},
		[3]int64{cycle.ClosesAt, cycle.Pickup, 7})
	equal(t, "its buyer", second.By, w.bo.id())
	equal(t, "the standing order is placed", w.placed(second), true)
	w.do(w.cy, order.KindPause, order.PauseBody{Series: "Farm", Unit: "euro", Until: week(3)})
	equal(t, "placed in the third week", w.placed(w.next()), false)
	equal(t, "placed in the fourth week", w.placed(w.next()), true)
}

func TestSeriesFollowsItsSchedule(t *testing.T) {
	for want, schedule := range map[string]order.Schedule{
		"Veg, 2031-02-18": {Weeks: 3}, "Veg, 2031-03-04": {InMonth: 1}, "Veg, 2031-02-25": {InMonth: order.LastInMonth},
	} {
		t.Run(want, func(t *testing.T) {
			w := newWeeks(t, schedule)
			w.next()
			equal(t, "the third order", w.next().Title, want)
		})
	}
}

func TestReusedCodeIsAnotherArticle(t *testing.T) {
	w := newWeeks(t, order.Schedule{})
	w.do(w.bo, order.KindDetails, order.DetailsBody{Supplier: w.supplier(), Code: "p", Name: order.NameKey(potatoes.Name),
		Description: "Floury"})
	renamed, other := potatoes, potatoes
	renamed.Name, other.Name = "Potatoes, washed", "Peanuts"
	described := func(a order.Article) string { return w.ana.c.State().Orders.DetailsOf(w.supplier(), a).Description }

	w.list(order.CatalogueBody{Put: []order.Article{renamed}, Same: []string{"p"}})
	equal(t, "the renamed article is placed", w.placed(w.next()), true)
	equal(t, "its description", described(renamed), "Floury")

	w.list(order.CatalogueBody{Put: []order.Article{other}})
	o := w.next()
	equal(t, "the other article is placed", w.placed(o), false)
	equal(t, "its description", described(other), "")
	line := potatoes.Sign(o, 1, 0, 0)
	line.Name = order.NameKey(potatoes.Name)
	w.do(w.cy, order.KindLines, order.LinesBody{Order: o.ID, Lines: []order.SavedLine{line}})
	equal(t, "a basket that was saved before the import is placed", w.placed(o), false)
}

func TestSettledBasketsAndRefundsFreeAHelpersTotal(t *testing.T) {
	m := newHelpedMill(t)
	spent := func(want int64) {
		t.Helper()
		a, _ := m.ana.c.People().Authorized(m.lind, m.bo.id())
		equal(t, "spent", a.Spent[0]+a.Spent[1], want)
	}
	typo := m.spends(900, ledger.KindTransfer, transfer(m.cy.id(), 900))
	m.force(m.cy, ledger.KindAccept, answer(typo))
	m.force(m.cy, ledger.KindTransfer, record.Marshal(ledger.TransferBody{To: m.lind, Unit: "hour", Amount: 810, Reverses: typo}))
	spent(90)

	m.spends(90, order.KindStanding, order.StandingBody{
		Series: "Farm", Unit: "euro", Lines: []order.StandingLine{{Code: "p", Count: 4, MaxPrice: 150}},
		Terms: order.StandingTerms{Packs: []order.Pack{potatoes.Pack()}, MaxTotal: 600, Orders: 50},
	})
	open := func() (record.ID, bool) {
		id := m.do(m.ana, order.KindOpen,
			order.OpenBody{Title: "Week", Unit: "euro", Series: "Farm", Articles: []order.Article{potatoes}})
		return id, m.ana.c.State().Orders.Baskets.Has(order.Key{In: id, Of: m.lind})
	}
	settleBy := func(buyer *testDevice, id record.ID) {
		m.do(buyer, order.KindClose, order.NameBody{Order: id})
		m.do(buyer, order.KindDeliver, order.DeliverBody{Order: id})
		m.do(buyer, order.KindSettle, m.settlingNow(id))
	}
	first, _ := open()
	spent(690)
	_, placed := open()
	equal(t, "a basket beyond the total is placed", placed, false)
	settleBy(m.ana, first)
	spent(90)
	third, _ := open()
	m.appoint(m.bo, member.Buyer)
	settleBy(m.bo, third)
	spent(690)
	m.do(m.bo, coop.KindOnBehalf, m.wrap(order.KindPause, order.PauseBody{Series: "Farm", Unit: "euro", Until: 1}))
}

// TestOneDateOfASeriesIsOneOrder has the teller and the buyer continue a series while partitioned. In the second case
// the buyer has missed a week.
func TestOneDateOfASeriesIsOneOrder(t *testing.T) {
	for name, ahead := range map[string]int{"next week": 1, "a later week": 2} {
		t.Run(name, func(t *testing.T) {
			w := newWeeks(t, order.Schedule{})
			w.do(w.bo, order.KindClose, order.NameBody{Order: w.first})
			times := func(follows record.ID, n int) order.CycleBody {
				at := w.closes.AddDate(0, 0, 7*n)
				return order.CycleBody{Follows: follows, ClosesAt: at.UnixMilli(),
					Pickup: at.AddDate(0, 0, 2).UnixMilli(), Day: at.Format(time.DateOnly)}
			}
			latest := w.first
			for n := 1; n <= ahead; n++ {
				if n > 1 {
					w.ana.write(order.KindExpire, record.MarshalFields(order.DeadlineBody{Order: latest}))
				}
				act := w.ana.write(order.KindCycle, record.MarshalFields(times(latest, n)))
				latest = w.ana.c.State().Orders.OpenedBy(act)
			}
			first, _ := w.bo.c.State().Orders.Orders.Get(w.first)
			body := w.bo.c.State().Orders.Successor(first, times(w.first, ahead))
			act := w.bo.write(order.KindOpen, record.MarshalFields(body))
			o, _ := w.bo.c.State().Orders.Orders.Get(w.bo.c.State().Orders.OpenedBy(act))
			equal(t, "the buyer's order", o.ID, latest)
			w.bo.write(order.KindLines, record.MarshalFields(
				order.LinesBody{Order: o.ID, Lines: []order.SavedLine{potatoes.Sign(o, 1, 0, 0)}}))
			w.cy.pull(w.bo).write(order.KindLines, record.MarshalFields(order.LinesBody{Order: o.ID, Replace: true}))
			w.settle()
			equal(t, "Bo has a basket", w.ana.c.State().Orders.Baskets.Has(order.Key{In: latest, Of: w.bo.id()}), true)
			equal(t, "Cy has the basket that she removed", w.placed(o), false)
		})
	}
}
