package web

import (
	"cmp"
	"html/template"
	"slices"
	"strings"

	"coop/crdt/ledger"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

// maxPastOrders is how many orders one page lists, apart from those in progress.
const maxPastOrders = 30

// ordersPage lists the orders.
type ordersPage struct {
	Active, Past []api.Order
	Next         string // the cursor of the next page of past orders
	MayManage    bool
}

func listOrders(v *api.View, r *visit) (out shown, err error) {
	active, err := api.OrdersR.Answer(v, api.OrdersQ{Active: true, Page: api.Page{Limit: order.MaxActive}})
	if err != nil {
		return out, err
	}
	page := api.Page{After: r.FormValue("after"), Limit: maxPastOrders + len(active.Orders)}
	all, err := api.OrdersR.Answer(v, api.OrdersQ{Page: page})
	d := ordersPage{Active: active.Orders, Next: all.Next, MayManage: v.State.People.MayBuy(v.Me)}
	d.Past = slices.DeleteFunc(all.Orders, func(o api.Order) bool {
		return slices.ContainsFunc(d.Active, func(a api.Order) bool { return a.ID == o.ID })
	})
	return shown{file: "orders", title: "Orders", data: d, live: "orders", style: orderStyle}, err
}

// newOrderPage is the form that opens an order from a supplier's catalogue.
type newOrderPage struct {
	api.CatalogueA
	Title           string
	Last            api.Order // the supplier's previous order, whose terms are offered again
	Markup, Minimum string    // those of Last, for their fields
	Categories      []string
	Funds           []api.Who
	TooLarge        bool // whether the catalogue has more articles than one order
}

func newOrder(v *api.View, r *visit) (out shown, err error) {
	if err := order.CheckBuyer(v.State.People, v.Me); err != nil {
		return out, err
	}
	if r.FormValue("supplier") == "" {
		return shown{to: "/suppliers"}, nil
	}
	var d newOrderPage
	if d.CatalogueA, err = api.CatalogueR.Answer(v, api.CatalogueQ{Supplier: r.FormValue("supplier")}); err != nil {
		return out, err
	}
	d.Categories, d.TooLarge = categoriesOf(d.Articles), len(d.Articles) > order.MaxArticles
	for id, o := range v.State.Ledger.Owners.All() {
		if o.Kind == ledger.OwnerFund && (o.Unit == "" || o.Unit == d.Supplier.Unit) {
			d.Funds = append(d.Funds, api.Who{ID: id, Name: o.Name})
		}
	}
	d.Title = d.Supplier.Name + ", " + r.shortDay(v.Now)
	recent, err := api.OrdersR.Answer(v, api.OrdersQ{})
	for _, o := range slices.Backward(recent.Orders) {
		if o.Supplier != nil && o.Supplier.ID == d.Supplier.ID {
			d.Last, d.Markup, d.Minimum = o, r.inputUnlessZero(o.Markup), r.inputUnlessZero(o.Minimum)
		}
	}
	return shown{file: "order-new", title: "Open an order", data: d, style: orderStyle}, err
}

func openOrder(v *visit) (string, error) {
	w := wish.OpenOrder{Title: v.typed("title"), Note: v.typed("note"), Categories: v.PostForm["category"],
		Fund: v.typed("fund"), Minimum: v.typed("minimum"), Markup: v.typed("markup"), Closes: v.typed("closes")}
	w.Supplier = v.typed("supplier")
	made, err := v.do(w)
	if err != nil {
		return "", err
	}
	v.did(v.say("The order is open. Members can now fill their baskets."))
	return "/orders/" + append(made.IDs, made.ID)[0].String(), nil // further records continue the article list
}

// orderPath returns the page of the order that a request is about.
func (v *visit) orderPath() string { return "/orders/" + v.PathValue("id") }

// changeOrder executes a command, confirms it, and leads to the order's page.
func (v *visit) changeOrder(w wish.Wish, done template.HTML) (string, error) {
	if _, err := v.do(w); err != nil {
		return "", err
	}
	v.did(done)
	return v.orderPath(), nil
}

func showOrder(v *api.View, r *visit) (out shown, err error) {
	o, err := api.OrderR.Answer(v, api.OrderQ{ID: r.PathValue("id")})
	if err != nil {
		return out, err
	}
	out = shown{file: "order", title: "Order {0}", of: o.Title, data: o, live: "order-state order-receipt",
		style: orderStyle}
	if o.Status == order.Open.String() {
		out.file, out.live, out.data = "order-basket", "order-state basket-state", newBasketPage(v, r, o)
	}
	return out, nil
}

// orderListsPage shows one list of an order for printing.
type orderListsPage struct {
	api.OrderA
	List string // one of [api.OrderLists]
}

func orderLists(v *api.View, r *visit) (out shown, err error) {
	d := orderListsPage{List: cmp.Or(r.FormValue("list"), "supplier")}
	if format := r.FormValue("save"); format != "" {
		file, err := api.OrderFileR.Answer(v, api.OrderFileQ{ID: r.PathValue("id"), List: d.List, Format: format,
			DecimalComma: strings.Contains(r.language.Number("0.5"), ",")})
		return shown{save: &saved{file.Name, file.File}}, err
	}
	if !slices.Contains(api.OrderLists(), d.List) {
		return out, reason.New("order/list", d.List, api.OrderLists())
	}
	d.OrderA, err = api.OrderR.Answer(v, api.OrderQ{ID: r.PathValue("id"), Members: d.List != "supplier"})
	return shown{file: "order-lists", title: "Lists for {0}", of: d.Title, data: d, style: orderStyle}, err
}

// Quantity formats a number of pieces or of kilograms.
func (f frame) Quantity(n string, weighed bool) string {
	if weighed {
		return f.number(n) + "\u00a0kg"
	}
	return f.number(n)
}

// ArticlePrice formats a price for one piece or one kilogram.
func (f frame) ArticlePrice(price, unit string, weighed bool) template.HTML {
	if weighed {
		return amountSpan(f.amountText(price, unit) + "/kg")
	}
	return f.amount(price, unit)
}

// OrderStatus words the stage of an order.
func (f frame) OrderStatus(o api.Order) template.HTML {
	switch o.Status {
	case order.Incomplete.String():
		return f.say("Articles are still arriving")
	case order.Open.String():
		if o.Closes != nil {
			return f.say("Open until {0}", f.day(*o.Closes)+", "+f.date("15:04", *o.Closes))
		}
		return f.say("Open for orders")
	case order.Closed.String():
		return f.say("Closed, waiting for delivery")
	case order.Delivered.String():
		return f.say("Delivered, not charged yet")
	case order.Settled.String():
		return f.say("Delivered and charged")
	case order.Failed.String():
		return f.say("Minimum not reached")
	}
	return f.say("Order cancelled")
}
