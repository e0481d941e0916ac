package books

import (
	"time"

	"coop/crdt/rules/invoice"
	"coop/crdt/rules/menu"
	"coop/node/service/billing"
	"coop/node/view"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
)

const (
	billingPath  = "/billing"
	billingStyle = "billing"
	taxPath      = "/invoices/tax"
)

// billingSubject has the pages for billing clients, and for tax.
var billingSubject = kit.Subject{
	Name: "billing",
	Routes: []kit.Route{
		{Path: billingPath, Show: showBilling, Actions: kit.Actions{"issue": issueInvoices}},
		{Path: "/billing/setup", Show: showBillingSetup, Actions: kit.Actions{"save": saveBillingSetup},
			Checks: kit.Checks{"save": kit.MaySign(invoice.KindSetup)}},
		{Path: "/billing/terms/{id}", Show: showBillingTerms, Actions: kit.Actions{
			"save": saveBillingTerms, "price": setClientPrice, "remove": removeClientPrice,
		}, Checks: kit.Checks{kit.EveryAction: kit.MaySign(invoice.KindTerms)}},
		{Path: "/billing/draft/{id}", Show: showInvoiceDraft, Actions: kit.Actions{
			"look": reviewInvoiceDraft, "change": kit.Redisplay, "sign": issueInvoice, "waive": waiveInvoice,
		}, Checks: kit.Checks{kit.EveryAction: kit.MaySign(invoice.KindIssue)}},
		{Path: billJobsPath, Show: showJobsToBill, Actions: kit.Actions{"invoice": invoiceJobs},
			Checks: kit.Checks{kit.EveryAction: kit.MaySign(invoice.KindIssue)}},
		{Path: billJobsPath + "/{id}", Show: showJobBill, Actions: kit.Actions{"sign": invoiceJob, "waive": waiveJob},
			Checks: kit.Checks{kit.EveryAction: kit.MaySign(invoice.KindIssue)}},
		{Path: "/billing/credit/{id}", Show: showCreditForm, Actions: kit.Actions{
			"look": reviewCredit, "change": kit.Redisplay, "sign": creditInvoice,
		}, Checks: kit.Checks{kit.EveryAction: kit.MaySign(invoice.KindIssue)}},
		{Path: "/billing/print", Show: showInvoicesOfDay},
		{Path: "/billing/reminder/{id}", Show: showPaymentReminder},
		{Path: taxPath, Show: showTax, Actions: kit.Actions{
			"save": saveTax, "move": moveTax, "id": saveTaxNumber, "export": downloadTax, "exempt": setTaxExempt,
			"filed": recordTaxReturn, "withdraw": withdrawTaxReturn, "rate": setTaxRate,
		}, Checks: kit.Checks{"save": kit.MaySign(invoice.KindTax)}},
	},
	Tab: kit.ManageTab,
	ErrorFields: kit.ErrorFields{
		"amount": {"price-*", "filed"}, "billing/quantity": {"quantity-*"}, "billing/no-text": {"text"},
		"billing/no-price": {"text-*"}, "date/unreadable": {"from", "until", "due"},
		"billing/long-text": {"text", "text-*", "name", "tax_number", "service", "address", "footer", "exemption"},
		"billing/period":    {"until"}, "billing/due": {"due"}, "billing/series": {"next", "number"},
		"billing/credit-series": {"number"}, "tax/long-number": {"tax_number"},
		"billing/credit-range": {"amount"}, "billing/credit-day": {"day"}, "billing/frees-part": {"amount"},
		"billing/month-billed": {"from"}, "tax/no-start": {"from"}, "tax/no-category": {"category"},
		"tax": {"tax", "rates"},
	},
	Parts: map[string]menu.Part{billingPath: menu.Clients},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		return map[view.TaskKind]kit.TaskStyle{
			billing.TaskBillClients: {
				Tab: invoicesPath, Heading: f.Say("Bill clients"), Action: f.Say("Review drafts"),
				Path: func(allapi.Task) string {
					return billingPath + "?through=" + f.Time.AddDate(0, 0, -f.Time.Day()).Format(time.DateOnly)
				},
			},
			billing.TaskOverdueInvoice: {
				Tab: invoicesPath, Heading: f.Say("Overdue invoices"), Action: f.Say("Print reminder"),
				MorePath: invoicesPath,
				Path:     func(t allapi.Task) string { return "/billing/reminder/" + t.About.ID.String() },
			},
			billing.TaskBilledJob: {
				Tab: invoicesPath, Heading: f.Say("Invoices"), Action: f.Say("Review"), MorePath: invoicesPath,
			},
			billing.TaskRenumberedInvoice: {
				Tab: invoicesPath, Heading: f.Say("Invoices"), Action: f.Say("Show invoices"),
				Path: kit.FixedPath(invoicesPath),
			},
		}
	},
}
