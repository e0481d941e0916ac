package period

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// Closing a period charges every member, so it takes two people. A majority of several tellers is at least two.
// A sole teller needs a witness: a device of another member in good standing, which states the end too.

// soleTeller returns the only teller's member, if the rules ask for a witness at all.
func (e Env) soleTeller() (who record.ID, ok bool) {
	if len(e.People.Tellers) != 1 || !e.People.Has(member.PeriodWitness) {
		return who, false
	}
	d, _ := e.People.Devices.Get(e.People.Tellers[0])
	return d.Member, true
}

// mayWitness reports whether a device can be the witness of a sole teller.
func (e Env) mayWitness(device record.Key) bool {
	teller, sole := e.soleTeller()
	m, err := e.People.Author(device)
	return sole && err == nil && m.ID != teller && e.People.InGoodStanding(m)
}

// NeedsWitness reports whether the open period cannot close until a member other than the sole teller has said
// that it is over. It is false if no other member is active.
func (e Env) NeedsWitness(open Period) bool {
	teller, sole := e.soleTeller()
	return sole && slices.ContainsFunc(e.People.Voters(), func(id record.ID) bool { return id != teller }) &&
		!slices.ContainsFunc(e.Books.Closers(open), e.mayWitness)
}

// ClosersWith returns the closers of the open period after a device's statement, or why it cannot make one.
// Only one witness is kept.
func (e Env) ClosersWith(open Period, device record.Key) (member.Closers, error) {
	closers := e.Books.Closers(open)
	switch {
	case !e.mayWitness(device):
		return closers.With(e.People, device)
	case slices.ContainsFunc(closers, e.mayWitness):
		return closers, reason.New("period/witnessed")
	}
	isStale := func(k record.Key) bool { return k != e.People.Tellers[0] }
	return append(slices.DeleteFunc(slices.Clone(closers), isStale), device), nil
}
