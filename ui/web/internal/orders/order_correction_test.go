package orders_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"coop/crdt/rules/ledger"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/orders"
	"coop/ui/web/internal/webtest"
)

func correctionPages(t *testing.T, ctx context.Context) {
	_, house, others := nodetest.Willow(t, true, "Bo", "Chi")
	ana := webtest.OpenTab(t, ctx, house).User
	id := webtest.OpenMillOrder(webtest.MillList, house, others[0])
	at := "/orders/" + id
	fillMillBaskets(id, house, others[0])
	webtest.CheckPages(t, ctx, ana, map[string]string{"order-amend": at + "/articles?article=cheese"})
	house.Does(orders.CloseOrder{Order: id})
	webtest.CheckPages(t, ctx, ana, map[string]string{
		"order-cases": at + "/cases", "order-enter": at + "/baskets?who=" + house.Whom("Bo"),
	})
	house.Does(orders.DeliverOrder{Order: id})
	webtest.CheckPages(t, ctx, ana, map[string]string{"order-hand-out": at + "/hand-out?article=flour"})
	house.Does(orders.SettleOrder{Order: id})
	house.Does(orders.AdjustOrder{Order: id, Reason: "Crates",
		Charges: []orders.MemberAmount{{Who: "Ana", Amount: "9"}, {Who: "Bo", Amount: "9"}}})
	webtest.CheckPages(t, ctx, ana, map[string]string{"order-adjust": at + "/adjust", "order-owed": "/owed"})
}

// oldestDebt returns the ID of a member's oldest unpaid debt.
func oldestDebt(h *nodetest.House) string {
	v := h.See()
	for debt := range v.State.Orders.UnpaidDebts(v.Me.ID) {
		return debt.ID.String()
	}
	return ""
}

func correctionForms(t *testing.T, covered map[string]bool) {
	_, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	f, bo := webtest.FormTrial{User: webtest.OpenAsMember(t, ana), T: t, Covered: covered}, ana.Whom("Bo")
	id := webtest.OpenMillOrder(webtest.MillList, ana, others[0])
	at := "/orders/" + id
	fillMillBaskets(id, ana, others[0])
	f.Send(at+"/articles", "add", "name", "Rye", "net", "2")
	f.Send(at+"/articles?article=flour", "correct", "net", "1.55")
	f.Send(at+"/articles?article=rye", "withdraw")
	ana.Does(orders.CloseOrder{Order: id})
	f.Send(at+"/cases", "cases", "c:flour", "2", "article", "juice", "cases", "3")
	f.Send(at+"/baskets?who="+bo, "enter", "n:flour", "6")
	ana.Does(orders.DeliverOrder{Order: id})
	f.Send(at+"/articles", "instead", "other", "juice", "count", "1")
	f.Send(at+"/hand-out?article=juice", "hand-out", "g:"+bo, "3", "who", ana.Whom("Chi"), "count", "1")
	ana.Does(orders.SettleOrder{Order: id})
	f.Send(at+"/adjust", "sign", "reason", "Crates", "x:"+ana.Whom("Ana"), "9")
	f.Send("/owed", "dispute", "debt", oldestDebt(ana))
	f.Send("/owed", "accept", "debt", oldestDebt(ana))
	f.Send("/owed", "renew", "reason", "It was weighed twice")
	f.Send("/owed", "waive")
}

