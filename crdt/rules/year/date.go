package year

import (
	"cmp"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
)

// Date says where a payment is in the accounts.
type Date struct {
	_      struct{} `cbor:",toarray"`
	Day    bank.Day // its accounting day
	Counts bank.Day // Day, or the first open day if the year of Day was closed to it
}

// Late reports whether the payment belongs to an earlier year than the one that it counts in.
func (d Date) Late() bool { return d.Counts != d.Day }

// DateOf returns the date of a posted payment.
func (e Env) DateOf(p ledger.Payment) Date { return e.filingOf(p).Date }

// IsFinal reports whether a payment counts in a final year.
func (e Env) IsFinal(payment record.ID) bool {
	p, ok := e.Ledger.Payments.Get(payment)
	return ok && p.Status == ledger.StatusAccepted && e.DateOf(p).Counts <= e.Years.FinalThrough()
}

// dayAt returns the valid day that is nearest to a time in Unix milliseconds, in UTC.
func dayAt(millis int64) bank.Day { return max(bank.Day(ledger.DayAt(millis)), 1) }

// openPeriod is the accounting period in which an act is confirmed. Without periods, it has the number 0 and all days.
type openPeriod struct {
	number      period.PeriodNumber
	first, last bank.Day
	opened      bank.Day // when the one before it closed, which is before first if the tellers closed it early
	closing     bool     // whether the current act closed it
}

// maxStrayDays bounds how far outside its period the clock of a payment's author can date it.
const maxStrayDays = 366

// dayIn returns the accounting day of a payment with a time in Unix milliseconds that is confirmed in a period. A
// period stays open while the tellers are offline, and closes while an author is. With [member.SettledBooks], neither
// moves the day, unless the co-op's time zone could put that time into the period.
func (e Env) dayIn(in openPeriod, millis int64) bank.Day {
	const maxZoneOffset = 14 * 60 * 60 * 1000
	recorded := dayAt(millis)
	day := min(max(recorded, in.first), in.last)
	start := day.Time().UnixMilli()
	near := e.isZoned() && start-maxZoneOffset <= millis && millis < (day+1).Time().UnixMilli()+maxZoneOffset
	if near || in.closing || !e.People.Has(member.SettledBooks) || (in.opened <= recorded && recorded < day) {
		return day
	}
	return min(max(recorded, day-maxStrayDays), day+maxStrayDays)
}

// currentPeriod returns the period that the current act closed, or else the open one. It begins where the one before
// it ended, and the first has no beginning.
func (e Env) currentPeriod() openPeriod {
	p, ok := e.Books.Periods.Get(e.Books.Closed())
	if !ok || p.ClosedBy != e.Act {
		p, ok = e.Books.Open(e.People)
	}
	if !ok {
		return openPeriod{first: 1, last: bank.MaxDay}
	}
	before, _ := e.Books.Periods.Get(p.Number - 1)
	return openPeriod{
		number: p.Number, first: max(firstDayOf(before.Until), 1), last: min(firstDayOf(p.Until)-1, bank.MaxDay),
		opened: dayAt(before.Time), closing: p.Number <= e.Books.Closed(),
	}
}

// accountingDay returns the day of a new payment, and whether statements go by it instead of the record's time.
func (e Env) accountingDay(c *ledger.Change, b bank.Booking, in openPeriod) (day bank.Day, fixed bool) {
	if stated := cmp.Or(b.Day, bank.Day(c.Day), bank.Day(e.Ledger.StatedDay(c.Payment))); stated != 0 {
		return stated, true
	}
	if cause := e.dateOfLevied(c); cause.Day != 0 {
		return cause.Day, true
	}
	recorded := dayAt(cmp.Or(c.Time, e.Time))
	day = e.dayIn(in, cmp.Or(c.Time, e.Time))
	if id := e.reversedBy(c, b); id != (record.ID{}) {
		reversed, _ := e.Ledger.Payments.Get(id)
		day = e.DateOf(reversed).Day
	} else if strings.HasPrefix(c.Label, "order/") {
		day = cmp.Or(e.DeliveryDay(c.Payment.For), day)
	}
	early := day == in.first && in.opened <= recorded && recorded < day // a statement shows no day in the future
	ownDay := strings.HasPrefix(c.Label, "order/") || (strings.HasPrefix(c.Label, "levy/") && day == in.last)
	return day, (day != recorded || (ownDay && e.isZoned())) && !early
}

