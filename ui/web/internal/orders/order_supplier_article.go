package orders

import (
	"net/url"
	"strings"

	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// catalogueArticlePage adds an article to a catalogue, or changes one.
type catalogueArticlePage struct {
	Supplier order.Supplier
	Article  ordersapi.Article // has no code if it is new
	InWords  *api.Localized
	Doubted  string // see [confirmDoubts]
	Removing bool   // whether the doubt is about removing the article
}

func showCatalogueArticle(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	var d catalogueArticlePage
	if err := order.CheckBuyer(pr.State.People, pr.Me); err != nil {
		return out, err
	}
	if d.Supplier, err = orders.FindSupplierIn(pr.State, r.PathValue("id")); err != nil {
		return out, err
	}
	out = kit.Page{Template: "supplier-article", Title: "Add an article", Style: orderStyle}
	if code := r.Query("article"); code != "" {
		a, err := orders.FindInCatalogue(pr.State, d.Supplier, code)
		if err != nil {
			return out, err
		}
		out.Title = "Edit article"
		d.Article, d.InWords = ordersapi.CatalogueArticle(pr, a, d.Supplier.Unit),
			ordersapi.ArticleInWords(pr, a, d.Supplier.Unit)
		if d.Article.WithTax != "" { // the form has both amounts with tax, or neither
			a.Deposit = a.GrossDeposit()
			d.Article.Deposit = ordersapi.CatalogueArticle(pr, a, d.Supplier.Unit).Deposit
		}
	}
	d.Doubted, _ = r.Result.(string)
	d.Removing = d.Doubted != "" && r.Typed("do") == "remove"
	out.Data = d
	return out, nil
}

// saveCatalogueArticle saves only the fields that the user has changed, so that an old form undoes no newer edit.
func saveCatalogueArticle(r *kit.Request) (string, error) {
	supplier, article := r.PathValue("id"), r.Query("article")
	r.EditTogether("price", "with-tax", "weighed", "measure", "tax")
	f := orders.CatalogueFields{Code: r.Edited("code"), Name: r.Edited("name"), Measure: r.Edited("measure"),
		Category: r.Edited("category"), Note: r.Edited("note"), Price: r.Edited("price"), Deposit: r.Edited("deposit"),
		Tax: r.Edited("tax"), Case: r.Edited("case"), Step: r.Edited("step"), Weighed: r.EditedCheckbox("weighed")}
	if f.WithTax = r.Typed("with-tax") != ""; r.EditedCheckbox("with-tax") != nil || (f.WithTax && f.Tax != nil) {
		f.Price, f.Deposit = new(r.Typed("price")), new(r.Typed("deposit"))
	}
	f.DepositWithTax = f.WithTax
	var cmd command.Command = orders.AddCatalogueArticle{Supplier: supplier, CatalogueFields: f}
	if article != "" {
		edit := orders.EditCatalogueArticle{Supplier: supplier, Article: article, CatalogueFields: f}
		err := r.ReadView(func(at *api.Presenter) error { return confirmDoubts(r, edit.Doubts(at.View)) })
		if err != nil {
			return "", err
		}
		cmd = edit
	}
	found := "/suppliers/" + url.PathEscape(supplier) + "?q=" + url.QueryEscape(strings.TrimSpace(r.Typed("name")))
	return r.SignAndConfirm(cmd, r.Say("The article is saved."), found)
}

func removeCatalogueArticle(r *kit.Request) (string, error) {
	cmd := orders.RemoveCatalogueArticles{Supplier: r.PathValue("id"), Articles: []string{r.Query("article")}}
	if err := r.ReadView(func(at *api.Presenter) error { return confirmDoubts(r, cmd.Doubts(at.View)) }); err != nil {
		return "", err
	}
	return r.SignAndConfirm(cmd, r.Say("The article is removed."), "/suppliers/"+url.PathEscape(cmd.Supplier))
}
