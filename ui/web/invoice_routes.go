package web

import (
	"coop/crdt/menu"
	"coop/node/wish"
)

// invoiceSection has the pages for suppliers' invoices.
var invoiceSection = section{
	routes: []page{
		{"/invoices", showInvoices, nil},
		{"/invoices/new", showNewInvoice, actions{"book": bookInvoice}},
		{issuedInvoicePath, showNewInvoice, actions{"book": bookInvoice}},
		{"/invoices/{id}", showInvoice, actions{"withdraw": signForm[wish.WithdrawInvoice]("invoice")}},
		{"/invoices/{id}/edit", showInvoiceCorrection, actions{
			"look": reviewInvoice, "change": redisplay, "sign": enterInvoice, "book": bookInvoice,
		}},
		{"/orders/{id}/invoice", showOrderInvoices, actions{
			"look": reviewInvoice, "change": redisplay, "sign": enterInvoice,
		}},
	},
	tab:       manageTab,
	otherTabs: map[string]string{"/orders": offersMenu},
	subjects:  map[string]subject{"invoice": {"/invoices/", "receipt"}},
	errorFields: errorFields{
		"amount":      {"total", "delivery", "discount", "deposits", "returned", "shelf", goodsField + "*"},
		"invoice/day": {"day"}, "invoice/exceeds-total": {"total"}, "invoice/goods-differ": {goodsField + "*", "total"},
		"invoice/long-number": {"number"}, "invoice/many-photos": {"photo"},
		"invoice/negative": {"discount", "deposits", "returned"}, "invoice/number-twice": {"number"},
		"invoice/orders": {"order"}, "invoice/range": {"total"}, "invoice/second": {"additional"},
		"invoice/sharing": {"delivery_sharing", "discount_sharing"}, "invoice/total-twice": {"additional"},
		"invoice/zero": {"total"}, "invoice/issued-twice": {"number"}, "invoice/name": {"name"},
		"invoice/name-taken": {"name"}, "invoice/no-number": {"number"}, "invoice/no-party": {"party", "name"},
		"invoice/twice": {"additional"}, "invoice/unknown-party": {"party", "name"},
	},
	parts: map[string]menu.Part{"/invoices": menu.Books},
	links: func(f frame) []menuLink {
		return []menuLink{{booksMenu, "/invoices", f.say("Invoices")}}
	},
}
