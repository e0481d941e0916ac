package orders

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
	"coop/ui/words"
)

// maxProductRows is how many products the form for a sale offers at once. A search finds the others.
const maxProductRows = 30

// newSalePage is the form for a sale that did not come through the site.
type newSalePage struct {
	Customer ordersapi.Customer
	Products []productRow
	Day      string // the ID of an order of the only day whose articles it offers, or ""
	More     bool   // whether some are left out
}

type productRow struct {
	sales.Product
	Amount string // its price
	Spare  string // what is left over, once the goods are ready
}

// sellable returns the storefront's products, and then those of orders that have closed.
func sellable(pr *api.Presenter) []sales.Product {
	return append(sales.PublicProducts(pr.State, pr.Now), sales.LateProducts(&pr.State.Acts, pr.Now)...)
}

func showNewSale(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d := newSalePage{Customer: postedCustomer(r), Day: r.FormValue("day")}
	day, _ := record.ParseID(d.Day)
	o, _ := pr.State.Orders.Orders.Get(day)
	orders := orders.SameDay(pr.View, o)
	search := listing.NewQuery(r.Typed("words"), "")
	for _, p := range sellable(pr) {
		thatDay := slices.ContainsFunc(orders, func(o order.Order) bool { return p.IsFrom(o.ID) })
		switch found := sales.Sells(pr.View, p) && search.Finds(p.Title) &&
			(d.Day == "" || p.Kind == "shelf" || thatDay); {
		case choseItem(r, p), found && len(d.Products) < maxProductRows:
			unit, _ := pr.State.People.Unit(p.Price.Unit)
			d.Products = append(d.Products, productRow{Product: p, Amount: ledger.FormatAmount(p.Price.N, unit)})
		case found:
			d.More = true
		}
	}
	for _, o := range orders {
		if o.Status == order.Delivered {
			d.showLeftovers(pr, o.ID)
		}
	}
	return kit.Page{Template: "sale-new", Title: "Enter an order", Data: d, Style: "sales"}, nil
}

// showLeftovers sorts the products by name, and says how much of each a delivered order has left.
func (d *newSalePage) showLeftovers(pr *api.Presenter, day record.ID) {
	byName := words.Order()
	slices.SortStableFunc(d.Products, func(a, b productRow) int { return byName(a.Title, b.Title) })
	// the form also works without it
	list, _ := ordersapi.SaleDayRoute.Answer(pr, ordersapi.SaleDayRequest{ID: day.String()})
	for i, p := range d.Products {
		for _, made := range list.Make {
			if p.IsFrom(day) && made.Code == p.Code {
				d.Products[i].Spare = made.Spare
			}
		}
	}
}

// choseItem reports whether the posted form has a quantity or a time for a product.
func choseItem(r *kit.Request, p sales.Product) bool {
	quantity := r.Typed("n:" + p.Key)
	return quantity != "0" && quantity+r.Typed("from:"+p.Key)+r.Typed("until:"+p.Key) != ""
}

func chosenItems(r *kit.Request) (items []view.SaleItem, err error) {
	err = r.ReadView(func(at *api.Presenter) error {
		for _, p := range sellable(at) {
			if !choseItem(r, p) {
				continue
			}
			if p.HasUnknownRate() && !p.Invoiced && r.Typed("total") == "" {
				return reason.New("booking/check-total", p.Title, p.Measure)
			}
			from, until := r.Typed("from:"+p.Key), r.Typed("until:"+p.Key)
			item, err := sales.ReadSaleItem(p, r.Typed("n:"+p.Key), from, until, at.Now)
			if err != nil {
				return err
			}
			items = append(items, item)
		}
		return nil
	})
	return items, err
}

func addSale(r *kit.Request) (string, error) {
	items, err := chosenItems(r)
	named := postedCustomer(r) != ordersapi.Customer{}
	if err == nil && named {
		err = postedCustomer(r).Check()
	}
	if err != nil {
		return "", err
	}
	made, err := r.Do(sales.OpenSale{Items: items, Amount: r.Typed("total")})
	for _, id := range made.IDs {
		if err == nil && named {
			err = setCustomer(r, id.String())
		}
	}
	if day, other := record.ParseID(r.Typed("day")); other == nil {
		return dayPath + day.String(), err
	} else if len(made.IDs) > 1 {
		r.SetConfirmation(r.Say("Each pickup day has its own sale."))
		return salesPath, err
	}
	return "/sales/" + made.ID.String(), err
}
