package allapi_test

import (
	"slices"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/banking"
	"coop/node/service/payments"
	"coop/node/service/years"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

func TestBillCountsOnItsDayInItsCategory(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	day := k.ana.Now().AddDate(-1, 0, 0).Format("2006") + "-12-20"
	send := payments.SendBill{Note: "Heating", Day: day, Category: "services",
		Lines: []payments.BillLine{{Who: "Bo", Amount: "20 euro"}}}
	k.ana.Refuses(send, "bill/category")
	send.To = "treasury"
	k.do(banking.EnterBankLine{Account: "Current", Amount: "50", Other: "Bo"})
	bill := askBank(k.ana, booksapi.BillRoute, api.IDRequest{ID: k.do(send)})
	k.wantBilled("the bill", bill.Day+" "+bill.Category.Code, day+" services")
	income := func() (all []string) {
		nodetest.AwaitSame(k.ana.House, k.bo.House)
		for _, f := range askBank(k.ana, booksapi.YearReportRoute, booksapi.YearReportRequest{Year: day[:4]}).Income.Lines {
			all = append(all, f.Key+" "+f.Amount)
		}
		return all
	}
	k.wantBilled("before it is paid", income(), "[]")
	paid := k.bo.Does(payments.Accept{Payment: bill.Lines[0].Request.String()})
	k.wantBilled("paid in the next year", income(), "[income/category/services 20.00]")
	k.do(payments.Reverse{Payment: paid.String(), Amount: "5"})
	k.wantBilled("after a refund", income(), "[income/category/services 15.00]")
}

func TestBillPassesToTheNextTreasurer(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	k := newBookkeeping(t)
	today := nodetest.Ask(k.ana.House, (*view.View).Today).String()
	id := k.do(payments.SendBill{Note: "Seeder", To: "treasury", Day: today, Lines: []payments.BillLine{{Who: "Bo", Amount: "20 euro"}}})
	gaps := nodetest.Ask(k.ana.House, func(v *view.View) []years.Gap { return years.YearGaps(v, v.State.YearEnv().Of(v.Today())) })
	i := slices.IndexFunc(gaps, func(g years.Gap) bool { return g.What.Code == "gap/bill" })
	k.wantBilled("whether an auditor may overlook it", gaps[i].Advisory(), "false")

	nodetest.Decide([]string{"office:Bo,treasurer", "office:Ana,-treasurer"}, k.ana.House, k.bo.House)
	k.ana.Refuses(payments.CancelBill{Bill: id}, "bill/not-canceller")
	k.bo.Does(payments.CancelBill{Bill: id})
	k.wantBilled("the request", askBank(k.bo, booksapi.BillRoute, api.IDRequest{ID: id}).Lines[0].Status, "cancelled")
}

func TestLeaversPartOfABillStaysInView(t *testing.T) {
	k := newBookkeeping(t)
	id := k.do(payments.SendBill{Note: "Boxes", To: "treasury", Day: "2024-04-14", Category: "sales",
		Lines: []payments.BillLine{{Who: "Bo", Amount: "32 euro"}}})
	k.boLeaves()
	listed := func(v *view.View) bool {
		y, _ := years.FindYear(v, "2024")
		return slices.ContainsFunc(years.YearGaps(v, y), func(g years.Gap) bool { return g.What.Code == "gap/leavers-bill" })
	}
	k.wantBilled("listed", nodetest.Ask(k.ana.House, listed), "true")
	request := askBank(k.ana, booksapi.BillRoute, api.IDRequest{ID: id}).Lines[0].Request.String()
	nodetest.Decide([]string{"adjust:Bo,treasury,32 euro,Boxes," + request + ",day=2024-04-14"}, k.ana.House)
	k.wantBilled("still listed", nodetest.Ask(k.ana.House, listed), "false")
	k.wantBilled("paid", askBank(k.ana, booksapi.BillRoute, api.IDRequest{ID: id}).Paid, "32.00")
	booking, _ := k.ana.See().State.Bank.Bookings.Get(*askBank(k.ana, booksapi.PaymentRoute, api.IDRequest{ID: request}).Decided)
	k.wantBilled("its category", booking.Split[0].Category, "sales")
}
