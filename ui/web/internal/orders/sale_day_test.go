package orders_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/customer"
	"coop/node/service/banking"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/storefront"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// bakeryWeeks has the food template's bylaws and two baking days a week. Ana is its teller and treasurer, and her node
// stands in for the host. Bo sells, and Chi is a member.
type bakeryWeeks struct {
	*foodWeeks
	chi    *nodetest.House
	emails []customer.Letter
	depots int // further pickup places
}

// loafPrices returns the cents for a small and a large loaf, which rise in the third week.
func loafPrices(week int64) (small, large int64) { return 380 + week/2*20, 650 + week/2*40 }

func euros(cents int64) string { return fmt.Sprintf("%d.%02d", cents/100, cents%100) }

func loafList(week int64) orders.ImportCatalogue {
	small, large := loafPrices(week)
	return orders.ImportCatalogue{SupplierFile: webtest.SupplierFile("supplier,code,name,price,unit\n" +
		"Oven,s,Sourdough," + euros(small) + ",500 g\nOven,l,Sourdough," + euros(large) + ",900 g\n")}
}

func newBakery(t *testing.T) *bakeryWeeks {
	c := &bakeryWeeks{foodWeeks: &foodWeeks{T: t, street: nodetest.NewStreet()}}
	c.ana = nodetest.FoundWith(t, c.street, start.FoundAs{Name: "Crumb", As: "Ana", Units: []string{"euro"}, Template: "food"})
	join := func(name string) *nodetest.House {
		h := nodetest.Join(t, c.street, c.ana.Code(0), name)
		c.street.Meet(c.ana, h)
		h.Await("joined", nodetest.Joined)
		return h
	}
	c.bo, c.chi = join("Bo"), join("Chi")
	c.households = []*nodetest.House{c.ana, c.bo, c.chi}
	c.sync(c.bo, c.chi)
	c.ana.Does(sales.AddOwnGoods{Name: "Oven"})
	c.ana.Does(loafList(0))
	c.ana.Votes(c.ana.Does(banking.ProposeBankAccount{Name: "Bank", IBAN: webtest.BankIBAN}), "yes")
	c.ana.Votes(c.ana.Does(banking.ProposeBankAccount{Name: "Till", Cash: true, Unit: "euro"}), "yes")
	nodetest.Decide([]string{"storefront:supplier=Oven", "members:Bo,Chi", "office:Bo,buyer"}, c.ana)
	c.ana.Does(banking.EnterBankLine{Account: "Bank", Amount: "50", Other: "Chi"})
	c.confirmEntries(c.bo)
	for i, title := range []string{"Early bake", "Late bake"} {
		in := func(days int) string { return c.ana.Now().AddDate(0, 0, 3*i+days).Format("2006-01-02 15:04") }
		c.bo.Does(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: "Oven"}, Title: title, Repeat: true,
			Closes: in(1), Pickup: in(2)})
	}
	c.sync(c.bo, c.chi)
	c.mailbox, _ = customer.OpenMailbox(t.TempDir(), func(l customer.Letter) bool {
		c.emails = append(c.emails, l)
		return true
	}, c.wordUpdate)
	c.mailbox.FindSellersWith(func(seller record.ID) (devices []record.Key) {
		c.view(func(pr *api.Presenter) { devices = sales.SellersDevices(pr.View, seller) })
		return devices
	})
	return c
}

func (c *bakeryWeeks) check(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c *bakeryWeeks) view(read func(*api.Presenter)) {
	c.check(c.ana.Read(c.Context(), func(v *view.View) { read(api.NewPresenter(v, words.Speaker{Language: words.English})) }))
}

// days returns the week's two orders once they are open.
func (c *bakeryWeeks) days() (all []order.Order) {
	c.ana.Await("two baking days", func(v *view.View) bool {
		all = sales.SaleDays(v)
		return len(all) == 2
	})
	c.sync(c.chi)
	return all
}

