package desk

import (
	"slices"

	"coop/crdt/bank"
	"coop/crdt/coop"
	"coop/crdt/invoice"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/year"
)

// CountsTwice returns a warning if the line k would be income or spending that the books seem to have already. It is
// the converse of [MaybePaid].
func (c *OwedCache) CountsTwice(s *coop.State, k bank.Key, other record.ID, p bank.Purpose) *reason.Reason {
	if k.N == 0 || p.ForSale() || !s.Ledger.IsFund(s.People, other) {
		return nil
	}
	account, _ := s.Ledger.Owners.Get(k.Account)
	if k.Amount > 0 && IsForDues(p) && ChargesDues(s, account.Unit, k.Day) {
		return reason.New("doubt/dues")
	}
	if c.unpaid == nil {
		c.unpaid = append([]Unpaid{}, slices.Concat(unpaidOfSuppliers(s), untransferredClaims(s), unpaidSales(s))...)
		c.unpaid = append(c.unpaid, UnpaidWages(s)...)
	}
	for _, u := range c.unpaid {
		if u.Left == k.Amount && u.Unit == account.Unit && k.Day >= u.Day-maxPaidBefore {
			return reason.New("doubt/unpaid", u.What)
		}
	}
	return nil
}

// InOpeningBalance returns a warning if an invoice seems to be part of its party's opening balance too.
func InOpeningBalance(s *coop.State, v invoice.Invoice) *reason.Reason {
	day, amount := s.Years.Opened(v.Unit, year.OpeningItem{Account: v.Supplier})
	if v.Day > day || within(v.Owed(), amount) == 0 {
		return nil
	}
	sum := reason.Amount{N: max(amount, -amount), Unit: v.Unit}
	return reason.New("doubt/in-opening", v.Supplier, sum, day.String())
}
