package view

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// Reversal is a node's stored note of what it had shown as confirmed before a [coop.Reversal]. No record has this, and
// the state knows only the new outcomes.
type Reversal struct {
	_       struct{} `cbor:",toarray"`
	Log     coop.LogPosition
	Time    int64        // when this node learned of it, in Unix milliseconds
	Records int          // the number of records that it held then
	Count   int          // the number of operations that lost their confirmation
	Undone  []record.Key // the tellers of the abandoned log, if a replacement that led to it was undone

	Payments  []RevertedPayment
	Decisions []RevertedDecision
	Invoices  []RevertedInvoice
	Others    []record.ID // the remaining operations
}

// Summary says in one sentence what happened.
func (r Reversal) Summary() *reason.Reason {
	if len(r.Undone) > 0 {
		return reason.New("reversal/undone", r.Undone, r.Count)
	}
	return reason.New("reversal/reordered", r.Count)
}

// RevertedPayment is a payment as it was confirmed before a [Reversal].
type RevertedPayment struct {
	_            struct{} `cbor:",toarray"`
	ID, From, To record.ID
	Unit         string
	Amount       int64
	Accepted     bool // whether it was posted, and not only reserved
}

// HoldsIn reports whether a state has the payment, and has not gone back on posting it.
func (p RevertedPayment) HoldsIn(s *coop.Acts) bool {
	now, ok := s.Ledger.Payments.Get(p.ID)
	return ok && p.Equals(now) && (!p.Accepted || now.Status == ledger.StatusAccepted)
}

// Equals reports whether o is a payment, and not a request, of the same amount between the same accounts.
func (p RevertedPayment) Equals(o ledger.Payment) bool {
	return !o.Asked && o.From == p.From && o.To == p.To && o.Unit == p.Unit && o.Amount == p.Amount
}

// RevertedDecision is a proposal as it was decided before a [Reversal], with what it takes to propose it again.
type RevertedDecision struct {
	_          struct{} `cbor:",toarray"`
	ID         record.ID
	Status     proposal.Status
	Outcome    []byte // how it ended, as package tellers encodes it
	Body       proposal.OpenBody
	Type       tally.Type
	Choices    []proposal.Choice
	Seats, Top int
	Role       string
	Secret     bool
}

// RevertedInvoice is an invoice as it was numbered before a [Reversal].
type RevertedInvoice struct {
	_          struct{} `cbor:",toarray"`
	ID, Client record.ID
	Number     string
}
