package deal

import (
	"coop/crdt/arith"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// PaymentLabel is the label of a deal's payment. See [ledger.Derived].
const PaymentLabel = "deal/payment"

// LeviesOn returns the trade levies on paying an amount for the deal. Up to the reserved amount,
// they are the matching part of those fixed at acceptance. Otherwise the current levies apply.
func (d Deal) LeviesOn(people *member.State, l *ledger.State, amount int64) (levies ledger.Charges) {
	if amount > d.Reserved {
		p := ledger.Payment{From: d.Recipient(), To: d.Provider(), Unit: d.Unit, Amount: amount}
		return l.TradeCharges(people, p)
	}
	for _, c := range d.Levies {
		if c.Amount, _ = arith.MulDiv(c.Amount, amount, d.Reserved, arith.Down); c.Amount > 0 {
			levies = append(levies, c)
		}
	}
	return levies
}

// checkRoom fails if receiving amount would take the provider above the maximum balance.
func (c change) checkRoom(d Deal, amount int64) error {
	return c.Ledger.CheckMaxBalance(c.People, ledger.AccountKey{Unit: d.Unit, Owner: d.Provider()}, amount)
}

// reserve reserves a request's estimate and the levies on it.
func (c change) reserve(d *Deal) error {
	if d.Estimate == 0 {
		return nil
	}
	if err := c.checkRoom(*d, d.Estimate); err != nil {
		return err
	}
	d.Levies = d.LeviesOn(c.People, c.Ledger, d.Estimate)
	d.Reserved = d.Estimate
	return c.Ledger.Reserve(c.People, d.Account(), d.Held())
}

// pay pays the step's amount to the provider, charges the levies, and ends the reservation.
func (c change) pay(d Deal, status Status, step Step) error {
	levies := d.LeviesOn(c.People, c.Ledger, step.Amount)
	if step.Amount > d.Reserved {
		if err := c.checkRoom(d, step.Amount); err != nil {
			return err
		}
	}
	excess := max(0, step.Amount+levies.Total()-d.Held())
	if excess > 0 {
		if err := c.Ledger.Reserve(c.People, d.Account(), excess); err != nil {
			return err
		}
	}
	err := c.Ledger.PostDerived(c.People, ledger.Derived{
		Cause: d.ID, Label: PaymentLabel, Party: d.Recipient(), By: d.Recipient(), From: d.Recipient(),
		To: d.Provider(), Unit: d.Unit, Amount: step.Amount, Note: step.Note, Time: c.Time,
		Reserved: d.Held() + excess, Day: c.dayOfPayment(d),
	})
	if err != nil {
		c.Ledger.Release(d.Account(), excess)
		return err
	}
	if step.Amount > 0 {
		d.Payment = ledger.DerivedID(d.ID, PaymentLabel, d.Recipient())
		c.Ledger.PostCharges(c.People, d.Payment, levies, c.Time)
	}
	d.Amount = step.Amount
	d.Reserved = 0
	d.Levies = nil
	d.advance(status, step)
	c.put(d)
	return nil
}

// maxWorkAge is how many days before its payment the work of a deal can count. The payer does not sign that date.
const maxWorkAge = 366

// dayOfPayment returns the day of the work, or 0 if the payment counts when it is made.
func (c change) dayOfPayment(d Deal) int64 {
	if age := ledger.DayAt(c.Time) - d.Day; c.People.Has(member.DatedPayments) && -1 <= age && age <= maxWorkAge {
		return d.Day
	}
	return 0
}
