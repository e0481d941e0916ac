package booksapi

import (
	"coop/node/service/orders"
	"coop/ui/api"
)

// invoiceCommands lists the commands for suppliers' invoices.
var invoiceCommands = []api.CommandSpec{
	api.DeclareCommand[orders.EnterInvoice]("enter-invoice",
		"enter or correct an invoice or a credit note, as a buyer"),
	api.DeclareCommand[orders.BookInvoice]("book-invoice", "enter or correct a received or issued invoice"),
	api.DeclareCommand[orders.WithdrawInvoice]("withdraw-invoice", "withdraw an invoice or a credit note, as a buyer"),
}

// The endpoints for suppliers' invoices.
var (
	InvoicesRoute = api.DeclareQuery(listInvoices, api.Route[InvoicesRequest, InvoicesResponse]{
		Path: "invoices", Guests: true,
		Does: "list suppliers' invoices and credit notes, newest first",
	})
	InvoiceRoute = api.DeclareQuery(getInvoice, api.Route[api.IDRequest, InvoiceResponse]{
		Path: "invoice",
		Does: "get an invoice with its earlier versions and its orders' summaries",
	})
	InvoicePreviewRoute = api.DeclareQuery(previewInvoice, api.Route[orders.EnterInvoice, InvoiceResponse]{
		Path: "invoice/preview", Acts: true,
		Does: "show what entering or correcting an invoice would do",
	})
	InvoiceSummaryRoute = api.DeclareQuery(getInvoiceSummary, api.Route[api.IDRequest, InvoiceSummary]{
		Path: "invoice-summary",
		Does: "compare what the members pay for an order with what its supplier gets",
	})
)
