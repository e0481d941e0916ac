package web

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"

	"coop/ui/api"
	"coop/ui/words"
)

// suppliersPage lists the suppliers.
type suppliersPage struct {
	api.SuppliersA
	MayManage bool
}

func listSuppliers(v *api.View, _ *visit) (out shown, err error) {
	d := suppliersPage{MayManage: v.State.People.MayBuy(v.Me)}
	d.SuppliersA, err = api.SuppliersR.Answer(v, api.Nothing{})
	return shown{file: "suppliers", title: "Suppliers", data: d, live: "suppliers", style: orderStyle}, err
}

// supplierPage shows one page of a supplier's catalogue.
type supplierPage struct {
	api.CatalogueA
	articleFilter
	Categories []string
	Sort       string // name, price, or empty for by category
	MayManage  bool
}

func showSupplier(v *api.View, r *visit) (out shown, err error) {
	d := supplierPage{MayManage: v.State.People.MayBuy(v.Me), Sort: r.FormValue("sort"),
		articleFilter: newArticleFilter(r.FormValue("q"), r.FormValue("category"), r.FormValue("page"))}
	if d.CatalogueA, err = api.CatalogueR.Answer(v, api.CatalogueQ{Supplier: r.PathValue("id")}); err != nil {
		return out, err
	}
	d.Categories = categoriesOf(d.Articles)
	matching := slices.DeleteFunc(d.Articles, func(a api.Article) bool { return !d.matches(a) })
	switch byName := words.Order(); d.Sort {
	case "name":
		slices.SortStableFunc(matching, func(a, b api.Article) int { return byName(a.Name, b.Name) })
	case "price":
		slices.SortStableFunc(matching, func(a, b api.Article) int { return cmp.Compare(number(a.Net), number(b.Net)) })
	}
	d.Articles = pageOfArticles(&d.articleFilter, matching)
	return shown{file: "supplier", title: "Catalogue of {0}", of: d.Supplier.Name, data: d, style: orderStyle}, nil
}

// Link returns the address of another page of the same selection.
func (d supplierPage) Link(page int) string {
	query := url.Values{"q": {d.Search}, "category": {d.Category}, "sort": {d.Sort}, "page": {strconv.Itoa(page)}}
	return "/suppliers/" + d.Supplier.ID.String() + "?" + query.Encode()
}
