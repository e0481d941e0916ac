package books

import (
	"html/template"
	"math/big"
	"slices"
	"strings"

	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// Spendable formats the available amount of an account, and says how much of it is credit.
func (f booksHelpers) Spendable(b booksapi.Balance) template.HTML {
	available := f.FormatAmount(b.Available, b.Unit)
	own := subtract(b.Balance, b.Reserved)
	credit := subtract(b.Available, own)
	switch {
	case !kit.IsNonzero(b.Available) || !kit.IsNonzero(credit) || kit.IsNegative(credit):
		return available
	case !kit.IsNonzero(own) || kit.IsNegative(own):
		return f.Say("{0}, all of it credit", available)
	}
	return f.Say("{0}, of which {1} is credit", available, f.FormatAmount(credit, b.Unit))
}

// subtract returns a − b exactly, for two of the API's decimal strings in one unit.
func subtract(a, b string) string {
	var x, y big.Rat
	x.SetString(a)
	y.SetString(b)
	_, decimals, _ := strings.Cut(a, ".")
	return x.Sub(&x, &y).FloatString(len(decimals))
}

// isGuestWithoutCredit reports whether an account belongs to a guest to whom the members have given no credit.
func isGuestWithoutCredit(b booksapi.Balance) bool {
	return b.Standing == "associate" && !kit.IsNonzero(b.Limit)
}

// LacksCredit reports whether the user is a guest without credit in a currency or, if unit is empty, in any.
func (f booksHelpers) LacksCredit(unit string) bool {
	return slices.ContainsFunc(f.Status.Balances, func(b booksapi.Balance) bool {
		return (unit == "" || unit == b.Unit) && isGuestWithoutCredit(b)
	})
}

// shortPayer is the account of someone who has less available than a request asks of them.
type shortPayer struct {
	booksapi.Balance
	IsGuest bool // whether they are a guest without credit
}

// findShortPayer returns the payer's account if it cannot cover a previewed request now, and nil otherwise
// or if the user may not see it.
func findShortPayer(pr *api.Presenter, request *booksapi.PreviewResponse) (*shortPayer, error) {
	if !pr.SeesBalance(request.Who.ID) {
		return nil, nil
	}
	accounts, err := booksapi.AccountsRoute.Answer(pr, booksapi.AccountRequest{Who: request.Who.ID.String()})
	for _, b := range accounts.Balances {
		if b.Unit == request.Unit && kit.IsNegative(subtract(b.Available, request.Amount)) {
			return &shortPayer{b, isGuestWithoutCredit(b)}, nil
		}
	}
	return nil, err
}
