package orders

import (
	"cmp"
	"html/template"
	"maps"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
	"coop/ui/words"
)

// maxPastOrders is how many orders one page lists, apart from those in progress.
const maxPastOrders = 30

// ordersPage lists the orders.
type ordersPage struct {
	Active, Past []ordersapi.Order
	Next         string // the cursor of the next page of past orders
	MayManage    bool
	Repeating    []ordersapi.Order    // the latest order of each repeating one
	Unsaved      map[record.ID]bool   // the orders in which the basket has unsaved changes
	Days         map[record.ID]string // of the past orders; see [orders.DayOf]
	HasPickups   bool
	HasDates     bool // whether a deadline or a pickup is coming
}

func listOrders(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	active, err := ordersapi.OrdersRoute.Answer(pr,
		ordersapi.OrdersRequest{Active: true, Page: api.Page{Limit: order.MaxActive}})
	if err != nil {
		return out, err
	}
	page := api.Page{After: r.FormValue("after"), Limit: maxPastOrders + len(active.Orders)}
	all, err := ordersapi.OrdersRoute.Answer(pr, ordersapi.OrdersRequest{Page: page})
	d := ordersPage{Active: active.Orders, Next: all.Next, MayManage: pr.State.People.MayBuy(pr.Me)}
	d.Past = slices.DeleteFunc(all.Orders, func(o ordersapi.Order) bool {
		return slices.ContainsFunc(d.Active, func(a ordersapi.Order) bool { return a.ID == o.ID })
	})
	d.Days = map[record.ID]string{}
	for _, past := range d.Past {
		o, _ := pr.State.Orders.Orders.Get(past.ID)
		d.Days[o.ID] = orders.DayOf(pr.State, o).String()
	}
	d.Unsaved = map[record.ID]bool{}
	for o := range pr.State.Orders.Active() {
		d.Unsaved[o.ID] = hasUnsaved(pr, r, o)
	}
	d.Repeating, d.HasDates = ordersapi.RepeatingOrders(pr), len(orders.OrderDates(pr.View)) > 0
	d.HasPickups = pr.SeesAll() && slices.ContainsFunc(slices.Concat(d.Active, d.Past),
		func(o ordersapi.Order) bool { return o.Pickup != nil })
	return kit.Page{Template: "orders", Title: "Orders", Data: d, Live: "orders", Style: orderStyle}, err
}

// newOrderPage is the form that opens an order from a supplier's catalogue.
type newOrderPage struct {
	Supplier        order.Supplier
	Articles        int
	Last            ordersapi.Order // the supplier's previous order, whose terms are offered again
	Markup, Minimum string          // those of Last, for their fields
	orderChoices
	Shown map[string]string // empty, because a new order does not repeat at first
}

// orderChoices has what the forms that open and edit an order let a buyer choose from.
type orderChoices struct {
	AllCategories []string
	Funds         []api.Who
	AllSeries     []string // those with standing orders for the supplier
}

func choicesFor(pr *api.Presenter, supplier record.ID, unit string) (c orderChoices) {
	categories, series := map[string]bool{}, map[string]bool{}
	for a := range pr.State.Orders.Catalogue(supplier) {
		categories[a.Category] = true
	}
	for key, standing := range pr.State.Orders.Standing.All() {
		if pr.State.Orders.TermsOf(key).Supplier == supplier {
			series[standing.Series] = true
		}
	}
	delete(categories, "")
	c.AllCategories = slices.SortedFunc(maps.Keys(categories), words.Order())
	c.AllSeries = slices.SortedFunc(maps.Keys(series), words.Order())
	for id, o := range pr.State.Ledger.NamedOwners() {
		if o.Kind == ledger.OwnerFund && (o.Unit == "" || o.Unit == unit) {
			c.Funds = append(c.Funds, api.Who{ID: id, Name: o.Name})
		}
	}
	return c
}

func showOrderForm(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	if err := order.CheckBuyer(pr.State.People, pr.Me); err != nil {
		return out, err
	}
	if r.FormValue("supplier") == "" {
		return kit.Page{Redirect: "/suppliers"}, nil
	}
	var d newOrderPage
	if d.Supplier, err = orders.FindSupplierIn(pr.State, r.FormValue("supplier")); err != nil {
		return out, err
	}
	d.orderChoices, d.Articles = choicesFor(pr, d.Supplier.ID, d.Supplier.Unit), int(d.Supplier.Articles)
	if previous, ok := orders.PreviousOrder(pr.State, d.Supplier); ok {
		d.Last = ordersapi.PresentOrder(pr, previous)
		d.Markup = r.FormatInputUnlessZero(d.Last.Markup)
		d.Minimum = r.FormatInputUnlessZero(d.Last.Minimum)
	}
	return kit.Page{Template: "order-new", Title: "Open an order", Data: d, Style: orderStyle}, nil
}

