package service_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"coop/crdt/rules/sale"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
)

// bakery sells flour in a weekly order. Its first pickup is in four days.
type bakery struct {
	*nodetest.House
	order, code string
}

func newBakery(t *testing.T) bakery {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana", "euro")
	ana.Does(orders.ImportCatalogue{SupplierFile: millFile("Mill", weeklyList)})
	cmd := weeklyOrder(ana)
	cmd.SupplierFile = orders.SupplierFile{Supplier: "Mill"}
	b := bakery{House: ana, order: ana.Does(cmd).String()}
	nodetest.Decide([]string{"storefront:supplier=Mill"}, ana)
	nodetest.AwaitSame(ana)
	flour, err := sales.FindProduct(sales.PublicProducts(ana.See().State, ana.Now()), "Flour", func(p sales.Product) bool { return sales.Sells(ana.See(), p) })
	if err != nil {
		t.Fatal(err)
	}
	b.code = flour.Key
	return b
}

func (b bakery) day(n int) string { return b.Now().AddDate(0, 0, n).Format(time.DateOnly) }

// file has a row of flour for each day.
func (b bakery) file(currency string, days ...string) sales.ImportSale {
	file := "code,article,quantity,net price,currency, Deliver by\n"
	for _, day := range days {
		file += fmt.Sprintf("%s,Flour,2,1.50,%s,%s\n", b.code, currency, day)
	}
	return sales.ImportSale{File: []byte(file)}
}

// pickups returns the pickup day of each open sale.
func (b bakery) pickups() (days []string) {
	s := b.See().State
	for _, x := range s.Sales.Sales.All() {
		if x.Status == sale.Open {
			at := s.Orders.PlanOf(x.Lines[0].Goods.Order).Pickup
			days = append(days, time.UnixMilli(at).Format(time.DateOnly))
		}
	}
	slices.Sort(days)
	return days
}

func TestOrderFileKeepsItsDays(t *testing.T) {
	b := newBakery(t)
	b.Refuses(b.file("euro", b.day(3)), "import/row", "sale/file-day")
	b.Refuses(b.file("euro", b.day(11)), "import/row", "sale/file-day") // that week is not open yet
	b.Refuses(b.file("euro", "soon"), "import/row", "sale/file-date")
	b.Does(orders.CloseOrder{Order: b.order})
	nodetest.AwaitSame(b.House)
	b.Does(b.file("euro", b.day(4)))

	b.Does(orders.OpenNextOrder{Order: b.order})
	nodetest.AwaitSame(b.House)
	b.Does(b.file("euro", b.day(5), b.day(11))) // a buyer's pickup may follow the seller's
	if got, want := b.pickups(), []string{b.day(4), b.day(4), b.day(11)}; !slices.Equal(got, want) {
		t.Errorf("the sales are for %v, want %v", got, want)
	}
}

func TestOrderFileInAnotherCurrencyNeedsATotal(t *testing.T) {
	b := newBakery(t)
	cmd := b.file("gbp", b.day(4))
	b.Refuses(cmd, "import/row", "sale/file-currency")
	cmd.Amount = "3.50"
	b.Does(cmd)
}

func TestOrderFileIsEnteredOnce(t *testing.T) {
	b := newBakery(t)
	dated, undated := b.file("euro", b.day(4)), b.file("euro", "")
	id := b.Does(dated).String()
	b.Does(undated)
	b.Refuses(undated, "sale/twice")

	tomorrow := func(cmd sales.ImportSale) []command.Unsigned {
		return nodetest.Ask(b.House, func(v *view.View) []command.Unsigned {
			later := *v
			later.Now = v.Now.AddDate(0, 0, 1)
			all, _ := cmd.Records(service.NewAuthor(&later))
			return all
		})
	}
	b.Refuses(prepared(tomorrow(dated)), "sale/twice")
	b.Does(prepared(tomorrow(undated)))

	b.Does(sales.CloseSale{Sale: id, Cancel: true})
	b.Does(dated)
	b.Refuses(dated, "sale/twice")
}

// prepared is a command that signs given statements.
type prepared []command.Unsigned

func (cmd prepared) Records(*command.Author) ([]command.Unsigned, error) { return cmd, nil }
