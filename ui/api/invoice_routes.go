package api

import "coop/node/service/orders"

// invoiceCommands lists the commands for suppliers' invoices.
var invoiceCommands = []CommandSpec{
	declareCommand[orders.EnterInvoice]("enter-invoice", "enter or correct an invoice or a credit note, as a buyer"),
	declareCommand[orders.BookInvoice]("book-invoice", "enter or correct a received or issued invoice"),
	declareCommand[orders.WithdrawInvoice]("withdraw-invoice", "withdraw an invoice or a credit note, as a buyer"),
}

// The endpoints for suppliers' invoices.
var (
	InvoicesRoute = query(listInvoices, Route[InvoicesRequest, InvoicesResponse]{
		Path: "invoices", Guests: true,
		Does: "list suppliers' invoices and credit notes, newest first",
	})
	InvoiceRoute = query(getInvoice, Route[IDRequest, InvoiceResponse]{
		Path: "invoice",
		Does: "get an invoice with its earlier versions and its orders' summaries",
	})
	InvoicePreviewRoute = query(previewInvoice, Route[orders.EnterInvoice, InvoiceResponse]{
		Path: "invoice/preview", Acts: true,
		Does: "show what entering or correcting an invoice would do",
	})
	InvoiceSummaryRoute = query(getInvoiceSummary, Route[IDRequest, InvoiceSummary]{
		Path: "invoice-summary",
		Does: "compare what the members pay for an order with what its supplier gets",
	})
)
