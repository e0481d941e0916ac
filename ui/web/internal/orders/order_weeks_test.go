package orders_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/customer"
	"coop/node/service/accounts"
	"coop/node/service/banking"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// A weeklyGood is what everyone orders each week. Its net price in cents changes by rise from week to week.
type weeklyGood struct {
	supplier, code, unit string
	net, rise, perCase   int64
	quantity, per        int64
}

var weeklyGoods = []weeklyGood{
	{"Farm", "carrots", "kg", 220, -35, 5, 1500, 1000}, {"Farm", "cheese", "kg", 1890, 110, 0, 500, 1000},
	{"Mill", "flour", "1 kg", 165, 12, 6, 2, 1}, {"Mill", "oil", "750 ml", 745, -20, 12, 2, 1},
}

// price adds 7% tax and then 5% markup, and rounds each time.
func (g weeklyGood) price(week int64) int64 { return (((g.net+week*g.rise)*107+50)/100*105 + 50) / 100 }

func (g weeklyGood) cost(price int64) int64 { return (g.quantity*price + g.per/2) / g.per }

func weeklyList(supplier string, week int64) orders.SupplierFile {
	list := "supplier,code,name,price,unit,case,tax\n"
	for _, g := range weeklyGoods {
		if net := g.net + week*g.rise; g.supplier == supplier {
			list += fmt.Sprintf("%s,%s,%[2]s,%d.%02d,%s,%s,7\n", supplier, g.code, net/100, net%100, g.unit,
				strings.TrimPrefix(fmt.Sprint(g.perCase), "0"))
		}
	}
	return webtest.SupplierFile(list)
}

// foodWeeks is a food co-op with the template's bylaws. Ana is its teller and treasurer, and Bo its buyer.
type foodWeeks struct {
	*testing.T
	street     *nodetest.Street
	ana, bo    *nodetest.House
	households []*nodetest.House // Ana and Bo are the first
	bakes      []order.Order     // the bakery's two days, as awaitOrders last found them
	mailbox    *customer.Mailbox
}

func newFoodWeeks(t *testing.T) *foodWeeks {
	c := &foodWeeks{T: t, street: nodetest.NewStreet()}
	c.ana = nodetest.FoundWith(t, c.street, start.FoundAs{Name: "Linden", As: "Ana", Units: []string{"euro"}, Template: "food"})
	c.households = []*nodetest.House{c.ana}
	var names []string
	for i := range 39 {
		names = append(names, fmt.Sprintf("Household %c%c", 'A'+i/10, 'a'+i%10))
		h := nodetest.Join(t, c.street, c.ana.Code(0), names[i])
		c.street.Meet(c.ana, h)
		h.Await("joined", nodetest.Joined)
		c.households = append(c.households, h)
	}
	c.bo = c.households[1]
	c.sync(c.households...)
	c.ana.Does(orders.ImportCatalogue{SupplierFile: weeklyList("Farm", 0)})
	c.ana.Does(orders.ImportCatalogue{SupplierFile: weeklyList("Mill", 0)})
	c.ana.Votes(c.ana.Does(banking.ProposeBankAccount{Name: "Bank", IBAN: webtest.BankIBAN}), "yes")
	c.ana.Votes(c.ana.Does(banking.ProposeBankAccount{Name: "Till", Cash: true, Unit: "euro"}), "yes")
	c.ana.Votes(c.ana.Does(decide.OpenProposal{Title: "Start", Effects: []string{
		"storefront:supplier=Farm,supplier=Mill", "members:" + strings.Join(names, ","), "office:" + names[0] + ",buyer",
	}}), "yes")
	for _, name := range append(names, "Ana") {
		c.ana.Does(banking.EnterBankLine{Account: "Bank", Amount: "150", Other: name})
	}
	c.confirmEntries(c.households[2:4]...)
	c.mailbox, _ = customer.OpenMailbox(t.TempDir(), func(customer.Letter) bool { return true }, c.wordUpdate)
	return c
}

// wordUpdate lets Ana's node stand in for the host.
func (c *foodWeeks) wordUpdate(u customer.Update) (l customer.Letter, current bool) {
	_ = c.ana.Read(c.Context(), func(v *view.View) { // it is not current if the node has stopped
		l, current = ordersapi.UpdateLetter(api.NewPresenter(v, words.Speaker{Language: words.English}), u)
	})
	return l, current
}

