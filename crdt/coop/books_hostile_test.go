package coop_test

import (
	"testing"

	"coop/crdt/bank"
	"coop/crdt/invoice"
	"coop/crdt/member"
	"coop/crdt/year"
)

// booksShadow starts an empty import with the ID that the payment of the line k will have.
func booksShadow(b bookkeepers, k bank.Key) {
	body := bank.BookBody{Account: b.account, Import: k.Payment(), Closing: bank.ClosingBody{Day: 20_000}}
	b.do(b.ana, bank.KindBook, body)
}

func TestImportWithAPaymentsIDSparesNoSignature(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	k := b.key(1, 50_000, 1)
	booksShadow(b, k)
	b.post(k, b.cy.id(), noPurpose)
	b.do(b.ana, bank.KindCorrect, bank.CorrectBody{Target: k.Payment(), Other: b.eli.id()})
	b.holds(b.cy.id(), 50_000)
	b.holds(b.eli.id(), 0)
}

func TestImportWithAPaymentsIDPaysNoHousehold(t *testing.T) {
	b := newBookkeepers(t, member.Rules)
	b.household(b.dee, b.ana)
	equal(t, "independent", b.ana.c.People().Independent(b.ana.id(), b.dee.id()), false)
	k := b.key(1, 50_000, 1)
	booksShadow(b, k)
	b.post(k, b.id, noPurpose)
	b.do(b.ana, bank.KindCorrect, bank.CorrectBody{Target: k.Payment(), Other: b.dee.id()})
	b.holds(b.dee.id(), 0)
}

func TestBackdatedActLeavesAYearAudited(t *testing.T) {
	for name, endYear := range map[string]func(*mill){
		"line": func(m *mill) { m.bookOn("2028-01-02", 900) },
		"balance": func(m *mill) {
			body := bank.BookBody{Account: m.till, Closing: bank.ClosingBody{Day: year2027.LastDay(), Balance: -300}}
			m.do(m.ana, bank.KindBook, body)
			m.do(m.cy, bank.KindBook, body)
		},
	} {
		t.Run(name, func(t *testing.T) {
			m, _ := auditedMill(t)
			m.appoint(m.bo, member.Buyer)
			endYear(m)
			m.setDay("2027-12-30")
			m.countsOn(m.eli.pay(m.id, 1), "2028-01-01")
			equal(t, "after a transfer", m.years().Status(year2027), year.Audited)
			late := m.rentInvoice(4000)
			late.Day = calendarDay("2027-12-10")
			m.do(m.bo, invoice.KindEnter, late)
			equal(t, "after an invoice", m.years().Status(year2027), year.Audited)
		})
	}
}

func TestClosedPeriodEndsAnAuditedYear(t *testing.T) {
	m := newMill(t, member.Rules)
	m.appoint(m.dee, member.Auditor)
	m.startPeriods()
	m.setDay("2028-01-10")
	for m.closeOpenPeriod().Until < year2027.Until {
	}
	m.do(m.dee, year.KindSign, m.signing(year2027))
	m.setDay("2027-12-30")
	late := m.rentInvoice(40)
	late.Day = calendarDay("2027-12-10")
	m.do(m.ana, invoice.KindEnter, late)
	equal(t, "status", m.years().Status(year2027), year.Audited)
}

func TestAuditorsClockEndsNoYear(t *testing.T) {
	m, _ := auditedMill(t)
	m.setDay("2029-01-10")
	m.do(m.dee, year.KindSign, m.signing(year2028))
	m.setDay("2028-01-11")
	m.countsOn(m.eli.pay(m.id, 1), "2028-01-11")
}
