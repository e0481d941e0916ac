package reconcile

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/node/service/tax"
)

// withheldFee returns the fee of a line in minor units.
func (p *planner) withheldFee(l *Line) int64 {
	if l.Fee == 0 || l.Amount < 0 {
		return 0
	}
	fee, _ := l.Fee.Minor(p.scale)
	return fee
}

// setCategory gives a line a category. That gets the amount before any withheld fee, because tax is due on it.
func (p *planner) setCategory(l *Line, code category.Code, taxRate int64) {
	fee := p.withheldFee(l)
	if code == category.BankFees {
		fee = 0
	}
	l.purpose = new(l.Purpose())
	l.purpose.Split = tax.WithTax(category.Whole(code, l.Key.Magnitude()+fee), taxRate)
	if fee > 0 {
		l.purpose.Split = append(l.purpose.Split, category.Part{Category: category.BankFees, Amount: -fee})
	}
}

// withoutFee returns an earlier line's split without its withheld fee, if l has its own.
func (p *planner) withoutFee(split category.Split, l *Line) category.Split {
	return slices.DeleteFunc(slices.Clone(split), func(part category.Part) bool {
		return part.Category == category.BankFees &&
			((part.Amount < 0 && p.withheldFee(l) > 0) || (l.addedFee > 0 && len(split) > 1))
	})
}

// doubtFee warns that a payer's account gets less than they sent.
func (p *planner) doubtFee(l *Line) *reason.Reason {
	if fee := p.withheldFee(l); fee > 0 && len(l.Purpose().Split) == 0 {
		return reason.New("doubt/fee", reason.Amount{N: fee, Unit: p.Account.Unit})
	}
	return nil
}

// addedFee returns the fee that a payment out includes, in minor units. It is 0 if the books have such a line whole.
func (p *planner) addedFee(l *Line) int64 {
	fee, _ := l.Fee.Minor(p.scale)
	if fee == 0 || fee >= -l.Key.Amount ||
		slices.ContainsFunc(p.State.Bank.Alike(l.Key), func(o bank.Line) bool { return len(o.Versions) > 0 }) {
		return 0
	}
	return fee
}

// withoutAddedFees calls f while each line has the amount that reached its payee.
func (p *planner) withoutAddedFees(f func()) {
	for i := range p.Lines {
		p.Lines[i].Key.Amount += p.Lines[i].addedFee
	}
	f()
	for i := range p.Lines {
		p.Lines[i].Key.Amount -= p.Lines[i].addedFee
	}
}

// bookAddedFee gives the fee of a payment out to the category of bank fees, if need be as a part of its own.
func (p *planner) bookAddedFee(l *Line) {
	if l.addedFee == 0 || !l.Sign {
		return
	}
	purpose, fee := l.Purpose(), category.Whole(category.BankFees, l.addedFee)
	switch {
	case !p.isDivisible(l):
		l.Sign = false // its purpose does not fit its whole amount
	case len(purpose.Split) > 0 && purpose.Split[0].Category != category.BankFees:
		purpose.Split = slices.Concat(purpose.Split, fee)
		l.purpose = &purpose
	default:
		paid := l.part(0, l.Key.Amount+l.addedFee, l.Other, purpose)
		paid.Version, paid.Description = l.Version, l.Description
		p.parts = append(p.parts, paid, l.part(1, -l.addedFee, p.State.People.Coop, bank.Purpose{Split: fee}))
		l.divided = true
		l.purpose = nil
		l.Description = ""
	}
}
