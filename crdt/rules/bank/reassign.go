package bank

import (
	"iter"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
)

// Unidentified reports whether l is posted to suspense and pays no payout. Two signers can reassign such a line
// once, even after its day is reconciled, because that does not change the bank account.
func (l Line) Unidentified(suspense record.ID) bool {
	return l.Posted && l.Versions[0].Other == suspense && l.Versions[0].Payout == record.ID{}
}

// Reassignments iterates over an account's posted lines whose reassignment needs a second signature, oldest first.
// Their versions are the proposed ones.
func (s *State) Reassignments(account record.ID) iter.Seq[Line] {
	return linesOf(s.Reassigning.From(Key{Account: account}), account, true)
}

// Reassignment returns the ID of the payment that moves the line's amount out of suspense, once it is reassigned.
func (k Key) Reassignment() record.ID {
	return ledger.DerivedID(k.Account, LabelReassigned, k.derived().Party)
}

// signReassignment records the author's new version of an unidentified line, and reassigns the line if a second
// signer agrees. It does nothing for any other line, so that a late signature fails none of the record's other lines.
// discarded is the [LineBody.Signer].
func (b *booking) signReassignment(k Key, mine Version, p Purpose, discarded record.ID) error {
	suspense := SuspenseID(b.people.Coop)
	if l, _ := b.Line(k); !l.Unidentified(suspense) {
		return nil
	}
	versions, waiting := b.Reassigning.Get(k)
	discard := mine.Other == record.ID{}
	switch err := b.checkSigner(discard, waiting); {
	case err != nil:
		return err
	case discard && b.dropVersion(b.Reassigning, k, discarded):
		return nil
	case discard:
		b.Reassigning.Delete(k)
		b.proposed.Delete(k)
		return nil
	case mine.Other == suspense && mine.Payout == record.ID{}:
		return reason.New("bank/in-suspense")
	case mine.Other == suspense && !b.Payouts.Has(mine.Payout):
		return reason.New("bank/payout-unknown", mine.Payout.Short())
	}
	if err := b.checkVersion(k, mine, p); err != nil {
		return err
	}
	first, agreed := b.findAgreeing(k, versions, mine, p)
	if !agreed {
		b.Reassigning.Put(k, b.addVersion(k, versions, mine, p))
		return nil
	}
	p = b.agreedPurpose(k, first, p)
	b.dropCorrection(b.PaymentOf(k))
	if c, asks := b.payoutToAsk(k, first, mine, p); asks {
		b.Reassigning.Delete(k)
		b.proposed.Delete(k)
		b.ask(b.start(c))
		return nil
	}
	return b.reassign(k, first, mine, p)
}

// reassign moves an unidentified line to the counter-account on which two signers agree.
func (b *booking) reassign(k Key, first, mine Version, p Purpose) error {
	suspense := SuspenseID(b.people.Coop)
	b.Reassigning.Delete(k)
	b.proposed.Delete(k)
	b.Posted.Put(k, []Version{first, mine})
	b.people.NoteApproval(mine.Other, first.By, mine.By)
	if mine.Other == suspense || b.Accounts.Has(mine.Other) { // the amount is where it belongs already
		b.closePayout(mine.Payout)
	} else if err := b.move(k, LabelReassigned, suspense, mine.Other, p); err != nil {
		return err
	}
	b.describe(k, p, first.By)
	return nil
}
