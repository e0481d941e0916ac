package debts

import (
	"cmp"
	"math"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
	"coop/node/view"
)

// A bank line pays the debts that it names; see [bank.Paid]. For a line that names none, and for what a line pays too
// much, the pairing is assumed: equal amounts pair up first, and the rest goes to the oldest debts.

const (
	maxOwedScan     = 500 // entries of an account, for suggestions
	MaxOwedInvoices = 50  // a supplier's latest invoices, among which those of unsettled orders are looked for
	maxEarlyDays    = 60  // how long before the day of a claim a transfer of its amount can be for it
)

// Owed is a debt with the part of it that is not paid. Both are negative if the co-op is owed the money.
type Owed struct {
	// Cause is an invoice without an order, an order, a claim, a decision, or the account for its opening balance.
	// It is zero for a payment.
	Cause       record.ID
	Day         bank.Day
	Total, Left int64

	Assumed  bool  // whether a payment that names no debt may have been for it
	side     int   // 1 for what the co-op has bought, -1 for what it has sold, and 0 for anything else
	returned int64 // the part of Left that was paid, and is assumed to have come back
}

// OwedCache computes the debts of each account once. Its zero value is empty, and it must be used with only one state.
type OwedCache struct {
	byAccount map[ledger.AccountKey][]Owed
	runs      map[ledger.AccountKey]*debtRuns
	stretches map[stretch][]*candidate
	unpaid    []Unpaid // see [OwedCache.CountsTwice]; nil until it is needed
	allUnpaid []Unpaid // see [OwedCache.AllUnpaid]; nil until it is needed
	claims    []Unpaid // see [OwedCache.UntransferredClaims]; nil until it is needed
	duesLines *bool    // see [OwedCache.hasDuesLines]

	awaited map[ledger.AccountKey][]allowance.Cost // see [OwedCache.awaitedCosts]

	approvals *approvals // nil until it is needed
}

// OwedCacheOf returns the cache for a view's state. Later views share it until the state changes.
func OwedCacheOf(v *view.View) *OwedCache {
	create := func() *OwedCache { return new(OwedCache) }
	if v.Cache == nil {
		return view.Memo(v, create)
	}
	return view.Derive(v, "debts", v.Coop.Changed(), create)
}

// In returns the debts in a supplier's account since it was last settled, or the claims in a person's, oldest first.
// Earlier debts are paid. The caller must not change the result.
func (c *OwedCache) In(s *coop.State, k ledger.AccountKey) []Owed {
	if c.byAccount == nil {
		c.byAccount = map[ledger.AccountKey][]Owed{}
	}
	if _, ok := c.byAccount[k]; !ok {
		c.byAccount[k] = c.scan(s, k, math.MaxInt)
	}
	return c.byAccount[k]
}

// OwedIn is [OwedCache.In] without the cache. It reads at most limit entries.
func OwedIn(s *coop.State, k ledger.AccountKey, limit int) []Owed {
	return new(OwedCache).scan(s, k, limit)
}

// awaitedCosts returns the costs that wait for approval and count as owed in an account, newest first.
func (c *OwedCache) awaitedCosts(s *coop.State, k ledger.AccountKey) []allowance.Cost {
	if c.awaited == nil {
		c.awaited = map[ledger.AccountKey][]allowance.Cost{}
		for cost := range s.Allowances.Unreviewed() {
			if isAwaitedDebt(s, cost) {
				to := ledger.AccountKey{Unit: cost.Unit, Owner: cost.To}
				c.awaited[to] = append(c.awaited[to], cost)
			}
		}
	}
	return c.awaited[k]
}

// OwedTo is like the function [OwedTo], for a caller who asks many times.
func (c *OwedCache) OwedTo(s *coop.State, k ledger.AccountKey) int64 {
	owed := s.Ledger.Account(k).Balance
	for _, cost := range c.awaitedCosts(s, k) {
		owed += cost.Amount
	}
	return owed
}

