package web

import (
	"coop/crdt/ledger"
	"coop/crdt/listing"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// maxProductRows is how many products the form for a sale offers at once. A search finds the others.
const maxProductRows = 30

// newSalePage is the form for a sale that did not come through the site.
type newSalePage struct {
	Customer api.Customer
	Products []productRow
	More     bool // whether some are left out
}

type productRow struct {
	desk.Product
	Amount string // its price
}

func showNewSale(v *api.View, r *visit) (pageResult, error) {
	d := newSalePage{Customer: r.postedCustomer()}
	search := listing.NewQuery(r.typed("words"), "")
	for _, p := range desk.PublicProducts(v.State, v.Now) {
		switch found := v.Sells(p) && search.Finds(p.Title); {
		case r.chose(p), found && len(d.Products) < maxProductRows:
			unit, _ := v.State.People.Unit(p.Price.Unit)
			d.Products = append(d.Products, productRow{p, ledger.FormatAmount(p.Price.N, unit)})
		case found:
			d.More = true
		}
	}
	return pageResult{file: "sale-new", title: "Enter an order", data: d, style: "sales"}, nil
}

// chose reports whether the posted form has a quantity or a time for a product.
func (v *visit) chose(p desk.Product) bool {
	quantity := v.typed("n:" + p.Key)
	return quantity != "0" && quantity+v.typed("from:"+p.Key)+v.typed("until:"+p.Key) != ""
}

func (v *visit) chosenItems() (items []desk.SaleItem, err error) {
	err = v.readView(func(at *api.View) error {
		for _, p := range desk.PublicProducts(at.State, at.Now) {
			if !v.chose(p) {
				continue
			}
			from, until := v.typed("from:"+p.Key), v.typed("until:"+p.Key)
			item, err := wish.ReadSaleItem(p, v.typed("n:"+p.Key), from, until, at.Now)
			if err != nil {
				return err
			}
			items = append(items, item)
		}
		return nil
	})
	return items, err
}

func addSale(v *visit) (string, error) {
	items, err := v.chosenItems()
	named := v.postedCustomer() != api.Customer{}
	if err == nil && named {
		err = v.postedCustomer().Check()
	}
	if err != nil {
		return "", err
	}
	made, err := v.do(wish.OpenSale{Items: items, Amount: v.typed("total")})
	if err == nil && named {
		err = v.setCustomer(made.ID.String())
	}
	return "/sales/" + made.ID.String(), err
}
