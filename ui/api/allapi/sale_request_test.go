package allapi_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/customer"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
)

// shopHost is the mailbox of a storefront in which Ana and Bo are both buyers. Only Ana is a teller.
type shopHost struct {
	*customer.Mailbox
	sellers
	t    *testing.T
	dir  string
	sent []customer.Letter

	isBehind bool // whether the host's records lack the sellers' changes
}

func newShopHost(t *testing.T) (h *shopHost, ana, bo banker) {
	t.Parallel()
	h = &shopHost{t: t, dir: t.TempDir()}
	h.sellers, ana, bo = newSellers(t)
	h.decide("office:Ana,buyer")
	h.decide("office:Bo,buyer")
	h.restart()
	return h, ana, bo
}

func (h *shopHost) check(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
}

func (h *shopHost) restart() {
	var err error
	h.Mailbox, err = customer.OpenMailbox(h.dir, func(l customer.Letter) bool {
		h.sent = append(h.sent, l)
		return strings.Contains(l.To, "@")
	}, h.wordUpdate)
	h.check(err)
}

func (h *shopHost) wordUpdate(u customer.Update) (l customer.Letter, current bool) {
	if h.isBehind {
		return l, false
	}
	h.view(func(pr *api.Presenter) { l, current = ordersapi.UpdateLetter(pr, u) })
	return l, current
}

// seal returns an order for some bottles of oil.
func (h *shopHost) seal(bottles int64, contact string) []customer.Envelope {
	return nodetest.Ask(h.ana, func(v *view.View) []customer.Envelope {
		sealed, _ := customer.Seal(v, view.CustomerRequest{
			Items:    []view.SaleItem{{Product: sales.PublicProducts(v.State, v.Now)[0].Key, Quantity: bottles}},
			Customer: view.Customer{Name: "Zelda Quill", Contact: contact}, Language: "de",
		})
		return sealed
	})
}

// order stores a request, and lets both buyers fetch it.
func (h *shopHost) order(bottles int64, contact string) api.IDRequest {
	sealed := h.seal(bottles, contact)
	h.check(h.Add(sealed))
	h.restart()
	h.exchange(h.ana, h.bo)
	return api.IDRequest{ID: sealed[0].ID.String()}
}

func (h *shopHost) exchange(with ...*nodetest.House) {
	for _, n := range with {
		device := n.DataDir.Device()
		_, err := n.Customers.Exchange(n.See().State, device, n.Now(), func(b []byte) ([]byte, error) {
			return h.Answer(device.Public(), b)
		})
		h.check(err)
	}
}

func TestRequestIsAccepted(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	id := h.order(2, "zelda@example.org")
	stored, err := os.ReadFile(filepath.Join(h.dir, id.ID+".json"))
	r := askBank(ana, ordersapi.RequestsRoute, api.Nothing{}).Requests[0]
	ana.shows("<nil> false Zelda Quill Oil 8.00 true", err, strings.Contains(string(stored), "Quill"),
		r.Customer.Name, r.Lines[0].Title, r.Total, bo.hasTask(sales.TaskRequest))

	sold := askBank(ana, ordersapi.AcceptRequestRoute, ordersapi.AcceptRequestRequest{ID: id.ID}).Sale.String()
	nodetest.AwaitSame(h.ana, h.bo)
	h.exchange(h.ana, h.bo, h.ana)
	ana.shows("emailed 1 false", askBank(ana, ordersapi.RequestRoute, id).Reply, len(h.sent), bo.hasTask(sales.TaskRequest))
	for _, want := range []string{"ist bestätigt", "2 × Oil", "8,00", coopIBAN, ana.sale(sold).Reference} {
		if !strings.Contains(h.sent[0].Body, want) {
			t.Errorf("%q is missing from\n%s", want, h.sent[0].Body)
		}
	}
	_, err = api.Call(t.Context(), bo.client, ordersapi.DeclineRequestRoute, id)
	askBank(bo, ordersapi.ForgetCustomerRoute, id)
	bo.shows("this request has been accepted []", err, bo.FilesWith([]byte("Quill")))

	h.do(h.ana, sales.CloseSale{Sale: sold})
	ana.Reopen()
	for i, days := range []int{89, 91} {
		h.check(ana.Customers.Expire(ana.See().State, ana.Now().AddDate(0, 0, days)))
		ana.shows(fmt.Sprint(1-i), len(ana.FilesWith([]byte("Quill"))))
	}
}

