package orders_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/banking"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

const badWeekList = `supplier,code,name,category,price,unit,case
Mill Farm,cheese,Farm cheese,Dairy,20.00,kg,
Mill Farm,flour,Wheat flour,Baking,1.50,500 g,6
Mill Farm,floury,Floury potatoes,Vegetables,2.00,bag,
Mill Farm,waxy,Waxy potatoes,Vegetables,3.00,bag,
`

// TestBalancesAddUpAfterABadWeek plays a week in which everything goes wrong, and compares the balances with sums made by
// hand. Ana is the buyer and the only teller.
func TestBalancesAddUpAfterABadWeek(t *testing.T) {
	tier.Long(t)
	ctx := webtest.Chromium(t)
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi", "Dee")
	bo, chi, dee := others[0], others[1], others[2]
	ana.Does(banking.ProposeBankAccount{Name: "Current", IBAN: webtest.BankIBAN})
	account := webtest.PassOpen("Current", ana, bo, chi)
	laptop := nodetest.Join(t, street, bo.DeviceCode(0), "laptop")
	all := []*nodetest.House{ana, bo, laptop, chi, dee}
	ana.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile(badWeekList)})
	street.Meet(all...)
	nodetest.AwaitSame(all...)
	proposals := ana.See().State.Proposals.Proposals.Len()
	webtest.Run(t, ctx, chromedp.EmulateViewport(375, 740))

	var tab webtest.Tab
	steps := 0
	send := func(page, do string, fields ...string) {
		t.Helper()
		if page != "" {
			tab.Open(page)
		}
		for i := 0; i < len(fields); i += 2 {
			webtest.Run(t, ctx, chromedp.Evaluate[chromedp.Void](
				fmt.Sprintf(`document.getElementsByName(%q)[0].value = %q`, fields[i], fields[i+1])))
		}
		tab.Press(`//main//button[@name="do"][@value="` + do + `"]`)
		if steps++; *webtest.ShotsFolder != "" {
			webtest.SaveScreenshot(t, ctx, fmt.Sprintf("bad-week-%02d-%s", steps, do), chromedp.FullScreenshot(100))
		}
	}
	in := func(d time.Duration) string { return ana.Now().Add(d).Format("2006-01-02T15:04") }

	// The deadline is a month late, and is corrected.
	tab = webtest.OpenTab(t, ctx, ana)
	send("/orders/new?supplier=Mill+Farm", "open", "title", "Week 1", "closes", in(31*24*time.Hour))
	o := webtest.LatestOrder(ana)
	at := "/orders/" + o.ID.String()
	send(at+"/edit", "edit", "closes", in(2*time.Hour))
	nodetest.AwaitSame(all...)

	// With the teller off, Bo orders for 40 euro from two devices that do not see each other.
	ana.Close()
	street.Part(laptop)
	tab = webtest.OpenTab(t, ctx, bo)
	send(at, "save", "n:cheese", "1.5")
	tab = webtest.OpenTab(t, ctx, laptop)
	send(at, "save", "n:floury", "5")
	tab = webtest.OpenTab(t, ctx, chi)
	send(at, "save", "n:flour", "4", "n:waxy", "2")
	street.Meet(all[1:]...)
	for _, h := range all[1:] {
		h.Await("all three saves", func(v *view.View) bool { return len(v.State.Orders.Demand(o).Sold()) == 4 })
	}
	tab = webtest.OpenTab(t, ctx, bo)
	tab.Open(at)
	tab.WantText("€40.00", "€48.00")

	for _, h := range all[1:] {
		street.Part(h)
	}
	for _, h := range all {
		h.Sleep(3 * time.Hour)
	}
	ana.Reopen()
	street.Meet(all...)
	ana.Await("the order is closed with both baskets", func(v *view.View) bool {
		now, _ := v.State.Orders.Orders.Get(o.ID)
		return now.Status == order.Closed && now.Baskets == 2
	})

	// Dee's bag is added late, and five bags are rounded up to a case.
	tab = webtest.OpenTab(t, ctx, ana)
	send(at+"/baskets?who="+ana.Whom("Dee"), "enter", "article-0", "flour", "count-0", "1")
	send(at+"/cases", "cases", "c:flour", "1")

	// Flour costs more, the cheese is 17% heavier, and Bo and Chi swap a bag of potatoes.
	send(at+"/delivery", "deliver", "p:flour", "1.60")
	send(at+"/delivery?article=cheese", "weigh", "w:"+ana.Whom("Bo"), "1.755")
	send(at+"/hand-out?article=waxy", "hand-out", "g:"+ana.Whom("Chi"), "1", "who", ana.Whom("Bo"), "count", "1")
	send(at+"/hand-out?article=floury", "hand-out", "g:"+ana.Whom("Bo"), "4", "who", ana.Whom("Chi"), "count", "1")
	send(at+"/review", "settle")

	// The goods cost 35.10 + 9.60 + 10.00 + 6.00 = 60.70.
	send(at+"/invoice", "look", "total", "71.70", "number", "R-1", "delivery", "5", "deposits", "6")
	send("", "sign")
	nodetest.AwaitSame(all...)
	tab = webtest.OpenTab(t, ctx, dee)
	tab.Open(at)
	tab.Press(`//*[@id="order-receipt"]//a[@href="/owed"]`)
	send("", "accept")

	// Ana pays the invoice, and Chi confirms the bank's entry.
	tab = webtest.OpenTab(t, ctx, ana)
	send(account, "enter", "direction", "out", "amount", "71.70", "other", "Mill Farm")
	nodetest.AwaitSame(all...)
	tab = webtest.OpenTab(t, ctx, chi)
	tab.Open(account)
	webtest.Run(t, ctx, chromedp.Evaluate[chromedp.Void](
		`document.querySelectorAll('main table [type=checkbox]').forEach(box => box.checked = true)`))
	send("", "confirm")
	nodetest.AwaitSame(all...)

	state := ana.See().State
	for owner, want := range map[record.ID]int64{
		bo.See().Me.ID: -(3510 + 800 + 300), chi.See().Me.ID: -(640 + 300 + 200), dee.See().Me.ID: -160,
		ana.See().Me.ID: 0, o.Supplier: 0, o.Fund: 4610 + 1140 + 160 - 7170,
	} {
		if a := state.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: owner}); a.Balance != want || a.Reserved != 0 {
			t.Errorf("%s is left with %+v, want a balance of %d", owner.Short(), a, want)
		}
	}
	if now := state.Proposals.Proposals.Len(); now != proposals {
		t.Errorf("the week took %d proposals", now-proposals)
	}
}
