package api

import (
	"coop/node/service/billing"
	"coop/node/service/tax"
)

// billingCommands lists the commands for billing clients, and for tax.
var billingCommands = []CommandSpec{
	declareCommand[billing.IssueInvoice]("issue-invoice", "bill a client, as a treasurer"),
	declareCommand[billing.IssueInvoices]("issue-invoices", "issue all drafts that are ready, as a treasurer"),
	declareCommand[billing.CreditInvoice]("credit-invoice", "issue a credit note or write off a debt, as a treasurer"),
	declareCommand[billing.SetUpBilling]("set-up-billing", "set the co-op's details and the next invoice number"),
	declareCommand[billing.SetBillingTerms]("set-billing-terms", "set a client's tax rate and description of work"),
	declareCommand[billing.SetClientPrice]("set-client-price", "set a client's monthly fee or price by quantity"),
	declareCommand[tax.SetTax]("set-tax", "start, change or stop the tax on invoices, as a treasurer"),
	declareCommand[billing.SetTaxNumber]("set-tax-number", "state a supplier's or customer's tax ID, as a treasurer"),
	declareCommand[tax.RecordTaxReturn]("record-tax-return", "record that a tax return was filed, as a treasurer"),
	declareCommand[tax.WithdrawTaxReturn]("withdraw-tax-return", "take back the record of a tax return"),
}

// The endpoints for billing clients, and for tax.
var (
	InvoiceDraftsRoute = query(listInvoiceDrafts, Route[InvoiceDraftsRequest, InvoiceDraftsResponse]{
		Path: "billing/drafts",
		Does: "draft the invoices of all clients",
	})
	InvoiceDraftRoute = query(getInvoiceDraft, Route[billing.IssueInvoice, InvoiceDraft]{
		Path: "billing/draft", Acts: true,
		Does: "show the invoice that issue-invoice would issue",
	})
	CreditDraftRoute = query(getCreditDraft, Route[billing.CreditInvoice, InvoiceDraft]{
		Path: "billing/credit-draft", Acts: true,
		Does: "show the credit note that credit-invoice would issue",
	})
	ClientInvoiceRoute = query(getClientInvoice, Route[IDRequest, ClientInvoice]{
		Path: "billing/invoice",
		Does: "get all that is printed on an invoice that Coop wrote, by its number or ID",
	})
	OverdueRoute = query(listOverdue, Route[Nothing, OverdueResponse]{
		Path: "billing/overdue", Guests: true,
		Does: "list the issued invoices that are overdue",
	})
	BillingSetupRoute = query(getBillingSetup, Route[Nothing, BillingSetup]{
		Path: "billing/setup",
		Does: "get the co-op's details for invoices, and its tax",
	})
	BillingTermsRoute = query(getBillingTerms, Route[IDRequest, BillingTerms]{
		Path: "billing/terms",
		Does: "get a client's fees, prices and tax rate, by their name or ID",
	})
	TaxReportRoute = query(getTaxReport, Route[TaxReportRequest, TaxReportResponse]{
		Path: "tax/report",
		Does: "get the tax on sales and purchases by rate, for a range of days",
	})
	TaxFileRoute = call((*Server).getTaxFile, Route[TaxReportRequest, ReportFileResponse]{
		Path: "tax/file",
		Does: "export the tax report as xlsx, with the registers of invoices issued and received",
	})
)
