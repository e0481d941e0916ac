package debts

import (
	"cmp"
	"math"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/node/view"
)

// A payment that bounces comes back as a line in the direction of the debt. If that line names no debt, and takes back
// nothing that was paid too much, it is assumed to undo the latest payments.

// reopenReturned applies the lines that are left over after [offset].
func (x *debtScan) reopenReturned() {
	var returns []Owed
	for _, o := range x.all {
		if o.Cause == (record.ID{}) && o.Left != 0 {
			returns = append(returns, o)
		}
	}
	if len(returns) == 0 {
		return
	}
	x.all = append(x.settledDebts(), x.all...)
	var usual int64 // has the sign of the account's debts, so that paying in advance reopens no credit note
	for _, o := range x.all {
		if o.Cause != (record.ID{}) {
			usual += o.Total
		}
	}
	for _, back := range returns {
		if Clamp(back.Left, usual) != 0 {
			reopen(x.all, back)
		}
	}
}

// settledDebts returns the account's recent debts that the scan did not reach, oldest first.
func (x *debtScan) settledDebts() (all []Owed) {
	for p := range view.FirstOf(x.Ledger.LatestOf(x.account.Owner, math.MaxUint64), maxOwedScan) {
		cause, counts := debtCause(x.State, p, x.account.Owner)
		isKnown := func(o Owed) bool { return o.Cause == cause }
		if !counts || cause == (record.ID{}) ||
			slices.ContainsFunc(all, isKnown) || slices.ContainsFunc(x.all, isKnown) {
			continue
		}
		if u, ok := Debt(x.State, cause); ok && u.Party == x.account.Owner && u.Unit == x.account.Unit {
			all = append(all, Owed{Cause: cause, Day: x.YearEnv().DateOf(p).Day, Total: -u.Total})
		}
	}
	slices.Reverse(all)
	slices.SortStableFunc(all, func(a, b Owed) int { return cmp.Compare(a.Day, b.Day) })
	return all
}

// reopen takes a returned payment off the latest debt for which that amount was paid, or else off the latest ones.
// After the first, it reopens only whole debts, because a smaller rest is the bank's fee.
func reopen(all []Owed, back Owed) {
	left := back.Left
	for _, exact := range []bool{true, false} {
		for i, o := range slices.Backward(all) {
			paid := o.Total - o.Left
			n := Clamp(left, paid)
			if o.Cause != (record.ID{}) && o.Day <= back.Day && n != 0 &&
				(paid == left || (!exact && (left == back.Left || n == paid))) {
				all[i].Left = o.Left + n
				all[i].returned = o.returned + n
				left = left - n
			}
		}
	}
}

// shareReturned is [shareAmong] for a line that goes against all the debts that it names, and so takes back what was
// paid for them. It returns nil for any other line.
func shareReturned(debts []Unpaid, amount int64) []bank.Paid {
	var paid []Unpaid
	for _, u := range debts {
		if Clamp(-amount, u.Total) == 0 {
			return nil
		}
		paid = append(paid, Unpaid{ID: u.ID, Total: -u.Total, Left: cmp.Or(u.Left-u.Total, -u.Total)})
	}
	return shareAmong(paid, amount)
}
