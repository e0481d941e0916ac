package api

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/node/desk"
)

type (
	// FundsA lists the treasury, and then the funds by name.
	FundsA struct {
		Funds     []Fund   `json:"funds"`
		Approvals int64    `json:"approvals"` // how many people must approve an expense claim
		Largest   []Amount `json:"largest"`   // the largest claim in each unit
	}

	// Fund is money of the co-op that is set aside for a purpose, or the treasury.
	Fund struct {
		Who
		Treasury bool          `json:"treasury,omitempty"`
		Purpose  string        `json:"purpose,omitempty"`
		Decision *Decision     `json:"decision,omitempty"` // the decision that created it
		Round    *Thing        `json:"round,omitempty"`    // the budget round that created it
		Balances []FundBalance `json:"balances"`           // in the units that it has used
	}

	// FundBalance is a fund's position in one unit.
	FundBalance struct {
		Unit      string `json:"unit"`
		Balance   string `json:"balance"`
		Reserved  string `json:"reserved"`  // for open budget rounds
		Claimed   string `json:"claimed"`   // by open expense claims, which reserve nothing
		Spendable string `json:"spendable"` // what claims may take now
	}

	// ExpensesQ requests expense claims, newest first.
	ExpensesQ struct {
		Status string `json:"status,omitempty"` // open, paid or cancelled
		Fund   string `json:"fund,omitempty"`   // a fund or "treasury"
		Who    string `json:"who,omitempty"`    // the claimant or the payee
		Page
	}

	// ExpensesA is a page of expense claims.
	ExpensesA struct {
		Expenses []ExpenseClaim `json:"expenses"`
		Next     string         `json:"next,omitempty"`
	}

	// ExpenseClaim is a request that the co-op pay an expense.
	ExpenseClaim struct {
		ID        record.ID       `json:"id"`
		By        Who             `json:"by"`
		Payee     Who             `json:"payee"`
		Fund      Who             `json:"fund"`
		Amount    string          `json:"amount"`
		Unit      string          `json:"unit"`
		Note      string          `json:"note"`
		Receipts  []Photo         `json:"receipts,omitempty"`
		Time      time.Time       `json:"time"`
		Status    string          `json:"status"` // open, paid or cancelled
		Answers   []ExpenseAnswer `json:"answers"`
		Approvals int             `json:"approvals"`         // how many approvals count
		Needed    int             `json:"needed"`            // how many it needs
		Refused   bool            `json:"refused,omitempty"` // whether a refusal keeps it from being paid
		Awaits    *Said           `json:"awaits,omitempty"`  // why it is still open
		Payment   *record.ID      `json:"payment,omitempty"`
		Minuted   bool            `json:"minuted"` // whether its status is committed

		Day        string         `json:"day,omitempty"` // the receipt's date, as YYYY-MM-DD
		Categories []CategoryPart `json:"categories,omitempty"`
		Attached   *Attached      `json:"attached,omitempty"`

		// A claim with the status paid is credited to its payee. These say what has happened since.
		Transfer *Settlement `json:"transfer,omitempty"`
		Reversed bool        `json:"reversed,omitempty"`

		// The remaining fields are set only while it is open.
		Spendable      string `json:"spendable,omitempty"`       // what claims may take from its fund now
		TreasurersOnly bool   `json:"treasurers_only,omitempty"` // whether other members cannot answer it
		MayApprove     bool   `json:"may_approve,omitempty"`
		MayRefuse      bool   `json:"may_refuse,omitempty"`
		ApprovalPays   bool   `json:"approval_pays,omitempty"` // whether the user's approval would pay it
		MayCancel      bool   `json:"may_cancel,omitempty"`
	}

	// ExpenseAnswer is one person's latest answer to a claim.
	ExpenseAnswer struct {
		Who    Who       `json:"who"`
		Yes    bool      `json:"yes"`
		Note   string    `json:"note,omitempty"`
		Time   time.Time `json:"time"`
		Lapsed bool      `json:"lapsed,omitempty"` // whether it does not count, because their role changed
	}
)

func listFunds(v *View, _ Nothing) (FundsA, error) {
	people, claimed := v.State.People, claimedByAccount(v)
	out := FundsA{Approvals: people.Bylaws.Number(member.ExpenseVotes)}
	for id := range v.State.Funds.Funds.All() {
		out.Funds = append(out.Funds, describeFund(v, id, claimed))
	}
	slices.SortStableFunc(out.Funds, func(a, b Fund) int { return compareNames(a.Who, b.Who) })
	out.Funds = slices.Insert(out.Funds, 0, describeFund(v, people.Coop, claimed))
	for _, u := range people.Units {
		out.Largest = append(out.Largest, v.amountOf(people.ExpenseMax(u.Code), u.Code))
	}
	return out, nil
}

func claimedByAccount(v *View) map[ledger.AccountKey]int64 {
	claimed := map[ledger.AccountKey]int64{}
	for c := range v.State.Funds.OpenClaims() {
		claimed[c.Account()] += c.Amount
	}
	return claimed
}

func getFund(v *View, q IDQ) (Fund, error) {
	id, err := desk.FindFund(v.State, q.ID)
	return describeFund(v, id, claimedByAccount(v)), err
}