// order sends the shop's form twice, with the same loaves for both days. It returns the requests, earliest day first.
func (c *bakeryWeeks) order(name string, small, large int64) []customer.Receipt {
	var site ordersapi.PublicSiteResponse
	var key string
	c.view(func(pr *api.Presenter) { site, _ = ordersapi.PublicSiteRoute.Answer(pr, api.Nothing{}) })
	site.Hosted = true
	form := url.Values{"name": {name}, "contact": {"c@example.org"}, "token": {rand.Text()}}
	for _, p := range site.Products {
		form.Set("q-"+p.CartKey, fmt.Sprint(map[string]int64{"500 g": small, "900 g": large}[p.Measure]))
	}
	shop := storefront.Host{
		Receipts: func(*http.Request, string) []ordersapi.PublicReceipt { return nil }, // as if both arrived at once
		Take: func(_ *http.Request, r storefront.Request) error {
			var sealed []customer.Envelope
			c.view(func(pr *api.Presenter) {
				sealed, _ = customer.Seal(pr.View, view.CustomerRequest{Items: r.Items, Receipt: r.Receipt,
					Customer: view.Customer{Name: r.Name, Contact: r.Contact}})
			})
			key = r.Receipt
			return c.mailbox.Add(sealed)
		},
	}.Handler(site, nil)
	for range 2 {
		shop.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest("POST", "/order", strings.NewReader(form.Encode())))
	}
	parts := c.mailbox.Receipts(key)
	if len(parts) != 2+c.depots {
		c.Fatalf("%s has %d requests for two days", name, len(parts))
	}
	slices.SortFunc(parts, func(a, b customer.Receipt) int { return c.receipt(a).Pickup.Compare(c.receipt(b).Pickup) })
	return parts
}

func (c *bakeryWeeks) receipt(part customer.Receipt) (r ordersapi.PublicReceipt) {
	c.view(func(pr *api.Presenter) { r = ordersapi.Receipt(pr, part) })
	return r
}

func (c *bakeryWeeks) sale(part customer.Receipt) sale.Sale {
	x, _ := c.ana.See().State.Sales.BySource(part.ID)
	return x
}

// catchUp does what a seller's running node does by itself.
func (c *bakeryWeeks) catchUp(h *nodetest.House) {
	c.sync(h)
	h.ShareCustomers()
	device := h.DataDir.Device()
	for range 100 {
		changed, err := h.Customers.Exchange(h.See().State, device, h.Now(), func(b []byte) ([]byte, error) {
			return c.mailbox.Answer(device.Public(), b)
		})
		if c.check(err); !changed {
			break
		}
	}
	h.ShareCustomers()
	c.check(h.PassKeys(c.Context()))
	c.sync(h)
}

// A baker uses only the links and buttons of the page in front of them, and counts the clicks.
type baker struct {
	*webtest.User
	t        *testing.T
	at, page string
	clicks   int
	buys     bool // whether the goods come from suppliers
}

func (b *baker) follow(path string) {
	b.t.Helper()
	if !strings.Contains(b.page, `href="`+path+`"`) {
		b.t.Fatalf("no link to %s:\n%s", path, webtest.MainText(b.page))
	}
	b.at, b.page, b.clicks = path, b.Get(path), b.clicks+1
}

func (b *baker) press(do string, ticks url.Values, fields ...string) {
	b.t.Helper()
	form, ok := webtest.FillForm(b.t, b.at, b.page, do, fields...)
	if !ok {
		b.t.Fatalf("no button %q:\n%s", do, webtest.MainText(b.page))
	}
	for name, values := range ticks {
		form.Values[name] = values
	}
	b.page, b.clicks = b.Submit(form), b.clicks+1
	if !b.buys {
		webtest.WantNoText(b.t, b.page, "upplier", "eliver", "Charge", "RF")
	}
}