// dateOfLevied returns the date of the payment that causes a trade levy or its refund. It is zero for any other
// change, and if that payment goes by its record's time.
func (e Env) dateOfLevied(c *ledger.Change) (d Date) {
	isFee := c.Label == ledger.LabelTradeLevy || c.Label == ledger.LabelLevyRefund
	if isFee && e.People.Has(member.DatedPayments) && e.Ledger.DayOf(c.Payment.For) != 0 {
		cause, _ := e.Ledger.Payments.Get(c.Payment.For)
		d = e.DateOf(cause)
	}
	return d
}

// isZoned reports whether the rules allow for local days that differ from those in UTC.
func (e Env) isZoned() bool {
	return e.People.Has(member.SettledBooks) && e.People.Bylaws.Text(member.TimeZone) != ""
}

// reversedBy returns the payment that a new one reverses or adjusts, or zero.
func (e Env) reversedBy(c *ledger.Change, b bank.Booking) record.ID {
	if c.Label == period.LabelAdjustment && e.People.Has(member.KeptYears) {
		b.Reverses, _ = e.Books.Corrections.Get(c.Payment.ID)
		if p, _ := e.Ledger.Payments.Get(b.Reverses); p.Status != ledger.StatusAccepted && e.Ledger.StatedDay(p) != 0 {
			return record.ID{} // an unpaid slip counts on no day
		}
	}
	if c.Label == "shelf/refund" && e.People.Has(member.SettledBooks) {
		if id := ledger.DerivedID(c.Payment.For, "shelf/take", c.Payment.To); e.Ledger.Payments.Has(id) {
			return id
		}
	}
	if e.Ledger.StatedDay(c.Payment) != 0 || e.refundsClaim(c.Payment) {
		return c.Payment.Reverses
	}
	return b.Reverses
}

// refundsClaim reports whether p returns money that was booked on a stated day without a bank line, as a claim is.
func (e Env) refundsClaim(p ledger.Payment) bool {
	if p.Reverses == (record.ID{}) || !e.People.Has(member.DatedPayments) {
		return false
	}
	b, _ := e.Bank.Bookings.Get(p.Reverses)
	return b.Day != 0 && b.Line == bank.Key{}
}

// Delivered notes that the current act recorded the delivery of an order.
func (e Env) Delivered(order record.ID) {
	if !e.Years.deliveries.Has(order) {
		e.Years.deliveries.Put(order, dayAt(e.Time))
	}
}

// ShiftDelivery moves the day of an order that is about to be [Env.Delivered] by at most one.
func (e Env) ShiftDelivery(order record.ID, days int64) {
	if days != 0 && !e.Years.deliveries.Has(order) {
		e.Years.shifts.Put(order, bank.Day(cmp.Compare(days, 0)))
	}
}

// DeliveryDay returns the day on which an order's delivery was first recorded, or its pickup day if that is earlier.
// It returns 0 if the order was not delivered.
func (e Env) DeliveryDay(order record.ID) bank.Day {
	day, _ := e.Years.deliveries.Get(order)
	if pickup := e.Orders.PlanOf(order).Pickup; pickup != 0 {
		day = min(day, dayAt(pickup))
	}
	if e.isZoned() {
		if shift, ok := e.Years.shifts.Get(order); ok {
			return min(max(day+shift, 1), bank.MaxDay)
		}
	}
	return day
}

// strayKey identifies the payments that were confirmed in one period, and are dated in a month outside it.
type strayKey struct {
	_      struct{} `cbor:",toarray"`
	Period period.PeriodNumber
	Month  period.Month
}

// Compare orders keys by period, then by month.
func (k strayKey) Compare(o strayKey) int {
	return cmp.Or(k.Period.Compare(o.Period), cmp.Compare(k.Month, o.Month))
}

// Strays counts the payments by which a period's figures differ from those by accounting day: those that it includes
// although their day is outside it, and those that another period includes although their day is in it.
func (s *State) Strays(p period.Period) (included, missing int64) {
	for k, n := range s.strays.All() {
		switch within := k.Month < p.Until && (k.Month >= p.First || p.Number == 1); {
		case k.Period == p.Number && !within:
			included += n
		case k.Period != p.Number && within:
			missing += n
		}
	}
	return included, missing
}
