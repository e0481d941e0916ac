package api_test

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"coop/node/customer"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/words"
)

func millList(rye string) wish.SupplierFile {
	return wish.SupplierFile{Supplier: "Mill", File: []byte("code,name,price\nrye,Rye," + rye + " euro\n")}
}

// openRyeOrder opens a public order, and lets the host word its emails.
func (h *shopHost) openRyeOrder() string {
	id := h.do(h.ana, wish.OpenOrder{SupplierFile: millList("1.50"), Title: "Flour"})
	h.decide("storefront:supplier=Mill,address=shop.example.org")
	h.WordUpdatesWith(func(u customer.Update) (l customer.Letter, current bool) {
		h.view(func(v *api.View) { l, current = v.UpdateLetter(u) })
		return l, current
	})
	return id
}

func (h *shopHost) view(read func(*api.View)) {
	h.check(h.ana.Read(h.t.Context(), func(d *desk.Desk) { read(api.ViewOf(d, words.Speaker{Language: words.English})) }))
}

// orderRye stores a request for four bags, and returns the key of its receipt.
func (h *shopHost) orderRye(name string) (key string) {
	key = rand.Text()
	h.view(func(v *api.View) {
		rye, _ := desk.FindProduct(desk.PublicProducts(v.State, v.Now), "Rye", v.Sells)
		sealed, _ := customer.Seal(v.Desk, desk.Request{Items: []desk.SaleItem{{Product: rye.Key, Quantity: 4}},
			Customer: desk.Customer{Name: name, Contact: "z@example.org", Note: "No bag"}, Language: "en", Receipt: key})
		_ = h.Add(sealed)
	})
	return key
}

func (h *shopHost) receipt(key string) (r api.PublicReceipt) {
	h.view(func(v *api.View) { r = v.Receipt(h.Receipts(key)[0]) })
	return r
}

func TestReceiptFollowsTheOrder(t *testing.T) {
	h, ana, _ := newShopHost(t)
	order := h.openRyeOrder()
	key := h.orderRye("Zelda Quill")
	stored, err := os.ReadFile(filepath.Join(h.dir, h.Receipts(key)[0].ID.String()+".json"))
	r := h.receipt(key)
	ana.shows("<nil> false received €6.00 true", err, strings.Contains(string(stored), key), r.Status, r.Total, r.MayCancel)

	// The price rises and the order closes before a seller looks.
	h.do(h.ana, wish.ImportCatalogue{SupplierFile: millList("2.00")})
	h.do(h.ana, wish.CloseOrder{Order: order})
	h.exchange(h.ana)
	ana.shows("order/requests-wait", askBank(ana, api.OrderR, api.OrderQ{ID: order}).Requests.Code)
	waiting := askBank(ana, api.AcceptRequestsR, api.AcceptRequestsQ{}).Requests[0]
	ana.shows("waiting sale/lower-price", waiting.Status, waiting.Notes[0].Code)
	askBank(ana, api.AcceptRequestsR, api.AcceptRequestsQ{IDs: []string{waiting.ID.String()}})
	nodetest.AwaitSame(h.ana, h.bo)
	h.exchange(h.ana)
	r = h.receipt(key)
	ana.shows("confirmed €6.00 false false", r.Status, r.Total, r.Final, r.MayCancel)
	ana.shows("false true", strings.Contains(h.sent[0].Body, coopIBAN), strings.Contains(h.sent[0].Body, key))
	packed := askBank(ana, api.OrderR, api.OrderQ{ID: order, Members: true}).ForPacking().Members[0]
	ana.shows("Zelda Quill · "+r.Reference+" No bag", packed.Who.Name, packed.Note)

	h.do(h.ana, wish.DeliverOrder{Order: order, Arrivals: []wish.ArticleArrival{{Code: "rye", Quantity: "3"}}})
	h.exchange(h.ana, h.ana)
	r = h.receipt(key)
	ana.shows("€4.50 true 3 × Rye 2", r.Total, r.Final, r.Lines[0].Goods, len(h.sent))
	ana.shows("true true", strings.Contains(h.sent[1].Body, coopIBAN), strings.Contains(h.sent[1].Body, "4.50"))
}

func TestCustomerCancelsFromReceipt(t *testing.T) {
	h, ana, _ := newShopHost(t)
	order := h.openRyeOrder()
	early, late := h.orderRye("Yan"), h.orderRye("Zelda")
	h.exchange(h.ana)
	h.check(h.Cancel(h.Receipts(early)[0], ana.Now()))
	h.exchange(h.ana)
	accepted := askBank(ana, api.AcceptRequestsR, api.AcceptRequestsQ{}).Requests
	nodetest.AwaitSame(h.ana, h.bo)
	h.exchange(h.ana)
	ana.shows("1 Zelda cancelled", len(accepted), accepted[0].Customer.Name, h.receipt(early).Status)

	h.check(h.Cancel(h.Receipts(late)[0], ana.Now()))
	h.exchange(h.ana)
	ana.shows("cancelling true", h.receipt(late).Status, ana.hasTask(desk.TaskRequest))
	askBank(ana, api.AcceptRequestsR, api.AcceptRequestsQ{})
	nodetest.AwaitSame(h.ana, h.bo)
	h.exchange(h.ana, h.ana)
	ana.shows("cancelled 0 false", h.receipt(late).Status, askBank(ana, api.OrderR, api.OrderQ{ID: order}).Articles[0].Count,
		ana.hasTask(desk.TaskRequest))
	ana.shows("true", strings.HasPrefix(h.sent[len(h.sent)-1].Body, "Your order is cancelled"))
	h.Expire(ana.Now().AddDate(0, 0, 46))
	ana.shows("0", len(h.Receipts(late)))
}
