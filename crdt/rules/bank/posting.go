package bank

import (
	"encoding/binary"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// Booking holds the accounting details of a payment in the ledger.
type Booking struct {
	_   struct{} `cbor:",toarray"`
	Day Day      // its accounting day, or 0 if none was stated
	// Split divides the payment's amount. It describes the side of the treasury or the fund.
	Split      category.Split
	Document   record.ID // its description and receipts, or zero
	Reverses   record.ID // the payment that it cancels, or zero
	ReversedBy record.ID // the payment that cancels it, or zero
	Line       Key       // the line that caused it, or zero
}

// Cancelled reports whether the payment is one of two that cancel each other. Reports leave both out.
func (b Booking) Cancelled() bool { return b.Reverses != record.ID{} || b.ReversedBy != record.ID{} }

// posting holds what a line did to the ledger. It remains when the line is reversed.
type posting struct {
	_          struct{} `cbor:",toarray"`
	Revision   uint32   // how often the line was reversed; it keeps the IDs of its payments apart
	Payments   []record.ID
	Purpose    Purpose
	ReturnedBy Key  // the line with which the bank took this top-up back, or zero
	Objected   bool // whether a member objected to a correction
}

func (s *State) postingOf(k Key) posting {
	p, _ := s.postings.Get(k)
	return p
}

// PurposeOf returns the purpose of a posted line.
func (s *State) PurposeOf(k Key) Purpose { return s.postingOf(k).Purpose }

// PaymentsOf returns the payments of a posted line, in order. It needs [member.Categories].
func (s *State) PaymentsOf(k Key) []record.ID { return s.postingOf(k).Payments }

// revised is like [Key.derived], for a line that was reversed this often.
func (k Key) revised(revision uint32) ledger.Derived {
	d := k.derived()
	binary.BigEndian.PutUint32(d.Party[20:], revision)
	return d
}

func idOf(d ledger.Derived) record.ID { return ledger.DerivedID(d.Cause, d.Label, d.Party) }

// PaymentOf is like [Key.Payment], and is also right for a line that was corrected.
func (s *State) PaymentOf(k Key) record.ID { return idOf(k.revised(s.postingOf(k).Revision)) }

// LastPaymentOf is like [State.PaymentOf]. For a line that is reversed, it returns the payment that the line had.
func (s *State) LastPaymentOf(k Key) record.ID {
	if n := s.postingOf(k).Revision; n > 0 && !s.Posted.Has(k) {
		return idOf(k.revised(n - 1))
	}
	return s.PaymentOf(k)
}

// LineOf returns the posted line that caused a payment, unless the payment was reversed. It needs
// [member.Categories].
func (s *State) LineOf(payment record.ID) (Line, bool) {
	if b, ok := s.Bookings.Get(payment); ok && !b.Cancelled() {
		return s.Line(b.Line)
	}
	return Line{}, false
}

// FillBookings fills [State.EntryTables] from the lines that are posted when a co-op adopts them.
func (s *State) FillBookings(l *ledger.State) {
	for k := range s.Posted.All() {
		for _, id := range []record.ID{k.Payment(), k.Reassignment()} {
			if l.Payments.Has(id) {
				s.addBooking(k, id, nil)
			}
		}
	}
	for id, a := range s.Accounts.All() {
		if a.Reconciled != 0 {
			s.agreed.Put(Key{Account: id, Day: a.Reconciled}, s.Held(l, id, a.Reconciled))
		}
	}
}

func (s *State) addBooking(k Key, payment record.ID, split category.Split) {
	p := s.postingOf(k)
	p.Payments = append(slices.Clone(p.Payments), payment)
	s.postings.Put(k, p)
	s.Bookings.Put(payment, Booking{Day: k.Day, Split: split, Line: k})
}

// leg is one of the payments of a line. A negative amount moves the other way.
type leg struct {
	label    string
	from, to record.ID
	amount   int64
	split    category.Split
}

// legs returns the payments that take the amount of the line k from source to its counter-account.
func (b *booking) legs(k Key, label string, source, other record.ID, p Purpose) []leg {
	topUp, returned := b.LineOf(p.Returns)
	if b.Accounts.Has(other) { // the other account has a line of its own, and the money is in transit between them
		other = SuspenseID(b.people.Coop)
	}
	switch fee := -k.Amount - topUp.Amount; {
	case returned && fee > 0:
		return []leg{
			{label, source, other, -topUp.Amount, nil},
			{LabelReturnFee, source, b.people.Coop, -fee, category.Whole(category.BankFees, fee)},
		}
	case len(p.Split) > 0 && b.ledger.KindOf(other) == ledger.OwnerSupplier:
		return []leg{
			{label, source, other, k.Amount, nil},
			{LabelSupplierCost, other, b.people.Coop, k.Amount, p.Split},
		}
	}
	return []leg{{label, source, other, k.Amount, p.Split}}
}

// move posts the payments of a line or of its reassignment. It ignores credit limits, because the bank has moved
// the money already.
func (b *booking) move(k Key, label string, source, other record.ID, p Purpose) error {
	var id record.ID
	for _, l := range b.legs(k, label, source, other, p) {
		d := k.revised(b.postingOf(k).Revision)
		d.Label = l.label
		d.From = l.from
		d.To = l.to
		d.Amount = l.amount
		if l.amount < 0 {
			d.From = l.to
			d.To = l.from
			d.Amount = -l.amount
		}
		var err error
		if id, err = b.pay(d); err != nil {
			return err
		}
		if b.people.Has(member.Categories) {
			b.addBooking(k, id, l.split)
		}
	}
	if p.Shares != "" {
		received, _ := b.ledger.Payments.Get(id)
		purchase, err := b.env.Register.IssuePaid(p.Shares, received)
		if err != nil {
			return err
		}
		b.addBooking(k, purchase, nil)
	}
	if p.ForSale() {
		return b.paySale(k, other, p.Sale)
	}
	b.setReturned(p.Returns, k)
	return nil
}

func (b *booking) pay(d ledger.Derived) (record.ID, error) {
	d.By = b.by
	d.Unit = b.unit
	d.Time = b.record.Time
	d.Overdraw = true
	return idOf(d), b.ledger.PostDerived(b.people, d)
}

// setReturned notes which line returns a top-up, if the payment is one.
func (b *booking) setReturned(payment record.ID, by Key) {
	if topUp, ok := b.LineOf(payment); ok {
		p := b.postingOf(topUp.Key)
		p.ReturnedBy = by
		b.postings.Put(topUp.Key, p)
	}
}

// describe stores the purpose of a posted line, which the person by proposed, in the bookings of its payments.
func (b *booking) describe(k Key, purpose Purpose, by record.ID) {
	if !b.people.Has(member.Categories) {
		return
	}
	b.indexPays(k, purpose.Pays)
	p := b.postingOf(k)
	p.Purpose = purpose
	b.postings.Put(k, p)
	for i, id := range p.Payments {
		booked, _ := b.Bookings.Get(id)
		booked.Document = purpose.Document
		if i == len(p.Payments)-1 && purpose.Returns == (record.ID{}) {
			booked.Split = purpose.Split
		}
		b.rebook(id, booked)
	}
	b.env.Keep(purpose.Document, by, b.PaymentOf(k))
	b.env.Keep(purpose.Document, b.by, b.PaymentOf(k)) // either signer may have written it
}

// rebook changes the booking of a payment, and has the year's totals follow.
func (x act) rebook(payment record.ID, b Booking) {
	x.ledger.Touch(payment)
	x.Bookings.Put(payment, b)
}

// unpost reverses the payments of a posted line and removes it, so that its key can be signed again.
func (b *booking) unpost(l Line) error {
	p := b.postingOf(l.Key)
	for _, id := range slices.Backward(p.Payments) {
		if err := b.reverse(id, p.Purpose.Shares); err != nil {
			return err
		}
	}
	if p.Purpose.ForSale() {
		if err := b.env.Till.Count(p.Purpose.Sale, l.Key, -1); err != nil {
			return err
		}
	}
	b.setReturned(p.Purpose.Returns, Key{})
	b.indexPays(l.Key, nil)
	b.postings.Put(l.Key, posting{Revision: p.Revision + 1})
	b.Posted.Delete(l.Key)
	b.Reassigning.Delete(l.Key)
	b.proposed.Delete(l.Key)
	b.addToDay(l.Key, -l.Amount)
	if l.N == 0 {
		b.account.Opened = 0
	}
	if payout, ok := b.payoutPaidBy(l); ok {
		b.Payouts.Put(payout.ID, payout)
		b.payoutOf.Put(table.Link{Under: payout.Member, ID: payout.ID}, true)
	}
	return nil
}

// payoutPaidBy returns the payout that a posted line closed. Earlier rules let a line name one that was declined.
func (x act) payoutPaidBy(l Line) (Payout, bool) {
	id := l.Versions[0].Payout
	p, requested := x.ledger.Payments.Get(ledger.DerivedID(id, LabelPayout, record.ID{}))
	declined := x.ledger.Payments.Has(ledger.DerivedID(id, LabelPayoutDeclined, record.ID{}))
	return Payout{ID: id, Member: p.From, Unit: p.Unit, Amount: p.Amount, Time: p.Time},
		requested && !declined && p.Amount == -l.Amount
}

// reverse posts the opposite of a payment. If it bought shares, class names them.
func (b *booking) reverse(id record.ID, class string) (err error) {
	p, _ := b.ledger.Payments.Get(id)
	booked, _ := b.Bookings.Get(id)
	reversal := booked
	if b.ledger.KindOf(p.To) == ledger.OwnerCapital {
		booked.ReversedBy, err = b.env.Register.Revoke(class, p)
	} else {
		booked.ReversedBy, err = b.pay(ledger.Derived{
			Cause: b.account.ID, Label: LabelReversal, Party: id, From: p.To, To: p.From, Amount: p.Amount,
		})
	}
	if err != nil {
		return err
	}
	reversal.Reverses = id
	b.rebook(id, booked)
	b.Bookings.Put(booked.ReversedBy, reversal)
	return nil
}

func (s *State) addToDay(k Key, amount int64) {
	day := Key{Account: k.Account, Day: k.Day}
	sum, _ := s.days.Get(day)
	s.days.Put(day, sum+amount)
}