// acceptAll presses the button below the cards, each of which has its own.
func (b *baker) acceptAll() {
	b.page = b.page[strings.LastIndex(b.page, "View details"):]
	b.press("accept", nil)
}

// standIn appoints Chi while requests wait that only the earlier sellers can read. Bo accepts one, and leaves.
func (c *bakeryWeeks) standIn(first customer.Receipt) {
	c.catchUp(c.bo)
	webtest.OpenAsMember(c, c.bo).Post("/requests/"+first.ID.String(), "do", "accept")
	c.catchUp(c.bo)
	if c.catchUp(c.chi); len(c.chi.Customers.All()) > 0 {
		c.Fatal("a member who does not sell has requests")
	}
	nodetest.Decide([]string{"office:Chi,buyer"}, c.households...)
	c.catchUp(c.chi)
	webtest.WantText(c, webtest.OpenAsMember(c, c.chi).Get("/"), "read yet: 8") // with last week's cancellation
	c.catchUp(c.bo)
}

// TestBakeryBillsThreeWeeks has four customers order two sizes for two days a week. The last one cancels each late day,
// and the early day's count is a loaf short after the others have left. In the second week Bo is on holiday, and in the
// third customers pay in advance. Each bill is compared with a separate calculation.
func TestBakeryBillsThreeWeeks(t *testing.T) {
	tier.Long(t)
	c := newBakery(t)
	names := []string{"Zoë O'Neill", "José Núñez", "José Ortiz", "Ivy Café"}
	balance, income := int64(5000), int64(0)
	for week := range int64(3) {
		seller, days := c.bo, c.days()
		small, large := loafPrices(week)
		if week == 2 {
			c.sync(c.bo)
			c.bo.Does(loafList(week))
			c.bo.Does(sales.EditStorefront{Prepay: new(true)})
			c.sync(c.bo, c.chi)
		}
		c.chi.Does(orders.FillBasket{Order: days[0].ID.String(), Lines: []orders.BasketLine{{Code: "s", Count: "1"}}})
		c.sync(c.chi)
		var parts [][]customer.Receipt
		for i, name := range names {
			parts = append(parts, c.order(name, int64(i), 2))
		}
		if week == 1 {
			c.standIn(parts[3][0])
			seller = c.chi
		}
		c.check(c.mailbox.Cancel(parts[3][1], c.ana.Now()))

		for day, o := range days {
			c.wait(time.Duration(30+42*day) * time.Hour)
			c.ana.Await("the deadline", func(v *view.View) bool {
				now, _ := v.State.Committed.Orders.Orders.Get(o.ID)
				return now.Status == order.Closed
			})
			c.catchUp(seller)
			b := &baker{User: webtest.OpenAsMember(t, seller), t: t}
			b.page = b.Get("/")
			b.follow("/sales/day/" + o.ID.String())
			b.acceptAll()
			webtest.WantText(t, b.page, names[:4-day]...)
			c.catchUp(seller)
			if r := c.receipt(parts[0][day]); r.Lines[0].Goods != "2 × Sourdough (900 g)" ||
				strings.Contains(r.Payment, "in advance") != (week == 2) {
				t.Errorf("week %d: the receipt is %+v", week, r)
			}
			prepaid := week == 2 && day == 0
			if prepaid {
				c.ana.Does(sales.PaySale{Sale: c.sale(parts[3][0]).ID.String(), Account: "Bank"})
				c.confirmEntries(seller)
			}
			b.press("made", nil)
			bills, ticks := []int64{2 * large, small + 2*large, 2*small + 2*large}, url.Values{}
			for _, p := range parts[:3] {
				ticks.Add("sale", c.sale(p[day]).ID.String())
			}
			b.press("cash", ticks)
			cash := 3*small + 6*large
			if day == 0 {
				b.press("made", nil, "q:l", "7")
				c.catchUp(seller)
				told := func(l customer.Letter) bool {
					return l.ID == parts[3][0].ID && strings.Contains(l.Body, "1 × Sourdough (900 g)")
				}
				if !slices.ContainsFunc(c.emails, told) {
					t.Errorf("week %d: the customer was not told of the missing loaf", week)
				}
				bills, balance, income = append(bills, 3*small+large), balance-small, income+small
				last := url.Values{"sale": {c.sale(parts[3][0]).ID.String()}, "member": {webtest.IDOf(c.chi)}}
				if prepaid {
					b.press("hand-over", last)
					webtest.WantText(t, b.page, "€"+euros(large)+" to refund")
					c.ana.Does(sales.PaySale{Sale: last.Get("sale"), Account: "Bank", Refund: true})
				} else {
					b.press("cash", last)
					cash += bills[3]
				}
			}
			b.press("finish", nil)
			webtest.WantText(t, b.page, "The day is finished.", "Cash to count€"+euros(cash), "Sourdough (500 g)")
			if b.clicks != 7-2*day {
				t.Errorf("the day took %d clicks", b.clicks)
			}
			c.confirmEntries(seller, c.ana)
			for i, want := range bills {
				if x := c.sale(parts[i][day]); x.Amount != want || x.Paid != want || x.Status != sale.Completed {
					t.Errorf("week %d, day %d: %s has %+v, want a bill of %d", week, day, names[i], x, want)
				}
				income += want
			}
		}
		s := c.ana.See().State
		holds := func(owner record.ID) int64 {
			return s.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: owner}).Balance
		}
		got := []int64{holds(c.chi.See().Me.ID), holds(s.People.Coop), int64(s.Sales.Sales.Len())}
		if want := []int64{balance, income, 7 * (week + 1)}; !slices.Equal(got, want) {
			t.Fatalf("week %d: Chi's balance, the income and the sales are %v, want %v", week, got, want)
		}
		for _, p := range s.Problems().All() {
			if p.Reason.Code != "order/not-repeating" { // a seller's node and the teller's may both open the next day
				t.Errorf("week %d: %s was rejected: %v", week, p.Kind, p.Reason)
			}
		}
		c.wait(67 * time.Hour)
	}
}

