package api

import (
	"strings"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/node/report"
	"coop/ui/words"
)

// debtNames names the sums among the assets.
var debtNames = map[report.Class]*reason.Reason{
	report.Members:       reason.New("report/member-debts"),
	report.FormerMembers: reason.New("report/former-debts"),
	report.Suppliers:     reason.New("report/supplier-advances"),
	report.Suspense:      reason.New("report/suspense"),
}

// creditNames names the sums among the liabilities.
var creditNames = map[report.Class]*reason.Reason{
	report.Members:       reason.New("report/member-credit"),
	report.FormerMembers: reason.New("report/former-credit"),
	report.Suppliers:     reason.New("report/supplier-invoices"),
	report.Suspense:      reason.New("report/suspense"),
}

var categoryNames = map[report.Category]*reason.Reason{
	report.Orders:        reason.New("report/orders"),
	report.Shop:          reason.New("report/shop"),
	report.Dues:          reason.New("report/dues"),
	report.Levies:        reason.New("report/levies"),
	report.Contributions: reason.New("report/contributions"),
	report.Goods:         reason.New("report/goods"),
	report.Expenses:      reason.New("report/expenses"),
	report.Budgets:       reason.New("report/budgets"),
	report.WriteOffs:     reason.New("report/write-offs"),
	report.BankEntries:   reason.New("report/bank"),
	report.Corrections:   reason.New("report/corrections"),
	report.Other:         reason.New("report/other"),
	report.BroughtIn:     reason.New("report/brought-in"),
	report.Transfers:     reason.New("report/transfers"),
	report.Dividends:     reason.New("report/dividends"),
}

// heading words the name of a row or a column.
func heading(s words.Speaker, name *reason.Reason) string { return capitalize(s.Text(*name)) }

func capitalize(s string) string {
	_, n := utf8.DecodeRuneInString(s)
	return strings.ToUpper(s[:n]) + s[n:]
}
