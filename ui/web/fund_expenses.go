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

func showExpenseClaims(v *api.View, r *visit) (out shown, err error) {
	page := api.Page{After: r.URL.Query().Get("after")}
	all, err := api.ExpensesR.Answer(v, api.ExpensesQ{Page: page})
	isOpen := func(e api.ExpenseClaim) bool { return e.Status == string(fund.Open) }
	d := expenseClaimsPage{Earlier: slices.DeleteFunc(all.Expenses, isOpen), Next: all.Next}
	if err == nil && page.After == "" {
		all, err = api.ExpensesR.Whole(v, api.ExpensesQ{Status: string(fund.Open)})
		d.Open = all.Expenses
	}
	return shown{file: "expenses", title: "Expenses", style: "funds", data: d}, err
}

// expenseForm is the form for a new claim.
type expenseForm struct {
	api.FundsA
	Unit, Fund string // the defaults
	Payees     []api.Who
	Photos     []api.Photo
	MaxPhotos  int
}

func showExpenseForm(v *api.View, r *visit) (out shown, err error) {
	d := expenseForm{
		Unit: likeliestCurrency(desk.Units(v.State)), Fund: r.URL.Query().Get("fund"),
		Photos: photosForForm(v, r, nil), MaxPhotos: fund.MaxReceipts,
		Payees: append(tradingPeople(v, false), ownersOfKind(v, ledger.OwnerSupplier)...),
	}
	d.FundsA, err = api.FundsR.Answer(v, api.Nothing{})
	for _, f := range d.Funds {
		if f.ID.String() == d.Fund && len(f.Balances) == 1 {
			d.Unit = f.Balances[0].Unit
		}
	}
	return shown{file: "expense-new", title: "Claim an expense", style: "funds", data: d}, err
}

// tradingPeople returns the members and guests who can pay and be paid, by name.
func tradingPeople(v *api.View, withUser bool) (all []api.Who) {
	people, _ := api.MembersR.Whole(v, api.MembersQ{}) // fails only for a bad filter
	for _, m := range people.Members {
		if ledger.CheckPerson(v.State.People, m.ID) == nil && (withUser || m.ID != v.Me.ID) {
			all = append(all, named(m))
		}
	}
	return all
}

// ownersOfKind returns the co-op's accounts of the given kinds.
func ownersOfKind(v *api.View, kinds ...ledger.OwnerKind) (all []api.Who) {
	for id, o := range v.State.Ledger.Owners.All() {
		if slices.Contains(kinds, o.Kind) {
			all = append(all, api.Who{ID: id, Name: o.Name})
		}
	}
	return all
}

func claimExpense(v *visit) (string, error) {
	w := wish.ClaimExpense{
		Amount: v.typed("amount"), Unit: v.typed("unit"), Note: v.typed("note"), Fund: v.typed("fund"),
		Payee: v.typed("payee"),
	}
	if photos := photosToKeep(v); photos != nil {
		w.Receipts = *photos
	}
	made, err := v.do(w)
	return "/expenses/" + made.ID.String(), err
}

func showExpenseClaim(v *api.View, r *visit) (shown, error) {
	e, err := api.ExpenseR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	return shown{file: "expense", title: "Expense claim", style: "funds", data: e}, err
}

func approveExpense(v *visit) (string, error) {
	_, err := v.do(wish.ApproveExpense{Expense: v.PathValue("id"), Note: v.typed("note")})
	return "", err
}

func refuseExpense(v *visit) (string, error) {
	_, err := v.do(wish.RefuseExpense{Expense: v.PathValue("id"), Note: v.typed("note")})
	return "", err
}

func cancelExpense(v *visit) (string, error) {
	_, err := v.do(wish.CancelExpense{Expense: v.PathValue("id")})
	return "", err
}

func showFunds(v *api.View, _ *visit) (shown, error) {
	d, err := api.FundsR.Answer(v, api.Nothing{})
	return shown{file: "funds", title: "Funds", style: "funds", data: d}, err
}

// fundPage shows a fund with its open claims and its latest payments.
type fundPage struct {
	api.Fund
	Claims   []api.ExpenseClaim
	Payments []api.Payment
	TopUp    bool // whether a decision can add to it by name
}

const maxFundPayments = 50

func showFund(v *api.View, r *visit) (out shown, err error) {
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
	return shown{file: "fund", title: "Funds", style: "funds", data: d}, err
}
