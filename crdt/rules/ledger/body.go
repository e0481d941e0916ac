package ledger

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// The ledger's record kinds, with their bodies and authors. Any of the author's
// devices may sign.
const (
	KindTransfer   = "ledger/transfer"   // [TransferBody], by the payer
	KindAccept     = "ledger/accept"     // [AnswerBody], by the payee
	KindDecline    = "ledger/decline"    // [AnswerBody], by the payee, or by either side of a request
	KindCancel     = "ledger/cancel"     // [AnswerBody], by the author of the payment or request
	KindRequest    = "ledger/request"    // [RequestBody], by the payee
	KindRule       = "ledger/rule"       // [RuleBody], by the payee
	KindInstalment = "ledger/instalment" // [InstalmentBody], by a treasurer
)

// TransferBody is the body of a payment from the record's author.
type TransferBody struct {
	_        struct{}  `cbor:",toarray"`
	To       record.ID // a member, or the co-op for its treasury
	Unit     string
	Amount   int64 // minor units, 1 to MaxAmount
	Note     string
	For      record.ID // the listing or proposal that it relates to, or zero
	Request  record.ID // the request that it pays, with the same parties, unit and amount, or zero
	Reverses record.ID // the payment that it refunds in whole or part, or zero
}

// RequestBody is the body of a request for payment to the record's author.
type RequestBody struct {
	_      struct{}  `cbor:",toarray"`
	From   record.ID // the member who is asked to pay
	Unit   string
	Amount int64 // minor units, 1 to MaxAmount
	Note   string
	For    record.ID // the listing or proposal that it relates to, or zero
}

// AnswerBody is the body that accepts, declines or cancels a payment or request.
type AnswerBody struct {
	_    struct{} `cbor:",toarray"`
	ID   record.ID
	Note string
}

// RuleBody is the body that sets its author's auto-accept rule, replacing any
// earlier one. An empty list turns auto-accept off.
type RuleBody struct {
	_       struct{} `cbor:",toarray"`
	Accepts []Accept
}

// Accept is one clause of an auto-accept rule.
type Accept struct {
	_    struct{}    `cbor:",toarray"`
	From []record.ID // the payers, sorted, or empty for anyone
	Unit string
	Max  int64 // largest single payment, 1 to MaxAmount minor units
}

// InstalmentBody is the body of a treasury payment from a budget line. It names
// the instalment's number, so that only the first takes effect if two treasurers
// pay it concurrently.
type InstalmentBody struct {
	_        struct{} `cbor:",toarray"`
	Proposal record.ID
	Line     uint32 // index of the proposal's budget line, from 0
	Number   uint32 // number of the payment on that line, from 1
	Amount   int64  // minor units, 1 to MaxAmount
	Note     string
}

// body is implemented by the record bodies above.
type body interface{ check() error }

// decodeBody decodes a record's body and checks the rules that need no state.
func decodeBody(r *record.Record, b body) error {
	if err := record.Unmarshal(r.Body, b); err != nil {
		return reason.New("act/unreadable", r.Kind, err)
	}
	return b.check()
}

func (b *TransferBody) check() error {
	if b.Request != (record.ID{}) && b.Reverses != (record.ID{}) {
		return reason.New("payment/pays-and-reverses")
	}
	return checkMoney(b.Amount, b.Note)
}

func (b *RequestBody) check() error { return checkMoney(b.Amount, b.Note) }

func (b *AnswerBody) check() error { return checkNote(b.Note) }

func (b *RuleBody) check() error {
	if len(b.Accepts) > MaxAccepts {
		return reason.New("rule/many-clauses", len(b.Accepts), MaxAccepts)
	}
	for _, a := range b.Accepts {
		if len(a.From) > MaxFrom {
			return reason.New("rule/many-people", len(a.From), MaxFrom)
		}
		if !slices.Equal(a.From, record.SortIDs(slices.Clone(a.From))) {
			return reason.New("rule/unsorted")
		}
		if err := checkAmount(a.Max); err != nil {
			return err
		}
	}
	return nil
}

func (b *InstalmentBody) check() error { return checkMoney(b.Amount, b.Note) }

func checkMoney(amount int64, note string) error {
	if err := checkAmount(amount); err != nil {
		return err
	}
	return checkNote(note)
}

func checkAmount(n int64) error {
	if n < 1 || n > MaxAmount {
		return reason.New("amount/out-of-range", n, 1, int64(MaxAmount))
	}
	return nil
}

func checkNote(s string) error {
	if len(s) > MaxNoteLen {
		return reason.New("note/too-long", len(s), MaxNoteLen)
	}
	return nil
}
