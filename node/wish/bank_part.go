package wish

import (
	"coop/crdt/bank"
	"coop/crdt/category"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
)

// divide signs two parts in place of the line s: one of this amount as the user has chosen, and the rest.
func (w AssignBankEntry) divide(a *Author, s desk.BankSignature, amount int64) ([]Statement, error) {
	if err := a.State.People.Need(member.BooksInAnyOrder); err != nil {
		return nil, err
	}
	if amount > s.Magnitude() || s.N == 0 {
		return nil, reason.New("bank/no-part")
	}
	if s.Amount < 0 {
		amount = -amount
	}
	part, rest, was := s.Part(0, amount), s.Part(1, s.Amount-amount), a.SignedPurpose(s)
	to, err := a.readSide(part, side{purpose: bank.Purpose{Document: was.Document}}, w.Other, w.EntryPurpose)
	if err != nil {
		return nil, err
	}
	kept := a.sideOfRest(s, was, rest)
	return a.withAttached(w.Attached, was.Document, bank.KindBook, func(doc record.ID) any {
		b := bank.BookBody{Account: s.Account}
		to.purpose.Document = doc
		b.Add(part.Signed(to.Version), to.purpose)
		b.Add(rest.Signed(kept.Version), kept.purpose)
		for i := range b.Lines {
			b.Lines[i].Of = bank.Whole{Amount: s.Amount, N: s.N}
		}
		return b
	})
}

// sideOfRest returns the side of a line for what is left of it. That goes to suspense if it depends on the amount.
func (a *Author) sideOfRest(s desk.BankSignature, was bank.Purpose, rest bank.Key) side {
	kept := side{bank.Version{Other: s.Other}, bank.Purpose{Document: was.Document, Sale: was.Sale}}
	if len(was.Split) == 1 {
		kept.purpose.Split = category.Whole(was.Split[0].Category, rest.Magnitude())
	}
	if len(was.Split) > 1 || was.Shares != "" || was.Returns != (record.ID{}) {
		kept.Other = bank.SuspenseID(a.State.People.Coop)
	}
	return kept
}
