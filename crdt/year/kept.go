package year

import (
	"strconv"
	"strings"

	"coop/crdt/bank"
	"coop/crdt/category"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// maxLacksLen limits [SignBody.Lacks], in bytes.
const maxLacksLen = 200

// kept holds the tables that [member.KeptYears] and [member.OpeningSheet] added.
type kept struct {
	charts table.Table[Year, []category.Category] // as they were when the year's first standing signature was given
	lacks  table.Table[signatureKey, string]      // see [SignBody.Lacks]
	opened table.Table[record.ID, opened]         // by [OpeningItem.key]

	deferred table.Table[record.ID, Date] // of the payments that an audit deferred, by [deferralKey]
}

// KeptTables is like [State.Tables], for the tables that rules version 4 added.
func (s *State) KeptTables() []table.Any {
	return []table.Any{&s.charts, &s.lacks, &s.opened, &s.deferred}
}

// KeepCharts fixes the categories of the years that are signed when a co-op adopts [member.KeptYears].
func (e Env) KeepCharts() {
	for _, y := range e.Years.Signed() {
		e.Years.charts.Put(y, e.Categories.All())
	}
}

// keep stores what a signature is given with, before the signature itself.
func (e Env) keep(k signatureKey, lacks string) error {
	if !e.People.Has(member.KeptYears) {
		return nil
	}
	if len(lacks) > maxLacksLen || strings.Trim(lacks, "abcdefghijklmnopqrstuvwxyz ") != "" {
		return reason.New("year/lacks")
	}
	if e.Years.lacks.Put(k, lacks); len(e.Years.SignaturesOf(k.Year)) == 0 {
		e.Years.charts.Put(k.Year, e.Categories.All())
	}
	return nil
}

// Lacks returns the kinds of gaps that a year had when an auditor last signed it.
func (e Env) Lacks(y Year, auditor record.ID) []string {
	if !e.People.Has(member.KeptYears) {
		return nil
	}
	lacks, _ := e.Years.lacks.Get(signatureKey{Year: y, Auditor: auditor})
	return strings.Fields(lacks)
}

// Chart returns the categories as they were when a year was signed, or nil if it has today's. A year that became final
// with a later one has that year's.
func (e Env) Chart(y Year) []category.Category {
	if !e.People.Has(member.KeptYears) {
		return nil
	}
	if len(e.Years.SignaturesOf(y)) == 0 {
		if e.Status(y) != Final {
			return nil
		}
		for y = range e.Years.adoptions.From(Year{Until: y.Until}) {
			break
		}
	}
	chart, _ := e.Years.charts.Get(y)
	return chart
}

// firstOpenDay returns the first day on which a new payment can count. With [member.KeptYears], only what two signers
// book at the bank reopens an audited year. An audit of a year that has not ended defers nothing.
func (e Env) firstOpenDay(c *ledger.Change, b bank.Booking, day bank.Day) bank.Day {
	first := e.Years.FinalThrough() + 1
	reopens := b.Line != (bank.Key{}) || c.Label == bank.LabelReversal
	if e.Years.signatures.Len() == 0 || reopens || !e.People.Has(member.KeptYears) {
		return first
	}
	if audited := firstDayOf(e.Years.AuditedUntil(e.People)); day < audited && e.hasBegun(audited) {
		return max(first, audited)
	}
	return first
}

// hasBegun reports whether a day has begun, by the time of the act or by what several people have signed: a closed
// period, a reconciled balance or a posted line. The act's author can set their clock back. The times of an audit's
// signatures do not count, because an auditor can set theirs forward.
func (e Env) hasBegun(day bank.Day) bool {
	closed, ok := e.Books.Periods.Get(e.Books.Closed())
	if day <= dayAt(e.Time) || ok && day <= firstDayOf(closed.Until) {
		return true
	}
	for id, account := range e.Bank.Accounts.All() {
		latest := account.Reconciled + 1 // a balance is that at the end of its day
		for l := range e.Bank.PostedLines(id) {
			latest = max(latest, l.Day)
			break
		}
		if day <= latest {
			return true
		}
	}
	return false
}

// deferralKey identifies the payments that have one cause, such as an invoice, and one accounting day.
func deferralKey(cause record.ID, day bank.Day) record.ID {
	return ledger.DerivedID(cause, "year/deferred", ledger.PartyOf(cause, strconv.FormatInt(int64(day), 10)))
}

// countingDay returns the day on which a new payment counts. With [member.KeptYears], that is never before a payment
// that it undoes or revises, also if the audit that deferred that one has been withdrawn.
func (e Env) countingDay(c *ledger.Change, b bank.Booking, day bank.Day) bank.Day {
	counts := max(day, e.firstOpenDay(c, b, day))
	if !e.People.Has(member.KeptYears) {
		return counts
	}
	if reversed, ok := e.Ledger.Payments.Get(e.reversedBy(c, b)); ok {
		counts = max(counts, e.DateOf(reversed).Counts)
	}
	if c.Payment.For == (record.ID{}) || b.Line != (bank.Key{}) {
		return counts
	}
	if e.Years.deferred.Len() > 0 {
		earlier, _ := e.Years.deferred.Get(deferralKey(c.Payment.For, day))
		counts = max(counts, earlier.Counts)
	}
	if counts > max(day, e.Years.FinalThrough()+1) {
		e.Years.deferred.Put(deferralKey(c.Payment.For, day), Date{Day: day, Counts: counts})
	}
	return counts
}
