package ledger

import (
	"errors"
	"fmt"
	"slices"

	"coop/crdt/record"
)

const (
	KindTransfer   = "ledger/transfer"
	KindAccept     = "ledger/accept"
	KindDecline    = "ledger/decline"
	KindCancel     = "ledger/cancel"
	KindRequest    = "ledger/request"
	KindRule       = "ledger/rule"
	KindInstalment = "ledger/instalment"
)

type TransferBody struct {
	_        struct{} `cbor:",toarray"`
	To       record.ID
	Unit     string
	Amount   int64
	Note     string
	For      record.ID
	Request  record.ID
	Reverses record.ID
}

type RequestBody struct {
	_      struct{} `cbor:",toarray"`
	From   record.ID
	Unit   string
	Amount int64
	Note   string
	For    record.ID
}

type AnswerBody struct {
	_    struct{} `cbor:",toarray"`
	ID   record.ID
	Note string
}

type RuleBody struct {
	_       struct{} `cbor:",toarray"`
	Accepts []Accept
}

// Accept is a clause of an auto-accept rule. An empty From means anyone.
type Accept struct {
	_    struct{} `cbor:",toarray"`
	From []record.ID
	Unit string
	Max  int64
}

type InstalmentBody struct {
	_        struct{} `cbor:",toarray"`
	Proposal record.ID
	Line     uint32
	Number   uint32
	Amount   int64
	Note     string
}

type body interface{ check() error }

func read(r *record.Record, b body) error {
	if err := record.Unmarshal(r.Body, b); err != nil {
		return fmt.Errorf("body of %s: %w", r.Kind, err)
	}
	return b.check()
}

func (b *TransferBody) check() error {
	if b.Request != (record.ID{}) && b.Reverses != (record.ID{}) {
		return errors.New("a payment that reverses another pays no request: write two")
	}
	return checkMoney(b.Amount, b.Note)
}

func (b *RequestBody) check() error { return checkMoney(b.Amount, b.Note) }

func (b *AnswerBody) check() error { return checkNote(b.Note) }

func (b *RuleBody) check() error {
	if len(b.Accepts) > MaxAccepts {
		return fmt.Errorf("a standing rule of %d clauses, more than %d", len(b.Accepts), MaxAccepts)
	}
	for _, a := range b.Accepts {
		if len(a.From) > MaxFrom {
			return fmt.Errorf("a clause names %d people, more than %d", len(a.From), MaxFrom)
		}
		if !slices.Equal(a.From, record.SortIDs(slices.Clone(a.From))) {
			return errors.New("the people of a clause are not sorted and unique")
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
		return fmt.Errorf("an amount of %d minor units, not 1 to %d", n, int64(MaxAmount))
	}
	return nil
}

func checkNote(s string) error {
	if len(s) > MaxNoteLen {
		return fmt.Errorf("the note is %d bytes, more than %d: shorten it", len(s), MaxNoteLen)
	}
	return nil
}