func (c *OwedCache) scan(s *coop.State, k ledger.AccountKey, limit int) []Owed {
	if isWorkersPay(s, k.Owner) {
		all, _ := WagesIn(s, k)
		return all
	}
	x := debtScan{
		State: s, account: k, isPerson: s.People.Members.Has(k.Owner),
		added: map[record.ID]bool{}, awaited: map[record.ID]bool{},
	}
	if !x.isPerson {
		c.visitUnposted(s, k, x.add)
	}
	x.readEntries(limit)
	var excess []Owed
	for _, paid := range x.named {
		if rest, found := x.pay(paid); rest != 0 && (found || !x.isPerson) {
			excess = append(excess, Owed{Cause: paid.Cause, Day: paid.Day, Left: rest})
		}
	}
	for _, paid := range excess {
		if rest := x.carryForward(paid.Cause, paid.Left); rest != 0 {
			x.add(record.ID{}, paid.Day, rest)
		}
	}
	slices.Reverse(x.all)
	slices.SortStableFunc(x.all, func(a, b Owed) int { return cmp.Compare(a.Day, b.Day) })
	for i, o := range x.all {
		x.all[i].side = sideOfDebt(s, o.Cause)
	}
	offset(x.all, x.isPerson)
	if !x.isPerson {
		x.reopenReturned()
	}
	for i, o := range x.all {
		x.all[i].Left = Clamp(o.Left, o.Total)
	}
	return slices.DeleteFunc(x.all, func(o Owed) bool { return o.Cause == record.ID{} || o.Total == 0 })
}

// debtScan collects the debts and payments of one account, newest first.
type debtScan struct {
	*coop.State
	account  ledger.AccountKey
	isPerson bool
	all      []Owed // the debts, and the payments that name none
	named    []Owed // the sums of the other payments, by the debt that they name

	added map[record.ID]bool // the causes of the debts in all

	// awaited has true for each debt or line that is paired with one that was read, and false once it is read itself.
	awaited map[record.ID]bool
}

// readEntries reads back to where the account was settled and no pairing reaches further.
func (x *debtScan) readEntries(limit int) {
	earlier, scanned := x.Ledger.Account(x.account).Balance, 0
	onlyCredited := map[record.ID]bool{}
	for at, e := range x.Ledger.Entries.Down(ledger.EntryKey{Account: x.account, Number: math.MaxUint64}) {
		scanned++
		if at.Account != x.account || scanned > limit {
			break
		}
		p, _ := x.Ledger.Payments.Get(e.Payment)
		if !x.isPerson && earlier == 0 && !x.awaits() {
			if note, _ := x.Invoices.Bills.Get(p.For); !note.Frees { // else its money may pay what was billed again
				break
			}
		}
		cause, counts := debtCause(x.State, p, x.account.Owner)
		if !counts {
			continue
		}
		earlier -= e.Change
		booked, _ := x.Bank.Bookings.Get(p.ID)
		day, pays := x.YearEnv().DateOf(p).Day, x.Bank.PurposeOf(booked.Line).Pays
		if len(pays) == 0 {
			known := len(x.all)
			x.add(cause, day, e.Change)
			if cause != p.For {
				onlyCredited[cause] = onlyCredited[cause] || len(x.all) > known
			} else if onlyCredited[cause] && x.Invoices.Invoices.Has(cause) {
				x.moveBack(cause, day)
				delete(onlyCredited, cause)
			}
		}
		for _, paid := range pays {
			x.named, x.awaited[booked.Line.Payment()] = addOwed(x.named, paid.Debt, day, paid.Amount), false
			for _, part := range causesOf(x.State, paid.Debt) {
				x.await(part.Order)
			}
		}
	}
}

// moveBack makes a debt the oldest so far. A credit note must not put its invoice behind later ones.
func (x *debtScan) moveBack(cause record.ID, day bank.Day) {
	i := slices.IndexFunc(x.all, func(o Owed) bool { return o.Cause == cause })
	debt := x.all[i]
	debt.Day = day
	x.all = append(slices.Delete(x.all, i, i+1), debt)
}

