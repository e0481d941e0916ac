package web

import (
	"cmp"
	"html/template"
	"slices"
	"strings"

	"coop/crdt/text"
	"coop/node/wish"
	"coop/ui/api"
)

// maxShelfRows is the number of items on one page. A search finds the others.
const maxShelfRows = 100

// quantityPrefix starts the name of the form field for the quantity of an item. The item's code follows.
const quantityPrefix = "take:"

// shopPage is the data of the shelf's pages.
type shopPage struct {
	api.ShelfA
	Search   string
	More     bool // whether items are left out
	Bookings []api.ShelfBooking

	Review *api.ShelfBooking // what the posted form would book
	Typed  []field           // the quantities in that form
	Item   *api.ShelfItem    // the item that the address selects
	Units  []api.Unit
	Funds  []api.Fund
	Labels []template.HTML // a QR code for each item
}

// loadShelf is like searchShelf, but returns no more items than fit a page.
func loadShelf(v *api.View, r *visit) (shopPage, error) {
	d, err := searchShelf(v, r)
	d.Items, d.More = d.Items[:min(len(d.Items), maxShelfRows)], len(d.Items) > maxShelfRows
	return d, err
}

// searchShelf returns the items that match the search in the address, or the one that it names.
func searchShelf(v *api.View, r *visit) (d shopPage, err error) {
	d.ShelfA, err = api.ShelfR.Answer(v, api.Nothing{})
	code := r.query("item")
	if i := slices.IndexFunc(d.Items, func(item api.ShelfItem) bool { return item.Code == code }); i >= 0 {
		d.Item, d.Items = &d.Items[i], d.Items[i:i+1]
	}
	if d.Search = r.query("q"); d.Search != "" {
		d.Items = slices.DeleteFunc(slices.Clone(d.Items), func(item api.ShelfItem) bool {
			return !strings.Contains(text.Fold(item.Name+" "+item.Code), text.Fold(text.Line(d.Search)))
		})
	}
	return d, err
}

func showShop(v *api.View, r *visit) (pageResult, error) {
	d, err := loadShelf(v, r)
	if r.reviewing {
		b, err := r.takenGoods().Booking(v.State)
		d.Review = new(v.ShelfBooking(b))
		for _, item := range r.takenGoods().Items {
			d.Typed = append(d.Typed, field{quantityPrefix + item.Code, item.Quantity})
		}
		return pageResult{file: "shop-review", title: "Shop", data: d}, err
	}
	mine, bookingsErr := api.BookingsR.Answer(v, api.BookingsQ{})
	d.Bookings = mine.Bookings[:min(len(mine.Bookings), 5)]
	return pageResult{file: "shop", title: "Shop", data: d, style: "shop"}, cmp.Or(err, bookingsErr)
}

func (v *visit) takenGoods() (w wish.TakeFromShelf) {
	for _, f := range v.postedFields() {
		if code, ok := strings.CutPrefix(f.Name, quantityPrefix); ok && strings.TrimSpace(f.Value) != "" {
			w.Items = append(w.Items, wish.TakenItem{Code: code, Quantity: f.Value})
		}
	}
	return w
}

func reviewBooking(v *visit) (string, error) { return v.review(v.takenGoods(), nil) }

func bookGoods(v *visit) (string, error) {
	w := v.takenGoods()
	w.Total, w.Unit = v.typed("total"), v.typed("unit")
	return v.signAndOpen("/shop/bookings/", w)
}

func showBooking(v *api.View, r *visit) (pageResult, error) {
	b, err := api.BookingR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	d := shopPage{Review: &b, ShelfA: api.ShelfA{Buyer: v.State.People.MayBuy(v.Me)}}
	return pageResult{file: "shop-booking", title: "Shop purchase", data: d, live: "booking"}, err
}

func showShelfStock(v *api.View, r *visit) (pageResult, error) {
	d, err := loadShelf(v, r)
	all, bookingsErr := api.BookingsR.Answer(v, api.BookingsQ{All: true})
	laws, lawsErr := api.BylawsR.Answer(v, api.Nothing{})
	d.Bookings, d.Units = all.Bookings, laws.Units
	if d.Item != nil && err == nil {
		var funds api.FundsA
		funds, err = api.FundsR.Answer(v, api.Nothing{})
		d.Funds = funds.Funds
	}
	return pageResult{file: "shop-stock", title: "Stock", data: d, style: "shop"}, cmp.Or(err, bookingsErr, lawsErr)
}

func saveShelfItem(v *visit) (string, error) {
	item := wish.ShelfItem{
		Code: v.typed("code"), Name: v.editedText("name"), Weighed: v.typed("weighed") != "",
		Price: v.editedText("price"), Add: v.typed("add"), Counted: v.typed("counted"),
		Per: v.editedText("per"), Unit: v.editedText("currency"),
	}
	if item.Per != "" || item.Unit != "" { // the price on the form is meant for them, even if it was not edited
		item.Price = v.typed("price")
	}
	return v.stockShelf(item)
}

func removeShelfItem(v *visit) (string, error) {
	return v.stockShelf(wish.ShelfItem{Code: v.typed("code"), Remove: true})
}

func (v *visit) stockShelf(item wish.ShelfItem) (string, error) {
	w := wish.StockShelf{Items: []wish.ShelfItem{item}, Unit: v.typed("unit"), Fund: v.editedText("fund")}
	return v.signAndConfirm(w, v.say("Stock updated."), "/shop/stock")
}

// maxLabels is the number of labels on one page.
const maxLabels = 12

func showShelfLabels(v *api.View, r *visit) (pageResult, error) {
	d, err := searchShelf(v, r)
	after := slices.IndexFunc(d.Items, func(item api.ShelfItem) bool { return item.Code == r.query("after") })
	d.Items = d.Items[after+1:]
	d.Items, d.More = d.Items[:min(len(d.Items), maxLabels)], len(d.Items) > maxLabels
	for _, item := range d.Items {
		picture, drawErr := drawCode(item.Label, r.say("QR code"))
		d.Labels, err = append(d.Labels, picture), cmp.Or(err, drawErr)
	}
	return pageResult{file: "shop-labels", title: "Shelf labels", data: d, style: "shop"}, err
}
