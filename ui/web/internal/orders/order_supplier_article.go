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
func saveCatalogueArticle(v *kit.Request) (string, error) {
	supplier, article := v.PathValue("id"), v.Query("article")
	f := orders.CatalogueFields{Code: v.Edited("code"), Name: v.Edited("name"), Measure: v.Edited("measure"),
		Category: v.Edited("category"), Note: v.Edited("note"), Price: v.Edited("price"), Deposit: v.Edited("deposit"),
		Tax: v.Edited("tax"), Case: v.Edited("case"), Step: v.Edited("step"), Weighed: v.EditedCheckbox("weighed")}
	if f.WithTax = v.Typed("with-tax") != ""; v.EditedCheckbox("with-tax") != nil || (f.WithTax && f.Tax != nil) {
		f.Price, f.Deposit = new(v.Typed("price")), new(v.Typed("deposit"))
	}
	f.DepositWithTax = f.WithTax
	var cmd command.Command = orders.AddCatalogueArticle{Supplier: supplier, CatalogueFields: f}
	if article != "" {
		edit := orders.EditCatalogueArticle{Supplier: supplier, Article: article, CatalogueFields: f}
		err := v.ReadView(func(at *api.Presenter) error { return confirmDoubts(v, edit.Doubts(at.View)) })
		if err != nil {
			return "", err
		}
		cmd = edit
	}
	found := "/suppliers/" + url.PathEscape(supplier) + "?q=" + url.QueryEscape(strings.TrimSpace(v.Typed("name")))
	return v.SignAndConfirm(cmd, v.Say("The article is saved."), found)
}

func removeCatalogueArticle(v *kit.Request) (string, error) {
	cmd := orders.RemoveCatalogueArticles{Supplier: v.PathValue("id"), Articles: []string{v.Query("article")}}
	if err := v.ReadView(func(at *api.Presenter) error { return confirmDoubts(v, cmd.Doubts(at.View)) }); err != nil {
		return "", err
	}
	return v.SignAndConfirm(cmd, v.Say("The article is removed."), "/suppliers/"+url.PathEscape(cmd.Supplier))
}