func openOrder(r *kit.Request) (string, error) {
	cmd := orders.OpenOrder{Title: r.Typed("title"), Note: r.Typed("note"), Categories: r.PostForm["category"],
		Closes: r.Typed("closes"), Pickup: r.Typed("pickup"), Repeat: r.Typed("repeat") != "",
		Series: r.Typed("series")}
	// The form starts with the previous order's terms, so an empty field means none.
	cmd.Fund = cmp.Or(r.Typed("fund"), member.Treasury)
	cmd.Minimum = cmp.Or(r.Typed("minimum"), "0")
	cmd.Markup = cmp.Or(r.Typed("markup"), "0")
	if cmd.Repeat {
		cmd.Every = r.Typed("every")
	} else if cmd.Title != "" && r.Edited("title") == nil { // the supplier's name would not tell its orders apart
		cmd.Title += ", " + r.FormatShortDay(r.Server.Now())
	}
	cmd.Supplier = r.Typed("supplier")
	made, err := r.Do(cmd)
	if err != nil {
		return "", err
	}
	r.SetConfirmation(r.Say("The order is open. Members can now fill their baskets."))
	return "/orders/" + append(made.IDs, made.ID)[0].String(), nil // further records continue the article list
}

// orderPath returns the page of the order that a request is about.
func orderPath(r *kit.Request) string { return "/orders/" + r.PathValue("id") }

// changeOrder executes a command, confirms it, and leads to the order's page.
func changeOrder(r *kit.Request, cmd command.Command, done template.HTML) (string, error) {
	return r.SignAndConfirm(cmd, done, orderPath(r))
}

func showOrder(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	o, err := ordersapi.OrderRoute.Answer(pr, ordersapi.OrderRequest{ID: r.PathValue("id")})
	if err != nil {
		return out, err
	}
	if r.Query("step") != "" && o.MayManage { // see [nextStep]
		if hasDay(o.Order) {
			return kit.Page{Redirect: dayPath + o.ID.String()}, nil
		} else if o.Status == order.Delivered.String() {
			return kit.Page{Redirect: orderPath(r) + "/review"}, nil
		}
	}
	out = kit.Page{Template: "order", Title: "Order {0}", TitleArg: o.Title, Data: o, Live: "order-state order-receipt",
		Style: orderStyle}
	if o.Status == order.Open.String() && !o.PastDeadline {
		out.Template, out.Live, out.Data = "order-basket", "order-state basket-state", newBasketPage(pr, r, o)
	} else {
		r.OfferAccounts(func(owner record.ID) bool {
			orders := &pr.State.Orders
			return orders.Baskets.Has(order.Key{In: o.ID, Of: owner}) || orders.Receipt(o.ID, owner) != nil ||
				orders.TabOf(o.ID, owner).Adjustments != nil
		})
	}
	return out, nil
}

// dropSuspended keeps withdrawn articles from returning to the user's basket.
func dropSuspended(r *kit.Request) (string, error) {
	cmd := orders.FillBasket{Order: r.PathValue("id"), Add: true}
	for _, code := range r.PostForm["code"] {
		cmd.Lines = append(cmd.Lines, orders.BasketLine{Code: code})
	}
	return changeOrder(r, cmd, r.Say("These articles will not return to your basket."))
}

// orderListsPage shows one list of an order for printing.
type orderListsPage struct {
	ordersapi.OrderResponse
	List        string // one of [ordersapi.OrderLists]
	Ticks       map[record.ID]*tick
	ForSupplier string // see [supplierNote]
}

func showOrderLists(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	d := orderListsPage{List: cmp.Or(r.FormValue("list"), "supplier")}
	if format := r.FormValue("save"); format != "" {
		file, err := ordersapi.OrderFileRoute.Answer(pr,
			ordersapi.OrderFileRequest{ID: r.PathValue("id"), List: d.List, Format: format,
				DecimalComma: r.WritesDecimalComma()})
		return kit.Page{Download: &kit.Download{Name: file.Name, Body: file.File}}, err
	}
	if !slices.Contains(ordersapi.OrderLists(), d.List) {
		return out, reason.New("order/list", d.List, ordersapi.OrderLists())
	}
	d.OrderResponse, err = ordersapi.OrderRoute.Answer(pr,
		ordersapi.OrderRequest{ID: r.PathValue("id"), Members: d.List != "supplier"})
	d.ForSupplier = supplierNote(pr, d.Order)
	if d.List == "members" {
		d.Ticks = ticksOf(pr, d.ID)
	}
	return kit.Page{Template: "order-lists", Title: "Lists for {0}", TitleArg: d.Title, Data: d, Style: orderStyle}, err
}

// Status words the stage of an order.
func (f orderHelpers) Status(o ordersapi.Order) template.HTML {
	switch o.Status {
	case order.Incomplete.String():
		return f.Say("Articles are still arriving")
	case order.Open.String():
		if o.PastDeadline {
			return f.Say("The deadline was {0}", f.Moment(*o.Closes))
		}
		if o.Closes != nil {
			return f.Say("Open until {0}", f.Moment(*o.Closes))
		}
		return f.Say("Open for orders")
	case order.Closed.String():
		if o.BelowMinimum {
			return f.Say("Closed below its minimum, waiting for a buyer")
		}
		if o.Own {
			return f.Say("Closed, being made")
		}
		return f.Say("Closed, waiting for delivery")
	case order.Delivered.String():
		if o.Own {
			return f.Say("Ready to hand over")
		}
		return f.Say("Delivered, not charged yet")
	case order.Settled.String():
		if o.Own {
			return f.Say("Made and charged")
		}
		return f.Say("Delivered and charged")
	case order.Failed.String():
		return f.Say("Minimum not reached")
	}
	return f.Say("Order cancelled")
}

// orderHelpers has the template helpers for orders and articles.
type orderHelpers struct{ kit.Frame }
