package books

import (
	"slices"
	"strings"

	"coop/crdt/rules/category"
	"coop/crdt/rules/member"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// On pages, a label stands for one sum, and a sum has one label. The names in the API's reports do not all follow that,
// and programs rely on them.

// relabelReport gives the lines of a financial report the labels that pages use.
func relabelReport(pr *api.Presenter, t kit.Translator, a *booksapi.ReportResponse) {
	for i, l := range a.Equity.Lines {
		if isFund(l.Class) {
			a.Equity.Lines[i].Name = netWorthOf(t, l.Name)
		}
	}
	setApartFromFormer(a.Assets.Lines, t.Language.Say("Current members' debts"))
	setApartFromFormer(a.Liabilities.Lines, t.Language.Say("Current members' credit"))
	if !pr.State.People.Has(member.Categories) {
		return
	}

	flows := [][]booksapi.FlowLine{a.Income.Lines, a.Spending.Lines}
	for _, f := range a.Funds {
		flows = append(flows, f.Income.Lines, f.Spending.Lines)
	}
	categories := map[string]category.Code{"dues": category.Dues, "goods": category.Goods}
	for _, c := range booksapi.Categories(pr) {
		for _, lines := range flows {
			i := slices.IndexFunc(lines, func(l booksapi.FlowLine) bool {
				return string(categories[l.Category]) == c.Code
			})
			if i >= 0 {
				lines[i].Name = c.Name // as in the annual accounts
			}
		}
	}
}

// setApartFromFormer renames the members' line if former members have their own. Elsewhere it includes them.
func setApartFromFormer(lines []booksapi.BalanceLine, name string) {
	find := func(class string) int {
		return slices.IndexFunc(lines, func(l booksapi.BalanceLine) bool { return l.Class == class })
	}
	if i := find("members"); i >= 0 && find("former-members") >= 0 {
		lines[i].Name = name
	}
}

// relabelAnnual is like [relabelReport] for the annual accounts.
func relabelAnnual(t kit.Translator, a *booksapi.YearReportResponse) {
	for i, l := range a.Equity.Lines {
		if parts := strings.Split(l.Key, "/"); len(parts) > 1 && isFund(parts[1]) {
			a.Equity.Lines[i].Name = netWorthOf(t, l.Name)
		}
	}
}

func isFund(class string) bool { return class == "treasury" || class == "fund" }

// netWorthOf labels a fund's equity, which is its balance with its assets and liabilities that are no accounts.
func netWorthOf(t kit.Translator, fund string) string { return t.Language.Say("{0}: net worth", fund) }
