package web

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/ledger"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

// The ordering page is one form that holds the whole basket. It shows one page of articles, and carries the other
// lines in hidden fields. Searching and paging post the form without signing, so nothing typed is lost.

// The prefixes of the fields of a basket line, which are followed by the article's code.
const (
	countField     = "n:"
	toleranceField = "t:"
)

// basketPage is the ordering page.
type basketPage struct {
	api.OrderA
	articleFilter
	Categories []string
	OnlyMine   bool        // whether only the articles in the basket are shown
	Rows       []basketRow // the articles on this page
	Carried    []field     // the lines of the basket that are on other pages
	Lines      int         // the number of articles in the basket
	Cost       string      // their counts at today's prices; empty if the basket has an error
	Available  string      // what the user can spend on this basket
	Unsaved    bool        // whether the basket differs from the one that is signed
	Prices     string      // identifies the prices shown, see [pricesDigest]
}

// basketRow is an article with the values of its fields.
type basketRow struct {
	*api.OrderArticle
	Want, Extra string
}

// InCases reports whether the supplier sells the article in larger amounts than members order.
func (r basketRow) InCases() bool { return r.Case != r.Step }

func newBasketPage(v *api.View, r *visit, o api.OrderA) basketPage {
	d := basketPage{OrderA: o, Prices: pricesDigest(o)}
	d.readView(r)
	posted := r.PostForm.Has("prices")
	var all, matching []basketRow
	articles := make([]api.Article, len(o.Articles))
	for i := range o.Articles {
		row := basketRow{OrderArticle: &o.Articles[i]}
		if posted {
			row.Want, row.Extra = r.typed(countField+row.Code), r.typed(toleranceField+row.Code)
		} else if row.Mine != nil {
			row.Want, row.Extra = r.inputUnlessZero(row.Mine.Count), r.inputUnlessZero(row.Mine.Tolerance)
		}
		inBasket := some(strings.ReplaceAll(row.Want+row.Extra, ",", ""))
		if articles[i] = row.Article; inBasket {
			all = append(all, row)
		}
		if d.matches(row.Article) && (inBasket || !d.OnlyMine) {
			matching = append(matching, row)
		}
	}
	d.Categories, d.Rows, d.Lines = categoriesOf(articles), pageOfArticles(&d.articleFilter, matching), len(all)
	draft := wish.FillBasket{Order: o.ID.String()}
	for _, row := range all {
		draft.Lines = append(draft.Lines, wish.BasketLine{Code: row.Code, Count: row.Want, Tolerance: row.Extra})
		if !slices.Contains(d.Rows, row) {
			d.Carried = append(d.Carried, field{countField + row.Code, row.Want},
				field{toleranceField + row.Code, row.Extra})
		}
	}
	d.addTotals(v, r, draft)
	return d
}

// readView sets the filter from the button that was pressed. A search starts on its first page, and among all
// articles. Without a button, the page shows the user's basket if they have one.
func (d *basketPage) readView(r *visit) {
	search, category := r.FormValue("q"), r.FormValue("category")
	view, page, _ := strings.Cut(cmp.Or(r.FormValue("go"), r.FormValue("view")), ":")
	if view == "" && d.Mine != nil && search+category == "" {
		view = "mine"
	}
	if d.OnlyMine = view == "mine"; d.OnlyMine || view == "all" {
		search, category = "", ""
	}
	d.articleFilter = newArticleFilter(search, category, page)
}

// View returns the value of a button that leads to a page of the current selection.
func (d basketPage) View(page int) string {
	if d.OnlyMine {
		return "mine:" + strconv.Itoa(page)
	}
	return "found:" + strconv.Itoa(page)
}

func (d *basketPage) addTotals(v *api.View, r *visit, draft wish.FillBasket) {
	unit, _ := v.State.People.Unit(d.Unit)
	saved, _ := v.State.Orders.Baskets.Get(order.Key{In: d.ID, Of: v.Me.ID})
	d.Available = ledger.FormatAmount(v.CanPay(ledger.AccountKey{Unit: d.Unit, Owner: v.Me.ID})+saved.Reserved, unit)
	b, err := draft.Draft(v.Desk)
	if err != nil {
		d.Unsaved, r.err = true, cmp.Or(r.err, r.wrong(v.Error(err)))
		return
	}
	d.Cost = ledger.FormatAmount(b.Cost, unit)
	d.Unsaved = !slices.EqualFunc(b.Lines, saved.Lines, func(a, b order.Line) bool {
		return a.Article == b.Article && a.Count == b.Count && a.Tolerance == b.Tolerance
	})
}

// inputUnlessZero formats a number for a field, which is empty for zero.
func (v voice) inputUnlessZero(n string) string {
	if !some(n) {
		return ""
	}
	return v.input(n)
}

// pricesDigest identifies an order's prices, so that a basket is not saved at prices that its owner has not seen.
func pricesDigest(o api.OrderA) string {
	h := fnv.New64a()
	for _, a := range o.Articles {
		fmt.Fprintln(h, a.Price)
	}
	return strconv.FormatUint(h.Sum64(), 36)
}

func browseOrder(*visit) (string, error) { return again, nil }

func saveBasket(v *visit) (string, error) {
	w := wish.FillBasket{Order: v.PathValue("id")}
	err := v.see(func(at *api.View) error {
		o, err := api.OrderR.Answer(at, api.OrderQ{ID: w.Order})
		if err == nil && o.Status == order.Open.String() && pricesDigest(o) != v.typed("prices") {
			return reason.New("order/prices-changed")
		}
		for _, a := range o.Articles {
			l := wish.BasketLine{Code: a.Code, Count: v.typed(countField + a.Code),
				Tolerance: v.typed(toleranceField + a.Code)}
			if l.Count+l.Tolerance != "" {
				w.Lines = append(w.Lines, l)
			}
		}
		return err
	})
	if err != nil {
		return "", err
	}
	return v.changeOrder(w, v.say("Your basket is saved. You can change it until the order closes."))
}

func repeatBasket(v *visit) (string, error) {
	w := wish.RepeatBasket{Order: v.PathValue("id"), Stop: v.typed("stop") != ""}
	if w.Stop {
		return v.changeOrder(w, v.say("Your standing order is stopped."))
	}
	return v.changeOrder(w, v.say("Your standing order is saved."))
}
