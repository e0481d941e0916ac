package api

import (
	"cmp"
	"math"
	"slices"
	"time"

	"coop/crdt/ledger"
	"coop/crdt/listing"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
)

type (
	// Payment is a payment or a request for one.
	Payment struct {
		ID         record.ID   `json:"id"`
		Asked      bool        `json:"request"`
		From       Who         `json:"from"`
		To         Who         `json:"to"`
		Amount     string      `json:"amount"`
		Unit       string      `json:"unit"`
		Sum        string      `json:"sum"` // the amount with its unit, as people say it
		Note       string      `json:"note,omitempty"`
		For        *record.ID  `json:"for,omitempty"`         // a listing or a proposal
		Pays       *record.ID  `json:"pays,omitempty"`        // the request that it pays
		PaidBy     *record.ID  `json:"paid_by,omitempty"`     // the payment of a request
		Reverses   *record.ID  `json:"reverses,omitempty"`    // the payment that it gives back, or a part of
		ReversedBy []record.ID `json:"reversed_by,omitempty"` // payments that gave it back
		Returned   string      `json:"returned,omitempty"`    // how much of it came back so
		Left       string      `json:"left,omitempty"`        // how much of it can still be given back
		Time       time.Time   `json:"time"`
		Status     string      `json:"status"`
		Answer     string      `json:"answer,omitempty"` // what was said on accepting, declining or cancelling it
		Minuted    bool        `json:"minuted"`
		Waits      *Said       `json:"waits,omitempty"`
		Purpose    string      `json:"purpose,omitempty"` // the approved expense that the treasury paid with it
	}

	// Balance is what an account has in one unit.
	Balance struct {
		Who       Who        `json:"who"`
		Standing  string     `json:"standing,omitempty"` // member, left …; "" of the treasury and of who is awaited
		Unit      string     `json:"unit"`
		Balance   string     `json:"balance"`
		Sum       string     `json:"sum"`     // the balance with its unit, as people say it
		Minuted   string     `json:"minuted"` // the same by what is final
		Reserved  string     `json:"reserved"`
		Limit     string     `json:"limit"` // how far below zero it may go
		Available string     `json:"available"`
		Awaited   bool       `json:"awaited,omitempty"` // its owner has not come yet
		Moved     *time.Time `json:"moved,omitempty"`   // when it was moved last, by the clock of who did; none: never
	}

	// Budget is a budget line, and what was paid of it.
	Budget struct {
		Proposal record.ID `json:"proposal"`
		Line     uint32    `json:"line"`
		For      string    `json:"for"` // title of the proposal
		To       Who       `json:"to"`
		Unit     string    `json:"unit"`
		Total    string    `json:"total"`
		Paid     string    `json:"paid"`
		Left     string    `json:"left"`
		Next     string    `json:"next"`           // so much may be paid at once
		Part     int64     `json:"part,omitempty"` // which part comes next
		Parts    uint32    `json:"parts,omitempty"`
		Days     uint32    `json:"days,omitempty"`  // between them
		Ended    bool      `json:"ended,omitempty"` // by a decision: no more is paid
		Purpose  string    `json:"purpose"`         // what the expense is for
	}

	// Rule is a clause of a standing rule: what is accepted by itself.
	Rule struct {
		Max  string `json:"max"`
		Unit string `json:"unit"`
		From []Who  `json:"from"` // empty: anybody
	}
)

