package orders

import (
	"net/url"
	"strings"

	"coop/crdt/rules/order"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// catalogueArticlePage adds an article to a catalogue, or changes one.
type catalogueArticlePage struct {
	Supplier order.Supplier
	Article  api.Article // has no code if it is new
	InWords  *api.Said
	Doubted  string // see [confirmDoubts]
	Removing bool   // whether the doubt is about removing the article
}

func showCatalogueArticle(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	var d catalogueArticlePage
	if err := order.CheckBuyer(v.State.People, v.Me); err != nil {
		return out, err
	}
	if d.Supplier, err = desk.FindSupplier(v.State, r.PathValue("id")); err != nil {
		return out, err
	}
	out = kit.Page{Template: "supplier-article", Title: "Add an article", Style: orderStyle}
	if code := r.Query("article"); code != "" {
		a, err := wish.FindInCatalogue(v.State, d.Supplier, code)
		if err != nil {
			return out, err
		}
		out.Title = "Edit article"
		d.Article, d.InWords = v.CatalogueArticle(a, d.Supplier.Unit), v.ArticleInWords(a, d.Supplier.Unit)
		if d.Article.WithTax != "" { // the form has both amounts with tax, or neither
			a.Deposit = a.GrossDeposit()
			d.Article.Deposit = v.CatalogueArticle(a, d.Supplier.Unit).Deposit
		}
	}
	d.Doubted, _ = r.Result.(string)
	d.Removing = d.Doubted != "" && r.Typed("do") == "remove"
	out.Data = d
	return out, nil
}

// saveCatalogueArticle saves only the fields that the user has changed, so that an old form undoes no newer edit.
func saveCatalogueArticle(v *kit.Visit) (string, error) {
	supplier, article := v.PathValue("id"), v.Query("article")
	f := wish.CatalogueFields{Code: v.Edited("code"), Name: v.Edited("name"), Measure: v.Edited("measure"),
		Category: v.Edited("category"), Note: v.Edited("note"), Price: v.Edited("price"), Deposit: v.Edited("deposit"),
		Tax: v.Edited("tax"), Case: v.Edited("case"), Step: v.Edited("step"), Weighed: v.EditedCheckbox("weighed")}
	if f.WithTax = v.Typed("with-tax") != ""; v.EditedCheckbox("with-tax") != nil || (f.WithTax && f.Tax != nil) {
		f.Price, f.Deposit = new(v.Typed("price")), new(v.Typed("deposit"))
	}
	f.DepositWithTax = f.WithTax
	var w wish.Wish = wish.AddCatalogueArticle{Supplier: supplier, CatalogueFields: f}
	if article != "" {
		edit := wish.EditCatalogueArticle{Supplier: supplier, Article: article, CatalogueFields: f}
		if err := v.ReadView(func(at *api.View) error { return confirmDoubts(v, edit.Doubts(at.Desk)) }); err != nil {
			return "", err
		}
		w = edit
	}
	found := "/suppliers/" + url.PathEscape(supplier) + "?q=" + url.QueryEscape(strings.TrimSpace(v.Typed("name")))
	return v.SignAndConfirm(w, v.Say("The article is saved."), found)
}

func removeCatalogueArticle(v *kit.Visit) (string, error) {
	w := wish.RemoveCatalogueArticles{Supplier: v.PathValue("id"), Articles: []string{v.Query("article")}}
	if err := v.ReadView(func(at *api.View) error { return confirmDoubts(v, w.Doubts(at.Desk)) }); err != nil {
		return "", err
	}
	return v.SignAndConfirm(w, v.Say("The article is removed."), "/suppliers/"+url.PathEscape(w.Supplier))
}
