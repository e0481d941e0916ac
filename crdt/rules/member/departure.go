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

// KindStay is the operation by which someone says that they are still a member. Its body is empty.
const KindStay = "member/stay"

// MaxDepartureDays is how many days before its proposal a departure can count.
const MaxDepartureDays = 366

// MinToEndDeparted is how many must decide to end the membership of someone whose departure is already recorded.
const MinToEndDeparted = 2

// A Departure is a recorded death or resignation, from [DatedDepartures] on.
type Departure struct {
	_        struct{}  `cbor:",toarray"`
	Decision record.ID // the proposal that recorded it
	Day      int64     // counted from 1 January 1970, or 0 if the proposal stated none
	Offices  []string  // the roles that return if it is undone, unless a suspension holds them
}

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

// DepartureOf returns the departure of a member who has [State.Departed], if the rules in force keep one.
func (s *State) DepartureOf(m Member) (Departure, bool) {
	if m.Status != StatusResting {
		return Departure{}, false
	}
	return s.departures.Get(m.ID)
}

// DepartureDay returns the day of a person's recorded death or resignation, also once their membership has ended.
// It is 0 if there is none.
func (s *State) DepartureDay(id record.ID) int64 {
	d, _ := s.departures.Get(id)
	return d.Day
}

// HasLeft reports whether m is [Member.Gone] or has [State.Departed]. Their account can then be settled without them.
func (s *State) HasLeft(m Member) bool { return m.Gone() || s.Departed(m) != "" }

// KeepsDuties reports whether what m has taken on, such as a meeting or a motion, is still left to them. Others take
// over once m is not [State.InGoodStanding] or has a [Departure].
func (s *State) KeepsDuties(m Member) bool {
	_, departed := s.DepartureOf(m)
	return s.InGoodStanding(m) && !departed
}

// RecordDeparture is like [State.Rest] with a cause, and also applies to a member who is inactive already.
func (s *State) RecordDeparture(id record.ID, cause string, day int64, since uint64) error {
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
	s.keepDeparture(s.setStatus(m, StatusResting), Departure{Decision: s.decision, Day: day})
	s.Turnover++
	return nil
}

// keepDeparture stores m, who has departed. From [DatedDepartures] on, it also stores d and sets m's roles aside.
func (s *State) keepDeparture(m Member, d Departure) {
	roles := s.RolesOf(m)
	if s.Has(DatedDepartures) {
		s.departures.Put(m.ID, d)
	}
	s.putRoles(m, roles)
}

// AdoptDepartures applies [DatedDepartures] to those who had departed before the co-op adopted it.
func (s *State) AdoptDepartures() {
	decisions := map[record.ID]record.ID{}
	for _, c := range s.Register.All() {
		decisions[c.Member] = c.Decision
	}
	for id := range s.departed.All() {
		m, _ := s.Members.Get(id)
		s.keepDeparture(m, Departure{Decision: decisions[id]})
		s.Turnover++
	}
}

// EndMembership removes a person who has died or resigned, as if they had left. It has the conditions of
// [State.Expel], unless [State.IsEndedByTwo], and also fails if they have acted since [Head].Acts was since.
func (s *State) EndMembership(id record.ID, day int64, deciders int, since uint64) error {
	m, err := s.currentMember(id)
	switch {
	case err != nil:
		return err
	case !s.IsEndedByTwo(m):
		err = s.checkRemoval(m, deciders)
	case s.IsTeller(id):
		err = reason.New("member/teller", id)
	case deciders < MinToEndDeparted:
		err = reason.New("member/few-decided", id, deciders, MinToEndDeparted)
	}
	if err := cmp.Or(err, checkSilent(m, since)); err != nil {
		return err
	}
	s.remove(m, StatusLeft)
	if s.Has(DatedDepartures) && !s.Lenient {
		s.departures.Put(id, Departure{Decision: s.decision, Day: day})
	}
	return nil
}

// IsEndedByTwo reports whether [MinToEndDeparted] voters can end m's membership. They have then been silent through one
// vote already, and must stay so through another.
func (s *State) IsEndedByTwo(m Member) bool {
	_, departed := s.DepartureOf(m)
	return departed && s.NeedsThreeToRemove(m)
}

// checkSilent returns an error if m has acted since [Head].Acts was since.
func checkSilent(m Member, since uint64) error {
	if m.Stirred > since {
		return reason.New("rest/acted", m.ID)
	}
	return nil
}

// undoDeparture returns m with the roles that their departure had set aside, and forgets it.
func (s *State) undoDeparture(m Member) Member {
	if s.Departed(m) == "" {
		return m
	}
	roles := s.RolesOf(m)
	s.departed.Delete(m.ID)
	s.departures.Delete(m.ID)
	return s.putRoles(m, roles)
}

// closeDeparture keeps only the day of the departure of m, who is about to be removed.
func (s *State) closeDeparture(m Member) {
	if d, departed := s.DepartureOf(m); departed {
		d.Offices = nil
		s.departures.Put(m.ID, d)
	}
	if s.Departed(m) != "" {
		s.departed.Delete(m.ID)
	}
}
