package coop_test

import (
	"testing"

	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/period"
)

func TestPeriodsStoreNoFiguresForSettledJobs(t *testing.T) {
	m := newCouriers(t)
	m.startPeriods()
	job := m.book(m.booking(1))
	account := ledger.AccountKey{Unit: "euro", Owner: job}

	m.closeOpenPeriod()
	m.do(m.ana, invoice.KindIssue, m.billing(job, 18_00, job))
	m.closeOpenPeriod()
	m.closeOpenPeriod()
	m.pays(job, 18_00)
	m.closeOpenPeriod()
	m.closeOpenPeriod()
	m.closeOpenPeriod()
	m.pays(job, 5_00)
	m.closeOpenPeriod()

	owed := period.Figures{Opening: -18_00, Closing: -18_00, Lowest: -18_00, Highest: -18_00, FirstEntry: 1, EndEntry: 1}
	settled := period.Figures{FirstEntry: 2, EndEntry: 2}
	s := m.ana.c.State()
	for i, want := range []struct {
		when         string
		stored, used bool
		figures      period.Figures
	}{
		{"before the bill", false, false, period.Figures{}},
		{"billed", true, true, period.Figures{Closing: -18_00, Out: 18_00, Lowest: -18_00, EndEntry: 1}},
		{"unpaid", true, true, owed},
		{"paid", true, true, period.Figures{Opening: -18_00, In: 18_00, Lowest: -18_00, FirstEntry: 1, EndEntry: 2}},
		{"settled", false, true, settled},
		{"still settled", false, true, settled},
		{"overpaid", true, true, period.Figures{Closing: 5_00, In: 5_00, Highest: 5_00, FirstEntry: 2, EndEntry: 3}},
	} {
		n := period.PeriodNumber(i + 1)
		figures, used := s.Books.FiguresIn(s.Ledger, n, account)
		equal(t, want.when+": figures", figures, want.figures)
		equal(t, want.when+": used", used, want.used)
		equal(t, want.when+": stored", s.Books.Figures.Has(period.FiguresKey{Period: n, Account: account}), want.stored)
	}
	restored, _ := restore(t, m.ana.held, cached(m.ana.c), m.ana.c.Log().Anchors())
	equal(t, "digest from the caches", restored.State().Digest(), s.Digest())
}
