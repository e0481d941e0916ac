package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/shelf"
)

// spentFor returns what a helper has spent for someone, in all units together.
func (m *mill) spentFor(owner record.ID, helper *testDevice) (sum int64) {
	a, _ := m.ana.c.People().Authorized(owner, helper.id())
	for _, n := range a.Spent {
		sum += n
	}
	return sum
}

func TestUndoneSpendingFreesAHelpersTotal(t *testing.T) {
	m := newHelpedMill(t)
	bread := m.cy.offer("Bread")
	m.settle()
	var before int64
	frees := func(what string, want int64) {
		t.Helper()
		spent := m.spentFor(m.lind, m.bo)
		equal(t, "still spent on "+what, spent-before, want)
		before = spent
	}
	helps := func(kind string, body any) record.ID { return m.do(m.bo, coop.KindOnBehalf, m.wrap(kind, body)) }

	m.force(m.cy, ledger.KindDecline, answer(helps(ledger.KindTransfer, transfer(m.cy.id(), 100))))
	frees("a declined payment", 0)
	m.do(m.cy, deal.KindDecline, deal.AnswerBody{Deal: helps(deal.KindRequest, requestOf(m.cy, bread, 100))})
	frees("a declined deal", 0)

	accepted := func() record.ID {
		id := helps(deal.KindRequest, requestOf(m.cy, bread, 100))
		m.do(m.cy, deal.KindAccept, deal.AnswerBody{Deal: id})
		return id
	}
	m.do(m.cy, deal.KindCancel, deal.AnswerBody{Deal: accepted()})
	frees("a cancelled deal", 0)
	id := accepted()
	helps(deal.KindCancel, deal.AnswerBody{Deal: id})
	frees("a deal that the provider was only asked to cancel", 100)
	helps(deal.KindReceive, deal.AmountBody{Deal: id, Amount: 100})
	m.force(m.cy, ledger.KindTransfer,
		record.Marshal(ledger.TransferBody{To: m.lind, Unit: "hour", Amount: 60, Reverses: m.ana.dealByID(id).Payment}))
	frees("a refunded deal", -60)

	m.stock(shelf.StockLine{Price: 200, Change: 5})
	oil := shelf.TakeBody{Lines: []shelf.TakeLine{{Code: "oil", Quantity: 1, Price: 200}}}
	m.do(m.ana, shelf.KindRefund, shelf.BookingBody{Booking: helps(shelf.KindTake, oil)})
	frees("a refunded purchase", 0)

	week := m.do(m.ana, order.KindOpen, order.OpenBody{Title: "Week", Unit: "euro", Articles: []order.Article{potatoes}})
	helps(order.KindLines, order.LinesBody{Order: week, Lines: []order.SavedLine{potatoes.Sign(order.Order{}, 2, 0, 0)}})
	m.do(m.ana, order.KindAmend, order.AmendBody{Order: week, Withdraw: []string{potatoes.Code}})
	m.do(m.ana, order.KindCancel, order.NameBody{Order: week})
	frees("a basket whose article was withdrawn", 0)

	m.appoint(m.dee, member.Buyer)
	m.do(m.dee, shelf.KindStock, shelf.StockBody{Unit: "euro",
		Lines: []shelf.StockLine{{Code: "jar", Name: "Jar", Per: 1, Price: 4900, Change: 1}}})
	jar := m.do(m.cy, shelf.KindTake, shelf.TakeBody{Lines: []shelf.TakeLine{{Code: "jar", Quantity: 1, Price: 4900}}})
	m.do(m.dee, shelf.KindRefund, shelf.BookingBody{Booking: jar})
	m.do(m.dee, shelf.KindRefund, shelf.BookingBody{Booking: helps(shelf.KindTake, oil)})
	frees("a purchase whose refund waits for a review", 200)
}

func TestPayeesDepartureFreesAHelpersTotal(t *testing.T) {
	m := newHelpedMill(t)
	bread := m.cy.offer("Bread")
	m.settle()
	helps := func(kind string, body any) record.ID { return m.do(m.bo, coop.KindOnBehalf, m.wrap(kind, body)) }
	helps(ledger.KindTransfer, transfer(m.cy.id(), 100))
	helps(deal.KindRequest, requestOf(m.cy, bread, 20))
	m.do(m.cy, deal.KindAccept, deal.AnswerBody{Deal: helps(deal.KindRequest, requestOf(m.cy, bread, 3))})
	equal(t, "spent", m.spentFor(m.lind, m.bo), 123)
	m.force(m.cy, member.KindLeave, []byte{})
	equal(t, "spent on the deal that is now disputed", m.spentFor(m.lind, m.bo), 3)
}