// TestCorrectionsAddUpAtEveryStage corrects one order through the pages, and compares the balances with sums made by hand.
func TestCorrectionsAddUpAtEveryStage(t *testing.T) {
	tier.Long(t)
	_, house, others := nodetest.Willow(t, true, "Bo", "Chi")
	all := append([]*nodetest.House{house}, others...)
	ana, bo, chi := webtest.OpenAsMember(t, house), webtest.OpenAsMember(t, others[0]), webtest.OpenAsMember(t, others[1])
	id := webtest.OpenMillOrder(webtest.MillList, all...)
	at, boID, chiID := "/orders/"+id, house.Whom("Bo"), house.Whom("Chi")
	send := func(by *webtest.User, page, do string, fields ...string) string {
		t.Helper()
		form, ok := webtest.FillForm(t, page, by.Get(page), do, fields...)
		if !ok {
			t.Fatalf("%s has no form %q:\n%s", page, do, webtest.MainText(by.Get(page)))
		}
		defer nodetest.AwaitSame(all...)
		return by.Submit(form)
	}
	fillMillBaskets(id, house, others[0]) // Ana: 3+1 flour, 0.3 kg cheese. Bo: 5 flour, 2 juice, 0.5 kg cheese.
	bo.PostExpecting(at+"/articles?article=juice", http.StatusConflict, "do", "withdraw")

	webtest.CheckMarked(t, "add", send(ana, at+"/articles", "add", "name", "Rye", "net", "2", "code", "FLOUR"), "code")
	send(ana, at+"/articles?article=flour", "correct", "net", "1.60")
	send(ana, at+"/articles?article=juice", "withdraw")
	webtest.WantText(t, bo.Get("/news"), `corrected "Wheat flour"`, `withdrew "Apple juice"`)

	house.Does(orders.CloseOrder{Order: id})
	send(ana, at+"/cases", "cases", "c:flour", "2")
	webtest.WantText(t, ana.Get(at+"/cases"), "For the shelf: 3")
	webtest.WantText(t, send(ana, at+"/baskets?who="+chiID, "enter", "article-0", "Wheat flour", "count-0", "2"),
		"has not agreed to pay anything")
	webtest.WantText(t, chi.Get("/news"), "changed your basket")

	// Ana 4, Bo 5 and Chi 2 bags leave one. Bo takes it and one of Ana's, and rye came for him too.
	house.Does(orders.DeliverOrder{Order: id})
	webtest.CheckMarked(t, "hand-out", send(ana, at+"/hand-out?article=flour", "hand-out", "g:"+boID, "7"), "g:"+boID)
	send(ana, at+"/hand-out?article=flour", "hand-out", "g:"+boID, "7", "g:"+house.Whom("Ana"), "3")
	send(ana, at+"/articles", "add", "name", "Rye <b>", "code", "rye", "net", "2", "arrived", "2")
	send(ana, at+"/hand-out?article=rye", "hand-out", "who", boID, "count", "1")
	house.Refuses(orders.DeliverOrder{Order: id}, "order/handed-out")

	// Bo signed (7.50 + 7.00) × 1.2 = 17.40, and got 11.20 + 7.00 + 2.00.
	review := ana.Get(at + "/review")
	webtest.WantText(t, review, "Costs €20.20, of which €17.40 is charged now", "€2.80", "€3.20", "Rye <b>: 1")
	if strings.Contains(review, "Rye <b>") {
		t.Error("an article's name is not escaped")
	}
	webtest.WantText(t, send(ana, at+"/review", "settle"), "Put the leftovers on the shelf")

	webtest.WantText(t, chi.Get("/"), "asked to pay €3.20 more")
	send(chi, "/owed", "accept")
	send(bo, "/owed", "dispute", "note", "I never wanted rye")
	webtest.WantText(t, ana.Get("/"), "Bo disputes €2.80")
	webtest.WantText(t, ana.Get("/owed"), "I never wanted rye")
	send(ana, "/owed", "renew", "amount", "0.80", "reason", "Without the rye")
	if news := webtest.MainText(bo.Get("/news")); !strings.Contains(news, "accept €0.80") || strings.Contains(news, "waived") {
		t.Errorf("after being asked again, Bo reads:\n%s", news)
	}
	send(bo, "/owed", "accept")

	// Everyone gets 0.10 back for each bag, the buyer too. The same review cannot be signed twice.
	filled := send(ana, at+"/adjust", "fill", "article", "flour", "each", "0.10")
	form, ok := webtest.FillForm(t, at+"/adjust", filled, "look", "reason", "Cheaper flour")
	if !ok {
		t.Fatalf("the amounts are not filled in:\n%s", webtest.MainText(filled))
	}
	first, second := ana.Submit(form), ana.Submit(form)
	webtest.WantText(t, first, "Ana gets €0.30 back", "Bo gets €0.70 back", "Chi gets €0.20 back")
	form, _ = webtest.FillForm(t, at+"/adjust", first, "sign")
	webtest.WantText(t, ana.Submit(form), "The amounts are recorded", "Cheaper flour")
	form, _ = webtest.FillForm(t, at+"/adjust", second, "sign")
	ana.Submit(form)
	nodetest.AwaitSame(all...)
	webtest.WantText(t, bo.Get("/news"), "refunded you €0.70")

	for h, want := range map[*nodetest.House]int64{
		house: -480 - 420 + 30, others[0]: -1740 - 80 + 70, others[1]: -320 + 20,
	} {
		v := h.See()
		a, _ := v.State.Ledger.Accounts.Get(ledger.AccountKey{Unit: "euro", Owner: v.Me.ID})
		if a.Balance != want || a.Reserved != 0 {
			t.Errorf("%s is left with %+v, want a balance of %d", h.Name, a, want)
		}
	}
}
