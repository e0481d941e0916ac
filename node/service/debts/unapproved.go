package debts

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/view"
)

// While a cost waits for approval or is declined, its supplier's account has only the part of the invoice that members
// have paid for. That amount is on no document, and the total may be a typo. Transfers and balances therefore leave
// out the whole invoice, together with what was paid for it.

// UnpostedCosts returns the costs that wait for approval or were declined, newest first. The rules keep no index of
// the latter. The caller must not modify the result.
func UnpostedCosts(v *view.View) []allowance.Cost {
	costs := v.State.Allowances.Costs
	return view.Derive(v, "unposted costs", costs.Identity(), func() (all []allowance.Cost) {
		for _, c := range costs.All() {
			if c.Status == allowance.Waiting || c.Status == allowance.Declined {
				all = append(all, c)
			}
		}
		slices.SortStableFunc(all, func(a, b allowance.Cost) int { return cmp.Compare(b.Rank, a.Rank) })
		return all
	})
}

// approvals describes the costs for suppliers that are not approved.
type approvals struct {
	accounts []ledger.AccountKey // those of the suppliers
	debts    []Unpaid            // see [Unapproved]
}

func approvalsOf(v *view.View) *approvals {
	c := OwedCacheOf(v)
	if c.approvals == nil {
		c.approvals = c.findApprovals(v)
	}
	return c.approvals
}

// ApprovedDebt returns [OwedTo] less what is [Unapproved]. If all costs are posted, that is the account's balance.
func ApprovedDebt(v *view.View, k ledger.AccountKey) int64 {
	if !slices.Contains(approvalsOf(v).accounts, k) {
		return v.State.Ledger.Account(k).Balance
	}
	unapproved := UnapprovedIn(v, k)
	return OwedCacheOf(v).OwedTo(v.State, k) - unapproved
}

// Unapproved returns the debts to suppliers that should not be transferred yet, because a cost of theirs is not
// approved. It deducts the lines that name them, also before those are booked. The caller must not modify the result.
func Unapproved(v *view.View) []Unpaid { return approvalsOf(v).debts }

func (c *OwedCache) findApprovals(v *view.View) *approvals {
	s := v.State
	accounts, causes := lackingApproval(s, UnpostedCosts(v))
	found := &approvals{accounts: accounts}
	pairer := NewPairer(s, "", bank.Key{})
	for _, k := range accounts {
		for _, o := range c.scan(s, k, maxOwedScan) {
			if !causes[o.Cause] {
				continue
			}
			u := unpaidDebt(s, k.Owner, k.Unit, o)
			u.Left = pairer.untaken(o.Cause, u.Left)
			if u.Left < 0 {
				found.debts = append(found.debts, u)
			}
		}
	}
	return found
}

// lackingApproval returns the suppliers' accounts that would get some of the costs, and the causes of those costs. An
// invoice is paid as a whole, so one cost holds back all of its orders.
func lackingApproval(s *coop.State, costs []allowance.Cost) (accounts []ledger.AccountKey, causes map[record.ID]bool) {
	causes = map[record.ID]bool{}
	for _, c := range costs {
		if s.Ledger.KindOf(c.To) != ledger.OwnerSupplier || !isDebt(s, c) {
			continue
		}
		if k := (ledger.AccountKey{Unit: c.Unit, Owner: c.To}); !slices.Contains(accounts, k) {
			accounts = append(accounts, k)
		}
		causes[c.Cause] = true
		for v := range s.Invoices.Of(c.Cause) {
			for _, part := range v.Parts {
				causes[part.Order] = true
			}
		}
	}
	return accounts, causes
}

// UnapprovedIn sums [Unapproved] for one account, as a positive amount.
func UnapprovedIn(v *view.View, k ledger.AccountKey) (sum int64) {
	for _, u := range Unapproved(v) {
		if u.Party == k.Owner && u.Unit == k.Unit {
			sum -= u.Left
		}
	}
	return sum
}

// postedUnapproved returns the part of [UnapprovedIn] that the account's balance includes.
func postedUnapproved(v *view.View, k ledger.AccountKey) (sum int64) {
	for _, u := range Unapproved(v) {
		if u.Party != k.Owner || u.Unit != k.Unit {
			continue
		}
		posted := -u.Left
		for c := range v.State.Allowances.Unposted(u.ID, k.Owner) {
			if c.Status == allowance.Waiting { // a declined cost is no part of the debt
				posted -= c.Amount
			}
		}
		sum += max(0, posted)
	}
	return sum
}

// IsUnapproved reports whether an invoice or an order is among [Unapproved].
func IsUnapproved(v *view.View, id record.ID) bool {
	return slices.ContainsFunc(Unapproved(v), func(u Unpaid) bool { return u.ID == id })
}
