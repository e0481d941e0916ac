package member

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// Nobody can prove to the rules that a member has died or resigned by letter. Recording it therefore takes no more
// from them than marking them inactive does, and their next operation undoes it. Only [State.EndMembership] removes
// their devices, under the conditions of an expulsion.

// DepartureTables lists the tables of [Departures], which package coop serializes once the co-op has adopted them.
func (s *State) DepartureTables() []table.Any { return []table.Any{table.Of(&s.departed)} }

// CheckCause returns an error unless cause is [ChangeDied] or [ChangeResigned].
func CheckCause(cause string) error {
	if cause != ChangeDied && cause != ChangeResigned {
		return reason.New("departure/cause")
	}
	return nil
}

// Departed returns [ChangeDied] or [ChangeResigned] for a member who is inactive for that cause, and otherwise "".
func (s *State) Departed(m Member) (cause string) {
	if m.Status == StatusResting {
		cause, _ = s.departed.Get(m.ID)
	}
	return cause
}

// HasLeft reports whether m is [Member.Gone] or has [State.Departed]. Their account can then be settled without them.
func (s *State) HasLeft(m Member) bool { return m.Gone() || s.Departed(m) != "" }

// RecordDeparture is like [State.Rest] with a cause, and also applies to a member who is inactive already.
func (s *State) RecordDeparture(id record.ID, cause string, since uint64) error {
	m, err := s.currentMember(id)
	switch {
	case err != nil:
		return err
	case !m.Full():
		return reason.New("rest/no-voter", id)
	case m.WithoutDevice():
		return reason.New("deviceless/cannot", id)
	case s.Departed(m) == cause:
		return reason.New("departure/recorded", id)
	}
	if err := checkSilent(m, since); err != nil {
		return err
	}
	if suspension, ok := s.Suspensions.Get(id); ok {
		suspension.Active = false // or its end would make them a voter again
		s.Suspensions.Put(id, suspension)
	}
	s.departed.Put(id, cause)
	s.Members.Put(id, s.setStatus(m, StatusResting))
	s.Turnover++
	return nil
}

// EndMembership removes a person who has died or resigned, as if they had left. It has the conditions of
// [State.Expel], and also fails if they have acted since [Head].Acts was since.
func (s *State) EndMembership(id record.ID, deciders int, since uint64) error {
	m, err := s.currentMember(id)
	if err != nil {
		return err
	}
	if err := cmp.Or(s.checkRemoval(m, deciders), checkSilent(m, since)); err != nil {
		return err
	}
	s.remove(m, StatusLeft)
	return nil
}

// checkSilent returns an error if m has acted since [Head].Acts was since.
func checkSilent(m Member, since uint64) error {
	if m.Stirred > since {
		return reason.New("rest/acted", m.ID)
	}
	return nil
}

// forgetDeparture must precede each change to the status of an inactive member.
func (s *State) forgetDeparture(m Member) {
	if s.Departed(m) != "" {
		s.departed.Delete(m.ID)
	}
}