func (x *debtScan) await(id record.ID) {
	if _, known := x.awaited[id]; !known {
		x.awaited[id] = true
	}
}

func (x *debtScan) awaits() bool {
	for _, unread := range x.awaited {
		if unread {
			return true
		}
	}
	return false
}

// add notes a change of a debt or, without a cause, a payment.
func (x *debtScan) add(cause record.ID, day bank.Day, n int64) {
	if x.added[cause] {
		x.all = addOwed(x.all, cause, day, n)
	} else { // an account can have thousands of open debts, so do not search them
		x.all = append(x.all, Owed{Cause: cause, Day: day, Total: n, Left: n})
		x.added[cause] = cause != record.ID{}
	}
	if cause == (record.ID{}) || x.isPerson {
		return
	}
	x.awaited[cause] = cause == x.account.Owner // an opening balance may have an earlier version
	names := []record.ID{cause}
	for v := range x.Invoices.Of(cause) {
		names = append(names, v.ID)
	}
	for k := range linesPaying(x.State, x.account.Owner, names...) {
		x.await(k.Payment())
	}
}

func addOwed(all []Owed, cause record.ID, day bank.Day, n int64) []Owed {
	i := slices.IndexFunc(all, func(o Owed) bool { return o.Cause == cause })
	if i < 0 || cause == (record.ID{}) {
		i, all = len(all), append(all, Owed{Cause: cause, Day: day})
	}
	all[i].Total, all[i].Left = all[i].Total+n, all[i].Left+n
	return all
}

// pay sets named payments against their debt, and returns what is left of them.
func (x *debtScan) pay(paid Owed) (rest int64, found bool) {
	rest = paid.Total
	for _, part := range causesOf(x.State, paid.Cause) {
		i := slices.IndexFunc(x.all, func(o Owed) bool { return o.Cause == part.Order })
		if i < 0 {
			continue
		}
		n := Clamp(-rest, cmp.Or(part.Amounts.Total, x.all[i].Left))
		if Clamp(rest, x.all[i].Total) != 0 { // more came back than was paid by name
			n = -Clamp(rest, x.all[i].Total)
		}
		x.all[i].Left = x.all[i].Left - n
		rest = rest + n
		found = true
	}
	return rest, found
}

// carryForward sets money that a credit note has freed, such as a deposit, against the invoices after the one that it
// paid. One that bills the same period again goes first, then an equal amount, and then the oldest, which a newer
// invoice must not reopen. It returns what is left.
func (x *debtScan) carryForward(credited record.ID, freed int64) int64 {
	for note := range view.FirstOf(x.Invoices.CreditsOf(credited), 1) {
		paid, _ := x.Invoices.Invoices.Get(credited)
		for i, o := range x.all { // what was refunded pays nothing
			if n := min(freed, -o.Left); o.Cause == (record.ID{}) && n > 0 && o.Day >= paid.Day {
				x.all[i].Left, freed = o.Left+n, freed-n
			}
		}
		was, _ := x.Invoices.Bills.Get(credited)
		for pass, after := range []int64{note.Rank, note.Rank, paid.Rank, paid.Rank} {
			for i, o := range slices.Backward(x.all) {
				v, ok := x.Invoices.Invoices.Get(o.Cause)
				b, _ := x.Invoices.Bills.Get(o.Cause)
				overlaps := was.Freed && b.First <= was.Last && was.First <= b.Last
				fits := [...]bool{slices.Contains(b.Replaces, credited), overlaps, freed == -o.Left, true}
				if n := min(freed, -o.Left); ok && n > 0 && v.Rank > after && fits[pass] {
					x.all[i].Left = o.Left + n
					x.all[i].Assumed = true
					freed = freed - n
				}
			}
		}
	}
	return freed
}

