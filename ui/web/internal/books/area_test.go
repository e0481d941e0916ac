package books_test

import (
	"testing"

	"coop/internal/lab/tier"
	"coop/ui/web/internal/books"
	"coop/ui/web/internal/webtest"
)

// TestPages checks every route and template of the area for accessibility, width and size.
func TestPages(t *testing.T) {
	tier.Long(t)
	tier.Pages(t)
	webtest.CheckEveryPage(t, books.Area, webtest.PageGroups{
		"allowance":        allowancePages,
		"attachment":       attachmentPages,
		"bank":             bankPages,
		"billing":          billingPages,
		"billing-jobs":     billingJobPages,
		"books":            booksPages,
		"entries":          entryPages,
		"fund":             fundPages,
		"guest":            guestPages,
		"invoice":          invoicePages,
		"invoice-question": invoiceQuestionPages,
		"money":            moneyPages,
		"report":           reportPages,
		"report-annual":    annualPages,
		"slip":             slipPages,
		"statement-import": statementImportPages,
		"wage":             wagePages,
		"year":             yearPages,
	})
}

func TestEveryFormSignsOnce(t *testing.T) {
	tier.Long(t)
	webtest.CheckEveryForm(t, books.Area,
		billingForms, billingJobForms,
		paymentForms, allowanceForms, attachmentForms, bankForms, booksForms, entryForms, fundForms, invoiceForms,
		yearForms, slipForms, wageForms, shareholderForms, budgetForms,
	)
}
