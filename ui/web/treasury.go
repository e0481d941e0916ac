package web

import (
	"cmp"
	"slices"
	"strconv"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

// treasuryD is the co-op's own account, what it promised, and all accounts.
type treasuryPage struct {
	api.StatementA               // the last payments of the treasury in one unit
	Has            []api.Balance // the treasury, in all units, that one first
	Promised       []api.Budget
	Done           []api.Budget // lines of which nothing is left
	All            []api.Balance
	Total          api.Total
	Tellers        api.TellersA
	Treasurers     []api.Who
	Signs          bool // this person is one of them
}

// treasuryPage is how many payments of the treasury stand on its page. The statement has all.
const maxTreasuryRows = 10

func treasury(v *api.View, r *visit) (out shown, err error) {
	if r.URL.Query().Get("save") != "" {
		books, err := api.EvidenceR.Answer(v, api.EvidenceQ{})
		return shown{save: &saved{"coop.books", books.Evidence}}, err
	}
	var d treasuryPage
	d.StatementA, err = api.StatementR.Answer(v, api.StatementQ{Who: member.Treasury, Unit: r.URL.Query().Get("unit"),
		Latest: true, Limit: maxTreasuryRows})
	if err != nil {
		return out, err
	}
	accounts, err := api.AccountsR.Whole(v, api.AccountQ{})
	if err != nil {
		return out, err
	}
	lines, err := api.BudgetsR.Whole(v, api.BudgetsQ{})
	if err != nil {
		return out, err
	}
	d.sort(accounts, lines.Budgets)
	if d.Tellers, err = api.TellersR.Answer(v, api.Nothing{}); err != nil {
		return out, err
	}
	d.Treasurers, err = holders(v, member.Treasurer)
	d.Signs = v.Me.Holds(member.Treasurer)
	return shown{file: "treasury", title: "Treasury and all accounts", data: d,
		live: "accounts treasury treasurers heard"}, err
}

// sort puts the accounts of the co-op where the page shows them.
func (d *treasuryPage) sort(all api.AccountsA, lines []api.Budget) {
	for _, b := range all.Balances {
		if b.Unit == d.Unit {
			d.All = append(d.All, b)
		}
		switch {
		case b.Who.ID != d.Who.ID:
		case b.Unit == d.Unit:
			d.Has = slices.Insert(d.Has, 0, b)
		default:
			d.Has = append(d.Has, b)
		}
	}
	slices.SortStableFunc(d.All, func(a, b api.Balance) int {
		return cmp.Compare(number(b.Balance), number(a.Balance))
	})
	for _, t := range all.Totals {
		if t.Unit == d.Unit {
			d.Total = t
		}
	}
	for _, b := range lines {
		if number(b.Left) > 0 {
			d.Promised = append(d.Promised, b)
		} else {
			d.Done = append(d.Done, b)
		}
	}
}

// holders are the people who have an office.
func holders(v *api.View, office string) (all []api.Who, err error) {
	for id, m := range v.State.People.Members.All() {
		if m.Gone() || !m.Holds(office) {
			continue
		}
		who, err := account(v, id.String())
		if err != nil {
			return nil, err
		}
		all = append(all, who)
	}
	return all, nil
}

// partD is the next payment of a budget line.
type expensePage struct {
	api.Budget
	Has             api.Balance // the treasury
	Early, Overdraw bool        // it was said that the payment is meant although something speaks against it
}

func payExpense(v *api.View, r *visit) (out shown, err error) {
	accounts, err := api.AccountsR.Answer(v, api.AccountQ{Who: member.Treasury})
	if err != nil {
		return out, err
	}
	lines, err := api.BudgetsR.Whole(v, api.BudgetsQ{})
	if err != nil {
		return out, err
	}
	line, _ := strconv.Atoi(r.FormValue("line"))
	at := slices.IndexFunc(lines.Budgets, func(b api.Budget) bool {
		return b.Proposal.String() == r.FormValue("of") && b.Line == uint32(line)
	})
	if at < 0 {
		return out, reason.New("proposal/none", r.FormValue("of"))
	}
	d := expensePage{Budget: lines.Budgets[at], Early: r.typed("early") != "", Overdraw: r.typed("overdraw") != ""}
	for _, b := range accounts.Balances {
		if b.Unit == d.Unit {
			d.Has = b
		}
	}
	if r.err != nil { // who reads why this may not be meant can say that it is
		d.Early = d.Early || r.err.Code == "instalment/just-paid"
		d.Overdraw = d.Overdraw || r.err.Code == "treasury/overdrawn"
	}
	return shown{file: "treasury-pay", title: "Pay from the treasury", data: d}, nil
}

func signExpense(v *visit) (string, error) {
	line, err := strconv.ParseUint(v.typed("line"), 10, 32)
	if err != nil {
		return "", reason.New("request/number", "line", v.typed("line"))
	}
	made, err := v.do(wish.PayInstalment{Proposal: v.typed("of"), Line: uint32(line), Amount: v.typed("amount"),
		Note: v.typed("note"), Early: v.typed("early") != "", Overdraw: v.typed("overdraw") != ""})
	if err != nil || made.Payment == nil {
		return "/treasury", err
	}
	return "/payments/" + made.Payment.ID.String(), nil
}