// causesOf returns the orders under which an invoice is posted. Any other debt is its own cause, without an amount.
func causesOf(s *coop.State, debt record.ID) []invoice.Part {
	if v, _ := s.Invoices.Invoices.Get(debt); len(v.Parts) > 0 {
		return v.Parts
	}
	return []invoice.Part{{Order: debt}}
}

// Clamp returns the number between zero and limit that is nearest to n.
func Clamp(n, limit int64) int64 { return min(max(n, min(limit, 0)), max(limit, 0)) }

// debtCause returns the debt that a payment belongs to, or zero if it pays debts. The result is false if it does
// neither.
func debtCause(s *coop.State, p ledger.Payment, owner record.ID) (cause record.ID, counts bool) {
	ofPerson := s.People.Members.Has(owner)
	label, _ := s.Ledger.Labels.Get(p.ID)
	booked, _ := s.Bank.Bookings.Get(p.ID)
	purpose := s.Bank.PurposeOf(booked.Line)
	switch {
	case booked.Cancelled():
		return cause, false
	case label == bank.LabelLine || label == bank.LabelReassigned || label == bank.LabelSupplierCost:
		plain := len(purpose.Split) == 0 && purpose.Returns == record.ID{} && !purpose.ForSale()
		return cause, plain && (!ofPerson || s.People.Members.Has(p.From) || len(purpose.Pays) > 0)
	case label == invoice.LabelIssued || label == invoice.LabelReceived:
		return s.Invoices.DebtOf(p.For), true
	case label == period.LabelOpening: // its corrections belong to it
		return owner, !ofPerson
	case label == bank.LabelPayout:
		declined := s.Ledger.Payments.Has(ledger.DerivedID(p.For, bank.LabelPayoutDeclined, record.ID{}))
		return cause, !declined && !s.Bank.Payouts.Has(p.For)
	}
	return p.For, !ofPerson || label == fund.LabelExpense
}

// visitUnposted visits what a supplier has invoiced for orders in progress, and the costs that await a review.
func (c *OwedCache) visitUnposted(
	s *coop.State, k ledger.AccountKey, visit func(cause record.ID, day bank.Day, n int64),
) {
	for v := range view.FirstOf(s.Invoices.From(k.Owner), MaxOwedInvoices) {
		for _, p := range v.Parts {
			if o, _ := s.Orders.Orders.Get(p.Order); !v.Withdrawn && v.Unit == k.Unit && !o.Status.Final() {
				visit(p.Order, v.Day, p.Amounts.Total)
			}
		}
	}
	for _, cost := range c.awaitedCosts(s, k) {
		v, _ := s.Invoices.Invoices.Get(cost.Cause)
		day := v.Day
		if day == 0 {
			day = s.YearEnv().DeliveryDay(cost.Cause)
		}
		visit(cost.Cause, day, cost.Amount)
	}
}

// offset sets amounts with opposite signs against each other. A person also withdraws money for other reasons, so only
// a transfer of a claim's own amount can precede it. A sale pays for no purchase.
func offset(all []Owed, ofPerson bool) {
	unnamed := false
	for i, o := range slices.Backward(all) {
		unnamed = unnamed || (o.Cause == record.ID{} && o.Left != 0)
		all[i].Assumed = o.Assumed || unnamed
	}
	var credits []*Owed
	for i := range all {
		if all[i].Left < 0 {
			credits = append(credits, &all[i])
		}
	}
	for _, exact := range []bool{true, false} {
		for i := range all {
			for j := 0; j < len(credits) && all[i].Left > 0; j++ {
				debt, credit := &all[i], credits[j]
				early := ofPerson && credit.Day < debt.Day && (!exact || credit.Day+maxEarlyDays < debt.Day)
				if credit.Left < 0 && !early && debt.side*credit.side >= 0 && (!exact || credit.Left == -debt.Left) {
					n := min(debt.Left, -credit.Left)
					debt.Left, credit.Left = debt.Left-n, credit.Left+n
				}
			}
		}
	}
}
