package allapi_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/node/service/banking"
	"coop/ui/api/booksapi"
)

func TestEachPaymentForASaleCountsOnce(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	t.Parallel()
	c, ana, bo := newSellers(t)
	var refs []string
	for range 4 {
		refs = append(refs, ana.sale(c.do(c.ana, sellOne("oil"))).Reference)
	}
	typed := banking.EnterBankLine{Amount: "4", Other: refs[0], Day: "2020-01-02"}
	c.do(c.ana, typed)
	bo.confirmAll(ana)
	rows := "2020-01-06,4.00,,Zelda,,MobilePay\n2020-01-07,8.00,,Yan,," + refs[1] + " " + refs[2] +
		"\n2020-01-08,4.00,,Xi,," + refs[3][:12] + "\n"
	ana.importStatement(bo, rows, "known treasury, new treasury, new treasury")
	bo.confirmAll(ana)
	for _, ref := range refs {
		ana.shows("paid", ana.sale(ref).Payment)
	}
	c.do(c.ana, typed)
	wantSaid(t, askBank(ana, booksapi.BankEntriesRoute, booksapi.BankEntriesRequest{}).Waiting[0].Warning, "doubt/sale-paid")
}
