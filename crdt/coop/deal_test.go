package coop_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
)

// requestOf returns a request for one item of a listing, for an amount in hours.
func requestOf(owner *testDevice, listing record.ID, amount int64) deal.RequestBody {
	return deal.RequestBody{Listing: listing, Title: "Bread", With: owner.id(), Count: 1, Unit: "hour", Amount: amount}
}

func (d *testDevice) dealAct(kind string, body any) record.ID {
	d.w.t.Helper()
	return d.act(kind, record.MarshalFields(body))
}

func (d *testDevice) dealByID(id record.ID) deal.Deal {
	x, _ := d.c.State().Deals.Deals.Get(id)
	return x
}

// checkDealReservations checks that the balances sum to zero and that only deals have reserved anything.
func checkDealReservations(t testing.TB, s *coop.State) {
	t.Helper()
	s.Ledger.CheckZero()
	reserved := map[ledger.AccountKey]int64{}
	for k, a := range s.Ledger.Accounts.All() {
		if a.Reserved != 0 {
			reserved[k] = a.Reserved
		}
	}
	if want := s.Deals.Reservations(); !maps.Equal(reserved, want) {
		t.Errorf("the ledger has reserved %v, the deals %v", reserved, want)
	}
}

func TestDealNeedsRules2(t *testing.T) {
	_, ds := found(t, "Ana", "Bo")
	ana, bo := ds[0], ds[1]
	request := record.MarshalFields(requestOf(ana, ana.offer("Bread"), 100))
	refuse(t, bo.problem(bo.pull(ana).write(deal.KindRequest, request)), "act/unknown")
}

func TestDealNamesTheListingsOwner(t *testing.T) {
	_, ds := foundUpgraded(t, "Ana", "Bo", "Chi")
	ana, bo, chi := ds[0], ds[1], ds[2]
	bread := ana.offer("Bread")
	rejected := func(d *testDevice, kind string, body any) string {
		return d.problem(d.write(kind, record.MarshalFields(body)))
	}
	unseen := bo.write(deal.KindRequest, record.MarshalFields(requestOf(ana, bread, 100)))
	sync(ds...)
	refuse(t, bo.problem(unseen), "deal/no-listing")
	refuse(t, rejected(bo, deal.KindRequest, requestOf(chi, bread, 100)), "deal/not-owner")
	refuse(t, rejected(ana, deal.KindRequest, requestOf(ana, bread, 100)), "deal/own-listing")
	refuse(t, rejected(bo, deal.KindStock, deal.StockBody{Listing: bread, Count: 1}), "deal/not-owner")
	ana.act(coop.KindErase, record.Marshal(coop.EraseBody{Doc: bread}))
	refuse(t, rejected(bo.pull(ana), deal.KindRequest, requestOf(ana, bread, 100)), "deal/no-listing")
}

// TestLastItemIsSoldOnceAcrossPartitions lets eight nodes in two partitions take the last bag and book one van.
func TestLastItemIsSoldOnceAcrossPartitions(t *testing.T) {
	_, ds := foundUpgraded(t, "Ana")
	ana := ds[0]
	var buyers []*testDevice
	var ids []record.ID
	for i := range 6 {
		buyers = append(buyers, ana.join(fmt.Sprint("Buyer ", i)))
		ids = append(ids, buyers[i].id())
	}
	ana.decide(nil, proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs(ids)})
	bag, van := ana.offer("Bag"), ana.offer("Van")
	ana.dealAct(deal.KindStock, deal.StockBody{Listing: bag, Count: 1, Mode: deal.FirstCome, Unit: "hour", Price: 100})
	ana.dealAct(deal.KindStock, deal.StockBody{Listing: van, Count: 1, Mode: deal.Bookable})
	owners := []*testDevice{ana, ana.addDevice("phone")}
	all := slices.Concat(owners, buyers)
	sync(all...)
	for side, owner := range owners {
		for i, buyer := range buyers[3*side : 3*side+3] {
			took := buyer.pull(owner).dealAct(deal.KindRequest, requestOf(ana, bag, 100))
			booking := requestOf(ana, van, 50)
			booking.From, booking.Until = int64(1000+side+i), 5000
			booked := buyer.dealAct(deal.KindRequest, booking)
			owner.pull(buyer).write(deal.KindAccept, record.MarshalFields(deal.AnswerBody{Deal: booked}))
			equal(t, "the bag in one partition", owner.dealByID(took).Status == deal.Accepted, i == 0)
			equal(t, "the van in one partition", owner.dealByID(booked).Status == deal.Accepted, i == 0)
		}
	}
	sync(all...)
	commitAll(ana)
	sync(all...)
	same(all...)
	s := ana.c.State()
	accepted := map[record.ID]int{}
	for _, x := range s.Deals.Deals.All() {
		if x.Status == deal.Accepted {
			accepted[x.Listing]++
		}
	}
	equal(t, "bags sold", accepted[bag], 1)
	equal(t, "bookings", accepted[van], 1)
	equal(t, "queue", s.Deals.QueueLen(bag), 5)
	checkDealReservations(t, s)
	restored, _ := restore(t, ana.held, cached(ana.c), nil)
	equal(t, "digest from the cache", restored.State().Digest(), s.Digest())
}

