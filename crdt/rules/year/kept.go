package year

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/table"
)

// maxLacksLen limits [SignBody.Lacks], in bytes.
const maxLacksLen = 200

// clockWitnesses is how many members' clocks show that a month has begun. An auditor and one other are too few.
const clockWitnesses = 3

// kept holds the tables that [member.KeptYears] and [member.OpeningSheet] added.
type kept struct {
	charts table.Table[Year, []category.Category] // as they were when the year's first standing signature was given
	lacks  table.Table[signatureKey, string]      // see [SignBody.Lacks]
	opened table.Table[record.ID, opened]         // by [OpeningItem.key]

	deferred table.Table[record.ID, Date] // of the payments that an audit deferred, by [deferralKey]

	witnesses table.Table[period.Month, []record.ID] // the first members whose acts have a time in the month
}

// KeptTables is like [State.Tables], for the tables that rules version 4 added.
func (s *State) KeptTables() []table.Any {
	return []table.Any{
		table.Of(&s.charts), table.Of(&s.lacks), table.Of(&s.opened), table.Of(&s.deferred), table.Of(&s.witnesses),
	}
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
	e.Years.lacks.Put(k, lacks)
	if len(e.Years.SignaturesOf(k.Year)) == 0 {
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

// withNames adds the names and numbers of a year's categories to the hash of its figures, so that a signature covers
// them. A year that was signed without them keeps its digest, as does one that became final without a signature.
func (e Env) withNames(y Year, figures record.ID) record.ID {
	if !e.People.Has(member.KeptYears) {
		return figures
	}
	chart, signed := e.Chart(y), e.Years.SignaturesOf(y)
	switch {
	case len(signed) > 0 && signed[0].Digest == figures, len(signed) == 0 && e.Status(y) == Final:
		return figures
	case chart == nil:
		chart = e.Categories.All()
	}
	var names [][3]any
	for _, c := range chart {
		names = append(names, [3]any{c.Code, c.Name, c.Number})
	}
	return record.DomainBooks.Hash(record.Marshal([]any{figures, names}))
}

// firstOpenDay returns the first day on which a new payment can count. With [member.KeptYears], only what two signers
// book at the bank reopens an audited year. An audit of a year that has not ended defers nothing.
func (e Env) firstOpenDay(c *ledger.Change, b bank.Booking, day bank.Day) bank.Day {
	first := e.Years.FinalThrough() + 1
	reopens := b.Line != (bank.Key{}) || c.Label == bank.LabelReversal
	if e.Years.signatures.Len() == 0 || reopens || !e.People.Has(member.KeptYears) {
		return first
	}
	if e.People.Has(member.SettledBooks) {
		return max(first, e.afterEndedAudits(day))
	}
	if audited := firstDayOf(e.Years.AuditedUntil(e.People)); day < audited && e.hasBegun(audited) {
		return max(first, audited)
	}
	return first
}

// afterEndedAudits returns the day after the latest audited year that has ended, or 0 if day is later than all of them.
// A year has also ended if enough auditors signed it after its end.
func (e Env) afterEndedAudits(day bank.Day) bank.Day {
	for k := range e.Years.signatures.Down(signatureKey{Year: Year{Until: math.MaxInt64}}) {
		next := firstDayOf(k.Year.Until)
		if next <= day {
			break
		}
		if e.Years.containing(e.People, k.Year.First) != k.Year || !e.Years.isAudited(e.People, k.Year) {
			continue
		}
		late := slices.DeleteFunc(e.Years.SignaturesOf(k.Year), func(s Signature) bool { return dayAt(s.Time) < next })
		if int64(len(late)) >= e.People.Bylaws.Number(member.Auditors) || e.hasBegun(next) {
			return next
		}
	}
	return 0
}

// noteClock notes the author of the current act as a witness of the month of its time.
func (e Env) noteClock() {
	if e.Device == (record.Key{}) || !e.People.Has(member.KeptYears) {
		return
	}
	month := MonthOf(dayAt(e.Time))
	known, _ := e.Years.witnesses.Get(month)
	if len(known) == clockWitnesses {
		return
	}
	if m, err := e.People.Author(e.Device); err == nil && !slices.Contains(known, m.ID) && e.People.InGoodStanding(m) {
		e.Years.witnesses.Put(month, append(slices.Clone(known), m.ID))
	}
}

// isWitnessed reports whether enough members have signed acts with a time in a month or after it.
func (s *State) isWitnessed(month period.Month) bool {
	var all []record.ID
	for _, known := range s.witnesses.From(month) {
		if all = record.SortIDs(slices.Concat(all, known)); len(all) >= clockWitnesses {
			return true
		}
	}
	return false
}

// hasBegun reports whether the first day of a month has begun, by the time of the act or by what several people have
// signed: the times of their acts, a closed period, a reconciled balance or a posted line. The act's author can set
// their clock back, and an auditor can set theirs forward.
func (e Env) hasBegun(day bank.Day) bool {
	closed, ok := e.Books.Periods.Get(e.Books.Closed())
	if day <= dayAt(e.Time) || (ok && day <= firstDayOf(closed.Until)) || e.Years.isWitnessed(MonthOf(day)) {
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

// DeferredTo returns the latest day to which an audit has deferred a payment with a cause, such as an invoice, or 0.
func (s *State) DeferredTo(cause record.ID) bank.Day {
	if s.deferred.Len() == 0 {
		return 0
	}
	date, _ := s.deferred.Get(deferralKey(cause, 0))
	return date.Counts
}

// countingDay returns the day on which a new payment counts. With [member.KeptYears], that is never before a payment
// that it undoes or revises, also if the audit that deferred that one has been withdrawn.
func (e Env) countingDay(c *ledger.Change, b bank.Booking, day bank.Day) bank.Day {
	counts := max(day, e.firstOpenDay(c, b, day))
	if !e.People.Has(member.KeptYears) {
		return counts
	}
	counts = max(counts, e.dateOfLevied(c).Counts)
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
	// A correction can change the day, and then posts on two. They must not end up on either side of a year's end.
	anyDay := b.Day != 0 && b.Reverses == record.ID{} && e.People.Has(member.SettledBooks)
	if anyDay {
		counts = max(counts, e.Years.DeferredTo(c.Payment.For))
	}
	if counts > max(day, e.Years.FinalThrough()+1) {
		if anyDay {
			e.Years.deferred.Put(deferralKey(c.Payment.For, 0), Date{Counts: counts})
		}
		e.Years.deferred.Put(deferralKey(c.Payment.For, day), Date{Day: day, Counts: counts})
	}
	return counts
}
