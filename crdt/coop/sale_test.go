package coop_test

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sale"
	"coop/crdt/rules/shelf"
)

// stall is a mill with a storefront. Ana is its buyer, and Bo has published his bread.
type stall struct {
	*mill
	bread sale.Goods
	next  int64
}

func newStall(t *testing.T, rules int64) *stall {
	s := &stall{mill: newMill(t, rules)}
	s.bread = sale.Goods{Listing: s.bo.offer("Bread"), Per: 1, Quantity: 1}
	s.refused(s.bo, "storefront/none", sale.KindPublish, s.publishing(true))
	s.set(sale.Storefront{Shelf: true})
	s.refused(s.bo, "sale/not-public", sale.KindOpen, s.request(1, s.bread))
	s.do(s.bo, sale.KindPublish, s.publishing(true))
	return s
}

func (s *stall) set(f sale.Storefront) { s.decide(proposal.NewEffect(proposal.EffectStorefront, f)) }

func (s *stall) publishing(public bool) sale.PublishBody {
	return sale.PublishBody{Listings: []record.ID{s.bread.Listing}, Public: public}
}

func (s *stall) request(amount int64, goods ...sale.Goods) sale.OpenBody {
	s.next++
	return sale.OpenBody{Source: ledger.PartyOf(s.next), Unit: "euro", Amount: amount, Lines: goods}
}

func (s *stall) sale(id record.ID) sale.Sale {
	x, _ := s.ana.c.State().Sales.Sales.Get(id)
	return x
}

func (s *stall) line(id record.ID, amount int64) (bank.Key, bank.BookBody) {
	s.next++
	k := bank.Key{Account: s.till, Day: bank.Day(20_000 + s.next), Amount: amount, N: 1}
	return k, lineBody(k, s.sale(id).Payee, bank.Purpose{Sale: id})
}

func (s *stall) pay(id record.ID, amount int64) record.ID {
	s.t.Helper()
	k, body := s.line(id, amount)
	s.do(s.ana, bank.KindBook, body)
	s.do(s.cy, bank.KindBook, body)
	return k.Payment()
}

func (s *stall) cancel(who *testDevice, id record.ID) {
	s.t.Helper()
	s.do(who, sale.KindClose, sale.CloseBody{Sale: id, Cancelled: true})
}

func oilFor(n int64) sale.Goods { return sale.Goods{Code: "oil", Per: 1, Quantity: n} }

func TestSalesFollowStorefrontSettings(t *testing.T) {
	t.Parallel()
	s := newStall(t, member.Rules)
	s.refused(s.cy, "sale/not-owner", sale.KindPublish, s.publishing(false))
	s.refused(s.cy, "sale/not-owner", sale.KindOpen, s.request(1, s.bread))
	s.refused(s.bo, "storefront/not-admin", sale.KindEdit, sale.Details{Name: "Mine"})
	for code, d := range map[string]sale.Details{
		"colour": {Colour: "red;"}, "language": {Language: "e n"}, "logo": {Logo: []byte("<svg>")},
		"too-long": {Name: strings.Repeat("a", 201)},
	} {
		s.refused(s.ana, "storefront/"+code, sale.KindEdit, d)
	}
	refuse(t, errorText(sale.Storefront{Address: "javascript:1"}.Check()), "storefront/address")
	s.do(s.ana, sale.KindEdit, sale.Details{Name: "Mill", Contact: "Call us"})
	s.set(sale.Storefront{Details: sale.Details{Name: "The Mill"}})
	f, _ := s.ana.c.State().Sales.Storefront()
	equal(t, "the details", f.Details.Name+", "+f.Details.Contact, "The Mill, Call us")
	s.stock(shelf.StockLine{Price: 100, Change: 1})
	s.refused(s.ana, "sale/not-public", sale.KindOpen, s.request(1, oilFor(1)))
	named := s.bread
	named.Code = "For Mrs Quill"
	s.refused(s.bo, "sale/not-public", sale.KindOpen, s.request(1, named))

	guest := s.ana.join("Gus")
	own := sale.PublishBody{Listings: []record.ID{guest.offer("Jam")}, Public: true}
	refuse(t, guest.problem(guest.write(sale.KindPublish, record.MarshalFields(own))), "sale/not-member")

	id := s.do(s.bo, sale.KindOpen, s.request(1, s.bread))
	s.set(sale.Storefront{Off: true})
	s.refused(s.bo, "storefront/none", sale.KindOpen, s.request(1, s.bread))
	s.pay(id, 1)
	s.do(s.bo, sale.KindClose, sale.CloseBody{Sale: id})
	equal(t, "unfinished sales", len(slices.Collect(s.ana.c.State().Sales.Unfinished())), 0)
}

