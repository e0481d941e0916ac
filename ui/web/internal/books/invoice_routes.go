package books

import (
	"coop/crdt/rules/menu"
	"coop/node/service/orders"
	"coop/ui/web/internal/kit"
)

// invoiceSubject has the pages for received and issued invoices.
var invoiceSubject = kit.Subject{
	Name: "invoice",
	Routes: []kit.Route{
		{Path: invoicesPath, Show: showInvoices},
		{Path: "/invoices/new", Show: showNewInvoice, Actions: kit.Actions{"book": bookInvoice}},
		{Path: issuedInvoicePath, Show: showNewInvoice, Actions: kit.Actions{"book": bookInvoice}},
		{Path: "/invoices/{id}", Show: showInvoice, Actions: kit.Actions{
			"withdraw": kit.SignForm[orders.WithdrawInvoice]("invoice"),
		}},
		{Path: "/invoices/{id}/edit", Show: showInvoiceCorrection, Actions: kit.Actions{
			"look": reviewInvoice, "change": kit.Redisplay, "sign": enterInvoice, "book": bookInvoice,
		}},
		{Path: "/orders/{id}/invoice", Show: showOrderInvoices, Actions: kit.Actions{
			"look": reviewInvoice, "change": kit.Redisplay, "sign": enterInvoice,
		}},
	},
	Tab:       kit.ManageTab,
	OtherTabs: map[string]string{"/orders": kit.OffersMenu},
	Items:     map[string]kit.ItemPages{"invoice": {Path: "/invoices/", Icon: "receipt"}},
	ErrorFields: kit.ErrorFields{
		"amount":      {"total", "delivery", "discount", "deposits", "returned", "shelf", goodsField + "*"},
		"invoice/day": {"day"}, "invoice/exceeds-total": {"total"}, "invoice/goods-differ": {goodsField + "*", "total"},
		"invoice/long-number": {"number"}, "invoice/many-photos": {"photo"},
		"invoice/negative": {"discount", "deposits", "returned"}, "invoice/number-twice": {"number"},
		"invoice/orders": {"order"}, "invoice/range": {"total"}, "invoice/second": {"additional"},
		"invoice/sharing": {"delivery_sharing", "discount_sharing"}, "invoice/total-twice": {"additional"},
		"invoice/zero": {"total"}, "invoice/issued-twice": {"number"}, "invoice/name": {"name"},
		"invoice/reduces":    {"reduces"},
		"invoice/name-taken": {"name"}, "invoice/no-number": {"number"}, "invoice/no-party": {"party", "name"},
		"invoice/twice": {"additional"}, "invoice/unknown-party": {"party", "name"},
	},
	Parts: map[string]menu.Part{invoicesPath: menu.Books},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{{Menu: kit.ManageTab, Path: invoicesPath, Label: f.Say("Invoices")}}
	},
}
