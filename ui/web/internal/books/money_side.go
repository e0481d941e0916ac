package books

import (
	"slices"

	"coop/crdt/ledger"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// sideAmounts returns the figures that the rows of Money's side pages show, by their paths.
func sideAmounts(v *api.View, code string) map[string][]api.Amount {
	unit, _ := v.State.People.Unit(code)
	figure := func(n int64) []api.Amount { return []api.Amount{{Amount: ledger.FormatAmount(n, unit), Unit: code}} }
	treasury := v.State.Minuted.Ledger.Account(ledger.AccountKey{Unit: code, Owner: v.State.People.Coop})
	all := map[string][]api.Amount{"/treasury": figure(treasury.Balance)}
	var shares int64
	for _, c := range v.State.Books.Classes.All() {
		if c.Unit == code {
			shares += c.Price * v.State.Books.Holding(c.Code, v.Me.ID).Count
		}
	}
	if shares > 0 {
		all["/shares"] = figure(shares)
	}
	return all
}

// OffersTopUp reports whether the balance in a currency has a button to top it up.
func (f booksHelpers) OffersTopUp(unit string) bool {
	return f.InUse(TopUpPath) && slices.Contains(f.Status.Setup.TopUp, unit)
}

// MoneyPages returns the side pages of Money, except one that has a button.
func (f booksHelpers) MoneyPages(d moneyPage) (rows []kit.Row) {
	for _, row := range f.SidePages(kit.MoneyMenu) {
		if row.Path == TopUpPath && f.OffersTopUp(d.Unit) {
			continue
		}
		row.Value = f.Amounts(d.sideAmounts[row.Path])
		rows = append(rows, row)
	}
	return rows
}
