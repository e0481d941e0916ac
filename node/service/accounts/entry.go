package accounts

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/node/view"
)

// FindEntry returns the ID of the entry between categories, the payment or the import that an ID prefix names in the
// books. It also takes the record that entered a single line, once that is booked. See [findEntryByID].
func FindEntry(v *view.View, typed string) (record.ID, error) {
	id, err := findEntryByID(v.State, typed)
	if !reason.Is(err, "entry/none") {
		return id, err
	}
	act, _ := v.FindRecord(typed)
	if ref, ok := v.Coop.History().Find(act); ok && v.Coop.History().At(ref).Kind == bank.KindBook {
		if b, _ := view.DecodeFields[bank.BookBody](v.Load(ref)); len(b.Lines) == 1 {
			l := b.Lines[0]
			if k := (bank.Key{Account: b.Account, Day: l.Day, Amount: l.Amount, N: l.N}); v.State.Bank.Posted.Has(k) {
				return v.State.Bank.LastPaymentOf(k), nil
			}
		}
	}
	return id, err
}

// findEntryByID returns the ID of what an ID prefix names in the books: an entry between categories, a payment or an
// import. A correction stands for its target, a claim for its payment, and every payment of a line for that line's
// latest posting.
func findEntryByID(s *coop.State, typed string) (record.ID, error) {
	noEntry := reason.New("entry/none", typed)
	id, err := FindEntryOrCorrection(s, typed)
	if c, ok := s.Bank.Corrections.Get(id); ok {
		id = c.Change.Target
	} else if p, none := view.FindPayment(s, typed); err != nil && none == nil {
		id, err = p.ID, nil
	} else if claim, none := view.FindExpense(s, typed); err != nil && none == nil && claim.Status == fund.Paid {
		id, err = claim.Payment(), nil
	} else if x, none := view.FindRow(s.Bank.Imports, typed, noEntry); err != nil && none == nil {
		id, err = x.ID, nil
	}
	if b, ok := s.Bank.Bookings.Get(id); ok && b.Line.Day != 0 {
		id = s.Bank.LastPaymentOf(b.Line)
	}
	return id, err
}

// FindEntryOrCorrection returns the ID of the entry between categories, or the correction, that has an ID prefix.
func FindEntryOrCorrection(s *coop.State, typed string) (record.ID, error) {
	none := reason.New("entry/none", typed)
	if c, err := view.FindRow(s.Bank.Corrections, typed, none); !reason.Is(err, none.Code) {
		return c.ID, err
	}
	e, err := view.FindRow(s.Bank.Entries, typed, none)
	return e.ID, err
}

// CorrectedAmount returns the amount of what c corrects, without a sign.
func CorrectedAmount(s *coop.State, c bank.Correction) reason.Amount {
	if e, ok := s.Bank.Entries.Get(c.Change.Target); ok {
		return reason.Amount{N: e.Amount, Unit: e.Unit}
	}
	if x, ok := s.Bank.TargetImport(s.Ledger, c.Change.Target); ok {
		account, _ := s.Ledger.Owners.Get(x.Account)
		_, sum := s.Bank.ImportedSum(x.ID)
		return reason.Amount{N: max(sum, -sum), Unit: account.Unit}
	}
	p, _ := s.Ledger.Payments.Get(c.Change.Target)
	booked, _ := s.Bank.Bookings.Get(p.ID)
	if c.IsPayout() { // as a return, the line had another payment for its fee
		p.Amount = booked.Line.Magnitude()
	}
	return reason.Amount{N: p.Amount, Unit: p.Unit}
}
