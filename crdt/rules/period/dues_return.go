package period

import (
	"math"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/table"
)

// LabelDues is the label of a payment that charges dues.
const LabelDues = "levy/" + ledger.LevyDues

// returnedDues is what a departure has returned of one charge.
type returnedDues struct {
	_      struct{} `cbor:",toarray"`
	Charge record.ID
	Amount int64 // minor units
}

// DepartureTables is like [State.Tables] for rules version 9.
func (s *State) DepartureTables() []table.Any { return []table.Any{table.Of(&s.returnedDues)} }

// unreturned is [ledger.State.Unreturned], except that dues which were charged again can be returned again.
func (e Env) unreturned(p ledger.Payment) int64 {
	left := e.Ledger.Unreturned(p)
	if e.label(p.ID) == LabelDues {
		for c := range e.Ledger.CorrectionsOf(p.ID) {
			if c.From == p.From && c.To == p.To && c.Unit == p.Unit {
				left += c.Amount
			}
		}
	}
	return left
}

// lastDay returns the last day of p.
func (p Period) lastDay() int64 { return ledger.DayAt(p.Until.Start().UnixMilli() - 1) }

// endsAfter reports whether p ends on a later day. Someone who resigns as of its last day was a member for all of it.
func (p Period) endsAfter(day int64) bool { return p.lastDay() > day }

// DuesSince returns the payments that charged a person's dues for the periods that ended after a day, oldest period
// first. It leaves out those that were returned in full.
func (e Env) DuesSince(person record.ID, day int64) (all []ledger.Payment) {
	for _, p := range e.Books.Periods.All() {
		if !p.endsAfter(day) {
			continue
		}
		for _, unit := range e.People.Units {
			for _, entry := range e.closingEntries(p, ledger.AccountKey{Unit: unit.Code, Owner: person}) {
				charge, _ := e.Ledger.Payments.Get(entry.Payment)
				if e.label(charge.ID) == LabelDues && e.unreturned(charge) > 0 {
					all = append(all, charge)
				}
			}
		}
	}
	return all
}

// DuesCorrection returns the correction that returns what is left of a charge of dues.
func (e Env) DuesCorrection(charge ledger.Payment) AdjustBody {
	return AdjustBody{
		From: charge.To, To: charge.From, Unit: charge.Unit, Amount: e.unreturned(charge), Corrects: charge.ID,
		Note: charge.Note, Category: string(category.Dues),
	}
}

// ReturnDues returns the dues that a person was charged for the periods that ended after their departure, if it has a
// day. If that day replaces an earlier one, it charges the periods between them again.
func (e Env) ReturnDues(person record.ID) {
	day := e.People.DepartureDay(person)
	if day == 0 {
		return
	}
	e.chargeAgainThrough(person, day)
	m, _ := e.People.Members.Get(person)
	for _, charge := range e.DuesSince(person, day) {
		// A fund that takes no more entries keeps the dues, and a chart without that category leaves them without one.
		left := e.unreturned(charge)
		_ = e.Adjust(e.DuesCorrection(charge))
		if amount := left - e.unreturned(charge); amount > 0 && !m.Gone() {
			earlier, _ := e.Books.returnedDues.Get(person)
			e.Books.returnedDues.Put(person,
				append(slices.Clone(earlier), returnedDues{Charge: charge.ID, Amount: amount}))
		}
	}
}

// ChargeDuesAgain takes back what [Env.ReturnDues] gave a member whose departure is undone. An ordinary vote can record
// a departure, and must not thereby give anyone a year without dues.
func (e Env) ChargeDuesAgain(person record.ID) { e.chargeAgainThrough(person, math.MaxInt64) }

// chargeAgainThrough takes back what [Env.ReturnDues] gave a person for the periods that do not end after a day.
func (e Env) chargeAgainThrough(person record.ID, day int64) {
	all, _ := e.Books.returnedDues.Get(person)
	var kept []returnedDues
	for _, returned := range all {
		charge, _ := e.Ledger.Payments.Get(returned.Charge)
		if e.periodOf(charge).endsAfter(day) {
			kept = append(kept, returned)
			continue
		}
		b := e.DuesCorrection(charge)
		b.From, b.To = b.To, b.From
		b.Amount = returned.Amount
		_ = e.Adjust(b) // as in ReturnDues
	}
	e.ForgetReturnedDues(person)
	if len(kept) > 0 {
		e.Books.returnedDues.Put(person, kept)
	}
}

// DuesReturnedThrough returns how much of a unit [Env.ReturnDues] would charge a person again if their departure were
// moved to a day.
func (e Env) DuesReturnedThrough(person record.ID, unit string, day int64) (sum int64) {
	all, _ := e.Books.returnedDues.Get(person)
	for _, returned := range all {
		charge, _ := e.Ledger.Payments.Get(returned.Charge)
		if charge.Unit == unit && !e.periodOf(charge).endsAfter(day) {
			sum += returned.Amount
		}
	}
	return sum
}

// periodOf returns the period whose closing made a charge.
func (e Env) periodOf(charge ledger.Payment) Period {
	for _, p := range e.Books.Periods.All() {
		if p.ID == charge.For {
			return p
		}
	}
	return Period{}
}

// ForgetReturnedDues makes the return of a person's dues final.
func (e Env) ForgetReturnedDues(person record.ID) { e.Books.returnedDues.Delete(person) }