func describeFund(v *View, id record.ID, claimed map[ledger.AccountKey]int64) Fund {
	f, _ := v.State.Funds.Funds.Get(id)
	out := Fund{
		Who: v.who(id), Treasury: id == v.State.People.Coop, Purpose: f.Purpose, Decision: v.decision(f.Origin),
		Round: v.thing(f.Origin), Balances: []FundBalance{},
	}
	for _, u := range v.State.People.Units {
		k := ledger.AccountKey{Unit: u.Code, Owner: id}
		if a := v.State.Ledger.Account(k); a.Entries > 0 || claimed[k] > 0 || out.Treasury {
			out.Balances = append(out.Balances, FundBalance{
				Unit: u.Code, Balance: v.amount(a.Balance, u.Code), Reserved: v.amount(a.Reserved, u.Code),
				Claimed: v.amount(claimed[k], u.Code), Spendable: v.amount(v.State.FundsEnv().Spendable(k), u.Code),
			})
		}
	}
	return out
}

func listExpenses(v *View, q ExpensesQ) (out ExpensesA, err error) {
	from, err := desk.FindFund(v.State, q.Fund)
	var who record.ID
	if err == nil && q.Who != "" {
		who, err = desk.FindAccount(v.State, q.Who)
	}
	if err != nil {
		return out, err
	}
	all := v.State.Funds.AllClaims()
	if q.Status == string(fund.Open) {
		all = v.State.Funds.OpenClaims()
	}
	matching := filter(all, func(c fund.Claim) bool {
		return (q.Status == "" || q.Status == string(c.Status)) && (q.Fund == "" || c.Fund == from) &&
			(q.Who == "" || c.By == who || c.Payee == who)
	})
	approvers := v.State.FundsEnv().Approvers()
	out.Expenses, out.Next, err = pageByRank(v, q.Page, matching, desk.FindExpense,
		func(c fund.Claim) (int64, record.ID) { return c.Rank, c.ID },
		func(c fund.Claim) ExpenseClaim { return describeExpenseClaim(v, c, approvers) })
	return out, err
}

func getExpense(v *View, q IDQ) (ExpenseClaim, error) {
	c, err := desk.FindExpense(v.State, q.ID)
	if err != nil {
		return ExpenseClaim{}, err
	}
	return describeExpenseClaim(v, c, v.State.FundsEnv().Approvers()), nil
}

func describeExpenseClaim(v *View, c fund.Claim, approvers fund.Approvers) ExpenseClaim {
	committed, _ := v.State.Minuted.Funds.Claims.Get(c.ID)
	out := ExpenseClaim{
		ID: c.ID, By: v.who(c.By), Payee: v.who(c.Payee), Fund: v.who(c.Fund), Amount: v.amount(c.Amount, c.Unit),
		Unit: c.Unit, Note: c.Text, Time: time.UnixMilli(c.Time).UTC(), Status: string(c.Status),
		Answers: []ExpenseAnswer{}, Minuted: committed.Status == c.Status,
	}
	purpose := v.State.FundsEnv().PurposeOf(c)
	out.Categories, out.Attached = v.categoryParts(purpose.Split, c.Unit), v.Attached(purpose.Document)
	if purpose.Day != 0 {
		out.Day = purpose.Day.String()
	}
	tally := approvers.Tally(c)
	switch c.Status {
	case fund.Paid:
		tally = fund.Tally{Yes: c.PaidOn, Needed: len(c.PaidOn)}
		out.Payment, out.Receipts = new(c.Payment()), v.photos(c.Receipts)
		booked, _ := v.State.Bank.Bookings.Get(c.Payment())
		if out.Reversed = booked.Cancelled(); !out.Reversed {
			p, _ := v.State.Ledger.Payments.Get(c.Payment())
			out.Transfer = v.settlement(desk.Unpaid{Kind: "claim", ID: c.ID, Party: c.Payee,
				Day: v.State.YearEnv().DateOf(p).Day, Unit: c.Unit, Total: -c.Amount}, c.ID)
		}
	case fund.Open:
		out.Receipts = v.photos(c.Receipts)
		fillOpenClaim(v, &out, c, approvers, tally)
	}
	out.Approvals, out.Needed = len(tally.Yes), tally.Needed
	for who, a := range v.State.Funds.AnswersTo(c.ID) {
		out.Answers = append(out.Answers, ExpenseAnswer{
			Who: v.who(who), Yes: a.Yes, Note: a.Note, Time: time.UnixMilli(a.Time).UTC(),
			Lapsed: !slices.Contains(tally.Yes, who) && !slices.Contains(tally.No, who),
		})
	}
	slices.SortStableFunc(out.Answers, func(a, b ExpenseAnswer) int {
		return cmp.Or(a.Time.Compare(b.Time), compareNames(a.Who, b.Who))
	})
	return out
}

func fillOpenClaim(v *View, out *ExpenseClaim, c fund.Claim, approvers fund.Approvers, tally fund.Tally) {
	env, me := v.State.FundsEnv(), v.Me.ID
	out.Awaits, out.Refused = v.localize(reason.Of(v.ClaimAwaits(c, tally))), len(tally.No) > 0
	out.Spendable = v.amount(env.Spendable(c.Account()), c.Unit)
	out.TreasurersOnly, out.MayCancel = approvers.TreasurersOnly(c), c.By == me
	if approvers.Check(c, me) != nil {
		return
	}
	isMe := func(id record.ID) bool { return id == me }
	after := fund.Tally{
		Yes: append(slices.DeleteFunc(slices.Clone(tally.Yes), isMe), me),
		No:  slices.DeleteFunc(slices.Clone(tally.No), isMe), Needed: tally.Needed,
	}
	out.ApprovalPays = after.Approved() && env.CheckPayable(c) == nil
	out.MayApprove, out.MayRefuse = out.ApprovalPays || !slices.Contains(tally.Yes, me), !slices.Contains(tally.No, me)
}