// sync connects some computers to the teller's, until they all have its records.
func (c *foodWeeks) sync(some ...*nodetest.House) {
	for _, h := range some {
		if h != c.ana {
			c.street.Part(h) // of two handshakes at once, each side can keep another, and a street does not dial again
			c.street.Meet(c.ana, h)
		}
	}
	// Forty nodes in one process take in a week's price lists at once, which can outlast the usual wait.
	isBehind := func(h *nodetest.House) bool {
		s := h.See().State
		return s == nil || s.Frontier != c.ana.See().State.Frontier
	}
	for end := time.Now().Add(2 * time.Minute); slices.ContainsFunc(some, isBehind) && time.Now().Before(end); {
		time.Sleep(20 * time.Millisecond)
	}
	nodetest.AwaitSame(append([]*nodetest.House{c.ana}, some...)...)
}

// wait lets time pass, after which all computers but the buyer's are on.
func (c *foodWeeks) wait(d time.Duration) {
	for _, h := range c.households[1:] {
		c.street.Part(h)
	}
	for _, h := range c.households {
		h.Sleep(d)
	}
	c.sync(c.households[2:]...)
}

// confirmEntries has each signer confirm the entries that they can.
func (c *foodWeeks) confirmEntries(signers ...*nodetest.House) {
	for _, h := range signers {
		c.sync(h)
		entries := nodetest.Ask(h, func(v *view.View) (ids []string) {
			for _, account := range accounts.BankAccounts(v.State) {
				for s := range accounts.BankSignatures(v, account.Account) {
					ids = append(ids, s.ID.String())
				}
			}
			return ids
		})
		for _, id := range entries { // nobody can confirm their own top-up
			_, _ = h.Do(c.Context(), banking.ConfirmBankEntries{Entries: []string{id}})
		}
		c.sync(h)
	}
}

func (c *foodWeeks) awaitOrders(status order.Status) (all []order.Order) {
	c.ana.Await("four orders that are "+status.String(), func(v *view.View) bool {
		all = slices.DeleteFunc(slices.Collect(v.State.Committed.Orders.Active()), func(o order.Order) bool { return o.Status != status })
		return len(all) == 4
	})
	c.bakes = slices.DeleteFunc(slices.Clone(all), func(o order.Order) bool { return c.supplierOf(o) != "Bakery" })
	slices.SortFunc(c.bakes, func(a, b order.Order) int { return strings.Compare(a.Title, b.Title) })
	return slices.DeleteFunc(all, func(o order.Order) bool { return c.supplierOf(o) == "Bakery" })
}

func (c *foodWeeks) supplierOf(o order.Order) string {
	s, _ := c.ana.See().State.Orders.Suppliers.Get(o.Supplier)
	return s.Name
}

// breadList has one loaf in two sizes and no codes. The baker spells the sizes differently each week.
func breadList(week int64) orders.SupplierFile {
	return webtest.SupplierFile(fmt.Sprintf("supplier,name,price,unit\nBakery,Rye,3.00,%s\nBakery,Rye,5.00,%s\nBakery,Bun,0.8%d,\n",
		[]string{"500 g", "500g", "0.5 kg", "500 G"}[week], []string{"1 kg", "1000 g", "1kg", "1 kg"}[week], week))
}

// orderBread gives two households a standing order for the early day, and a third one for the late day.
func (c *foodWeeks) orderBread() {
	for i, l := range []orders.BasketLine{{Code: "rye-500-g", Count: "3"}, {Code: "rye-500-g", Count: "1"}, {Code: "rye-1-kg", Count: "1"}} {
		h, id := c.households[2+i], c.bakes[i/2].ID.String()
		h.Does(orders.FillBasket{Order: id, Lines: []orders.BasketLine{l}})
		h.Does(orders.RepeatBasket{Order: id})
		c.sync(h)
	}
}

