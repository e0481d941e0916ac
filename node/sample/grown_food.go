package sample

import (
	"fmt"

	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
)

// The usual size of a price list and of a basket.
const (
	usualArticles = 120
	usualLines    = 12
)

// The food co-op's suppliers.
const (
	grownFarm = "Mill Farm"
	grownOven = "Oven" // its own goods
)

// oilCents is the price of the only article on the shelf.
const oilCents = 4_00

// GrownFood returns the story of a food co-op of any size. It ends with an order at each stage.
func GrownFood(size Size) Story {
	return func(c *Coop) {
		g := c.foundGrown(size, "food", alex+",buyer", carmen+",buyer", bo+",auditor")
		if c.err != nil {
			return
		}
		f := &foodCoop{Coop: c, bank: g.bank, households: g.members, farm: grownFarm}
		c.decide(alex, decide.OpenProposal{Title: "Monthly dues", Effects: []string{"levy:Monthly dues,dues,5 euro"}})
		g.importPriceList()
		g.openStorefront()
		for left := range c.days() {
			if c.now.Day() == 1 {
				g.keepFoodBooks(f)
			}
			if left%7 == 0 {
				g.playFoodWeek(f)
			}
			if left == 0 {
				g.leaveOpenOrders()
			}
			g.endDay(left)
		}
	}
}

func (g *grownCoop) importPriceList() {
	list := []byte("code,name,category,price\n")
	for i := range usualArticles * g.Content {
		list = fmt.Appendf(list, "a%d,Organic article %[1]d,Aisle %d,0.%02d\n", i, i%12, 10+i%90)
	}
	g.do(alex, orders.ImportCatalogue{SupplierFile: orders.SupplierFile{Supplier: grownFarm, File: list}})
	oil := orders.ShelfItem{Code: "oil", Name: "Olive oil", Price: euros(oilCents), Add: "9000"}
	g.do(alex, orders.StockShelf{Items: []orders.ShelfItem{oil}})
}

func (g *grownCoop) keepFoodBooks(f *foodCoop) {
	if !g.isBehind() {
		g.bank.confirmEntries()
		g.bank.reconcile()
		f.topUp()
		g.bank.transfer(grownFarm, -g.balanceOf(grownFarm))
	}
	g.playMonth()
}

// playFoodWeek settles last week's order and confirms its shift, and then opens the next ones.
func (g *grownCoop) playFoodWeek(f *foodCoop) {
	if f.order != "" {
		g.do(alex, orders.CloseOrder{Order: f.order})
		g.do(alex, orders.DeliverOrder{Order: f.order})
		g.do(alex, orders.SettleOrder{Order: f.order})
		f.rota.confirmAttendance()
	}
	f.rota = g.openRota("Sort the delivery", "The depot", 6, 1, []string{alex, bo, dilek})
	f.rota.signUp()
	f.order = g.openOrder("Order of "+g.inDays(0), 7)
	g.do(g.anyMember(), orders.TakeFromShelf{Items: []orders.TakenItem{{Code: "oil", Quantity: "1"}}})
	for range g.Content {
		sale := g.sellOil()
		g.do(alex, sales.PaySale{Sale: sale})
		g.bank.cents += oilCents
		g.do(alex, sales.CloseSale{Sale: sale})
	}
	g.playWeek()
}

// openOrder opens an order whose pickup is some days ahead, and has half of the members fill a basket.
func (g *grownCoop) openOrder(title string, days int) (id string) {
	g.do(alex, orders.OpenOrder{
		SupplierFile: orders.SupplierFile{Supplier: grownFarm}, Title: title, Markup: "8", Pickup: g.at(days, "17:00"),
	})
	for o := range g.state.State().Orders.Latest() { // a long order has several records, and the first one's ID
		id = o.ID.String()
		break
	}
	for _, name := range g.members {
		if name == alex || g.random.IntN(2) == 0 {
			g.do(name, orders.FillBasket{Order: id, Add: true, Lines: g.chooseLines()})
		}
	}
	return id
}

func (g *grownCoop) openStorefront() {
	g.do(alex, sales.AddOwnGoods{Name: grownOven})
	list := []byte("code,name,price\nloaf,Loaf,3\n")
	g.do(alex, orders.ImportCatalogue{SupplierFile: orders.SupplierFile{Supplier: grownOven, File: list}})
	g.decide(alex, decide.OpenProposal{
		Title: "A storefront", Effects: []string{"storefront:address=shop.example.org,shelf=yes,supplier=" + grownOven},
	})
}

// sellOil opens a sale from the shelf to a customer, and returns its ID.
func (g *grownCoop) sellOil() string {
	return g.do(alex, sales.OpenSale{Items: []view.SaleItem{{Product: "Olive oil", Quantity: 1}}})
}

// leaveOpenOrders leaves a closed order, a delivered one, and a day of sales of the co-op's own bread.
func (g *grownCoop) leaveOpenOrders() {
	g.do(alex, orders.CloseOrder{Order: g.openOrder("Dry goods", 2)})
	delivered := g.openOrder("Fruit", 0)
	g.do(alex, orders.CloseOrder{Order: delivered})
	g.do(alex, orders.DeliverOrder{Order: delivered})
	g.sellOil()
	g.do(alex, orders.OpenOrder{
		SupplierFile: orders.SupplierFile{Supplier: grownOven}, Closes: g.at(2, "08:00"), Pickup: g.at(2, "16:00"),
	})
	for range g.Content {
		g.do(alex, sales.OpenSale{Items: []view.SaleItem{{Product: "Loaf", Quantity: 2}}})
	}
}

func (g *grownCoop) chooseLines() (lines []orders.BasketLine) {
	for _, i := range g.random.Perm(usualArticles * g.Content)[:usualLines] {
		lines = append(lines, orders.BasketLine{Code: fmt.Sprint("a", i), Count: fmt.Sprint(1 + g.random.IntN(3))})
	}
	return lines
}
