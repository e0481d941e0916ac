package bank

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// labelExpense labels the payment of an expense claim.
const labelExpense = "expense/payment"

// Reversible reports whether a correction can reverse a payment that no line caused. Only that of a claim can be.
func Reversible(people *member.State, l *ledger.State, payment record.ID) bool {
	label, _ := l.Labels.Get(payment)
	return label == labelExpense && people.Has(member.BooksInAnyOrder)
}

// planClaimReversal is the part of plan that takes back the payment of a claim.
func (x act) planClaimReversal(c *Correction, p ledger.Payment) (func() error, error) {
	var final error
	if x.env.Final(p.ID) {
		final = reason.New("entry/final")
	}
	c.WasOther = p.To
	if x.people.Members.Has(p.To) {
		c.Debtor = p.To
	}
	b := &booking{act: x, account: Account{ID: p.For}, unit: p.Unit}
	return func() error { return b.reverse(p.ID, "") }, cmp.Or(final, x.checkUntouched([]record.ID{p.ID}))
}