func TestRequestLosesARace(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, bo := newShopHost(t)
	id := h.order(6, "zelda@example.org")
	ana.street.Part(h.bo)
	askBank(bo, ordersapi.AcceptRequestRoute, ordersapi.AcceptRequestRequest{ID: id.ID})
	ana.Does(orders.TakeFromShelf{Items: []orders.TakenItem{{Code: "Oil", Quantity: "1"}}})
	h.exchange(h.bo)
	ana.street.Meet(h.ana, h.bo)
	nodetest.AwaitSame(h.ana, h.bo)
	h.exchange(h.bo)
	r := askBank(bo, ordersapi.RequestRoute, id)
	bo.shows("0 waiting true true", len(h.sent), r.Status, r.Problem != nil, bo.hasTask(sales.TaskRequest))

	askBank(bo, ordersapi.DeclineRequestRoute, id)
	h.exchange(h.bo, h.ana)
	ana.shows("true []", len(h.sent) == 1 && strings.HasPrefix(h.sent[0].Body, "Leider"), ana.FilesWith([]byte("Quill")))
}

func TestRequestIsAnsweredByHand(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	id := h.order(1, "zelda@example.org")
	sold := askBank(ana, ordersapi.AcceptRequestRoute, ordersapi.AcceptRequestRequest{ID: id.ID, Amount: "40"}).Sale.String()
	h.do(h.ana, sales.RepriceSale{Sale: sold, Amount: "4"})
	h.isBehind = true
	h.exchange(h.ana)
	h.isBehind = false
	r := askBank(ana, ordersapi.RequestRoute, id)
	ana.shows("0 yours true true", len(h.sent), r.Reply, strings.Contains(r.Message, "4,00"), ana.hasTask(sales.TaskRequest))

	id = h.order(1, "zelda@example.org") // declined by mistake
	askBank(ana, ordersapi.DeclineRequestRoute, id)
	h.exchange(h.ana)
	r = askBank(ana, ordersapi.AcceptRequestRoute, ordersapi.AcceptRequestRequest{ID: id.ID})
	ana.shows("accepted yours", r.Status, r.Reply)

	id = h.order(1, "030 123456")
	askBank(ana, ordersapi.DeclineRequestRoute, id)
	h.exchange(h.ana)
	ana.shows("yours", askBank(ana, ordersapi.RequestRoute, id).Reply)
}

func TestMailboxIsBoundedAndExpires(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	h, ana, _ := newShopHost(t)
	own := []record.Key{ana.See().Device}
	letter := fmt.Appendf(nil, `{"letter": {"id": %q, "to": "a@example.org"}}`, h.order(1, "zelda@example.org").ID)
	for i, from := range []record.Key{{1}, own[0], own[0]} {
		_, err := h.Answer(from, letter)
		ana.shows(fmt.Sprint(nil, " ", min(i, 1)), err, len(h.sent))
	}

	spam := h.order(1, "spam@example.org")
	askBank(ana, ordersapi.ForgetCustomerRoute, spam)
	h.exchange(h.ana, h.ana)
	ana.shows("1 0 false", len(h.sent), len(h.Waiting(own)), ana.hasTask(sales.TaskRequest))

	h.check(h.Add(h.seal(1, "zelda@example.org")))
	ana.shows("true 1", h.Add(slices.Repeat(h.seal(1, "zelda@example.org"), 200)) != nil, len(h.Waiting(own)))
	h.Expire(ana.Now().AddDate(0, 0, 15))
	left, _ := os.ReadDir(h.dir)
	ana.shows("0", len(left))
}
