package period_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
)

// withShares returns a world with shares at one euro, and their capital account.
func withShares(t *testing.T) (*world, record.ID) {
	w := newWorld(t)
	w.must(w.next().SetCapital(period.CapitalBody{Code: "share", Unit: "euro", Price: 100}))
	c, _ := w.Books.Classes.Get("share")
	return w, c.Capital
}

func (w *world) buy(who record.ID, count int64) error {
	return w.act(who, period.KindShareBuy, period.BuyBody{Code: "share", Count: count, Price: 100})
}

func (w *world) holds(who record.ID, count, returning int64) {
	w.t.Helper()
	h := w.Books.Holding("share", who)
	equal(w.t, "shares held and under notice", [2]int64{h.Count, h.Returning}, [2]int64{count, returning})
}

func TestMembersBuyAndTransferShares(t *testing.T) {
	w, capital := withShares(t)
	w.refused(w.buy(dan, 1), "share/not-member")
	w.refused(w.buy(ana, 51), ledger.Short)
	w.refused(w.buy(ana, -1), "amount/out-of-range")
	w.refused(w.buy(ana, 1<<62), "amount/out-of-range")
	w.refused(w.act(ana, period.KindShareBuy, period.BuyBody{Code: "share", Count: 1, Price: 99}), "share/other-price")
	w.must(w.buy(ana, 10))
	w.balance(capital, 1000)
	w.refused(w.SetCapital(period.CapitalBody{Code: "share", Unit: "euro", Price: 200}), "share/issued")

	give := func(to record.ID, count int64) error {
		return w.act(ana, period.KindShareTransfer, period.TransferBody{Code: "share", Count: count, To: to})
	}
	w.must(w.act(ana, period.KindShareReturn, period.ReturnBody{Code: "share", Count: 4}))
	w.refused(give(bo, 7), "share/too-few")
	w.refused(give(bo, -1), "amount/out-of-range")
	w.refused(give(dan, 1), "share/not-member")
	w.must(give(bo, 6))
	w.holds(ana, 4, 4)
	w.holds(bo, 6, 0)
	for m := range w.Books.MovementsOf(period.HoldingKey{Code: "share", Holder: bo}) {
		equal(t, "previous owner", m.Other, ana)
	}
}

func TestRedemptionWaits(t *testing.T) {
	w, capital := withShares(t)
	w.set(member.ShareNotice, 1)
	w.set(member.ShareOut, 25)
	w.must(w.buy(ana, 10))
	w.must(w.buy(bo, 10))
	w.must(w.act(bo, period.KindShareReturn, period.ReturnBody{Code: "share", Count: 3, Gift: true}))
	w.leave(ana)
	w.close()
	w.holds(bo, 10, 3)
	w.close() // 5 of 20
	w.holds(bo, 7, 0)
	w.holds(ana, 8, 8)
	w.balance(treasury, 300)
	w.balance(ana, -800)
	w.close() // 4 of 15, rounded up
	w.holds(ana, 4, 4)
	w.must(w.next().Adjust(period.AdjustBody{From: capital, To: treasury, Unit: "euro", Amount: 950}))
	w.close() // the capital covers one share
	w.holds(ana, 3, 3)
	w.balance(capital, 50)
}

func TestNoticesAreLimited(t *testing.T) {
	w, _ := withShares(t)
	w.must(w.buy(ana, 20))
	one := period.ReturnBody{Code: "share", Count: 1}
	for range period.MaxNotices {
		w.must(w.act(ana, period.KindShareReturn, one))
	}
	w.refused(w.act(ana, period.KindShareReturn, one), "share/many-notices")
	w.leave(ana)
	w.holds(ana, 20, 20)
}

func TestLeaverDebtIsSettled(t *testing.T) {
	w, _ := withShares(t)
	w.set(member.ShareNotice, 0)
	w.set(member.ShareOut, 100)
	w.must(w.buy(ana, 10))
	w.must(w.send(ana, bo, 700))
	w.must(w.Ledger.Reserve(w.People, euro(ana), 50)) // as for a deal
	writeOff := period.EstateBody{Member: ana, Unit: "euro"}
	w.refused(w.next().Settle(writeOff), "estate/not-gone")
	w.leave(ana)

	w.refused(w.send(bo, ana, 1001), "leaver/more-than-debt")
	w.must(w.send(bo, ana, 400))
	w.balance(ana, -600)
	w.refused(w.next().Settle(writeOff), "estate/unsettled")
	w.Ledger.Release(euro(ana), 50)
	w.refused(w.next().Settle(period.EstateBody{Member: ana, Unit: "euro", PayTo: bo}), "estate/has-debt")
	w.must(w.next().Settle(writeOff))
	w.balance(treasury, -600)
	equal(t, "pending payments", len(w.Ledger.Pending(ana)), 0)
	w.refused(w.next().Settle(writeOff), "estate/settled")
	w.refused(w.send(bo, ana, 1), "member/gone")

	w.close() // the shares first repay what was written off
	w.balance(treasury, 0)
	w.balance(ana, 400)
	w.refused(w.next().Settle(writeOff), "estate/has-credit")
	w.refused(w.next().Settle(period.EstateBody{Member: ana, Unit: "euro", PayTo: idOf("nobody")}), "estate/recipient")
	w.must(w.next().Settle(period.EstateBody{Member: ana, Unit: "euro", PayTo: bo}))
	w.balance(ana, 0)
	w.balance(bo, 0)
}

func TestLeaverDebtNeedsRules2(t *testing.T) {
	w := newWorld(t)
	w.People.Rules = 1
	w.pay(ana, bo, 100)
	w.leave(ana)
	w.refused(w.send(bo, ana, 100), "member/gone")
}

func TestDividendIsPaidOnlyIfFunded(t *testing.T) {
	w, capital := withShares(t)
	b := period.DividendBody{Unit: "euro", Amount: 1000, From: 1, To: 1, Cash: 50, Shares: "share"}
	w.refused(w.next().PayDividend(b), "period/not-closed")
	w.close()
	w.refused(w.next().PayDividend(b), "dividend/no-purchases")
	w.derive("order/charge", ana, roof, 30000) // far beyond her limit
	w.derive("shelf/take", bo, roof, 10000)
	w.close()
	b.To = 2
	w.refused(w.next().PayDividend(b), "dividend/not-audited")
	w.audit()
	w.derive("gift", roof, treasury, 999)
	w.refused(w.next().PayDividend(b), "dividend/short")
	w.derive("gift", roof, treasury, 1)
	w.must(w.next().PayDividend(b))
	w.holds(ana, 3, 0)
	w.holds(bo, 1, 0)
	w.balance(ana, -30000+450)
	w.balance(bo, -10000+150)
	w.balance(capital, 400)
	w.balance(treasury, 0)
}
