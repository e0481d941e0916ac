package ledger

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// KindDated is the record of a payment that states the day on which it happened. Its body is a [DatedBody].
const KindDated = "ledger/dated"

// DatedBody is the body of a [KindDated] record. It is a transfer if the payer is its author, and otherwise a request
// to the payer.
type DatedBody struct {
	Day    int64     `field:"1"` // counted from 1 January 1970
	From   record.ID `field:"2"`
	To     record.ID `field:"3"`
	Unit   string    `field:"4"`
	Amount int64     `field:"5"` // minor units, 1 to MaxAmount
	Note   string    `field:"6"`
	For    record.ID `field:"7"` // the listing or proposal that it relates to, or zero

	// Reverses makes it the refund of a payment to the treasury or a fund. The caller must check who may do that.
	Reverses record.ID `field:"8"`

	// Budget makes it a treasurer's payment from the treasury. It is a line of the proposal For, counted from 1.
	Budget uint32 `field:"9"`

	// Copy is 0, or numbers equal slips from 1; see [State.CopyOf]. Two people may enter one slip concurrently.
	Copy uint32 `field:"10"`
}

func (b DatedBody) copyKey() record.ID {
	return PartyOf(b.Day, b.From, b.To, b.Unit, b.Amount, b.Note, b.Copy)
}

// CopyOf returns the payment that equals b in day, people, amount, note and [DatedBody.Copy]. It also reports whether
// that is pending, or is paid and not fully refunded.
func (s *State) CopyOf(b DatedBody) (Payment, bool) {
	id, ok := s.copies.Get(b.copyKey())
	p, _ := s.Payments.Get(id)
	if p.Asked && p.Status == StatusAccepted {
		p, _ = s.Payments.Get(p.Request)
	}
	return p, ok && (p.Status == StatusPending || s.Reversible(p) > 0)
}

const (
	maxDay       = 84_005 // 31 December 2199
	millisPerDay = 24 * 60 * 60 * 1000
)

// DayAt returns the day that a payment can state for a time in Unix milliseconds, in UTC.
func DayAt(millis int64) int64 { return min(max(millis/millisPerDay, 0), maxDay) }

// DatedTables is like [State.AddedTables], for the tables that rules version 5 added.
func (s *State) DatedTables() []table.Any {
	return []table.Any{
		table.Of(&s.stated), table.Of(&s.unspendable), table.Of(&s.deepest), table.Of(&s.budgeted), table.Of(&s.copies),
		table.Of(&s.levied),
	}
}

// StatedDay returns the day that a payment or request states, or 0. A payment has the day of the request that it pays,
// and a refund that of the payment which it corrects.
func (s *State) StatedDay(p Payment) int64 {
	if s.stated.Len() == 0 {
		return 0
	}
	if p.Reverses != (record.ID{}) {
		p, _ = s.Payments.Get(p.Reverses)
	}
	if !p.Asked {
		p.ID = cmp.Or(p.Request, p.ID)
	}
	day, _ := s.stated.Get(p.ID)
	return day
}

// StateDay gives a day to a request from [State.AddRequest]. signed is the time of its record, in Unix milliseconds.
func (s *State) StateDay(request record.ID, day, signed int64) error {
	err := checkStatedDay(day, signed)
	if err == nil {
		s.stated.Put(request, day)
	}
	return err
}

// checkStatedDay allows for an author whose day is one ahead of UTC, and for a trial, which has no time.
func checkStatedDay(day, signed int64) error {
	inFuture := signed != 0 && day > signed/millisPerDay+1
	if day < 1 || day > maxDay || inFuture {
		return reason.New("payment/day")
	}
	return nil
}

func (a act) dated() error {
	var b DatedBody
	if err := a.people.DecodeBody(a.r, &b); err != nil {
		return err
	}
	if err := cmp.Or(checkStatedDay(b.Day, a.r.Time), checkMoney(b.Amount, b.Note)); err != nil {
		return err
	}
	p := a.newPayment(b.Unit, b.Amount, b.Note)
	p.From = b.From
	p.To = b.To
	p.For = b.For
	p.Reverses = b.Reverses
	if p.Reverses != (record.ID{}) {
		if err := a.checkReverses(p); err != nil {
			return err
		}
		return a.pay(Posting{Payment: p, Overdraw: true}, nil)
	}
	if _, counts := a.CopyOf(b); counts {
		return reason.New("slip/entered-apart")
	}
	begin := func(p Payment) error { return a.send(p, b.Day) }
	if b.Budget != 0 {
		begin = func(p Payment) error { return a.payFromBudget(p, BudgetKey{Proposal: b.For, Line: b.Budget - 1}) }
	} else if p.From != a.by.ID {
		begin = a.requestFor
	}
	err := begin(p)
	if err == nil {
		a.stated.Put(p.ID, b.Day)
		if b.Copy != 0 {
			a.copies.Put(b.copyKey(), p.ID)
		}
	}
	return err
}

// requestFor stores a request whose payee need not be its author.
func (a act) requestFor(p Payment) error {
	switch {
	case a.takesTransfers(a.people, p.From):
		return reason.New("treasury/undecided")
	case p.To != a.by.ID && a.people.WithoutDevice(p.From): // an officer could then be their own second signer
		return reason.New("payment/needs-helper", p.From)
	}
	if err := checkPerson(a.people, p.To); err != nil && !a.takesTransfers(a.people, p.To) && !a.paysLeaver(p) {
		return err
	}
	return a.AddRequest(a.people, p)
}
