package bank

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Opening returns an account's posted opening balance.
func (s *State) Opening(account record.ID) (Key, bool) {
	for l := range linesOf(s.Posted.From(Key{Account: account}), account, true) {
		return l.Key, l.N == 0
	}
	return Key{}, false
}

// Admits reports whether a line can be signed under the co-op's rules. With [member.EntryCorrections], a new
// opening balance replaces the posted one, and the lines between the two can wait together with it.
func (s *State) Admits(people *member.State, a Account, k Key) bool {
	if !people.Has(member.EntryCorrections) {
		return s.Accepts(a, k)
	}
	if k.N == 0 {
		for l := range linesOf(s.Posted.From(Key{Account: a.ID}), a.ID, true) {
			if l.N != 0 {
				return k.Day < l.Day
			}
		}
		return true
	}
	if k.Day > a.Opened {
		return true
	}
	for first := range s.WaitingLines(a.ID) {
		return first.N == 0 && first.Day < k.Day
	}
	return false
}

// checkAdmitted fails unless the day of the line k is still open to it.
func (b *booking) checkAdmitted(k Key) error {
	switch admitted := b.Admits(b.people, b.account, k); {
	case admitted && k.N == 0 && b.account.Opened != 0:
		old, _ := b.Opening(k.Account)
		return b.checkCorrectable(old)
	case admitted:
		return nil
	case !b.people.Has(member.EntryCorrections):
		return reason.New("bank/day-closed", k.Day.String())
	case k.N == 0:
		return reason.New("bank/opening-late", k.Day.String())
	}
	return b.beforeOpening()
}

func (b *booking) beforeOpening() error {
	return reason.New("bank/before-opening", b.account.Opened.String())
}

// makeRoom reverses the opening balance that the line k replaces. It fails if that balance includes the line.
func (b *booking) makeRoom(k Key) error {
	switch {
	case k.N != 0 && k.Day <= b.account.Opened:
		return b.beforeOpening()
	case k.N != 0 || b.account.Opened == 0:
		return nil
	}
	old, _ := b.Opening(k.Account)
	b.noteReplaced(k, old)
	b.dropCorrection(b.PaymentOf(old))
	l, _ := b.Line(old)
	return b.unpost(l)
}

// Open makes an account hold k.Amount at the end of k.Day, as the effect of a decision. Unless its lines give that
// balance already, it posts k as the opening balance, which then has no signers. Such an opening balance
// moves to k.Day even if the amount stays, unless a line would precede it.
func (s *State) Open(env Env, k Key, unit string, time int64) error {
	x := act{State: s, env: env, people: env.People, ledger: env.Ledger, by: env.People.Coop, record: &record.Record{}}
	x.signers, x.record.Time = SignersOf(env.People), time
	account, _ := s.Accounts.Get(k.Account)
	b := x.bookingFor(account)
	if b.unit != unit {
		return reason.New("books/other-unit", k.Account, b.unit)
	}
	held, admitted := s.Held(env.Ledger, k.Account, k.Day), s.Admits(env.People, account, k)
	moves := admitted && account.Opened != k.Day && s.openedByDecision(k.Account)
	if held == k.Amount && !moves {
		return nil
	}
	if !admitted {
		return reason.New("opening/bank-differs", k.Account, reason.Amount{N: held, Unit: unit}, k.Day.String())
	}
	if err := b.checkAdmitted(k); err != nil {
		return err
	}
	b.joinImport(record.ID{}, k)
	err := b.post(k, Version{Other: b.by}, Version{Other: b.by}, Purpose{})
	b.finish()
	return err
}

// openedByDecision reports whether an account has an opening balance that [State.Open] posted.
func (s *State) openedByDecision(account record.ID) bool {
	k, ok := s.Opening(account)
	l, _ := s.Line(k)
	return ok && l.Versions[0].By == record.ID{}
}

// recheck sets the reconciled day to the latest one whose agreed balance the posted lines still give. An earlier
// statement or a reversal can take it back, and the missing lines restore it.
func (b *booking) recheck() {
	if !b.people.Has(member.EntryCorrections) {
		return
	}
	b.account.Reconciled = 0
	checked := 0
	for k, balance := range b.agreed.Down(Key{Account: b.account.ID, Day: MaxDay + 1}) {
		checked++
		if k.Account != b.account.ID || checked > MaxClosings {
			return
		}
		if b.Held(b.ledger, k.Account, k.Day) == balance {
			b.account.Reconciled = k.Day
			return
		}
	}
}

// LastAgreed returns the latest balance with which an account was ever reconciled. If its day is after
// [Account.Reconciled], the lines have changed since and no longer give it.
func (s *State) LastAgreed(account record.ID) (ClosingBody, bool) {
	for k, balance := range s.agreed.Down(Key{Account: account, Day: MaxDay + 1}) {
		return ClosingBody{Day: k.Day, Balance: balance}, k.Account == account
	}
	return ClosingBody{}, false
}

// AgreedOn returns the balance with which an account was once reconciled on a day.
func (s *State) AgreedOn(account record.ID, day Day) (int64, bool) {
	return s.agreed.Get(Key{Account: account, Day: day})
}
