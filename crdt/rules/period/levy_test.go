package period_test

import (
	"fmt"
	"testing"

	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/table"
)

func TestTradeLevyIsReservedWithPayment(t *testing.T) {
	w := newWorld(t)
	w.levy(period.LevyBody{Name: "Fee", Kind: ledger.LevyTrade, Rate: 25_000, Fund: roof})
	w.refused(w.send(ana, bo, 4900), ledger.Short) // 50.22 with the levy

	w.must(w.send(ana, bo, 1000))
	equal(t, "reserved", w.Ledger.Account(euro(ana)).Reserved, 1025)
	w.must(w.bank(ana, ledger.KindCancel, ledger.AnswerBody{ID: w.Act}))
	equal(t, "reserved after cancelling", w.Ledger.Account(euro(ana)).Reserved, 0)

	w.must(w.send(ana, bo, 1000))
	id := w.Act
	w.levy(period.LevyBody{Name: "Fee", Kind: ledger.LevyTrade, Rate: 500_000})
	w.must(w.bank(bo, ledger.KindAccept, ledger.AnswerBody{ID: id}))
	w.balance(ana, -1025)
	w.balance(roof, 25)
	equal(t, "reserved after acceptance", w.Ledger.Account(euro(ana)).Reserved, 0)

	for _, step := range [][2]int64{{333, 17}, {333, 9}, {334, 0}} {
		w.must(w.reverse(id, step[0]))
		w.balance(roof, step[1])
	}
	w.balance(ana, 0)
	w.balance(bo, 0)

	w.must(w.bank(bo, ledger.KindRule, ledger.RuleBody{Accepts: []ledger.Accept{{Unit: "euro", Max: 9000}}}))
	w.refused(w.send(ana, bo, 4000), ledger.Short)
	w.pay(ana, treasury, 100) // free of the levy
	w.balance(ana, -100)
}

func TestInvalidLeviesAreRefused(t *testing.T) {
	w := newWorld(t)
	for code, b := range map[string]period.LevyBody{
		"levy/name":         {Name: "two\nlines"},
		"levy/kind":         {Name: "x", Kind: "tithe", Rate: 1},
		"levy/floor":        {Name: "x", Kind: ledger.LevyDebit, Rate: 1, Floor: 1},
		"levy/needs-amount": {Name: "x", Kind: ledger.LevyDues, Rate: 1},
		"levy/needs-rate":   {Name: "x", Kind: ledger.LevyTrade, Rate: 1_000_001},
	} {
		w.refused(b.Check(), code)
	}
	dues := period.LevyBody{Name: "x", Unit: "euro", Kind: ledger.LevyDues, Amount: 1, Fund: ana}
	w.refused(w.SetLevy(dues), "levy/no-fund")
	w.refused(w.SetLevy(period.LevyBody{Name: "x"}), "levy/none")
	dues.Fund = roof
	for i := range ledger.MaxLevies {
		w.levy(period.LevyBody{Name: fmt.Sprint(i), Kind: ledger.LevyDues, Amount: 1})
	}
	w.refused(w.SetLevy(dues), "levy/too-many")
	w.must(w.SetLevy(period.LevyBody{Name: "0"}))
	w.must(w.SetLevy(dues))
}

func TestMaxBalanceRefusesFurtherPayments(t *testing.T) {
	w := newWorld(t)
	earlier := w.pay(bo, ana, 500)
	w.set(member.MaxBalance+"/euro", 10)
	w.refused(w.send(ana, bo, 1501), "ledger/max-balance")
	w.must(w.send(chi, bo, 1))
	late := w.Act
	w.pay(ana, bo, 1500)
	w.refused(w.bank(bo, ledger.KindAccept, ledger.AnswerBody{ID: late}), "ledger/max-balance")
	w.must(w.reverse(earlier, 500))
	w.balance(bo, 1500)
	w.pay(ana, treasury, 2000)
}

func TestCreditLimitGrowsWithTrade(t *testing.T) {
	w := newWorld(t)
	w.set(member.LimitGrowth, 50)
	w.set(member.LimitCap+"/euro", 70)
	w.must(w.reverse(w.pay(ana, bo, 3000), 1000))
	w.pay(bo, chi, 6000)
	w.pay(chi, dan, 100)
	equal(t, "before closing", w.Ledger.Limit(w.People, euro(bo)), 5000)
	w.close()
	equal(t, "grown", w.Ledger.Limit(w.People, euro(bo)), 6000)
	equal(t, "capped", w.Ledger.Limit(w.People, euro(chi)), 7000)
	equal(t, "after a refund", w.Ledger.Limit(w.People, euro(ana)), 5000)
	equal(t, "a guest's", w.Ledger.Limit(w.People, euro(dan)), 0)
	w.close()
	equal(t, "after an idle period", w.Ledger.Limit(w.People, euro(bo)), 5000)
}

func TestRefundInTheNextPeriodReturnsTheTurnoverLevy(t *testing.T) {
	w := newWorld(t)
	w.levy(period.LevyBody{Name: "Tax", Kind: ledger.LevyTurnover, Rate: 20_000})
	id := w.pay(ana, bo, 1000)
	w.close()
	table.Make(w.Books.InstructionTables())
	w.People.Rules = member.Rules
	w.must(w.reverse(id, 900))
	w.close()
	w.balance(bo, 98)
}
