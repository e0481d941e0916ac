package year

import (
	"math"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
)

// Status is the stage of a year's accounts.
type Status string

// The statuses.
const (
	Open    Status = "open"
	Audited Status = "audited" // enough signatures stand, until an entry cancels them
	Final   Status = "final"   // the members adopted its accounts, or those of a later year
)

// Status returns the stage of a year's accounts.
func (e Env) Status(y Year) Status {
	switch {
	case y.Until <= e.Years.finalUntil():
		return Final
	case e.Years.isAudited(e.People, y):
		return Audited
	}
	return Open
}

func (s *State) isAudited(people *member.State, y Year) bool {
	return int64(len(s.SignaturesOf(y))) >= people.Bylaws.Number(member.Auditors)
}

// AuditedUntil returns the month after the latest year that is audited or final, or 0.
func (s *State) AuditedUntil(people *member.State) period.Month {
	for k := range s.signatures.Down(signatureKey{Year: Year{Until: math.MaxInt64}}) {
		if s.containing(people, k.Year.First) == k.Year && s.isAudited(people, k.Year) {
			return max(k.Year.Until, s.finalUntil())
		}
	}
	return s.finalUntil()
}

// finalUntil returns the month after the latest final year, or 0.
func (s *State) finalUntil() period.Month {
	if s.adoptions.Len() == 0 { // every payment asks, and iterating allocates
		return 0
	}
	for y := range s.adoptions.Down(Year{Until: math.MaxInt64}) {
		return y.Until
	}
	return 0
}

// FinalThrough returns the last day of the latest final year, or 0.
func (s *State) FinalThrough() bank.Day { return max(firstDayOf(s.finalUntil())-1, 0) }

// Adoption is the members' decision that made a year final.
type Adoption struct {
	_        struct{} `cbor:",toarray"`
	Decision record.ID
	Time     int64 // Unix milliseconds; for display only
}

// AdoptionOf returns the decision that made a year final. It may have been about a later year.
func (s *State) AdoptionOf(y Year) (Adoption, bool) {
	for _, adoption := range s.adoptions.From(Year{Until: y.Until}) {
		return adoption, true
	}
	return Adoption{}, false
}

// AdoptBody is the body of the effect that makes a year and all earlier ones final.
type AdoptBody struct {
	First  period.Month `field:"1"` // see [Year]
	Until  period.Month `field:"2"`
	Digest record.ID    `field:"3"` // the [Env.Digest] that the members vote on
}

// Year returns the year that b names.
func (b AdoptBody) Year() Year { return Year{First: b.First, Until: b.Until} }

// Check validates b without any state.
func (b AdoptBody) Check() error { return b.Year().check() }

// MayAdopt returns why [Env.Adopt] would fail, or nil.
func (e Env) MayAdopt(b AdoptBody) error {
	y := b.Year()
	switch err := e.checkOpen(y); {
	case err != nil:
		return err
	case e.Digest(y) != b.Digest:
		return reason.New("year/changed", y.Name())
	case e.Status(y) != Audited:
		return reason.New("year/not-audited", y.Name())
	}
	return nil
}

// Adopt makes a year final, as the effect of a decision.
func (e Env) Adopt(decision record.ID, b AdoptBody) error {
	e.File() // what an earlier effect paid must be in its month, or it would distort the balances
	if err := e.MayAdopt(b); err != nil {
		return err
	}
	e.Years.adoptions.Put(b.Year(), Adoption{Decision: decision, Time: e.Time})
	return nil
}
