package bank

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// Env is the rest of the co-op's state, which entries and their corrections read and change.
type Env struct {
	People     *member.State
	Ledger     *ledger.State
	Categories *category.State
	Register   Register
	Till       Till

	// FinalThrough is the last day of the last year whose accounts the members adopted, or 0.
	FinalThrough Day
	// Final reports whether a payment counts in such a year.
	Final func(payment record.ID) bool
	// Changed notes that an [Entry] changed the figures of a day's year, which cancels the auditors' signatures.
	Changed func(Day)
	// Adjusted reports whether a decision has corrected a payment.
	Adjusted func(payment record.ID) bool
	// Keep notes that a description and its receipts are now part of the books. The document may be zero.
	Keep func(document, by, about record.ID)
	// Atomically runs change, and restores the whole state if it fails.
	Atomically func(change func() error) error
}

// Register is the share register, which must agree with the accounts of share capital.
type Register interface {
	// CheckPaid returns an error unless a person can buy shares of a class for exactly this amount.
	CheckPaid(class string, buyer record.ID, paid reason.Amount) error
	// IssuePaid spends a payment that a person received on shares, and returns the purchase's payment.
	IssuePaid(class string, received ledger.Payment) (record.ID, error)
	// Revoke takes back the shares of such a purchase, and returns the payment that refunds it.
	Revoke(class string, purchase ledger.Payment) (record.ID, error)
}

// act is the context in which one record is applied.
type act struct {
	*State
	env     Env
	people  *member.State
	ledger  *ledger.State
	signers Signers
	by      record.ID
	record  *record.Record
}

// Apply applies a record that signs lines, or that concerns an [Entry] or a [Correction]. On error the caller
// must restore s and env.
func (s *State) Apply(env Env, by member.Member, r *record.Record) error {
	x := act{s, env, env.People, env.Ledger, SignersOf(env.People), by.ID, r}
	switch r.Kind {
	case KindEntry:
		return withBody(x, x.enter)
	case KindCorrect:
		return withBody(x, x.correct)
	case KindReview:
		return withBody(x, x.review)
	case KindConsent:
		return withBody(x, x.consent)
	case KindLapse:
		return withBody(x, x.lapse)
	}
	return withBody(x, x.book)
}

func withBody[B any](x act, apply func(B) error) error {
	var body B
	if err := x.people.DecodeBody(x.record, &body); err != nil {
		return err
	}
	return apply(body)
}