// handOutBread adds what the households pay to spent. A small loaf turns out to be missing when the first has collected
// theirs, and the large one weighs 1,060 g.
func (c *foodWeeks) handOutBread(spent map[*nodetest.House]int64) {
	early, late := c.bakes[0].ID.String(), c.bakes[1].ID.String()
	c.bo.Does(orders.CollectOrder{Order: early, Who: []string{webtest.IDOf(c.households[2])}})
	c.bo.Does(orders.DeliverOrder{Order: early, Arrivals: []orders.ArticleArrival{{Code: "rye-500-g", Quantity: "3"}}})
	c.bo.Does(orders.DeliverOrder{Order: late,
		Weights: []orders.PortionWeight{{Code: "rye-1-kg", Who: webtest.IDOf(c.households[4]), Weight: "1060 g"}}})
	c.bo.Does(orders.SettleOrder{Order: early})
	c.bo.Does(orders.SettleOrder{Order: late})
	spent[c.households[2]] += 900
	spent[c.households[4]] += 530
}

// fillBaskets has the first half of the households order every week, and the second half once for all weeks.
func (c *foodWeeks) fillBaskets(week int64, list []order.Order) {
	for i, h := range c.households {
		if h == c.bo && week > 0 || i >= 20 && week > 0 {
			continue
		}
		c.sync(h)
		for _, o := range list {
			cmd := orders.FillBasket{Order: o.ID.String()}
			for _, g := range weeklyGoods {
				if g.supplier == c.supplierOf(o) {
					cmd.Lines = append(cmd.Lines, orders.BasketLine{Code: g.code, Count: fmt.Sprint(float64(g.quantity) / float64(g.per))})
				}
			}
			if h.Does(cmd); h == c.bo || i >= 20 {
				h.Does(orders.RepeatBasket{Order: cmd.Order})
			}
		}
		c.sync(h)
	}
}

func (c *foodWeeks) takeRequests() {
	for i := range 20 {
		err := nodetest.Ask(c.ana, func(v *view.View) error {
			r := view.CustomerRequest{Customer: view.Customer{Name: fmt.Sprint("Customer ", i), Contact: "c@example.org"}}
			for _, g := range weeklyGoods {
				p, _ := sales.FindProduct(sales.PublicProducts(v.State, v.Now), g.code, func(p sales.Product) bool { return sales.Sells(v, p) })
				r.Items = append(r.Items, view.SaleItem{Product: p.Key, Quantity: g.quantity})
			}
			sealed, err := customer.Seal(v, r)
			if err != nil {
				return err
			}
			return c.mailbox.Add(sealed)
		})
		if err != nil {
			c.Fatal(err)
		}
	}
}

// acceptRequests returns the sales that the buyer's one click makes.
func (c *foodWeeks) acceptRequests() (sales []string) {
	device := c.bo.DataDir.Device()
	for range 5 { // they come in batches
		_, err := c.bo.Customers.Exchange(c.bo.See().State, device, c.bo.Now(), func(b []byte) ([]byte, error) {
			return c.mailbox.Answer(device.Public(), b)
		})
		if err != nil {
			c.Fatal(err)
		}
	}
	bo := webtest.OpenAsMember(c, c.bo)
	page := bo.Get("/sales")
	webtest.WantText(c, page, "Accept 20 requests")
	fields := []string{"do", "accept"}
	for _, rest := range strings.Split(page, `name="request" value="`)[1:] {
		id, _, _ := strings.Cut(rest, `"`)
		fields = append(fields, "request", id)
	}
	bo.Post("/sales", fields...)
	for x := range c.bo.See().State.Sales.Unfinished() {
		sales = append(sales, x.ID.String())
	}
	return sales
}

