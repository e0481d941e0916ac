package api

import (
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/desk"
	"coop/ui/api/internal/facts"
)

type (

	// Balance is the state of an account in one unit.
	Balance struct {
		Who Who `json:"who"`
		// the owner's status; empty for the treasury and awaited people
		Standing  string     `json:"standing,omitempty"`
		Unit      string     `json:"unit"`
		Balance   string     `json:"balance"`
		Sum       string     `json:"sum"`               // the balance with its unit, for display
		Minuted   string     `json:"minuted"`           // the balance by committed operations only
		Reserved  string     `json:"reserved"`          // the total of outgoing payments that await acceptance
		Limit     string     `json:"limit"`             // the credit limit
		Available string     `json:"available"`         // how much can be paid now
		Awaited   bool       `json:"awaited,omitempty"` // whether the owner has yet to join from the preceding co-op
		Moved     *time.Time `json:"moved,omitempty"`   // the last movement, by its author's clock; absent if none
	}

	// Budget is a budget line: an approved expense, and how much of it has been paid.
	Budget struct {
		Proposal record.ID `json:"proposal"`
		Line     uint32    `json:"line"`
		For      string    `json:"for"` // the title of the proposal
		To       Who       `json:"to"`
		Unit     string    `json:"unit"`
		Total    string    `json:"total"`
		Paid     string    `json:"paid"`
		Left     string    `json:"left"`
		Next     string    `json:"next"`            // the most that the next payment may be
		Part     int64     `json:"part,omitempty"`  // the number of the next instalment
		Parts    uint32    `json:"parts,omitempty"` // the number of instalments
		Days     uint32    `json:"days,omitempty"`  // the days between instalments
		Ended    bool      `json:"ended,omitempty"` // whether a decision has stopped further payments
		Purpose  string    `json:"purpose"`         // what the expense is for

		Anyone bool `json:"anyone,omitempty"` // whether slips can pay anyone from it; to is then the treasury
	}
)

type (
	// AccountQ requests balances.
	AccountQ struct {
		Who string `json:"who,omitempty"` // a name, an ID prefix, or "treasury"; empty for all accounts
		Page
	}
	// AccountsA is a page of balances. The page limit counts owners, each with one balance per unit.
	AccountsA struct {
		Balances []Balance `json:"balances"`
		Totals   []Total   `json:"totals,omitempty"` // one per unit, on the first page of all accounts
		Next     string    `json:"next,omitempty"`
	}
	// BudgetsQ requests budget lines.
	BudgetsQ struct {
		Who string `json:"who,omitempty"` // the payee; empty or "treasury" for all
		Page
	}
	// BudgetsA is a page of budget lines. The page limit counts proposals, each with all its lines.
	BudgetsA struct {
		Budgets []Budget `json:"budgets"`
		Next    string   `json:"next,omitempty"`
	}
	// Total sums all accounts in one unit.
	Total struct {
		Unit   string `json:"unit"`
		Sum    string `json:"sum"`    // the sum of all balances, which is always zero
		Around string `json:"around"` // the sum of the positive balances: the credit in circulation
	}
)

// accounts returns the balances of one owner or a page of all.
func (v *View) accounts(q AccountQ) (out AccountsA, err error) {
	out.Balances = []Balance{}
	if q.Who != "" {
		who, err := desk.FindAccount(v.State, q.Who)
		if err == nil {
			out.Balances = v.balances(who)
		}
		return out, err
	}
	compare := func(a, b record.ID) int { return facts.CompareAccounts(v.Desk, a, b) }
	page, err := newPager(q.Page, compare, findIn(v, desk.FindAccount))
	if err != nil {
		return out, err
	}
	for id := range v.State.People.Members.All() {
		if !facts.IsUnusedLink(v.Desk, id) {
			page.offer(id)
		}
	}
	for id := range v.State.People.Awaited.All() {
		page.offer(id)
	}
	page.offer(v.State.People.Coop)
	rows, more := page.result()
	for _, id := range rows {
		out.Balances = append(out.Balances, v.balances(id)...)
	}
	if more {
		out.Next = rows[len(rows)-1].String()
	}
	if q.After == "" {
		out.Totals = v.totals()
	}
	return out, nil
}