func TestHelperUndoesTheirOwnPaymentWithoutUsingATotal(t *testing.T) {
	m := newMill(t, member.Rules)
	ids := m.onPaper(2)
	lind, otto := ids[0], ids[1]
	pay := func(from, to record.ID, amount int64, reverses record.ID) coop.OnBehalfBody {
		return coop.OnBehalfBody{Owner: from, Kind: ledger.KindTransfer,
			Body: record.Marshal(ledger.TransferBody{To: to, Unit: "euro", Amount: amount, Reverses: reverses})}
	}
	m.do(m.eli, coop.KindOnBehalf, pay(otto, m.id, 500, record.ID{}))
	typo := m.do(m.eli, coop.KindOnBehalf, pay(lind, otto, 900, record.ID{}))
	m.do(m.eli, coop.KindOnBehalf, pay(otto, lind, 810, typo))
	equal(t, "the totals used", [2]int64{m.spentFor(lind, m.eli), m.spentFor(otto, m.eli)}, [2]int64{90, 500})

	m.do(m.ana, member.KindAuthorize, member.AuthorizeBody{Owner: lind, Terms: euroHelper(m.eli, 1000)})
	m.do(m.eli, coop.KindOnBehalf, pay(otto, lind, 90, typo))
	equal(t, "used after refunding a payment from before the renewal", m.spentFor(otto, m.eli), 590)
}

func TestStandingOrderFromOlderRulesIsNotCountedTwice(t *testing.T) {
	m := newMill(t, rules3)
	lind := m.onPaper(1)[0]
	standing := coop.OnBehalfBody{Owner: lind, Kind: order.KindStanding, Body: record.MarshalFields(order.StandingBody{
		Series: "Farm", Unit: "euro", Lines: []order.StandingLine{{Code: "p", Count: 2, MaxPrice: 150}},
		Terms: order.StandingTerms{Packs: []order.Pack{potatoes.Pack()}, MaxTotal: 300, Orders: 3},
	})}
	m.do(m.eli, coop.KindOnBehalf, standing)
	m.decide(proposal.Effect{Kind: proposal.EffectRules, Amount: member.Rules})
	m.do(m.eli, coop.KindOnBehalf, standing)
	id := m.do(m.ana, order.KindOpen,
		order.OpenBody{Title: "Week", Unit: "euro", Series: "Farm", Articles: []order.Article{potatoes}})
	equal(t, "a basket is placed", m.ana.c.State().Orders.Baskets.Has(order.Key{In: id, Of: lind}), true)
	equal(t, "spent", m.spentFor(lind, m.eli), 300)
}

func TestStandingOrderUsesTheAuthorizationItWasSignedUnder(t *testing.T) {
	m := newMill(t, member.Rules)
	lind := m.onPaper(1)[0]
	buyers := member.HelperTerms{Role: member.Buyer, May: member.ScopeOrder,
		Totals: []member.HelperTotal{{Unit: "euro", Amount: 1000}}}
	m.do(m.ana, member.KindAuthorize, member.AuthorizeBody{Owner: lind, Terms: buyers})
	m.appoint(m.bo, member.Buyer)
	m.appoint(m.dee, member.Buyer)
	m.do(m.bo, coop.KindOnBehalf, onBehalf(lind, order.KindStanding, record.MarshalFields(order.StandingBody{
		Series: "Farm", Unit: "euro", Lines: []order.StandingLine{{Code: "p", Count: 2, MaxPrice: 150}},
		Terms: order.StandingTerms{Packs: []order.Pack{potatoes.Pack()}, MaxTotal: 300, Orders: 3},
	})))
	placed := func() bool {
		id := m.do(m.dee, order.KindOpen,
			order.OpenBody{Title: "Week", Unit: "euro", Series: "Farm", Articles: []order.Article{potatoes}})
		return m.ana.c.State().Orders.Baskets.Has(order.Key{In: id, Of: lind})
	}

	m.decide(proposal.Effect{Kind: proposal.EffectOffice, Member: m.bo.id(), Name: member.Buyer})
	equal(t, "placed after its signer lost the role", placed(), true)
	a, _ := m.ana.c.People().Authorized(lind, buyers.Key())
	equal(t, "spent of the role's total", a.Spent[0], 300)

	m.do(m.ana, member.KindUnauthorize, member.UnauthorizeBody{Owner: lind, Key: buyers.Key()})
	equal(t, "placed under another helper's total", placed(), false)
}

func TestOwnSettlementCountsOnlyItsCharge(t *testing.T) {
	m := newHelpedMill(t)
	m.appoint(m.bo, member.Buyer)
	m.spends(0, order.KindStanding, order.StandingBody{
		Series: "Farm", Unit: "euro", Lines: []order.StandingLine{{Code: "p", Count: 4, MaxPrice: 150}},
		Terms: order.StandingTerms{Packs: []order.Pack{potatoes.Pack()}, MaxTotal: 600, Orders: 50},
	})
	id := m.do(m.bo, order.KindOpen, order.OpenBody{Title: "Week", Unit: "euro", Series: "Farm", Articles: []order.Article{potatoes}})
	m.do(m.bo, order.KindClose, order.NameBody{Order: id})
	m.do(m.bo, order.KindDeliver, order.DeliverBody{Order: id, Arrivals: []order.Arrival{{Quantity: 1, Net: 150}}})
	m.do(m.bo, order.KindSettle, m.settlingNow(id))
	equal(t, "spent", m.spentFor(m.lind, m.bo), 150)
	equal(t, "left to charge", m.ana.c.State().Orders.TabOf(id, m.lind).Room, 0)
}
