package year

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
)

// filing is how the totals include one payment.
type filing struct {
	_         struct{} `cbor:",toarray"`
	Date      Date
	Split     category.Split
	Cancelled bool // whether it is a reversal or was reversed, so that neither payment is in the flows
}

func (f filing) equal(o filing) bool {
	return f.Date == o.Date && f.Cancelled == o.Cancelled && slices.Equal(f.Split, o.Split)
}

// plainFiling returns the filing that most payments have, and that therefore needs no row.
func plainFiling(p ledger.Payment) filing {
	day := dayAt(p.Time)
	return filing{Date: Date{Day: day, Counts: day}}
}

func (e Env) filingOf(p ledger.Payment) filing {
	if f, ok := e.Years.filings.Get(p.ID); ok {
		return f
	}
	return plainFiling(p)
}

// File dates the payments that were posted since its last call and adds them to the totals. It also updates the
// totals for those that were touched, and cancels the signatures of the years that change. Every act must call it.
func (e Env) File() {
	e.noteClock()
	if !e.Ledger.HasChanges() {
		return
	}
	in := e.currentPeriod()
	e.Ledger.DateChanges(func(c *ledger.Change) int64 {
		if !c.Posted {
			e.refile(c.Payment)
			return 0
		}
		var b bank.Booking
		if c.Label != "" {
			b, _ = e.Bank.Bookings.Get(c.Payment.ID)
		} else { // a transfer has no booking yet
			b = e.bookAsRequested(c.Payment)
		}
		day, fixed := e.accountingDay(c, b, in)
		date := Date{Day: day, Counts: e.countingDay(c, b, day)}
		e.fileNew(c, e.filingFor(b, date))
		if day < in.first || day > in.last {
			addTo(e.Years.strays, strayKey{Period: in.number, Month: MonthOf(day)}, 1)
			periods := period.Env{People: e.People, Ledger: e.Ledger, Books: e.Books, Years: e.Years}
			periods.Redate(c.Payment, MonthOf(date.Counts))
		}
		if fixed || date.Late() { // the statements of an audited year stay as they were, like its accounts
			return int64(date.Counts)
		}
		return 0
	})
}

// bookAsRequested books a new transfer that pays a bill, or refunds such a payment, in the bill's category. It returns
// zero for any other.
func (e Env) bookAsRequested(p ledger.Payment) (b bank.Booking) {
	if !e.People.Has(member.DatedPayments) || e.Bank.Requested.Len() == 0 {
		return b
	}
	refunded, _ := e.Ledger.Payments.Get(p.Reverses)
	if code, ok := e.Bank.Requested.Get(cmp.Or(refunded.Request, p.Request)); ok {
		b.Split = category.Whole(code, p.Amount)
		e.Bank.Bookings.Put(p.ID, b)
	}
	return b
}

// filingFor returns the filing of a payment with the booking b. A reversal cannot cancel a payment of a final year, so
// it then counts like any other payment.
func (e Env) filingFor(b bank.Booking, date Date) filing {
	cancels := b.Reverses != record.ID{} && !e.IsFinal(b.Reverses)
	return filing{Date: date, Split: b.Split, Cancelled: cancels || b.ReversedBy != record.ID{}}
}

func (e Env) fileNew(c *ledger.Change, f filing) {
	p, month := c.Payment, MonthOf(f.Date.Counts)
	if !f.equal(plainFiling(p)) {
		e.Years.filings.Put(p.ID, f)
	}
	addTo(e.Years.changes, changeKey{Unit: p.Unit, Month: month, Owner: p.From}, -p.Amount)
	addTo(e.Years.changes, changeKey{Unit: p.Unit, Month: month, Owner: p.To}, p.Amount)
	e.addFlows(p, c.Label, f, 1)
	e.Changed(f.Date.Counts)
}

// refile makes the totals follow an earlier payment's booking, unless its year is final.
func (e Env) refile(p ledger.Payment) {
	b, _ := e.Bank.Bookings.Get(p.ID)
	was := e.filingOf(p)
	now := e.filingFor(b, was.Date)
	if now.equal(was) || was.Date.Counts <= e.Years.FinalThrough() {
		return
	}
	label, _ := e.Ledger.Labels.Get(p.ID)
	e.addFlows(p, label, was, -1)
	e.addFlows(p, label, now, 1)
	e.Years.filings.Put(p.ID, now)
	e.Changed(now.Date.Counts)
}

// Categorize books all of a payment that the current act has posted in one category.
func (e Env) Categorize(payment record.ID, code string, amount int64) error {
	split := category.Whole(category.Code(code), amount)
	err := e.Categories.CheckSplit(split, amount)
	if err == nil {
		e.Bank.Bookings.Put(payment, bank.Booking{Split: split})
	}
	return err
}
