package coop_test

import (
	"cmp"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/shelf"
)

func riceAt(price, change int64, counted bool) []byte {
	return record.MarshalFields(shelf.StockBody{Unit: "hour", Lines: []shelf.StockLine{
		{Code: "rice", Name: "Rice", Per: 1000, Price: price, Change: change, Counted: counted},
	}})
}

func takeRice(grams, price int64) []byte {
	return record.MarshalFields(shelf.TakeBody{Lines: []shelf.TakeLine{{Code: "RICE", Quantity: grams, Price: price}}})
}

func bookingBody(id record.ID) []byte { return record.MarshalFields(shelf.BookingBody{Booking: id}) }

func (d *testDevice) rice() shelf.Item {
	item, _ := d.c.State().Shop.Items.Get(shelf.ItemID("rice"))
	return item
}

func (d *testDevice) booking(id record.ID) shelf.Booking {
	b, _ := d.c.State().Shop.Bookings.Get(id)
	return b
}

// TestShelfBookingSurvivesOnePriceChange checks that a booking survives one price change, and waits for consent after
// two.
func TestShelfBookingSurvivesOnePriceChange(t *testing.T) {
	w, all := foundUpgraded(t, "Ana", "Ben")
	ana, ben := all[0], all[1]
	ana.act(shelf.KindStock, riceAt(250, 1000, false))
	ana.act(shelf.KindStock, riceAt(300, 0, false))
	first := ben.pull(ana).act(shelf.KindTake, takeRice(1502, 250))
	equal(t, "1.502 kg at 2.50, rounded half up", ben.balance(ben.id()), -376)
	equal(t, "the stock", ben.rice().Quantity, -502)

	ana.pull(ben).act(shelf.KindStock, riceAt(400, 200, true))
	equal(t, "the shrinkage", ana.rice().Shrinkage, -702)
	late := ben.pull(ana).act(shelf.KindTake, takeRice(100, 250))
	equal(t, "the late booking", ben.booking(late).Status, shelf.Unpaid)
	refuse(t, ana.pull(ben).problem(ana.write(shelf.KindPay, bookingBody(late))), "shelf/of-another")
	ben.pull(ana).act(shelf.KindPay, bookingBody(late))
	refuse(t, ben.problem(ben.write(shelf.KindPay, bookingBody(late))), "shelf/paid")
	equal(t, "the treasury", ben.balance(w.id), 416)

	refuse(t, ben.problem(ben.write(shelf.KindRefund, bookingBody(first))), "shelf/own-refund")
	ana.pull(ben).act(shelf.KindRefund, bookingBody(first))
	refuse(t, ana.problem(ana.write(shelf.KindRefund, bookingBody(first))), "shelf/reversed")
	equal(t, "Ben's balance", ana.balance(ben.id()), -40)
	equal(t, "the stock after the refund", ana.rice().Quantity, 1602)
}

// TestUnpaidShelfGoodsAreStillBooked checks that goods that a member cannot pay for are still booked, and never
// refunded.
func TestUnpaidShelfGoodsAreStillBooked(t *testing.T) {
	_, all := foundUpgraded(t, "Ana")
	ana := all[0]
	guest := ana.join("Gil")
	ana.act(shelf.KindStock, riceAt(250, 5000, false))
	refuse(t, guest.pull(ana).problem(guest.write(shelf.KindStock, riceAt(1, 0, false))), "shelf/not-buyer")
	var id record.ID
	for range shelf.MaxUnpaid {
		id = guest.act(shelf.KindTake, takeRice(100, 250))
	}
	refuse(t, guest.problem(guest.write(shelf.KindTake, takeRice(100, 250))), "shelf/many-unpaid")
	equal(t, "the stock, without the rejected booking", guest.rice().Quantity, 3000)
	refuse(t, guest.problem(guest.write(shelf.KindPay, bookingBody(id))), ledger.Short)
	own := ana.pull(guest).act(shelf.KindTake, takeRice(100, 250))
	refuse(t, guest.pull(ana).problem(guest.write(shelf.KindRefund, bookingBody(own))), "shelf/not-buyer")
	ana.pull(guest).act(shelf.KindRefund, bookingBody(id))
	equal(t, "the guest's balance", ana.balance(guest.id()), 0)

	surplus := record.MarshalFields(shelf.StockBody{Unit: "hour", Source: id, Lines: []shelf.StockLine{
		{Code: "oil", Name: "Oil", Per: 1, Price: 5, Change: 2},
	}})
	ana.act(shelf.KindStock, surplus)
	refuse(t, ana.problem(ana.write(shelf.KindStock, surplus)), "shelf/surplus-added")
}

