package debts

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/node/view"
)

// While a cost waits for approval, its supplier's account has only the part of the invoice that members have paid for.
// That amount is on no document, and the total may be a typo. Transfers and balances therefore leave out the whole
// invoice, together with what was paid for it.

// approvals describes the costs for suppliers that wait for approval.
type approvals struct {
	accounts []ledger.AccountKey // those of the suppliers
	debts    []Unpaid            // see [Unapproved]
}

func approvalsOf(v *view.View) *approvals {
	return view.Memo(v, func() *approvals { return OwedCacheOf(v).findApprovals(v.State) })
}

// ApprovedDebt returns [OwedTo] less what is [Unapproved]. If no cost waits, that is the account's balance.
func ApprovedDebt(v *view.View, k ledger.AccountKey) int64 {
	if !slices.Contains(approvalsOf(v).accounts, k) {
		return v.State.Ledger.Account(k).Balance
	}
	unapproved, _ := UnapprovedIn(v, k)
	return OwedCacheOf(v).OwedTo(v.State, k) - unapproved
}

// Unapproved returns the debts to suppliers that should not be transferred yet, because a cost of theirs waits for
// approval. It deducts the lines that name them, also before those are booked. The caller must not modify the result.
func Unapproved(v *view.View) []Unpaid { return approvalsOf(v).debts }

func (c *OwedCache) findApprovals(s *coop.State) *approvals {
	accounts, causes := awaitingApproval(s)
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

// awaitingApproval returns the suppliers' accounts for which a cost waits, and the causes of those costs. An invoice
// is paid as a whole, so one cost holds back all of its orders.
func awaitingApproval(s *coop.State) (accounts []ledger.AccountKey, causes map[record.ID]bool) {
	causes = map[record.ID]bool{}
	for c := range s.Allowances.Unreviewed() {
		if s.Ledger.KindOf(c.To) != ledger.OwnerSupplier || !isAwaitedDebt(s, c) {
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

// UnapprovedIn sums [Unapproved] for one account, as a positive amount. posted is the part that its balance includes.
func UnapprovedIn(v *view.View, k ledger.AccountKey) (sum, posted int64) {
	for _, u := range Unapproved(v) {
		if u.Party == k.Owner && u.Unit == k.Unit {
			sum -= u.Left
			posted += max(0, -u.Left-v.State.Allowances.Held(u.ID, k.Owner))
		}
	}
	return sum, posted
}

// IsUnapproved reports whether an invoice or an order is among [Unapproved].
func IsUnapproved(v *view.View, id record.ID) bool {
	return slices.ContainsFunc(Unapproved(v), func(u Unpaid) bool { return u.ID == id })
}
