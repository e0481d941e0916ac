package web

import (
	"slices"

	"coop/crdt/fund"
	"coop/crdt/ledger"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// expenseClaimsPage lists all open claims, and a page of the earlier ones.
type expenseClaimsPage struct {
	Open, Earlier []api.ExpenseClaim
	Next          string
}

func showExpenseClaims(v *api.View, r *visit) (out pageResult, err error) {
	page := api.Page{After: r.query("after")}
	all, err := api.ExpensesR.Answer(v, api.ExpensesQ{Page: page})
	isOpen := func(e api.ExpenseClaim) bool { return e.Status == string(fund.Open) }
	d := expenseClaimsPage{Earlier: slices.DeleteFunc(all.Expenses, isOpen), Next: all.Next}
	if err == nil && page.After == "" {
		all, err = api.ExpensesR.Whole(v, api.ExpensesQ{Status: string(fund.Open)})
		d.Open = all.Expenses
	}
	return pageResult{file: "expenses", title: "Expenses", style: "funds", data: d}, err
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

func showExpenseForm(v *api.View, r *visit) (out pageResult, err error) {
	d := expenseForm{
		Unit: likeliestCurrency(desk.Units(v.State)), Fund: r.query("fund"),
		Photos: photosForForm(v, r, nil), MaxPhotos: fund.MaxReceipts, Today: r.today(),
		Categories: v.Categories(),
		Payees:     append(tradingPeople(v, false), ownersOfKind(v, ledger.OwnerSupplier)...),
	}
	d.FundsA, err = api.FundsR.Answer(v, api.Nothing{})
	for _, f := range d.Funds {
		if f.ID.String() == d.Fund && len(f.Balances) == 1 {
			d.Unit = f.Balances[0].Unit
		}
	}
	return pageResult{file: "expense-new", title: "Claim an expense", style: "funds", data: d}, err
}

func claimExpense(v *visit) (string, error) {
	w := wish.ClaimExpense{
		Amount: v.typed("amount"), Unit: v.typed("unit"), Note: v.typed("note"), Fund: v.typed("fund"),
		Payee: v.typed("payee"), Day: v.typed("day"), Attached: v.postedAttached(),
	}
	if categories := v.postedCategories(); categories != nil {
		w.Categories = *categories
	}
	if photos := photosToKeep(v); photos != nil {
		w.Receipts = *photos
	}
	return v.signAndOpen("/expenses/", w)
}

func showExpenseClaim(v *api.View, r *visit) (pageResult, error) {
	e, err := api.ExpenseR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return pageResult{file: "expense", title: "Expense claim", style: "funds", data: e}, err
}

func showFunds(v *api.View, _ *visit) (pageResult, error) {
	d, err := api.FundsR.Answer(v, api.Nothing{})
	return pageResult{file: "funds", title: "Funds", style: "funds", data: d}, err
}

// fundPage shows a fund with its open claims and its latest payments.
type fundPage struct {
	api.Fund
	Claims   []api.ExpenseClaim
	Payments []api.Payment
	TopUp    bool // whether a decision can add to it by name
}

const maxFundPayments = 50

func showFund(v *api.View, r *visit) (out pageResult, err error) {
	var d fundPage
	if d.Fund, err = api.FundR.Answer(v, api.IDQ{ID: r.PathValue("id")}); err != nil {
		return out, err
	}
	claims, err := api.ExpensesR.Whole(v, api.ExpensesQ{Fund: d.ID.String(), Status: string(fund.Open)})
	if err != nil {
		return out, err
	}
	d.Claims, d.TopUp = claims.Expenses, d.Decision != nil && v.Me.Full()
	payments, err := api.PaymentsR.Answer(v, api.PaymentsQ{
		Who: d.ID.String(), Status: ledger.StatusAccepted.String(), Page: api.Page{Limit: maxFundPayments},
	})
	d.Payments = slices.DeleteFunc(payments.Payments, func(p api.Payment) bool { return p.Asked })
	return pageResult{file: "fund", title: "Funds", style: "funds", data: d}, err
}