// TestShelfEditNeverRaisesSignedPrice checks that a purchase that was signed before an edit costs what its author saw,
// or nothing.
func TestShelfEditNeverRaisesSignedPrice(t *testing.T) {
	_, all := foundUpgraded(t, "Ana", "Ben")
	ana, ben := all[0], all[1]
	stock := func(l shelf.StockLine) []byte {
		l.Code, l.Name = "rice", cmp.Or(l.Name, "Rice")
		return record.MarshalFields(shelf.StockBody{Unit: "hour", Lines: []shelf.StockLine{l}})
	}
	take := func(quantity, price, per int64, unit string) []byte {
		return record.MarshalFields(shelf.TakeBody{Lines: []shelf.TakeLine{
			{Code: "rice", Quantity: quantity, Price: price, Per: per, Unit: unit},
		}})
	}
	rejects := func(d *testDevice, kind string, body []byte, code string) {
		t.Helper()
		refuse(t, d.problem(d.write(kind, body)), code)
	}
	ana.act(shelf.KindStock, riceAt(250, 5000, false))
	ana.act(shelf.KindStock, stock(shelf.StockLine{Name: "Bag of rice", Per: 1, Price: 250, Change: 5, Remeasure: true}))
	ben.pull(ana).act(shelf.KindTake, take(10, 250, 1000, "hour"))
	equal(t, "10 g at 2.50 per kg", ben.balance(ben.id()), -3)
	equal(t, "the bags", [2]int64{ben.rice().Quantity, ben.rice().Shrinkage}, [2]int64{5, 0})
	rejects(ben, shelf.KindTake, takeRice(10, 250), "shelf/measure-changed")
	rejects(ben, shelf.KindTake, take(1, 250, 1, "euro"), "shelf/measure-changed")

	rejects(ana.pull(ben), shelf.KindStock, riceAt(250, 1000, false), "shelf/other-measure")
	ana.act(shelf.KindStock, stock(shelf.StockLine{Per: 1, Price: 1, Change: 2, StockOnly: true}))
	equal(t, "the name after a stale delivery", ana.rice().Name, "Bag of rice")
	equal(t, "its price and stock", [2]int64{ana.rice().Price, ana.rice().Quantity}, [2]int64{250, 7})
	rejects(ben.pull(ana), shelf.KindTake, take(10, 250, 1000, "hour"), "shelf/measure-changed")

	ana.pull(ben).act(shelf.KindStock, stock(shelf.StockLine{Per: 1, Remove: true}))
	ben.pull(ana).act(shelf.KindTake, take(1, 250, 1, "hour"))
	equal(t, "a bag that was taken before the item was removed", ben.balance(ben.id()), -253)
	equal(t, "the items", ben.c.State().Shop.Items.Len(), 0)
}

func TestDeclinedEmptiesAreNotRefundedTwice(t *testing.T) {
	for _, later := range []string{"nothing", "the same empties", "a reversal"} {
		m := newMill(t, member.Rules)
		m.topUp(m.cy, 9000)
		keg := shelf.StockLine{Code: "keg", Name: "Keg", Per: 1, Price: 9000, Change: 1}
		m.do(m.ana, shelf.KindStock, shelf.StockBody{Unit: "euro", Lines: []shelf.StockLine{keg}})
		lines := []shelf.TakeLine{{Code: "keg", Quantity: 1, Price: 9000}}
		id := m.do(m.cy, shelf.KindTake, shelf.TakeBody{Lines: lines})
		refund := shelf.BookingBody{Booking: id, Empties: 1, Deposit: 6000}
		m.do(m.ana, shelf.KindRefund, refund)
		first, want := m.latestCost(id), refund.Deposit
		m.refused(m.ana, "order/refund-waits", shelf.KindRefund, shelf.BookingBody{Booking: id})
		m.do(m.ana, allowance.KindReview, review(true, first))
		if later == "a reversal" {
			refund, want = shelf.BookingBody{Booking: id}, keg.Price
		}
		if later != "nothing" {
			m.do(m.ana, shelf.KindRefund, refund)
			m.refused(m.bo, "order/refund-count", allowance.KindReview, review(false, first))
		}
		m.do(m.bo, allowance.KindReview, review(false, m.latestCost(id)))
		equal(t, "Cy's balance after "+later, m.euros(m.cy.id()), want)
	}
}