func TestSaleSharesStock(t *testing.T) {
	t.Parallel()
	s := newStall(t, member.Rules)
	stock := deal.StockBody{Listing: s.bread.Listing, Count: 1, Mode: deal.FirstCome, Unit: "hour", Price: 5}
	wanted := requestOf(s.bo, s.bread.Listing, 5)
	s.do(s.bo, deal.KindStock, stock)
	id, queued := s.do(s.bo, sale.KindOpen, s.request(1, s.bread)), s.do(s.cy, deal.KindRequest, wanted)
	equal(t, "the member waits", s.ana.dealByID(queued).InQueue, true)
	s.refused(s.ana, "sale/not-seller", sale.KindClose, sale.CloseBody{Sale: id})
	s.cancel(s.bo, id)
	equal(t, "the member's deal", s.ana.dealByID(queued).Status, deal.Accepted)
	s.refused(s.bo, "sale/is-cancelled", sale.KindClose, sale.CloseBody{Sale: id, Cancelled: true})
	s.refused(s.bo, "stock/short", sale.KindOpen, s.request(1, s.bread))

	s.do(s.bo, deal.KindStock, stock)
	id, rival := s.bo.dealAct(sale.KindOpen, s.request(1, s.bread)), s.dee.dealAct(deal.KindRequest, wanted)
	s.settle()
	equal(t, "exactly one wins the race", s.sale(id).Status == sale.Open, s.ana.dealByID(rival).InQueue)

	stock.Mode, wanted.From, wanted.Until, s.bread.From, s.bread.Until = deal.Bookable, 15, 25, 10, 20
	s.do(s.bo, deal.KindStock, stock)
	s.refused(s.bo, "sale/booked", sale.KindOpen, s.request(1, s.bread, s.bread))
	id = s.do(s.bo, sale.KindOpen, s.request(1, s.bread))
	answer := deal.AnswerBody{Deal: s.do(s.cy, deal.KindRequest, wanted)}
	s.refused(s.bo, "sale/booked", deal.KindAccept, answer)
	s.cancel(s.bo, id)
	s.do(s.bo, deal.KindAccept, answer)
	s.refused(s.bo, "booking/taken", sale.KindOpen, s.request(1, s.bread))
}

func TestUnpaidSaleCountsTowardsAllowance(t *testing.T) {
	t.Parallel()
	s := newStall(t, member.Rules)
	used := func(want int64) {
		t.Helper()
		equal(t, "used", s.ana.c.State().Allowances.Used(ledger.AccountKey{Unit: "euro", Owner: s.ana.id()}), want)
	}
	s.stock(shelf.StockLine{Price: 1000, Change: 8})
	s.refused(s.bo, "sale/not-buyer", sale.KindOpen, s.request(1, oilFor(1)))
	s.refused(s.ana, "sale/short", sale.KindOpen, s.request(1, oilFor(9)))
	s.refused(s.ana, "deal/count", sale.KindOpen, s.request(1, oilFor(-1)))
	s.refused(s.ana, "shelf/measure-changed", sale.KindOpen, s.request(1, sale.Goods{Code: "oil", Per: 1000, Quantity: 1}))
	own := sale.Goods{Listing: s.ana.offer("Jam"), Per: 1, Quantity: 1}
	s.do(s.ana, sale.KindPublish, sale.PublishBody{Listings: []record.ID{own.Listing}, Public: true})
	s.refused(s.ana, "sale/mixed", sale.KindOpen, s.request(1, oilFor(1), own))

	first := s.request(4000, oilFor(4))
	id := s.do(s.ana, sale.KindOpen, first)
	s.refused(s.ana, "sale/twice", sale.KindOpen, first)
	beyond := s.do(s.ana, sale.KindOpen, s.request(0, oilFor(2)))
	equal(t, "a sale beyond the allowance", s.latestCost(beyond).Status, allowance.Waiting)
	s.do(s.cy, allowance.KindReview, review(false, s.latestCost(beyond)))
	equal(t, "the treasury after its approval", s.euros(s.id), 0)
	used(4000)
	s.pay(id, 1500)
	used(2500)
	rest := s.pay(id, 2600)
	used(0)
	equal(t, "the excess", s.sale(id).Due(), -100)
	s.do(s.cy, bank.KindReview, agreeTo(s.do(s.ana, bank.KindCorrect, bank.CorrectBody{Target: rest, Other: s.id})))
	used(2500)
	s.cancel(s.ana, id)
	used(0)

	gift := s.do(s.ana, sale.KindOpen, s.request(0, oilFor(5)))
	used(5000)
	s.do(s.cy, allowance.KindReview, review(false, s.latestCost(gift)))
	s.do(s.ana, sale.KindClose, sale.CloseBody{Sale: gift})
	used(0)
}

