package activity

import (
	"cmp"
	"fmt"
	"iter"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
)

// categoryWriters encodes the bodies that are also table rows, which [Encode] would take for fixed arrays.
var categoryWriters = map[string]writer{
	category.KindPut: rarely(func(a *Actor) any {
		return record.MarshalFields(category.Category{
			Code: oneOf(a, category.Rent, "cleaning"), Kind: category.Spending, Name: fmt.Sprint("Costs ", a.IntN(4)),
			Number: oneOf(a, "", "4210"), Hidden: a.chance(4),
		})
	}),
	bank.KindEntry: func(a *Actor) any {
		return bank.EntryBody{
			Day: firstDay + bank.Day(a.IntN(400)), Unit: a.People.Units[0].Code, Debit: a.anyCategory(),
			Credit: a.anyCategory(), Amount: 1 + a.Int64N(500),
		}
	},
	bank.KindCorrect: func(a *Actor) any { return record.MarshalFields(a.correctEntry()) },
	bank.KindReview: func(a *Actor) any {
		if c, ok := pick(a, correctionsIn(bank.StatusWaiting)(a)); ok {
			return bank.AnswerBody{ID: c.ID, Agree: !a.chance(10)}
		}
		e, _ := pick(a, a.Bank.OpenEntries())
		return bank.AnswerBody{ID: e.ID, Agree: !a.chance(10)}
	},
	bank.KindConsent: on(correctionsIn(bank.StatusAsking), func(a *Actor, c bank.Correction) any {
		return bank.AnswerBody{ID: c.ID, Agree: !a.chance(3)}
	}),
	bank.KindLapse: on(correctionsIn(bank.StatusAsking), func(_ *Actor, c bank.Correction) any {
		return bank.LapseBody{Correction: c.ID}
	}),
}

func correctionsIn(status bank.Status) func(*Actor) iter.Seq[bank.Correction] {
	return func(a *Actor) iter.Seq[bank.Correction] {
		return where(a.Bank.OpenCorrections(), func(c bank.Correction) bool { return c.Status == status })
	}
}

func (a *Actor) anyCategory() category.Code { return oneOf(a, a.Categories.All()...).Code }

// linePurpose returns a purpose that mostly suits a line and its counter-account.
func (a *Actor) linePurpose(k bank.Key, other record.ID) (p bank.Purpose) {
	switch n := k.Magnitude(); {
	case !a.People.Has(member.Categories) || k.N == 0 || a.chance(4):
	case a.People.Has(member.SettledBooks) && a.chance(3):
		v, _ := pick(a, a.Invoices.From(other))
		p.Pays = []bank.Paid{{Debt: cmp.Or(v.ID, other), Amount: k.Amount}}
	case bank.TakesCategory(a.People.Coop, a.Ledger, other):
		p.Split = category.Whole(a.anyCategory(), n)
		if a.chance(3) {
			part := oneOf(a, n/3, -5)
			p.Split = append(category.Whole(a.anyCategory(), n-part), category.Whole(category.BankFees, part)...)
		}
	case k.Amount < 0:
		p.Returns, _ = a.Bank.Returnable(k, other)
	case a.BooksEnv().CheckPaid(string(shareCode), other, a.lineAmount(k)) == nil:
		p.Shares = string(shareCode)
	}
	return p
}

func (a *Actor) lineAmount(k bank.Key) reason.Amount {
	account, _ := a.Ledger.Owners.Get(k.Account)
	return reason.Amount{N: k.Amount, Unit: account.Unit}
}

// correctEntry returns a correction. It prefers top-ups, since they lead to the later stages.
func (a *Actor) correctEntry() bank.CorrectBody {
	if e, ok := pick(a, a.Bank.PostedEntries()); ok && a.chance(6) {
		return bank.CorrectBody{Target: e.ID, Reverse: true}
	}
	if a.People.Has(member.BooksInAnyOrder) {
		if x, ok := pick(a, values(a.Bank.Imports.All())); ok && a.chance(5) {
			return bank.CorrectBody{Target: x.ID, Reverse: true}
		}
		if c, ok := pick(a, a.Funds.AllClaims()); ok && a.chance(5) {
			return bank.CorrectBody{Target: c.Payment(), Reverse: true}
		}
	}
	account, _ := pick(a, values(a.Bank.Accounts.All()))
	lines := a.Bank.PostedLines(account.ID)
	l, ok := pick(a, where(lines, func(l bank.Line) bool { return a.People.Members.Has(l.Versions[0].Other) }))
	if !ok || a.chance(4) {
		l, _ = pick(a, lines)
	}
	b := bank.CorrectBody{Target: a.Bank.PaymentOf(l.Key)}
	switch {
	case a.chance(4):
		b.Reverse = true
		return b
	case a.chance(4):
		b.Other = a.People.Coop
	case a.varies(2):
		b.Other = a.account()
	default:
		m, _ := pick(a, values(a.People.Members.All()))
		b.Other = m.ID
	}
	b.Purpose = a.linePurpose(l.Key, b.Other)
	return b
}

// checkBookings checks that categories add up to their payment and describe a fund's side of it, and that each
// reversal is the exact opposite of one payment.
func checkBookings(s *coop.Acts) error {
	for id, b := range s.Bank.Bookings.All() {
		p, _ := s.Ledger.Payments.Get(id)
		hasFund := s.Ledger.IsFund(s.People, p.From) != s.Ledger.IsFund(s.People, p.To)
		if err := s.Categories.CheckSplit(b.Split, p.Amount); err != nil || p.Status != ledger.StatusAccepted ||
			(len(b.Split) > 0 && !hasFund) {
			return fmt.Errorf("the booking %+v does not suit the payment %+v", b, p)
		}
		was, reverses := s.Ledger.Payments.Get(b.Reverses)
		booked, _ := s.Bank.Bookings.Get(was.ID)
		if reverses && (booked.ReversedBy != id || was.From != p.To || was.To != p.From || was.Amount != p.Amount) {
			return fmt.Errorf("the payment %+v does not cancel %+v", p, was)
		}
	}
	return nil
}