func TestDealOfAnExpelledPayerIsSettledByDecision(t *testing.T) {
	_, ds := foundUpgraded(t, "Ana", "Chi", "Dee")
	ana, others, bo := ds[0], ds[1:], ds[0].join("Bo")
	ana.decide(others, proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{bo.id()}})
	bread := ana.offer("Bread")
	accepted := bo.pull(ana).dealAct(deal.KindRequest, requestOf(ana, bread, 300))
	waiting := bo.dealAct(deal.KindRequest, requestOf(ana, bread, 100))
	ana.pull(bo).dealAct(deal.KindAccept, deal.AnswerBody{Deal: accepted})
	expulsion := ana.decide(others, proposal.Effect{Kind: proposal.EffectExpel, Member: bo.id()})
	for _, teller := range ds { // the hearing ends
		teller.pull(ana).act(proposal.KindClose, record.Marshal(proposal.CloseBody{Proposals: []record.ID{expulsion}}))
		ana.pull(teller)
	}
	equal(t, "the request", ana.dealByID(waiting).Status, deal.Declined)
	equal(t, "the accepted deal", ana.dealByID(accepted).Status, deal.Disputed)
	checkDealReservations(t, ana.c.State())

	settle := func(amount int64, unit string) proposal.Effect {
		return proposal.NewEffect(proposal.EffectSettle, proposal.SettleBody{Deal: accepted, Amount: amount, Unit: unit})
	}
	errs := ana.c.TryEffects([]proposal.Effect{settle(301, "hour"), settle(1, "euro"), settle(0, "hour"), settle(0, "hour")})
	refuse(t, fmt.Sprint(errs[0]), "deal/settle-too-much")
	refuse(t, fmt.Sprint(errs[1]), "deal/other-unit")
	refuse(t, fmt.Sprint(errs[3]), "deal/not-disputed")
	noneFailed(t, ana.proposal(ana.decide(others, settle(200, "hour"))))
	equal(t, "status", ana.dealByID(accepted).Status, deal.Settled)
	equal(t, "Ana's balance", ana.balance(ana.id()), 200)
	equal(t, "Bo's balance", ana.balance(bo.id()), -200)
	checkDealReservations(t, ana.c.State())
}

func TestDealKeepsItsProviderFromBecomingAnArchive(t *testing.T) {
	_, ds := foundUpgraded(t, "Ana")
	ana := ds[0]
	eve := ana.join("Eve")
	bread := eve.offer("Bread")
	id := ana.pull(eve).dealAct(deal.KindRequest, requestOf(eve, bread, 100))
	eve.pull(ana).dealAct(deal.KindAccept, deal.AnswerBody{Deal: id})
	archive := []proposal.Effect{{Kind: proposal.EffectArchive, Member: eve.id()}}
	refuse(t, fmt.Sprint(eve.c.TryEffects(archive)[0]), "archive/has-money")

	eve.act(member.KindLeave, nil)
	ana.pull(eve).dealAct(deal.KindSettle, deal.AmountBody{Deal: id, Amount: 99})
	equal(t, "after a partial offer to someone who left", ana.dealByID(id).Status, deal.Disputed)
	ana.dealAct(deal.KindSettle, deal.AmountBody{Deal: id, Amount: 100})
	equal(t, "after paying in full", ana.dealByID(id).Status, deal.Settled)
}

func TestCancellationCannotUndoADeliveryThatItHasNotSeen(t *testing.T) {
	for rules, want := range map[int64]deal.Status{rules3: deal.Cancelled, member.Rules: deal.Delivered} {
		m := newMill(t, rules)
		bread, phone := m.cy.offer("Bread"), m.cy.addDevice("Cy's phone")
		m.settle()
		id := m.do(m.bo, deal.KindRequest, requestOf(m.cy, bread, 300))
		m.do(m.cy, deal.KindAccept, deal.AnswerBody{Deal: id})
		phone.pull(m.cy)
		m.do(m.cy, deal.KindDeliver, deal.DeliverBody{Deal: id, Amount: 300})
		phone.signs(deal.KindCancel, deal.AnswerBody{Deal: id})
		m.ana.pull(phone)
		m.settle()
		if equal(t, "the deal", m.ana.dealByID(id).Status, want); want == deal.Delivered {
			m.do(m.cy, deal.KindCancel, deal.AnswerBody{Deal: id})
		}
	}
}

func TestDeliveryCountsDespiteAWithdrawalThatItHasNotSeen(t *testing.T) {
	for rules, want := range map[int64]deal.Status{rules3: deal.Cancelled, member.Rules: deal.Delivered} {
		m := newMill(t, rules)
		bread := m.cy.offer("Bread")
		m.do(m.cy, deal.KindStock, deal.StockBody{Listing: bread, Count: 5})
		known := m.do(m.bo, deal.KindRequest, requestOf(m.cy, bread, 300))
		m.do(m.bo, deal.KindCancel, deal.AnswerBody{Deal: known})
		m.refused(m.cy, "deal/status", deal.KindDeliver, deal.DeliverBody{Deal: known, Amount: 300})

		id := m.do(m.bo, deal.KindRequest, requestOf(m.cy, bread, 300))
		m.cy.signs(deal.KindAccept, deal.AnswerBody{Deal: id})
		m.cy.signs(deal.KindDeliver, deal.DeliverBody{Deal: id, Amount: 300})
		m.bo.signs(deal.KindCancel, deal.AnswerBody{Deal: id})
		commitAll(m.ana.pull(m.bo))
		m.settle()
		if equal(t, "the deal", m.ana.dealByID(id).Status, want); want != deal.Delivered {
			continue
		}
		stock, _ := m.ana.c.State().Deals.Stocks.Get(bread)
		equal(t, "the stock, and what is reserved", [2]int64{stock.Count, m.ana.dealByID(id).Held()}, [2]int64{4, 0})
		m.do(m.bo, deal.KindReceive, deal.AmountBody{Deal: id, Amount: 300})
		equal(t, "the provider's balance", m.ana.balance(m.cy.id()), 300)
		checkDealReservations(t, m.ana.c.State())
		same(m.ana, m.desk("Ana", "replay", m.ana.held))
	}
}
