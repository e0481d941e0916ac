package web

import (
	"coop/crdt/ledger"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// salesPage has the requests that wait for the user, and a page of all sales.
type salesPage struct {
	api.SalesA
	Show     string // open, unpaid, or "" for all
	Requests []api.CustomerRequest
	Names    map[record.ID]string // by sale, the customers that this device knows
}

func showSales(v *api.View, r *visit) (out pageResult, err error) {
	d := salesPage{Show: r.query("show")}
	d.SalesA, err = api.SalesR.Answer(v, api.SalesQ{
		Open: d.Show == "open", Unpaid: d.Show == "unpaid", Page: api.Page{After: r.query("after")},
	})
	if err != nil {
		return out, err
	}
	waiting, err := api.RequestsR.Answer(v, api.Nothing{})
	d.Requests, d.Names = waiting.Requests, customerNames(v)
	return pageResult{file: "sales", title: "Customer orders", data: d, live: "requests sales"}, err
}

// salePage shows a sale, and its customer if this device knows them.
type salePage struct {
	api.SaleA
	Request  *api.CustomerRequest
	Customer api.Customer // zero without a request
	Accounts []api.Who    // the bank and cash accounts in its currency
	CashBox  string       // the ID of the account that is chosen at first
	Today    string
}

func showSale(v *api.View, r *visit) (out pageResult, err error) {
	d := salePage{Today: r.today()}
	if d.SaleA, err = api.SaleR.Answer(v, api.IDQ{ID: r.PathValue("id")}); err != nil {
		return out, err
	}
	for _, a := range desk.BankAccounts(v.State) {
		if a.Unit != d.Unit {
			continue
		}
		if d.Accounts = append(d.Accounts, api.Who{ID: a.ID, Name: a.Name}); a.Kind == ledger.OwnerCash {
			d.CashBox = a.ID.String()
		}
	}
	if d.Request, err = customerOf(v, d.Sale); d.Request != nil {
		d.Customer = d.Request.Customer
	}
	return pageResult{file: "sale", title: "Sale", data: d, live: "sale customer", style: "sales"}, err
}

func closeSale(v *visit) (string, error) {
	return v.sign(wish.CloseSale{Sale: v.PathValue("id"), Cancel: v.typed("do") == "cancel"})
}

func repriceSale(v *visit) (string, error) {
	return v.sign(wish.RepriceSale{Sale: v.PathValue("id"), Amount: v.typed("total")})
}

func paySale(v *visit) (string, error) {
	return v.sign(wish.PaySale{
		Sale: v.PathValue("id"), Account: v.typed("account"), Amount: v.typed("amount"), Date: v.typed("day"),
		Refund: v.typed("do") == "refund",
	})
}
