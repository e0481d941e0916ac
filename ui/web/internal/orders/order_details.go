package orders

import (
	"net/url"

	"coop/crdt/rules/order"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// detailsPage is the form for the photo, description and limit of an article or a shelf item.
type detailsPage struct {
	api.Article
	Photos  []api.Photo
	OnShelf bool
	Back    string
}

// describedArticle returns the command for the article in the address. The shelf's page has no supplier in its path.
func describedArticle(v *kit.Visit) (w wish.DescribeArticle, back string) {
	w = wish.DescribeArticle{Supplier: v.PathValue("id"), Article: v.Query("article")}
	if w.Supplier == "" {
		return w, "/shop/stock?item=" + url.QueryEscape(w.Article)
	}
	return w, "/suppliers/" + url.PathEscape(w.Supplier) + "?q=" + url.QueryEscape(w.Article)
}

func showDetails(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	if err := order.CheckBuyer(v.State.People, v.Me); err != nil {
		return out, err
	}
	w, back := describedArticle(r)
	if w.Article == "" {
		return kit.Page{Redirect: back}, nil
	}
	supplier, article, err := w.Find(v.State)
	d := detailsPage{Article: v.ArticleDetails(supplier, article), OnShelf: w.Supplier == "", Back: back}
	if d.Photo != nil {
		d.Photos = []api.Photo{*d.Photo}
	}
	d.Photos = shared.PhotosForForm(v, r, d.Photos)
	d.Photos = d.Photos[max(0, len(d.Photos)-1):] // a new one replaces the old
	return kit.Page{Template: "article-details", Title: "Photo, description and limit", Data: d, Style: orderStyle}, err
}

func saveDetails(v *kit.Visit) (string, error) {
	w, back := describedArticle(v)
	w.Description, w.Limit = v.Edited("description"), v.Edited("limit")
	if photos := shared.PhotosToKeep(v); photos != nil {
		all := append([]string{""}, *photos...)
		if newest := all[len(all)-1]; newest != v.Typed("was-photo") {
			w.Photo = &newest
		}
	}
	next, err := v.SignAndConfirm(w, v.Say("The article is saved."), back)
	return next, kit.IgnoreUnchanged(err)
}

func setOwnGoods(v *kit.Visit) (string, error) {
	return v.Sign(wish.SetOwnGoods{Supplier: v.PathValue("id"), Own: v.Typed("own") != ""})
}
