package order

import (
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/reason"
)

// checkRefundsCover keeps a node from raising what a supplier is owed with money that has gone back to the members.
// Before [member.TwoWayCosts], the rules count no cost for that.
func (x act) checkRefundsCover(o Order, before, after int64) error {
	if !x.People.Cautious || x.People.Has(member.TwoWayCosts) {
		return nil
	}
	var kept int64
	for t := range x.Tabs(o.ID) {
		kept += t.Paid - t.Refunded
	}
	uncounted := min(after, x.collected(o)) - max(before, kept)
	if uncounted > x.Allowances.Left(x.People, ledger.AccountKey{Unit: o.Unit, Owner: x.By.ID}) {
		return reason.New("allowance/needs-upgrade", reason.Amount{N: uncounted, Unit: o.Unit}, o.Fund)
	}
	return nil
}
