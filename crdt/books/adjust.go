package books

import (
	"cmp"

	"coop/crdt/ledger"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// AdjustBody is the body of the effect that corrects the books with a new entry, whatever the limits.
type AdjustBody struct {
	From     record.ID `field:"1"`
	To       record.ID `field:"2"`
	Unit     string    `field:"3"`
	Amount   int64     `field:"4"` // minor units
	Corrects record.ID `field:"5"` // the payment that was wrong, or zero
	Note     string    `field:"6"`
}

// Check validates b without any state.
func (b AdjustBody) Check() error {
	if b.From == b.To {
		return reason.New("adjust/same-account")
	}
	return cmp.Or(checkRange(b.Amount, 1, ledger.MaxAmount), checkNote(b.Note))
}

// Adjust posts a correction, as the effect of a decision.
func (e Env) Adjust(b AdjustBody) error {
	if err := cmp.Or(e.checkAdjustable(b.From, b.Unit), e.checkAdjustable(b.To, b.Unit)); err != nil {
		return err
	}
	corrects := b.Corrects != record.ID{}
	if corrects && !e.Ledger.Payments.Has(b.Corrects) {
		return reason.New("payment/unknown", b.Corrects)
	}
	id, err := e.postDecided(ledger.Derived{
		Label: LabelAdjustment, By: b.From, From: b.From, To: b.To, Unit: b.Unit, Amount: b.Amount, Note: b.Note,
	})
	if err == nil && corrects {
		e.Books.Corrections.Put(id, b.Corrects)
	}
	return err
}

// checkAdjustable fails for an unknown account, and for one that must agree with a statement or a cash count.
func (e Env) checkAdjustable(id record.ID, unit string) error {
	switch kind := e.Ledger.KindOf(id); {
	case kind == ledger.OwnerBank || kind == ledger.OwnerCash:
		return reason.New("adjust/real-money", id)
	case kind == "" && id != e.People.Coop && !e.People.Members.Has(id):
		return reason.New("member/unknown", id)
	}
	return e.checkHolds(id, unit)
}