func TestMembersSaleCreditsSellerAndTreasury(t *testing.T) {
	t.Parallel()
	s := newStall(t, member.Rules)
	s.decide(proposal.NewEffect(proposal.EffectLevy, period.LevyBody{Name: "Fee", Unit: "euro", Kind: ledger.LevyTrade, Rate: 100_000}))
	id := s.do(s.bo, sale.KindOpen, s.request(1000, s.bread))
	holds := func(bo, treasury int64) {
		t.Helper()
		equal(t, "Bo and the treasury", [2]int64{s.euros(s.bo.id()), s.euros(s.id)}, [2]int64{bo, treasury})
	}
	_, diverted := s.line(id, 1000)
	diverted.Lines[0].Other = s.ana.id()
	s.refused(s.ana, "sale/other-account", bank.KindBook, diverted)
	first := s.pay(id, 335)
	s.pay(id, 665)
	holds(900, 100)
	k, refund := s.line(id, -335)
	s.refused(s.ana, "sale/refund", bank.KindBook, refund)
	s.do(s.bo, sale.KindReprice, sale.RepriceBody{Sale: id, Amount: 665})
	s.refused(s.ana, "sale/other-purpose", bank.KindBook, lineBody(k, s.bo.id(), bank.Purpose{Sale: id, Returns: first}))
	s.pay(id, -335)
	holds(599, 66)
	s.cancel(s.bo, id)
	s.pay(id, -665)
	holds(0, 0)
	s.refused(s.bo, "sale/refunded", bank.KindReview, agreeTo(s.do(s.ana, bank.KindCorrect, bank.CorrectBody{Target: first, Reverse: true})))

	late := s.pay(id, 50)
	equal(t, "a late payment is owed back", s.sale(id).Due(), -50)
	s.do(s.bo, bank.KindReview, agreeTo(s.do(s.ana, bank.KindCorrect, bank.CorrectBody{Target: late, Reverse: true})))
	holds(0, 0)
	restored, _ := restore(t, s.ana.held, cached(s.ana.c), s.ana.c.Log().Anchors())
	equal(t, "digest from the caches", restored.State().Digest(), s.ana.c.State().Digest())
}

// TestEarlierSaleKeepsItsGoods sells under rules 3, and finishes the order under the latest.
func TestEarlierSaleKeepsItsGoods(t *testing.T) {
	t.Parallel()
	s := newStall(t, 3)
	s.do(s.ana, order.KindSupplier, order.SupplierBody{Name: "Farm", Unit: "euro"})
	pin := order.Article{Code: "pin", Name: "Pin", Net: 100, Per: 1, Case: 6, Step: 1}
	id := s.do(s.ana, order.KindOpen, order.OpenBody{Title: "Pins", Unit: "euro", Supplier: s.supplier(), Articles: []order.Article{pin}})
	pins := func(n int64) sale.OpenBody {
		return s.request(100*n, sale.Goods{Order: id, Code: "pin", Per: 1, Quantity: n})
	}
	lot := func(ordered, members, customers, surplus int64) order.SettleBody {
		t.Helper()
		o, _ := s.ana.c.State().Orders.Orders.Get(id)
		a := s.ana.c.State().Orders.Allocate(o)
		l := a.Lots[0]
		equal(t, "the lot", [4]int64{l.Ordered, l.Claims[0].Quantity, l.Customers, l.Surplus}, [4]int64{ordered, members, customers, surplus})
		return a.Settlement(o)
	}
	s.refused(s.ana, "sale/not-public", sale.KindOpen, pins(1))
	s.set(sale.Storefront{Suppliers: []record.ID{s.supplier()}})
	s.do(s.cy, order.KindBasket, order.BasketBody{Order: id, Lines: []order.Line{{Count: 6, MaxPrice: 100}}})
	s.cancel(s.ana, s.do(s.ana, sale.KindOpen, pins(9)))
	lot(6, 6, 0, 0)
	s.do(s.ana, sale.KindOpen, pins(2))
	lot(12, 6, 2, 4)
	s.refused(s.ana, "sale/allowance", sale.KindOpen, pins(49))
	regretted := s.do(s.ana, sale.KindOpen, pins(5))
	s.do(s.ana, order.KindClose, order.NameBody{Order: id})
	s.refused(s.ana, "order/is-closed", sale.KindOpen, pins(1))
	s.adopt(member.Rules)
	s.cancel(s.ana, regretted)
	lot(18, 6, 2, 10)
	s.do(s.ana, order.KindDeliver, order.DeliverBody{Order: id, Arrivals: []order.Arrival{{Quantity: 7, Net: 100}}})
	s.do(s.ana, order.KindSettle, lot(18, 5, 2, 0))
	equal(t, "what customers got", s.ana.c.State().Orders.ForCustomers(id, 0), 2)
}
