package period

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
)

// LabelShareReversal labels the payment that cancels a purchase of shares, because its bank line was corrected.
const LabelShareReversal = "share/reversal"

// MovementCorrection is the kind of movement that goes with such a payment.
const MovementCorrection = "correction"

// CheckPaid returns an error unless a person can buy shares of a class for exactly this amount.
func (e Env) CheckPaid(class string, buyer record.ID, paid reason.Amount) error {
	const shown = 32 // bytes of an unknown code in the error; more than any code has
	c, err := e.class(ShareCode(text.Begin(class, shown)))
	if err := cmp.Or(err, e.checkOwner(buyer)); err != nil {
		return err
	}
	if paid.Unit != c.Unit || paid.N < 1 || paid.N%c.Price != 0 {
		return reason.New("share/not-whole", paid, in(c.Price, c.Unit))
	}
	return nil
}

// IssuePaid spends a payment that passed [Env.CheckPaid] on shares for its payee, and returns the purchase's ID.
func (e Env) IssuePaid(class string, received ledger.Payment) (record.ID, error) {
	c, err := e.class(ShareCode(class))
	if err != nil {
		return record.ID{}, err
	}
	d := ledger.Derived{Cause: received.ID, Label: LabelSharePurchase, Overdraw: true}
	return ledger.DerivedID(d.Cause, d.Label, received.To),
		e.issue(c, received.To, received.Amount/c.Price, MovementPurchase, d)
}

// Revoke takes back the shares of a purchase, and returns the ID of the payment that refunds it. It fails if the
// buyer no longer has them.
func (e Env) Revoke(class string, purchase ledger.Payment) (record.ID, error) {
	c, err := e.class(ShareCode(class))
	if err != nil {
		return record.ID{}, err
	}
	count := purchase.Amount / c.Price
	if purchase.Amount%c.Price != 0 || count > e.Books.Holding(c.Code, purchase.From).Free() {
		return record.ID{}, reason.New("share/not-held", purchase.From)
	}
	e.move(c.Code, purchase.From, Movement{Kind: MovementCorrection, Change: -count})
	d := ledger.Derived{
		Cause: purchase.ID, Label: LabelShareReversal, By: purchase.From, From: c.Capital, To: purchase.From,
		Unit: c.Unit, Amount: purchase.Amount, Overdraw: true,
	}
	return ledger.DerivedID(d.Cause, d.Label, d.Party), e.post(d)
}

// Adjusted reports whether a decision has corrected a payment.
func (s *State) Adjusted(payment record.ID) bool {
	for _, corrected := range s.Corrections.All() {
		if corrected == payment {
			return true
		}
	}
	return false
}