func TestSellerSellsAndRefundsUnorderedBread(t *testing.T) {
	tier.Long(t)
	c := newBakery(t)
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, c.bo), T: t, Covered: map[string]bool{}}
	id := c.days()[0].ID
	day, products := "/sales/day/"+id.String(), sales.PublicProducts(c.bo.See().State, c.bo.Now())
	large := slices.IndexFunc(products, func(p sales.Product) bool { return p.IsFrom(id) && p.Measure == "900 g" })
	b := &baker{User: f.User, t: t, at: day, page: f.Get(day)}
	b.press("close", nil)
	b.press("made", nil, "q:l", "3")
	c.sync(c.bo)
	sold := c.bo.Does(sales.OpenSale{Items: []view.SaleItem{{Product: products[large].CartKey, Quantity: 1}}}).String()
	f.Send(day, "cash", "sale", sold)
	c.sync(c.bo)
	c.confirmEntries(c.ana)
	c.sync(c.bo)
	f.Send("/sales/"+sold, "reprice", "total", "6")
	f.Send("/sales/"+sold, "refund")
	webtest.WantText(t, f.Get(day), "Left over: 2", "Cash to count€6.00")
}

func TestOnlySellersChangeACustomer(t *testing.T) {
	tier.Long(t)
	c := newBakery(t)
	id := c.order("Zoë", 1, 0)[0].ID
	c.catchUp(c.bo)
	c.check(c.chi.Customers.Change(id, func(r *view.CustomerRequest) {
		r.Received, r.Pooled, r.Customer.Name = c.chi.Now(), true, "Someone else"
	}))
	c.catchUp(c.chi)
	c.catchUp(c.bo)
	webtest.WantText(t, webtest.OpenAsMember(t, c.bo).Get("/requests/"+id.String()), "Zoë")
}

