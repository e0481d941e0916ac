package debts

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/year"
	"coop/node/view"
)

// CountsTwice returns a warning if the line k would be income or spending that the books seem to have already. It is
// the converse of [MaybePaid]. For a former member, it returns the [WriteOffWarning].
func (c *OwedCache) CountsTwice(s *coop.State, k bank.Key, other record.ID, p bank.Purpose) *reason.Reason {
	if why := repeatsPayment(s, k, other, p.Sale); why != nil {
		return why
	}
	if l, _ := s.Bank.Line(k); typedTwice(s, l) {
		return reason.New("doubt/typed-apart")
	}
	account, _ := s.Ledger.Owners.Get(k.Account)
	if topUp, ok := s.Bank.LineOf(p.Returns); ok && topUp.Amount < -k.Amount {
		fee := reason.Amount{N: -k.Amount - topUp.Amount, Unit: account.Unit}
		return reason.New("doubt/return-fee", topUp.Day.String(), fee)
	}
	if lacksCreditNote(s, k, other, p) {
		return reason.New("doubt/refund", other)
	}
	if k.N == 0 || p.ForSale() || !s.Ledger.IsFund(s.People, other) {
		return WriteOffWarning(s, ledger.AccountKey{Unit: account.Unit, Owner: other})
	}
	if k.Amount > 0 && IsForDues(s, p) && ChargesDues(s, account.Unit, k.Day) {
		return reason.New("doubt/dues")
	}
	if c.unpaid == nil {
		c.unpaid = append([]Unpaid{}, c.UnpaidOfSuppliers(s)...)
		c.unpaid = append(c.unpaid, slices.Concat(c.UntransferredClaims(s), UnpaidSales(s), c.UnpaidWages(s))...)
	}
	isWages := slices.ContainsFunc(p.Split, func(part category.Part) bool { return part.Category == "wages" })
	for _, u := range c.unpaid {
		if u.Kind == "claim" && k.Day > u.Day+maxPaidAfter { // its credit was probably spent
			continue
		}
		includes := isWages && u.Kind == "wage" && k.Amount < u.Left && u.Left < 0
		if (u.Left == k.Amount || includes) && u.Unit == account.Unit && k.Day >= u.Day-maxPaidBefore {
			return reason.New("doubt/unpaid", u.What)
		}
	}
	return nil
}

// maxRepeatDays is how far apart a typed and an imported line can be, and still look like one payment.
const maxRepeatDays = 13

// repeatsPayment returns a warning if the line k pays a sale that is paid, or if the books seem to have it both as
// entered by hand and as imported.
func repeatsPayment(s *coop.State, k bank.Key, other, sale record.ID) *reason.Reason {
	if x, _ := s.Sales.Sales.Get(sale); k.Amount > 0 && x.Paid > 0 && x.Due() <= 0 && s.Bank.PurposeOf(k).Sale != sale {
		return reason.New("doubt/sale-paid")
	}
	if _, signed := s.Bank.Line(k); !signed || k.N == 0 { // an import looks for typed lines itself
		return nil
	}
	_, imported := s.Bank.ImportOf(k)
	suspense, near := bank.SuspenseID(s.People.Coop), k
	for near.Day = k.Day - maxRepeatDays; near.Day <= k.Day+maxRepeatDays; near.Day++ {
		for _, l := range s.Bank.Alike(near) {
			if _, also := s.Bank.ImportOf(l.Key); also == imported || len(l.Versions) == 0 {
				continue
			}
			v := l.Versions[0]
			theirs := cmp.Or(s.Bank.PurposeOf(l.Key).Sale, s.Bank.SignedPurpose(l.Key, v.By).Sale)
			if v.Other == suspense || (v.Other == other && cmp.Or(sale, theirs) == cmp.Or(theirs, sale)) {
				return reason.New("doubt/typed-too", l.Day.String())
			}
		}
	}
	return nil
}

// InOpeningBalance returns a warning if an invoice seems to be part of its party's opening balance too.
func InOpeningBalance(s *coop.State, v invoice.Invoice) *reason.Reason {
	day, amount := s.Years.Opened(v.Unit, year.OpeningItem{Account: v.Supplier})
	if v.Day > day || Clamp(v.Owed(), amount) == 0 {
		return nil
	}
	sum := reason.Amount{N: max(amount, -amount), Unit: v.Unit}
	return reason.New("doubt/in-opening", v.Supplier, sum, day.String())
}

// WriteOffWarning says how much of a former member's debt the co-op has written off, or returns nil.
func WriteOffWarning(s *coop.State, k ledger.AccountKey) *reason.Reason {
	if m, _ := s.People.Members.Get(k.Owner); m.Gone() {
		if n, _ := s.Books.WrittenOff.Get(k); n > 0 {
			return reason.New("caution/written-off", k.Owner, reason.Amount{N: n, Unit: k.Unit})
		}
	}
	return nil
}

// lacksCreditNote reports whether the line k returns part of what was paid to or by a party whose account is settled.
func lacksCreditNote(s *coop.State, k bank.Key, other record.ID, p bank.Purpose) bool {
	if s.Ledger.KindOf(other) != ledger.OwnerSupplier || len(p.Split)+len(p.Pays) > 0 || s.Bank.Posted.Has(k) {
		return false
	}
	for v := range view.FirstOf(s.Invoices.From(other), 1) {
		return Clamp(k.Amount, v.Owed()) == k.Amount && k.Amount != v.Owed() && OwedTo(s, v.Unit, other) == 0
	}
	return false
}

// TypedLine holds the fields that two lines share if they may be one payment.
type TypedLine struct {
	bank.Key // without its number
	other    record.ID
	category category.Code // the first, if any
}

// AsTyped describes a line, and reports whether it was entered by hand, other than for a sale.
func AsTyped(s *coop.State, l bank.Line) (t TypedLine, typed bool) {
	if l.N < bank.SaleNumber(record.ID{}) || len(l.Versions) == 0 {
		return t, false
	}
	p := s.Bank.PurposeOf(l.Key)
	if !l.Posted {
		p = s.Bank.SignedPurpose(l.Key, l.Versions[0].By)
	}
	t.Key, t.other = bank.Key{Account: l.Account, Day: l.Day, Amount: l.Amount}, l.Versions[0].Other
	if len(p.Split) > 0 {
		t.category = p.Split[0].Category
	}
	_, isPart := s.Bank.WholeOf(l.Key)
	return t, !isPart && !p.ForSale()
}

// NumberedApart reports whether different devices typed two lines. Each counts from a number of its own.
func NumberedApart(a, b bank.Key) bool { return max(a.N, b.N)-min(a.N, b.N) > view.MaxTaskScan }

// typedTwice reports whether another device typed a line like l.
func typedTwice(s *coop.State, l bank.Line) bool {
	t, typed := AsTyped(s, l)
	return typed && slices.ContainsFunc(s.Bank.Alike(l.Key), func(o bank.Line) bool {
		theirs, also := AsTyped(s, o)
		return also && theirs == t && NumberedApart(l.Key, o.Key)
	})
}
