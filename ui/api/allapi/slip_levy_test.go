package allapi_test

import (
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/service/payments"
	"coop/ui/api/booksapi"
)

func TestFeeFollowsItsSlip(t *testing.T) {
	k := newBookkeeping(t)
	nodetest.Decide([]string{"levy:Fee,trade,2% euro"}, k.ana.House, k.bo.House)
	const day = "2024-05-14"
	paid := func() string {
		nodetest.AwaitSame(k.ana.House, k.bo.House)
		return askBank(k.ana, booksapi.ReportRoute, booksapi.ReportRequest{Unit: "euro", FirstDay: day, LastDay: day}).Circulation.Turnover
	}
	id := k.do(payments.EnterSlips{Slips: []payments.Slip{{Day: day, From: "Ana", To: "Bo", Amount: "10 euro"}}})
	k.bo.Does(payments.Accept{Payment: id})
	k.wantBilled("paid on that day", paid(), "10.20")
	k.bo.Does(payments.Reverse{Payment: id, Amount: "9"})
	k.wantBilled("after the refund", paid(), "1.02")
}
