package banking

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/node/command"
	"coop/node/service/accounts"
	"coop/node/service/payments"
)

// divide signs two parts in place of the line s: one of this amount as the user has chosen, and the rest.
func (cmd AssignBankEntry) divide(
	a *command.Author, s accounts.BankSignature, amount int64,
) ([]command.Unsigned, error) {
	if amount > s.Magnitude() || s.N == 0 {
		return nil, reason.New("bank/no-part")
	}
	if s.Amount < 0 {
		amount = -amount
	}
	part := s.Part(0, amount)
	rest := s.Part(1, s.Amount-amount)
	was := accounts.SignedPurpose(a.View, s)
	to, err := readSide(a, part, side{purpose: bank.Purpose{Document: was.Document}}, cmd.Other, cmd.EntryPurpose)
	if err != nil {
		return nil, err
	}
	kept := sideOfRest(a, s, was, rest)
	return payments.WithAttached(a, cmd.Attached, was.Document, bank.KindBook, func(doc record.ID) any {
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

// divideAmong signs a part for each row of a table in place of the line s, as for a batch of direct debits.
func (cmd AssignBankEntry) divideAmong(a *command.Author, s accounts.BankSignature) ([]command.Unsigned, error) {
	rows, err := cmd.Among.Rows(payments.BillColumns...)
	if err != nil {
		return nil, err
	}
	if cmd.Other+cmd.Part+cmd.Sale != "" {
		return nil, reason.New("bank/among-alone")
	}
	account, _ := a.State.Ledger.Owners.Get(s.Account)
	was := accounts.SignedPurpose(a.View, s)
	sign := int64(cmp.Compare(s.Amount, 0))
	left := s.Magnitude()
	var lines []LineToBook
	add := func(k bank.Key, to side) {
		l := LineToBook{LineBody: k.Signed(to.Version), Purpose: to.purpose}
		l.Of, l.Purpose.Document = bank.Whole{Amount: s.Amount, N: s.N}, was.Document
		lines = append(lines, l)
	}
	err = payments.EachRow(payments.WithoutTotal(a.State, rows), func(r payments.BatchRow) error {
		u, n, err := r.Amount(a.State, account.Unit)
		if err != nil || u.Code != account.Unit {
			return cmp.Or[error](err, reason.New("bill/one-unit", account.Unit, u.Code))
		}
		part := s.Part(len(lines), sign*n)
		to, err := readSide(a, part, side{}, r.Text(payments.ColumnPayer),
			EntryPurpose{Returned: cmd.Returned, Shares: cmd.Shares})
		if err == nil && slices.ContainsFunc(lines, func(l LineToBook) bool { return l.Other == to.Other }) {
			return reason.New("bank/part-twice", to.Other) // both would name the same debt
		}
		add(part, to)
		left -= n
		return err
	})
	switch {
	case err != nil:
		return nil, err
	case left < 0:
		return nil, reason.New("bank/parts-exceed", reason.Amount{N: s.Magnitude(), Unit: account.Unit})
	case left > 0:
		rest := s.Part(len(lines), sign*left)
		add(rest, sideOfRest(a, s, was, rest))
	}
	return packLines(bank.BookBody{Account: s.Account}, lines), nil
}

// sideOfRest returns the side of a line for what is left of it. That goes to suspense if it depends on the amount.
func sideOfRest(a *command.Author, s accounts.BankSignature, was bank.Purpose, rest bank.Key) side {
	kept := side{bank.Version{Other: s.Other}, bank.Purpose{Document: was.Document, Sale: was.Sale}}
	if len(was.Split) == 1 {
		kept.purpose.Split = category.Whole(was.Split[0].Category, rest.Magnitude())
	}
	if len(was.Split) > 1 || was.Shares != "" || was.Returns != (record.ID{}) {
		kept.Other = bank.SuspenseID(a.State.People.Coop)
	}
	return kept
}
