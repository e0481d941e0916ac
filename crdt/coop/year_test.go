package coop_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/shelf"
	"coop/crdt/rules/year"
)

var (
	year2027 = year.Year{First: period.MonthOf(202701), Until: period.MonthOf(202801)}
	year2028 = year.Year{First: period.MonthOf(202801), Until: period.MonthOf(202901)}
)

func calendarDay(date string) bank.Day {
	t, _ := time.Parse(time.DateOnly, date)
	return bank.DayOf(t)
}

// setDay sets the clocks of all devices.
func (m *mill) setDay(date string) { m.clock = calendarDay(date).Time().UnixMilli() }

func (m *mill) years() year.Env { return m.ana.c.State().YearEnv() }

// bookOn books cash to the treasury, and returns the payment.
func (m *mill) bookOn(date string, amount int64) record.ID {
	body := m.cash(bankLine(calendarDay(date), amount, m.id))
	m.do(m.ana, bank.KindBook, body)
	m.do(m.cy, bank.KindBook, body)
	return bank.Key{Account: m.till, Day: calendarDay(date), Amount: amount, N: 1}.Payment()
}

// signTwice has the treasurer and Cy sign an entry or a correction.
func (m *mill) signTwice(kind string, body any) record.ID {
	id := m.do(m.ana, kind, body)
	m.do(m.cy, bank.KindReview, bank.AnswerBody{ID: id, Agree: true})
	return id
}

func (m *mill) countsOn(payment record.ID, want string) {
	m.t.Helper()
	m.settle()
	p, _ := m.years().Ledger.Payments.Get(payment)
	equal(m.t, "the day on which it counts", m.years().DateOf(p).Counts.String(), want)
}

func (m *mill) closeOpenPeriod() period.Period {
	end := period.EndBody{Period: m.years().Books.Closed() + 1}
	m.force(m.ana, period.KindEnd, record.MarshalFields(end))
	m.force(m.bo, period.KindEnd, record.MarshalFields(end))
	p, closed := m.years().Books.Periods.Get(end.Period)
	equal(m.t, "closed", closed, true)
	return p
}

func (m *mill) signing(y year.Year) year.SignBody {
	return year.SignBody{First: y.First, Until: y.Until, Digest: m.years().Digest(y)}
}

func (m *mill) adopting(y year.Year) proposal.Effect {
	body := year.AdoptBody{First: y.First, Until: y.Until, Digest: m.years().Digest(y)}
	return proposal.NewEffect(proposal.EffectAccounts, body)
}

func (m *mill) effectFails(e proposal.Effect, code string) {
	m.t.Helper()
	refuse(m.t, errorText(m.ana.c.TryEffects([]proposal.Effect{e})[0]), code)
}

// auditedMill returns a co-op in January 2028 whose auditor is Dee, and the payment of December's rent.
func auditedMill(t *testing.T) (*mill, record.ID) { return auditedMillUnder(t, member.Rules) }

func auditedMillUnder(t *testing.T, rules int64) (*mill, record.ID) {
	m := newMill(t, rules)
	m.appoint(m.dee, member.Auditor)
	m.setDay("2028-01-10")
	rent := m.bookOn("2027-12-31", -300)
	m.do(m.dee, year.KindSign, m.signing(year2027))
	return m, rent
}

