package orders

import (
	"net/url"

	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// detailsPage is the form for the photo, description and limit of an article or a shelf item.
type detailsPage struct {
	ordersapi.Article
	Photos  []api.Photo
	OnShelf bool
	Back    string
}

// describedArticle returns the command for the article in the address. The shelf's page has no supplier in its path.
func describedArticle(r *kit.Request) (cmd orders.DescribeArticle, back string) {
	cmd = orders.DescribeArticle{Supplier: r.PathValue("id"), Article: r.Query("article")}
	if cmd.Supplier == "" {
		return cmd, "/shop/stock?item=" + url.QueryEscape(cmd.Article)
	}
	return cmd, "/suppliers/" + url.PathEscape(cmd.Supplier) + "?q=" + url.QueryEscape(cmd.Article)
}

func showDetails(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	if err := order.CheckBuyer(pr.State.People, pr.Me); err != nil {
		return out, err
	}
	cmd, back := describedArticle(r)
	if cmd.Article == "" {
		return kit.Page{Redirect: back}, nil
	}
	supplier, article, err := cmd.Find(pr.State)
	d := detailsPage{Article: ordersapi.ArticleDetails(pr, supplier, article), OnShelf: cmd.Supplier == "", Back: back}
	if d.Photo != nil {
		d.Photos = []api.Photo{*d.Photo}
	}
	d.Photos = shared.PhotosForForm(pr, r, d.Photos)
	d.Photos = d.Photos[max(0, len(d.Photos)-1):] // a new one replaces the old
	return kit.Page{Template: "article-details", Title: "Photo, description and limit", Data: d, Style: orderStyle}, err
}

func saveDetails(r *kit.Request) (string, error) {
	cmd, back := describedArticle(r)
	cmd.Description, cmd.Limit = r.Edited("description"), r.Edited("limit")
	if photos := shared.PhotosToKeep(r); photos != nil {
		all := append([]string{""}, *photos...)
		if newest := all[len(all)-1]; newest != r.Typed("was-photo") {
			cmd.Photo = &newest
		}
	}
	next, err := r.SignAndConfirm(cmd, r.Say("The article is saved."), back)
	return next, kit.IgnoreUnchanged(err)
}

func setOwnGoods(r *kit.Request) (string, error) {
	return r.Sign(orders.SetOwnGoods{Supplier: r.PathValue("id"), Own: r.Typed("own") != ""})
}
