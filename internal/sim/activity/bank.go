package activity

import (
	"iter"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// statementLines is the length of the one bank statement that everyone imports, in overlapping parts.
const statementLines = 8

// firstDay is the day of that statement's first line.
const firstDay bank.Day = 20_000

// statementLine returns a line of that statement. Every two lines have the same day and amount.
func statementLine(i int) bank.LineBody {
	return bank.LineBody{Day: firstDay + bank.Day(i/2), Amount: int64(300 + i/2), N: uint32(1 + i%2)}
}

// book returns the body that signs bank or cash lines.
func (a *Actor) book() any {
	if account, ok := pick(a, values(a.Bank.Accounts.All())); ok && a.Varied && !a.chance(8) {
		return a.bookAnything(account)
	}
	b := bank.BookBody{Account: bank.AccountID(a.People.Coop, bankName)}
	for i := a.IntN(statementLines); i < statementLines && len(b.Lines) < 4; i++ {
		line := statementLine(i)
		line.Other = a.People.Coop
		if i%2 == 1 { // the second of two lines is unidentified at first
			if line.Reassign = a.chance(2); !line.Reassign {
				line.Other = bank.SuspenseID(a.People.Coop)
			}
		}
		b.Lines = append(b.Lines, line)
	}
	return b
}

// bookAnything answers some of an account's waiting lines, and adds a line or a closing balance.
func (a *Actor) bookAnything(account bank.Account) bank.BookBody {
	b, suspense := bank.BookBody{Account: account.ID}, bank.SuspenseID(a.People.Coop)
	for _, lines := range []iter.Seq[bank.Line]{a.Bank.WaitingLines(account.ID), a.Bank.Reassignments(account.ID)} {
		if l, ok := pick(a, lines); ok && !a.chance(4) {
			v := oneOf(a, l.Versions...)
			line := l.Signed(v)
			if a.chance(10) {
				line = l.Signed(bank.Version{})
				if a.People.Has(member.SettledBooks) && a.Now%2 == 0 {
					line.Signer = v.By
				}
			}
			line.Reassign = l.Posted
			b.Add(line, a.Bank.SignedPurpose(l.Key, v.By))
		}
	}
	if len(b.Lines) > 0 && a.chance(2) {
		return b
	}
	today := max(account.Reconciled, firstDay) + bank.Day(a.IntN(2))
	line := bank.LineBody{Day: today, Amount: a.signedAmount(), N: 1 + a.Uint32N(2), Other: a.account()}
	payout, requested := pick(a, payouts(a))
	unidentified, found := pick(a, where(a.Bank.PostedLines(account.ID), func(l bank.Line) bool {
		return l.Unidentified(suspense)
	}))
	anyOrder := a.People.Has(member.BooksInAnyOrder)
	if anyOrder && a.chance(2) {
		b.Import = ledger.PartyOf(account.ID, a.Me.ID, a.IntN(3))
	}
	switch {
	case anyOrder && found && unidentified.Magnitude() > 1 && a.chance(3):
		first := unidentified.Amount / 2
		for i, amount := range []int64{first, unidentified.Amount - first} {
			part := unidentified.Part(i, amount).Signed(bank.Version{Other: oneOf(a, line.Other, suspense)})
			part.Of = bank.Whole{Amount: unidentified.Amount, N: unidentified.N}
			b.Add(part, bank.Purpose{})
		}
		return b
	case anyOrder && a.chance(6):
		other, _ := pick(a, values(a.Bank.Accounts.All()))
		line.Other = oneOf(a, other.ID, suspense)
	case requested && a.chance(2):
		line.Amount = -payout.Amount
		line.Other = suspense
		line.Payout = payout.ID
	case a.paySale(&b, line):
		return b
	case found && a.chance(3):
		line = unidentified.Signed(bank.Version{Other: line.Other})
		line.Reassign = true
	case a.chance(5):
		b.Closing = bank.ClosingBody{Day: today, Balance: a.Bank.Held(a.Ledger, account.ID, today)}
		return b
	case (account.Opened == 0 || a.People.Has(member.EntryCorrections)) && a.chance(5):
		line.Day = firstDay - 1
		line.N = 0
		line.Other = a.People.Coop
	}
	k := bank.Key{Account: account.ID, Day: line.Day, Amount: line.Amount, N: line.N}
	b.Add(line, a.linePurpose(k, line.Other))
	return b
}
