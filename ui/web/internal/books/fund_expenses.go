package books

import (
	"slices"

	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// expenseClaimsPage lists all open claims, and a page of the earlier ones.
type expenseClaimsPage struct {
	Open, Earlier []api.ExpenseClaim
	Next          string
}

func showExpenseClaims(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	page := api.Page{After: r.Query("after")}
	all, err := api.ExpensesR.Answer(v, api.ExpensesQ{Page: page})
	isOpen := func(e api.ExpenseClaim) bool { return e.Status == string(fund.Open) }
	d := expenseClaimsPage{Earlier: slices.DeleteFunc(all.Expenses, isOpen), Next: all.Next}
	if err == nil && page.After == "" {
		all, err = api.ExpensesR.Whole(v, api.ExpensesQ{Status: string(fund.Open)})
		d.Open = all.Expenses
	}
	return kit.Page{Template: "expenses", Title: "Expenses", Style: "funds", Data: d}, err
}

// expenseForm is the form for a new claim.
type expenseForm struct {
	api.FundsA
	Unit, Fund string // the defaults
	Payees     []api.Who
	Photos     []api.Photo
	MaxPhotos  int
	Today      string
	Categories []api.Category
}

func showExpenseForm(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	d := expenseForm{
		Unit: shared.LikeliestCurrency(desk.Units(v.State)), Fund: r.Query("fund"),
		Photos: shared.PhotosForForm(v, r, nil), MaxPhotos: fund.MaxReceipts, Today: r.Today(),
		Categories: v.Categories(),
		Payees:     append(shared.TradingPeople(v, false), ownersOfKind(v, ledger.OwnerSupplier)...),
	}
	d.FundsA, err = api.FundsR.Answer(v, api.Nothing{})
	for _, f := range d.Funds {
		if f.ID.String() == d.Fund && len(f.Balances) == 1 {
			d.Unit = f.Balances[0].Unit
		}
	}
	return kit.Page{Template: "expense-new", Title: "Claim an expense", Style: "funds", Data: d}, err
}

func claimExpense(v *kit.Visit) (string, error) {
	w := wish.ClaimExpense{
		Amount: v.Typed("amount"), Unit: v.Typed("unit"), Note: v.Typed("note"), Fund: v.Typed("fund"),
		Payee: v.Typed("payee"), Day: v.Typed("day"), Attached: postedAttached(v),
	}
	if categories := postedCategories(v); categories != nil {
		w.Categories = *categories
	}
	if photos := shared.PhotosToKeep(v); photos != nil {
		w.Receipts = *photos
	}
	return v.SignAndOpen("/expenses/", w)
}

func showExpenseClaim(v *api.View, r *kit.Visit) (kit.Page, error) {
	e, err := api.ExpenseR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return kit.Page{Template: "expense", Title: "Expense claim", Style: "funds", Data: e}, err
}

func showFunds(v *api.View, _ *kit.Visit) (kit.Page, error) {
	d, err := api.FundsR.Answer(v, api.Nothing{})
	return kit.Page{Template: "funds", Title: "Funds", Style: "funds", Data: d}, err
}

// fundPage shows a fund with its open claims and its latest payments.
type fundPage struct {
	api.Fund
	Claims   []api.ExpenseClaim
	Payments []api.Payment
	TopUp    bool // whether a decision can add to it by name
}

const maxFundPayments = 50

func showFund(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	var d fundPage
	if d.Fund, d.Claims, err = loadFund(v, r.PathValue("id")); err != nil {
		return out, err
	}
	if d.Treasury {
		return kit.Page{Redirect: "/treasury"}, nil
	}
	d.TopUp = d.Decision != nil && v.Me.Full()
	payments, err := api.PaymentsR.Answer(v, api.PaymentsQ{
		Who: d.ID.String(), Status: ledger.StatusAccepted.String(), Page: api.Page{Limit: maxFundPayments},
	})
	d.Payments = slices.DeleteFunc(payments.Payments, func(p api.Payment) bool { return p.Asked })
	return kit.Page{Template: "fund", Title: "Funds", Style: "funds", Data: d}, err
}

// loadFund returns a fund with its open claims.
func loadFund(v *api.View, id string) (api.Fund, []api.ExpenseClaim, error) {
	found, err := api.FundR.Answer(v, api.IDQ{ID: id})
	if err != nil {
		return found, nil, err
	}
	claims, err := api.ExpensesR.Whole(v, api.ExpensesQ{Fund: found.ID.String(), Status: string(fund.Open)})
	return found, claims.Expenses, err
}