func TestYearDatesPayments(t *testing.T) {
	eachRules(t, func(t *testing.T, m *mill, _ bool) {
		m.startPeriods()
		m.setDay("2026-11-05")
		m.countsOn(m.bo.pay(m.id, 1), "2026-11-05") // the first period has no beginning
		gift := m.bo.pay(m.cy.id(), 1)
		m.setDay("2027-01-29")
		pins := m.delivered(2, 2)
		m.cy.act(ledger.KindAccept, answer(gift))
		m.countsOn(gift, "2027-01-29")

		want := []string{"2027-01-31", "2027-02-01", "0 3", "3 0"}
		if m.years().People.Has(member.SettledBooks) {
			want = []string{"2027-02-03", "2027-01-15", "1 4", "4 1"}
		}
		m.setDay("2027-02-03") // the teller has not closed January yet
		m.countsOn(m.bo.pay(m.id, 1), want[0])
		january := m.closeOpenPeriod()
		m.do(m.bo, order.KindSettle, pins)
		m.countsOn(ledger.DerivedID(pins.Order, order.LabelCharge, m.cy.id()), "2027-01-29")
		m.countsOn(ledger.DerivedID(pins.Order, order.LabelSupplier, m.supplier()), "2027-01-29")
		rent := m.bookOn("2027-01-30", -300)
		m.countsOn(rent, "2027-01-30")
		m.bookOn("2027-02-01", -7)
		m.setDay("2027-01-15") // a slow clock, or a computer that was offline
		m.countsOn(m.bo.pay(m.id, 1), want[1])

		restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
		for _, e := range []year.Env{m.years(), restored.State().YearEnv()} {
			equal(t, "January's dues less its rent", e.Balances("euro", january.Until)[m.id], 5*500-300)
			equal(t, "the rent's day in statements", bank.Day(e.Ledger.DayOf(rent)).String(), "2027-01-30")
			february, _ := e.Books.Open(e.People)
			equal(t, "strays of January", fmt.Sprint(e.Years.Strays(january)), want[2])
			equal(t, "strays of February", fmt.Sprint(e.Years.Strays(february)), want[3])
		}
	})
}

func TestPurchasesCountOnTheirDayInTheAccountsAndTheDividend(t *testing.T) {
	m := newMill(t, member.Rules)
	m.startPeriods()
	m.do(m.ana, shelf.KindStock, shelf.StockBody{Unit: "euro", Lines: []shelf.StockLine{{Code: "jar", Name: "Jar", Price: 300, Per: 1, Change: 9}}})
	buy := func(date string) record.ID {
		m.setDay(date)
		id := m.do(m.cy, shelf.KindTake, shelf.TakeBody{Lines: []shelf.TakeLine{{Code: "jar", Quantity: 1, Price: 300}}})
		m.countsOn(ledger.DerivedID(id, shelf.TakeLabel, m.cy.id()), date)
		return id
	}
	buy("2027-01-29")
	mistake := buy("2027-01-29")
	buy("2027-02-02") // January is still open
	m.closeOpenPeriod()
	m.do(m.ana, shelf.KindRefund, shelf.BookingBody{Booking: mistake})
	m.countsOn(ledger.DerivedID(mistake, shelf.RefundLabel, m.cy.id()), "2027-01-29")
	m.setDay("2027-03-01")
	m.closeOpenPeriod()
	for n := range period.PeriodNumber(2) {
		weight := m.ana.c.State().BooksEnv().WeightIn(period.DividendBody{Unit: "euro"}, n+1, m.cy.id())
		equal(t, "the purchases of a period", weight, 300)
	}
}

func TestPaymentStaysInItsPeriodWhereATimeZoneMayPutItThere(t *testing.T) {
	m := newMill(t, member.Rules)
	m.startPeriods()
	m.decide(proposal.Effect{Kind: proposal.EffectBylaw, Name: member.TimeZone, Text: "America/Lima"})
	m.setDay("2027-02-01")
	m.countsOn(m.bo.pay(m.id, 1), "2027-01-31")
	m.setDay("2027-02-02")
	m.countsOn(m.bo.pay(m.id, 1), "2027-02-02")
	m.setDay("2035-01-01")
	m.countsOn(m.bo.pay(m.id, 1), "2028-02-01")
}

func TestLateRecordedDeliveryCountsOnPickupDay(t *testing.T) {
	m := newMill(t, member.Rules)
	m.setDay("2028-01-04")
	pins := m.delivered(2, 2)
	pickup := calendarDay("2027-12-29").Time().UnixMilli()
	m.do(m.bo, order.KindEdit, order.EditBody{Order: pins.Order, Changed: order.TermPickup, Pickup: pickup})
	m.do(m.bo, order.KindSettle, pins)
	m.countsOn(ledger.DerivedID(pins.Order, order.LabelCharge, m.cy.id()), "2027-12-29")
}