type (
	// AccountQ asks for accounts.
	AccountQ struct {
		Who string `json:"who,omitempty"` // a name, the beginning of an id, or "treasury"; "": all
		Page
	}
	// AccountsA is an answer. A row of its pages is a person with a balance in each unit.
	AccountsA struct {
		Balances []Balance `json:"balances"`
		Totals   []Total   `json:"totals,omitempty"` // of each unit, on the first page of all accounts
		Next     string    `json:"next,omitempty"`
	}
	// BudgetsQ asks for budget lines.
	BudgetsQ struct {
		Who string `json:"who,omitempty"` // to whom they are paid; "", or "treasury": all
		Page
	}
	// BudgetsA is an answer. A row of its pages is a proposal with its lines.
	BudgetsA struct {
		Budgets []Budget `json:"budgets"` // that the treasury may pay
		Next    string   `json:"next,omitempty"`
	}
	// Total is what all accounts of a unit have together.
	Total struct {
		Unit   string `json:"unit"`
		Sum    string `json:"sum"`    // of all: zero, for what one owes another has
		Around string `json:"around"` // of those above zero: so much is on its way around
	}
	// PaymentsQ asks for payments and requests, the latest first.
	PaymentsQ struct {
		Who    string `json:"who,omitempty"`
		Unit   string `json:"unit,omitempty"`
		Status string `json:"status,omitempty"` // pending, accepted …
		With   string `json:"with,omitempty"`   // only what also goes from or to this person, or the treasury
		From   string `json:"from,omitempty"`   // a day, 2026-01-31: none before it, by the clock of who paid
		To     string `json:"to,omitempty"`     // a day: none after it
		Page
	}
	// PaymentsA is an answer.
	PaymentsA struct {
		Payments []Payment `json:"payments"`
		Next     string    `json:"next,omitempty"`
	}
	// IDQ asks for one thing.
	IDQ struct {
		ID string `json:"id"` // the beginning of its id
	}
	// RulesA is an answer.
	RulesA struct {
		Rules []Rule `json:"rules"`
	}
)