func saleDayPages(t *testing.T, ctx context.Context) {
	c := newBakery(t)
	id := c.days()[0].ID.String()
	c.chi.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{{Code: "s", Count: "1"}}})
	c.sync(c.chi)
	first := c.order("José Núñez", 1, 2)[0]
	c.order("Zoë O'Neill", 2, 0)
	c.catchUp(c.bo)
	b := &baker{User: webtest.OpenTab(t, ctx, c.bo).User, t: t, at: "/sales/day/" + id}
	b.page = b.Get(b.at)
	b.acceptAll()
	b.press("close", nil)
	webtest.CheckPages(t, ctx, b.User, map[string]string{"sale-day-make": b.at, "sale-goods": "/sales/goods"})
	b.press("made", nil)
	c.sync(c.bo)
	b.press("cash", nil, "sale", c.sale(first).ID.String())
	webtest.CheckPages(t, ctx, b.User, map[string]string{"sale-day": b.at})
}

func saleDayForms(t *testing.T, covered map[string]bool) {
	c := newBakery(t)
	f := webtest.FormTrial{User: webtest.OpenAsMember(t, c.bo), T: t, Covered: covered}
	day := "/sales/day/" + c.days()[0].ID.String()
	f.Send("/sales/goods", "add", "supplier", "Pastry")
	f.Send("/storefront", "prepay")
	products := sales.PublicProducts(c.bo.See().State, c.bo.Now())
	sold := c.bo.Does(sales.OpenSale{Items: []view.SaleItem{{Product: products[0].Key, Quantity: 1}}}).String()
	f.Send(day, "close")
	f.Send(day, "made")
	f.Send(day, "cash", "sale", sold)
	webtest.WantNoText(t, f.Get(day), "Cash to count€0.00")
	f.Send(day, "undo", "sale", sold)
	webtest.WantText(t, f.Get(day), "Cash to count€0.00", "Not collected yet: 1")
	c.sync(c.bo)
	c.ana.Does(sales.PaySale{Sale: sold, Amount: "1"})
	c.sync(c.bo)
	c.bo.Refuses(sales.HandOver{Sales: []string{sold}, Cash: true, Seen: []string{euros(products[0].Price.N)}}, "sale/due-changed")
	f.Send(day, "finish")
}

func TestCashCountsOnTheDayItMoved(t *testing.T) {
	tier.Long(t)
	c := newBakery(t)
	days, parts := c.days(), c.order("Zoë", 0, 2)
	c.catchUp(c.bo)
	for _, p := range parts {
		webtest.OpenAsMember(t, c.bo).Post("/requests/"+p.ID.String(), "do", "accept")
	}
	c.catchUp(c.bo)
	pay := func(day int, amount string, refund bool) {
		c.ana.Does(sales.PaySale{Sale: c.sale(parts[day]).ID.String(), Account: "Till", Amount: amount, Refund: refund})
	}
	awaitPickup := func(day int) {
		c.wait(time.UnixMilli(c.ana.See().State.Orders.PlanOf(days[day].ID).Pickup).Sub(c.ana.Now()))
	}
	awaitPickup(0)
	pay(0, "5", false)
	pay(0, "2", true) // before the payment is confirmed
	pay(1, "4", false)
	c.confirmEntries(c.bo)
	awaitPickup(1)
	pay(0, "10", false)
	pay(1, "1", true)
	for i, want := range []string{"7.00 13.00", "9.00 3.00"} {
		c.view(func(pr *api.Presenter) {
			d, err := ordersapi.SaleDayRoute.Answer(pr, ordersapi.SaleDayRequest{ID: days[i].ID.String()})
			if got := d.Takings.Till + " " + d.Takings.Cash; err != nil || got != want {
				t.Errorf("day %d: the till and the orders' cash are %s, want %s: %v", i, got, want, err)
			}
		})
	}
}
