package orders

import (
	"net/url"
	"strconv"

	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// suppliersPage lists the suppliers.
type suppliersPage struct {
	ordersapi.SuppliersResponse
	MayManage bool
	Units     []string
	Repeats   map[record.ID]bool // the suppliers whose orders open by themselves
}

func listSuppliers(pr *api.Presenter, _ *kit.Request) (out kit.Page, err error) {
	d := suppliersPage{MayManage: pr.State.People.MayBuy(pr.Me), Units: view.Units(pr.State)}
	d.Repeats = map[record.ID]bool{}
	for o := range pr.State.NextOrders(orders.SeriesNow(pr.View)) {
		d.Repeats[o.Supplier] = true
	}
	d.SuppliersResponse, err = ordersapi.SuppliersRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "suppliers", Title: "Suppliers", Data: d, Live: "suppliers", Style: orderStyle}, err
}

// Currency returns the unit that the form for a new supplier suggests.
func (d suppliersPage) Currency() string { return shared.LikeliestCurrency(d.Units) }

func addSupplier(r *kit.Request) (string, error) {
	cmd := orders.AddSupplier{Name: r.Typed("supplier"), Unit: r.Typed("unit")}
	return r.SignAndConfirm(cmd, r.Say("The supplier is added."), "/suppliers")
}

// catalogueRows is the number of articles on a supplier's page.
const catalogueRows = 40

// supplierPage shows one page of a supplier's catalogue.
type supplierPage struct {
	ordersapi.CatalogueResponse
	Search, Category, Sort string
	Page, Pages            int // counted from 1
	MayManage              bool
	Email                  string // where orders are sent
	AsksEmail              bool   // whether the user has come to enter that
}

func showSupplier(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	d := supplierPage{MayManage: pr.State.People.MayBuy(pr.Me), Search: r.FormValue("q"),
		Category: r.FormValue("category"), Sort: r.FormValue("sort")}
	page, _ := strconv.Atoi(r.FormValue("page")) // anything else is the first page
	for page = min(max(page, 1), order.MaxLargeCatalogue); page != d.Page; page = min(page, d.Pages) {
		d.Page = page
		d.CatalogueResponse, err = ordersapi.CatalogueRoute.Answer(pr,
			ordersapi.CatalogueRequest{Supplier: r.PathValue("id"), Search: d.Search,
				Category: d.Category, Sort: d.Sort, Offset: (page - 1) * catalogueRows, Limit: catalogueRows})
		if err != nil {
			return out, err
		}
		d.Pages = max(1, (d.Matching+catalogueRows-1)/catalogueRows)
	}
	_, d.Email = orders.SupplierEmail(pr.State, d.Supplier.ID)
	d.AsksEmail = r.FormValue("ask") == "email"
	return kit.Page{Template: "supplier", Title: "Catalogue of {0}", TitleArg: d.Supplier.Name, Data: d,
		Style: orderStyle}, nil
}

// Link returns the address of another page of the same selection.
func (d supplierPage) Link(page int) string {
	query := url.Values{"q": {d.Search}, "category": {d.Category}, "sort": {d.Sort}, "page": {strconv.Itoa(page)}}
	return "/suppliers/" + d.Supplier.ID.String() + "?" + query.Encode()
}