// TestThreeWeeksNeedNoVoteOrReview has 40 households and 20 customers buy for about 2,000 euro a week. The buyer's
// laptop is on only when the orders close and when they arrive. Each bill is compared with a separate calculation.
func TestThreeWeeksNeedNoVoteOrReview(t *testing.T) {
	tier.Long(t)
	c := newFoodWeeks(t)
	const day = 24 * time.Hour
	in := func(d time.Duration) string { return c.ana.Now().Add(d).Format("2006-01-02 15:04") }
	c.sync(c.bo)
	for _, supplier := range []string{"Farm", "Mill"} {
		c.bo.Does(orders.OpenOrder{SupplierFile: orders.SupplierFile{Supplier: supplier}, Markup: "5", Repeat: true,
			Closes: in(2 * day), Pickup: in(4 * day)})
	}
	for i, title := range []string{"Early bread", "Late bread"} {
		c.bo.Does(orders.OpenOrder{SupplierFile: breadList(0), Title: title, Repeat: true, Closes: in(2 * day),
			Pickup: in(time.Duration(3+i) * day)})
	}
	c.sync(c.bo)
	bread := map[*nodetest.House]int64{}
	proposals, balance := c.ana.See().State.Proposals.Proposals.Len(), int64(15_000)
	for week := range int64(3) {
		list := c.awaitOrders(order.Open)
		if c.fillBaskets(week, list); week == 0 {
			c.orderBread()
		}
		c.takeRequests()

		c.wait(2*day - 6*time.Hour)
		c.sync(c.bo)
		all := c.acceptRequests()
		if c.bo.Does(orders.ImportCatalogue{SupplierFile: breadList(week + 1)}); week == 1 { // a supplement, taken for the whole list
			c.bo.Does(orders.ImportCatalogue{SupplierFile: webtest.SupplierFile("supplier,code,name,price\nFarm,kale,Kale,2.20\n")})
		}
		for _, o := range list {
			c.bo.Does(orders.ImportCatalogue{SupplierFile: weeklyList(c.supplierOf(o), week+1)})
		}
		c.sync(c.bo)
		c.wait(2 * day)
		c.awaitOrders(order.Closed)
		// The teller continues the series before the buyer is back. The buyer's laptop would otherwise do so two seconds
		// after it syncs, which may be just as it is shut, and then both would have done it.
		c.wait(time.Hour)
		c.ana.Await("the next orders", func(v *view.View) bool {
			return len(slices.Collect(v.State.Committed.Orders.Active())) == 8
		})

		c.sync(c.bo)
		c.handOutBread(bread)
		var bill, customersBill int64
		for _, o := range list {
			cmd := orders.DeliverOrder{Order: o.ID.String()}
			for _, g := range weeklyGoods {
				if g.supplier != c.supplierOf(o) {
					continue
				}
				bill, customersBill = bill+g.cost(g.price(week+1)), customersBill+g.cost(min(g.price(week), g.price(week+1)))
				for i := 0; i < len(all) && g.per > 1; i++ {
					cmd.Weights = append(cmd.Weights, orders.PortionWeight{Code: g.code, Who: all[i], Weight: fmt.Sprint(g.quantity, " g")})
				}
			}
			c.bo.Does(cmd)
		}
		c.bo.Does(sales.PaySales{Sales: all})
		c.sync(c.bo)
		c.confirmEntries(c.ana)
		c.sync(c.bo)
		for _, o := range list {
			c.bo.Does(orders.SettleOrder{Order: o.ID.String()})
		}
		c.sync(c.bo)

		s := c.ana.See().State
		balance -= bill
		for _, h := range c.households {
			if a := s.Ledger.Account(ledger.AccountKey{Unit: "euro", Owner: h.See().Me.ID}); a.Balance != balance-bread[h] {
				t.Errorf("week %d: %s has %+v, want a balance of %d", week, h.Name, a, balance-bread[h])
			}
		}
		for _, id := range all {
			parsed, _ := record.ParseID(id)
			if x, _ := s.Sales.Sales.Get(parsed); x.Amount != customersBill || x.Paid != customersBill {
				t.Errorf("week %d: a customer paid %d of %d, want %d", week, x.Paid, x.Amount, customersBill)
			}
		}
		for _, cost := range s.Allowances.Costs.All() {
			if cost.Status == allowance.Waiting {
				t.Errorf("week %d: %+v waits for a review", week, cost)
			}
		}
		for _, p := range s.Problems().All() {
			t.Fatalf("week %d: a record of the kind %s was rejected: %v", week, p.Kind, &p.Reason)
		}
		if turnover := 40*bill + 20*customersBill; len(all) != 20 || turnover < 190_000 {
			t.Fatalf("week %d has %d sales and a turnover of %d", week, len(all), turnover)
		}
		c.wait(3*day + 6*time.Hour)
	}
	if now := c.ana.See().State.Proposals.Proposals.Len(); now != proposals {
		t.Errorf("the weeks took %d proposals", now-proposals)
	}
}
