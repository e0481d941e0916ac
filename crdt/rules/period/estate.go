package period

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// EstateBody is the body of the effect that settles a former member's account.
type EstateBody struct {
	Member record.ID `field:"1"`
	Unit   string    `field:"2"`
	// PayTo receives the credit: a current member or guest, the treasury, a fund or a suspense account. If it is
	// zero, the treasury takes over the debt.
	PayTo record.ID `field:"3"`
}

// Check validates b without any state.
func (b EstateBody) Check() error {
	if b.PayTo == b.Member {
		return reason.New("estate/recipient", b.PayTo)
	}
	return nil
}

// Settle cancels a former member's pending payments and brings their balance to zero, as the effect of a
// decision.
func (e Env) Settle(b EstateBody) error {
	if err := e.checkUnit(b.Unit); err != nil {
		return err
	}
	m, _ := e.People.Members.Get(b.Member)
	if !e.People.HasLeft(m) {
		return reason.New("estate/not-gone", b.Member)
	}
	// A sole teller can record everyone else as dead, and is then the only voter.
	if !m.Gone() && e.Deciders < 2 && b.PayTo != (record.ID{}) {
		return reason.New("estate/one-voter", b.Member)
	}
	k := ledger.AccountKey{Unit: b.Unit, Owner: b.Member}
	reserved := e.Ledger.Account(k).Reserved
	e.Ledger.CancelPending(k)
	switch a, writeOff := e.Ledger.Account(k), b.PayTo == (record.ID{}); {
	case a.Reserved > 0:
		return reason.New("estate/unsettled", b.Member, in(a.Reserved, b.Unit))
	case a.Balance == 0 && reserved > 0:
		return nil
	case a.Balance == 0:
		return reason.New("estate/settled", b.Member)
	case a.Balance > 0 && writeOff:
		return reason.New("estate/has-credit", b.Member, in(a.Balance, b.Unit))
	case a.Balance < 0 && !writeOff:
		return reason.New("estate/has-debt", b.Member, in(-a.Balance, b.Unit))
	case writeOff:
		return e.writeOff(k, min(-a.Balance, ledger.MaxAmount))
	default:
		return e.payOut(k, b.PayTo, min(a.Balance, ledger.MaxAmount))
	}
}

func (e Env) writeOff(k ledger.AccountKey, debt int64) error {
	earlier, _ := e.Books.WrittenOff.Get(k)
	e.Books.WrittenOff.Put(k, addCapped(earlier, debt))
	_, err := e.postDecided(ledger.Derived{
		Label: LabelWriteOff, By: k.Owner, From: e.People.Coop, To: k.Owner, Unit: k.Unit, Amount: debt,
	})
	return err
}

func (e Env) payOut(k ledger.AccountKey, to record.ID, credit int64) error {
	var refused error
	if m, ok := e.People.Members.Get(to); (!ok || m.Gone()) && !e.Ledger.IsFund(e.People, to) &&
		e.Ledger.KindOf(to) != ledger.OwnerSuspense {
		refused = reason.New("estate/recipient", to)
	}
	if err := cmp.Or(refused, e.checkHolds(to, k.Unit)); err != nil {
		return err
	}
	if n, _ := e.Books.WrittenOff.Get(k); n > 0 && e.People.Has(member.SettledBooks) && e.Ledger.IsFund(e.People, to) {
		e.Books.WrittenOff.Put(k, max(n-credit, 0)) // or their shares would pay it again
	}
	_, err := e.postDecided(ledger.Derived{
		Label: LabelEstate, By: k.Owner, From: k.Owner, To: to, Unit: k.Unit, Amount: credit,
	})
	return err
}