func TestYearIsSignedOnlyByAuditors(t *testing.T) {
	m, _ := auditedMill(t)
	b, withdrawal := m.signing(year2027), year.SignBody{First: year2027.First, Until: year2027.Until}
	m.refused(m.bo, "period/not-auditor", year.KindSign, b)
	m.refused(m.bo, "year/not-signed", year.KindSign, withdrawal)
	m.appoint(m.ana, member.Auditor)
	m.refused(m.ana, "period/own-books", year.KindSign, b)
	for _, y := range []year.Year{{First: b.First + 1, Until: b.Until + 1}, {First: -1 << 63, Until: 1<<63 - 1}} {
		m.refused(m.dee, "year/moved", year.KindSign, year.SignBody{First: y.First, Until: y.Until, Digest: b.Digest})
	}
	long := b
	long.Note = strings.Repeat("x", ledger.MaxNoteLen+1)
	m.refused(m.dee, "note/too-long", year.KindSign, long)

	m.decide(proposal.Effect{Kind: proposal.EffectBylaw, Name: member.Auditors, Amount: 2})
	m.do(m.dee, year.KindSign, b)
	m.effectFails(m.adopting(year2027), "year/not-audited")
	m.appoint(m.eli, member.Auditor)
	m.do(m.eli, year.KindSign, b)
	equal(t, "audited until", m.years().Years.AuditedUntil(m.years().People), year2027.Until)
	m.do(m.eli, year.KindSign, withdrawal)
	equal(t, "after a withdrawal", m.years().Status(year2027), year.Open)
	m.suspend(m.eli)
	m.refused(m.eli, "period/not-auditor", year.KindSign, b) // a suspension takes away all roles
}

func TestYearEntriesCancelSignatures(t *testing.T) {
	m, rent := auditedMill(t)
	cancels := func(what string, change func()) {
		t.Helper()
		m.do(m.dee, year.KindSign, m.signing(year2028))
		signed, proposed := m.signing(year2027), m.adopting(year2027)
		change()
		equal(t, "after "+what, m.years().Status(year2027), year.Open)
		equal(t, "the next year after "+what, m.years().Status(year2028), year.Open)
		m.refused(m.dee, "year/changed", year.KindSign, signed)
		m.do(m.dee, year.KindSign, m.signing(year2027))
		m.effectFails(proposed, "year/changed")
	}
	flows := func() (all string) {
		for f, total := range m.years().Years.Flows("euro", year2027.First, year2027.Until) {
			all += fmt.Sprintf("[%s %d]", f.Category, total.Amount)
		}
		return all
	}
	cancels("a line", func() { m.bookOn("2027-12-30", -5) })
	purpose := bank.Purpose{Split: category.Whole(category.Rent, 300)}
	cancels("a category", func() {
		m.signTwice(bank.KindCorrect, bank.CorrectBody{Target: rent, Other: m.id, Purpose: purpose})
	})
	equal(t, "flows", flows(), "[ 5][rent 300]")

	purpose.Document = record.ID{1}
	m.signTwice(bank.KindCorrect, bank.CorrectBody{Target: rent, Other: m.id, Purpose: purpose})
	m.bookOn("2028-01-01", -9)
	equal(t, "after a receipt and January's entries", m.years().Status(year2027), year.Audited)

	cancels("a reversal", func() { m.signTwice(bank.KindCorrect, bank.CorrectBody{Target: rent, Reverse: true}) })
	equal(t, "flows", flows(), "[ 5]")
	var entry record.ID
	cancels("a stocktake", func() {
		entry = m.signTwice(bank.KindEntry, bank.EntryBody{
			Day: year2027.LastDay(), Unit: "euro", Debit: category.Stock, Credit: category.Goods, Amount: 80,
		})
	})
	cancels("its reversal", func() { m.signTwice(bank.KindCorrect, bank.CorrectBody{Target: entry, Reverse: true}) })
}

