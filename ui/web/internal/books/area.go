// Package period has the pages for payments, the bank, funds, invoices, financial years and reports.
package books

import (
	"embed"
	"html/template"

	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

//go:embed pages
var templates embed.FS

// Area holds the package's part of the site.
var Area = &kit.Area{
	Subjects: []kit.Subject{
		billingSubject,
		moneySubject, bankSubject, invoiceSubject, reportSubject, fundSubject, allowanceSubject, categorySubject,
		booksSubject, yearSubject, attachmentSubject, slipSubject, wageSubject,
	},
	Uses:      []*kit.Area{shared.Area},
	Templates: templates,
	Funcs:     templateFuncs,
}

// templateFuncs returns the functions that this package adds to templates.
func templateFuncs(v kit.Translator) template.FuncMap {
	return template.FuncMap{
		"books":  func(f kit.Frame) booksHelpers { return booksHelpers{f} },
		"charts": func(f kit.Frame) reportCharts { return reportCharts{f} },
		"wide":   func(a booksapi.Balance, marked string) template.HTML { return balanceBar(v, a, marked) },
		"meter":  func(item booksapi.Budget) template.HTML { return budgetMeter(v, item) },
		"strip": func(all []booksapi.Balance, me, treasury api.Who) template.HTML {
			return balanceDotPlot(v, all, me, treasury)
		},
		"notFinal": func(all computerapi.TellersResponse) template.HTML { return describePending(v, all) },
	}
}