// budgets returns a page of budget lines, grouped by proposal.
func (v *View) budgets(q BudgetsQ) (out BudgetsA, err error) {
	out.Budgets = []Budget{}
	who := v.State.People.Coop
	if q.Who != "" {
		if who, err = desk.FindAccount(v.State, q.Who); err != nil {
			return out, err
		}
	}
	page, err := newPager(q.Page, record.ID.Compare, func(typed string) (record.ID, error) {
		p, err := desk.FindProposal(v.State, typed)
		return p.ID, err
	})
	if err != nil {
		return out, err
	}
	lines := map[record.ID][]Budget{}
	for key, b := range v.State.Ledger.Budgets.All() {
		if who != b.Line.Payee && who != v.State.People.Coop {
			continue
		}
		if lines[key.Proposal] == nil {
			page.offer(key.Proposal)
		}
		lines[key.Proposal] = append(lines[key.Proposal], v.budget(key, b))
	}
	rows, more := page.result()
	for _, id := range rows {
		out.Budgets = append(out.Budgets, lines[id]...)
	}
	if more {
		out.Next = rows[len(rows)-1].String()
	}
	return out, nil
}

// totals sums the accounts of each unit.
func (v *View) totals() (all []Total) {
	for _, u := range v.State.People.Units {
		sum, around := int64(0), int64(0)
		for key, a := range v.State.Ledger.Accounts.All() {
			if key.Unit == u.Code {
				sum += a.Balance
				around += max(a.Balance, 0)
			}
		}
		all = append(all, Total{u.Code, ledger.FormatAmount(sum, u), ledger.FormatAmount(around, u)})
	}
	return all
}

func (v *View) balances(who record.ID) []Balance {
	out := []Balance{}
	for _, u := range v.State.People.Units {
		out = append(out, v.balance(ledger.AccountKey{Unit: u.Code, Owner: who}, u))
	}
	return out
}

func (v *View) balance(key ledger.AccountKey, u member.Unit) Balance {
	a := v.State.Ledger.Account(key)
	return Balance{
		Who: v.who(key.Owner), Standing: v.membershipStatus(key.Owner), Unit: u.Code,
		Balance: ledger.FormatAmount(a.Balance, u), Sum: v.sum(a.Balance, u.Code),
		Reserved:  ledger.FormatAmount(a.Reserved, u),
		Minuted:   ledger.FormatAmount(v.State.Minuted.Ledger.Account(key).Balance, u),
		Limit:     ledger.FormatAmount(v.State.Ledger.Limit(v.State.People, key), u),
		Available: ledger.FormatAmount(v.CanPay(key), u),
		Awaited:   v.State.People.Awaited.Has(key.Owner),
		Moved:     v.lastMovement(key),
	}
}

// lastMovement returns the time of an account's last entry, or nil.
func (v *View) lastMovement(k ledger.AccountKey) *time.Time {
	last, _ := v.State.Ledger.Entries.Get(ledger.EntryKey{Account: k, Number: v.State.Ledger.Account(k).Entries - 1})
	return timeOf(last.Time)
}

func (v *View) budget(key ledger.BudgetKey, b ledger.Budget) Budget {
	amount := func(n int64) string { return v.amount(n, b.Line.Unit) }
	p, _ := v.State.Proposals.Proposals.Get(key.Proposal)
	return Budget{
		Proposal: key.Proposal, Line: key.Line, For: p.Title, To: v.who(b.Line.Payee), Unit: b.Line.Unit,
		Total: amount(b.Line.Total), Paid: amount(b.Paid), Left: amount(b.Left()), Next: amount(b.Next()),
		Part: b.Part(), Parts: b.Line.Instalments, Days: b.Line.PeriodDays, Ended: b.Ended,
		Purpose: v.BudgetPurpose(key), Anyone: b.Line.Payee == v.State.People.Coop,
	}
}