func TestYearIsFinalOnceAdopted(t *testing.T) {
	m, rent := auditedMill(t)
	signed := m.signing(year2027)
	grant := period.AdjustBody{From: m.id, To: m.bo.id(), Unit: "euro", Amount: 1}
	effects := []proposal.Effect{proposal.NewEffect(proposal.EffectAdjust, grant), m.adopting(year2027)}
	equal(t, "trial after a payment", m.ana.c.TryEffects(effects)[1], nil)
	m.decide(effects...)
	equal(t, "the year before", m.years().Status(m.years().Before(year2027)), year.Final)
	equal(t, "the rent is final", m.years().IsFinal(rent), true)

	m.countsOn(m.bookOn("2027-12-30", -5), "2028-01-01")
	late := int64(0)
	for f, total := range m.years().Years.Flows("euro", year2028.First, year2028.Until) {
		if f.Late {
			late += total.Amount
		}
	}
	equal(t, "marked as late", late, 5)
	equal(t, "figures", m.signing(year2027), signed)
	equal(t, "the signature stands", m.years().Years.HasSigned(m.dee.id(), year2027), true)
	m.refused(m.dee, "year/final", year.KindSign, year.SignBody{First: signed.First, Until: signed.Until})
	m.effectFails(m.adopting(year2027), "year/final")

	m.decide(proposal.Effect{Kind: proposal.EffectBylaw, Name: member.YearStart, Amount: 7})
	for name, want := range map[string]string{
		"2026": "2026 2026-01-01 2026-12-31", "2027": "2027 2027-01-01 2027-12-31",
		"2028-03": "2028-01 2028-01-01 2028-06-30", "2028": "2028/29 2028-07-01 2029-06-30",
	} {
		y, _ := m.years().Find(name)
		equal(t, name, fmt.Sprint(y.Name(), " ", y.FirstDay(), " ", y.LastDay()), want)
	}
}

func TestYearTimeZoneEndsPeriods(t *testing.T) {
	m := newMill(t, member.Rules)
	for _, wrong := range []string{"Local", "../zone", "berlin", "Europe/", "+01:00"} {
		refuse(t, errorText(m.ana.c.People().CheckClause(member.TimeZone, 0, wrong)), "year/time-zone")
	}
	m.startPeriods()
	m.ana.c.UseZones(func(name string) *time.Location {
		return map[string]*time.Location{"America/Lima": time.FixedZone("", -5*3600)}[name]
	})
	for name, want := range map[string]string{"America/Lima": "05:00:00", "Mars/Olympus": "00:00:00"} {
		m.decide(proposal.Effect{Kind: proposal.EffectBylaw, Name: member.TimeZone, Text: name})
		_, next := m.ana.c.Due(m.ana.device(), calendarDay("2027-01-31").Time())
		equal(t, name, next.UTC().Format(time.DateTime), "2027-02-01 "+want)
	}
}

func TestShareNoticeDefaultsToAYear(t *testing.T) {
	eachRules(t, func(t *testing.T, m *mill, inMonths bool) {
		for months, want := range map[int64]period.PeriodNumber{1: 12, 5: 3, 12: 1} {
			if m.decide(proposal.Effect{Kind: proposal.EffectBylaw, Name: member.PeriodMonths, Amount: months}); !inMonths {
				want = 12
			}
			equal(t, "due by default", m.ana.c.State().BooksEnv().NoticeDue(), 1+want)
		}
		m.decide(proposal.Effect{Kind: proposal.EffectBylaw, Name: member.PeriodMonths, Amount: 12},
			proposal.Effect{Kind: proposal.EffectBylaw, Name: member.ShareNotice, Amount: 2})
		equal(t, "due as decided", m.ana.c.State().BooksEnv().NoticeDue(), 3)
	})
}

// BenchmarkFilePayment shows what dating a payment between two members and updating the totals adds to posting it.
func BenchmarkFilePayment(b *testing.B) {
	for _, filed := range []bool{false, true} {
		b.Run(fmt.Sprint("filed=", filed), func(b *testing.B) {
			_, d := foundUpgraded(b, "Ana", "Bo")
			trial := d[0].c.Trial(d[0].device())
			e, p := trial.Acts().YearEnv(), ledger.Payment{From: d[0].id(), To: d[1].id(), Unit: "euro", Amount: 1}
			for b.Loop() {
				p.ID = trial.NextID()
				if err := e.Ledger.Post(e.People, ledger.Posting{Payment: p, Overdraw: true}); err != nil {
					b.Fatal(err)
				}
				if filed {
					e.File()
				}
			}
		})
	}
}
