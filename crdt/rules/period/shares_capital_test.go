package period_test

import (
	"testing"

	"coop/crdt/rules/fund"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
)

func TestInvestedCapitalCoversClaimsAndDividends(t *testing.T) {
	w, _ := withShares(t)
	w.must(w.buy(ana, 40))
	w.derive("plant", treasury, roof, 3000)
	w.close()
	w.audit()
	claims := fund.Env{People: w.People, Ledger: w.Ledger}
	dividend := period.DividendBody{Unit: "euro", Amount: 1000, From: 1, To: 1, Cash: 100}
	w.People.Rules = 4
	equal(t, "for claims under rules 4", claims.Spendable(euro(treasury)), 7000)
	w.refused(w.CheckPayable(dividend), "dividend/short")
	w.People.Rules = member.Rules
	equal(t, "for claims", claims.Spendable(euro(treasury)), 11000)
	w.must(w.CheckPayable(dividend))
	dividend.Amount++
	w.refused(w.CheckPayable(dividend), "dividend/short")
}