// accounts answers with one person's account, or with all.
func (v *View) accounts(q AccountQ) (out AccountsA, err error) {
	out.Balances = []Balance{}
	if q.Who != "" {
		who, err := desk.FindAccount(v.State, q.Who)
		if err == nil {
			out.Balances = v.balances(who)
		}
		return out, err
	}
	page, err := pageOf(q.Page, v.byAccount, func(typed string) (record.ID, error) {
		return desk.FindAccount(v.State, typed)
	})
	if err != nil {
		return out, err
	}
	for id := range v.State.People.Members.All() {
		page.offer(id)
	}
	for id := range v.State.People.Awaited.All() {
		page.offer(id)
	}
	page.offer(v.State.People.Coop)
	rows, more := page.done()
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

// byAccount puts people first, then who is awaited, and the treasury last.
func (v *View) byAccount(a, b record.ID) int {
	place := func(id record.ID) int {
		switch {
		case id == v.State.People.Coop:
			return 2
		case v.State.People.Awaited.Has(id):
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(place(a), place(b)), a.Compare(b))
}

// budgets answers with budget lines, those of a proposal beside each other.
func (v *View) budgets(q BudgetsQ) (out BudgetsA, err error) {
	out.Budgets = []Budget{}
	who := v.State.People.Coop
	if q.Who != "" {
		if who, err = desk.FindAccount(v.State, q.Who); err != nil {
			return out, err
		}
	}
	page, err := pageOf(q.Page, record.ID.Compare, func(typed string) (record.ID, error) {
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
	rows, more := page.done()
	for _, id := range rows {
		out.Budgets = append(out.Budgets, lines[id]...)
	}
	if more {
		out.Next = rows[len(rows)-1].String()
	}
	return out, nil
}

// totals adds up the accounts of each unit.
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
		Who: v.who(key.Owner), Standing: v.standing(key.Owner), Unit: u.Code,
		Balance: ledger.FormatAmount(a.Balance, u), Sum: v.sum(a.Balance, u.Code),
		Reserved:  ledger.FormatAmount(a.Reserved, u),
		Minuted:   ledger.FormatAmount(v.State.Minuted.Ledger.Account(key).Balance, u),
		Limit:     ledger.FormatAmount(v.State.Ledger.Limit(v.State.People, key), u),
		Available: ledger.FormatAmount(v.CanPay(key), u),
		Awaited:   v.State.People.Awaited.Has(key.Owner),
		Moved:     v.moved(key),
	}
}

// moved is when an account was moved last; nil: never.
func (v *View) moved(k ledger.AccountKey) *time.Time {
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
		Purpose: v.BudgetPurpose(key),
	}
}

// latest puts first what was paid or asked last, in the order of acts.
func latest(a, b ledger.Payment) int {
	return cmp.Or(cmp.Compare(b.Number, a.Number), a.ID.Compare(b.ID))
}

func (v *View) payments(q PaymentsQ) (out PaymentsA, err error) {
	who, fits, err := v.paymentsLike(q)
	if err != nil {
		return out, err
	}
	page, err := pageOf(q.Page, latest, func(typed string) (ledger.Payment, error) {
		return desk.FindPayment(v.State, typed)
	})
	if err != nil {
		return out, err
	}
	from := ledger.Number(math.MaxUint64)
	if page.after != nil {
		from = page.after.Number
	}
	all := v.State.Ledger.Latest(from)
	if who != (record.ID{}) && q.Status == ledger.StatusPending.String() { // there is a table of these
		waits := v.State.Ledger.Pending(who)
		slices.Reverse(waits)
		all = slices.Values(waits)
	}
	for p := range all {
		if fits(p) {
			page.offer(p)
		}
		if page.enough() {
			break
		}
	}
	out.Payments, out.Next = shown(page, v.payment, func(row Payment) record.ID { return row.ID })
	return out, nil
}

func (v *View) paymentOf(q IDQ) (Payment, error) {
	p, err := desk.FindPayment(v.State, q.ID)
	if err != nil {
		return Payment{}, err
	}
	out := v.payment(p)
	out.ReversedBy = v.State.Ledger.Reversals(p)
	return out, nil
}

func (v *View) payment(p ledger.Payment) Payment {
	out := Payment{
		ID: p.ID, Asked: p.Asked, From: v.who(p.From), To: v.who(p.To), Amount: v.amount(p.Amount, p.Unit),
		Unit: p.Unit, Sum: v.sum(p.Amount, p.Unit), Note: p.Note, Time: time.UnixMilli(p.Time).UTC(),
		Status: p.Status.String(), For: idOf(p.For),
		Reverses: idOf(p.Reverses), Pays: idOf(p.Request), Answer: p.Answer, Purpose: v.PaymentPurpose(p),
	}
	if left := v.State.Ledger.Reversible(p); left > 0 {
		out.Left = v.amount(left, p.Unit)
	}
	if p.Asked {
		out.Pays, out.PaidBy = nil, out.Pays
	}
	if back, ok := v.State.Ledger.Returned.Get(p.ID); ok {
		out.Returned = v.amount(back, p.Unit)
	}
	minuted, ok := v.State.Minuted.Ledger.Payments.Get(p.ID)
	out.Minuted = ok && minuted.Status == p.Status
	if !out.Minuted {
		out.Waits = v.waits(p.ID)
	}
	return out
}

func idOf(id record.ID) *record.ID {
	if id == (record.ID{}) {
		return nil
	}
	return &id
}

// rules answers with what this node's person accepts beforehand.
func (v *View) rules(Nothing) (RulesA, error) {
	out := RulesA{[]Rule{}}
	clauses, _ := v.State.Ledger.Rules.Get(v.Me.ID)
	for _, c := range clauses {
		out.Rules = append(out.Rules, Rule{v.amount(c.Max, c.Unit), c.Unit, v.whos(c.From)})
	}
	return out, nil
}

// paymentsLike reads which payments are asked for, and whose; zero: anybody's.
func (v *View) paymentsLike(q PaymentsQ) (who record.ID, fits func(ledger.Payment) bool, err error) {
	if q.Who != "" {
		if who, err = desk.FindAccount(v.State, q.Who); err != nil {
			return who, nil, err
		}
	}
	var with record.ID
	if q.With != "" {
		if with, err = desk.FindAccount(v.State, q.With); err != nil {
			return who, nil, err
		}
	}
	during, err := periodOf(q.From, q.To)
	return who, func(p ledger.Payment) bool {
		return (q.With == "" || p.From == with || p.To == with) &&
			(q.Who == "" || p.From == who || p.To == who) && (q.Unit == "" || q.Unit == p.Unit) &&
			(q.Status == "" || q.Status == p.Status.String()) && during.has(p.Time)
	}, err
}

// period is a time from one moment on until before another, in unix milliseconds.
type period struct{ from, to int64 }

func (p period) has(at int64) bool { return at >= p.from && at < p.to }

// periodOf reads the first and the last day of a period; "": it has no such end.
func periodOf(from, to string) (p period, err error) {
	if p.from, err = day(from, 0, math.MinInt64); err != nil {
		return p, err
	}
	p.to, err = day(to, 1, math.MaxInt64)
	return p, err
}

// day reads a day, and returns when it begins, or days later, in unix milliseconds; otherwise
// where none was typed.
func day(typed string, later int, otherwise int64) (int64, error) {
	if typed == "" {
		return otherwise, nil
	}
	at, ok := listing.ParseDay(typed, time.Local)
	if !ok {
		return 0, reason.New("request/day", typed)
	}
	return at.AddDate(0, 0, later).UnixMilli(), nil
}
