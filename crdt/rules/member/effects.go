package member

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// This file holds the effects of decisions (docs/protocol/decisions.md 13.2), which package coop calls when a
// proposal passes. Unless documented otherwise, an effect that returns an error leaves the state
// unchanged.

// MakeMember promotes guests to members and, from [ChosenPeople] on, chooses those who cannot be promoted yet. It does
// so for all whom it can, even if it returns an error that lists the others.
func (s *State) MakeMember(ids []record.ID) error {
	var not []*reason.Reason
	for _, id := range ids {
		if err := s.promoteOrChoose(id); err != nil {
			not = append(not, reason.Of(err))
		}
	}
	switch len(not) {
	case 0:
		return nil
	case 1:
		return not[0]
	}
	return reason.New("member/not-all", not)
}

// MakeArchive turns a guest into an archive.
func (s *State) MakeArchive(id record.ID) error {
	m, _ := s.Members.Get(id)
	if m.Status != StatusAssociate {
		return reason.New("archive/no-guest", id)
	}
	s.endHelping(id)
	s.endChoice(id)
	s.Members.Put(id, s.setStatus(m, StatusArchive))
	return nil
}

// Expel expels a person. deciders is the number of people who were eligible to vote on it.
//
// A teller must first be replaced by a decision. A full member, even one who was a guest when the
// proposal opened, can be expelled only if there were at least [MinRemain] deciders and that many
// other voters remain. A guest who was dismissed can still be expelled.
func (s *State) Expel(id record.ID, deciders int) error {
	if s.Dismissed.Has(id) {
		s.expelDismissed(id)
		return nil
	}
	m, err := s.currentMember(id)
	if err != nil {
		return err
	}
	if err := s.checkRemoval(m, deciders); err != nil {
		return err
	}
	s.remove(m, StatusExpelled)
	return nil
}

// NeedsThreeToRemove reports whether [MinRemain] protects m. Removing someone on probation wins nobody a majority.
func (s *State) NeedsThreeToRemove(m Member) bool {
	return m.Full() && !(s.Has(ClientWork) && s.Voteless(m.ID))
}

// checkRemoval returns why m cannot be expelled or suspended by that many deciders.
func (s *State) checkRemoval(m Member, deciders int) error {
	id := m.ID
	if s.IsTeller(id) {
		return reason.New("member/teller", id)
	}
	if s.NeedsThreeToRemove(m) {
		if deciders < MinRemain {
			return reason.New("member/few-decided", id, deciders, MinRemain)
		}
		others := len(s.Voters())
		if slices.Contains(s.Voters(), id) {
			others--
		}
		if others < MinRemain {
			return reason.New("member/few-remain", id, others, MinRemain)
		}
	}
	return nil
}

// Readmit changes an expelled person's status to [StatusLeft], so that they can rejoin with an
// invite if they wish.
func (s *State) Readmit(id record.ID) error {
	m, ok := s.Members.Get(id)
	if !ok || m.Status != StatusExpelled {
		return reason.New("member/not-expelled", id)
	}
	s.Members.Put(id, s.setStatus(m, StatusLeft))
	return nil
}

// RoleSigns reports whether a role lets its holders sign anything: it is built in, or acts for a member.
func (s *State) RoleSigns(role string) bool {
	return slices.Contains(OfficesIn(s.Rules), role) || len(s.HelpedBy(Member{Offices: []string{role}})) > 0
}

// CheckDeviceFor returns an error if a person lacks the confirmed device that a role needs. From [FairMeetings] on,
// only a built-in role needs one. Otherwise an officer could void an election by authorizing its role as a helper.
func (s *State) CheckDeviceFor(id record.ID, role string) error {
	switch {
	case s.Has(FairMeetings) && !slices.Contains(OfficesIn(s.Rules), role):
		return nil
	case s.WithoutDevice(id):
		return reason.New("deviceless/cannot", id)
	}
	return s.CheckLinkConfirmed(id)
}

// SetOffice assigns a role to a member or removes it. For a member whose roles are set aside, it changes those that
// will return.
func (s *State) SetOffice(id record.ID, office string, on bool) error {
	m, err := s.currentMember(id)
	m.Offices = s.RolesOf(m)
	switch err := cmp.Or(err, CheckRole(office, s.Rules)); {
	case err != nil:
		return err
	case on && !m.Full():
		return reason.New("member/associate", id)
	case on && s.CheckDeviceFor(id, office) != nil:
		return s.CheckDeviceFor(id, office)
	case on && m.Holds(office):
		return reason.New("office/held", id, office)
	case !on && !m.Holds(office):
		return reason.New("office/not-held", id, office)
	}
	if on {
		m.Offices = append(slices.Clone(m.Offices), office)
		slices.Sort(m.Offices)
	} else {
		m.Offices = slices.DeleteFunc(slices.Clone(m.Offices), func(o string) bool { return o == office })
	}
	s.putRoles(m, m.Offices)
	return nil
}

// CheckClause returns an error if the clause name cannot have the given value. name is a
// [ClauseName]. number must be 0 for a text clause, and text must be empty for a numeric one.
func (s *State) CheckClause(name string, number int64, text string) error {
	return Setting{Name: name, Number: number, Text: text}.check(s.Units, s.Bylaws, s.Rules)
}

// SetClause validates a setting with [State.CheckClause] and stores it in the bylaws.
func (s *State) SetClause(name string, number int64, text string) error {
	if err := s.CheckClause(name, number, text); err != nil {
		return err
	}
	s.Bylaws = s.Bylaws.With(Setting{Name: name, Number: number, Text: text})
	s.Amended.Put(ClauseName(name), s.decision)
	return nil
}

// SetTellers replaces the tellers with devices, in leader order. See [State.CheckTellers].
func (s *State) SetTellers(devices []record.Key) error {
	if err := s.CheckTellers(devices); err != nil {
		return err
	}
	if !slices.Equal(devices, s.Tellers) {
		s.seat(slices.Clone(devices))
	}
	return nil
}

// CheckTellers returns an error unless devices are 1 to [MaxTellers] authorized devices of distinct
// owners for whom [State.MayBeTeller] holds.
func (s *State) CheckTellers(devices []record.Key) error {
	if len(devices) == 0 || len(devices) > MaxTellers {
		return reason.New("seat/number", len(devices), MaxTellers)
	}
	var owners []record.ID
	for _, k := range devices {
		m, err := s.Author(k)
		if err != nil {
			return err
		}
		if !s.MayBeTeller(m) {
			return reason.New("member/associate", m.ID)
		}
		if err := cmp.Or(s.CheckNotSuspended(m.ID), s.CheckLinkConfirmed(m.ID)); err != nil {
			return err
		}
		if slices.Contains(owners, m.ID) {
			return reason.New("seat/two", m.ID)
		}
		owners = append(owners, m.ID)
	}
	return nil
}

// Recover replaces the keys of a person who lost them with the root and device of a recovery request,
// and revokes all their old devices. A teller must first be replaced by a decision, or a simple
// majority could seize the seat.
func (s *State) Recover(id record.ID, request []byte) error {
	c, err := ParseJoinRequest(request)
	if err != nil {
		return err
	}
	m, err := s.recoverable(id, c)
	if err != nil {
		return err
	}
	if s.IsTeller(id) {
		return reason.New("member/teller", id)
	}
	m.Rotations = 0
	s.rekey(m, c)
	s.confirmLink(id)
	return nil
}

// recoverable returns the person id, or an error if they cannot be given the keys of c.
func (s *State) recoverable(id record.ID, c JoinRequest) (Member, error) {
	m, err := s.currentMember(id)
	switch {
	case err != nil:
		return m, err
	case m.WithoutDevice():
		return m, reason.New("deviceless/cannot", id)
	case c.Coop != s.Coop:
		return m, reason.New("card/other-coop", id)
	case c.Recovers != id:
		return m, reason.New("card/of-another", id)
	case s.Persons.Has(c.Member()):
		return m, reason.New("card/root-had", id)
	case s.Awaited.Has(c.Member()):
		return m, reason.New("card/root-awaited", id)
	}
	return m, s.checkDeviceFree(c.Device)
}

// rekey replaces all of m's keys with those of c. It also cancels their spare root, their open
// invites and their authorizations, which a thief may have created.
func (s *State) rekey(m Member, c JoinRequest) {
	for _, k := range m.Devices {
		d, _ := s.Devices.Get(k)
		s.revoke(d)
	}
	for k := range s.Issued.From(pair{Under: m.ID}) {
		if k.Under != m.ID || s.Lenient {
			break
		}
		s.Issued.Delete(k)
		if i, _ := s.Invites.Get(record.Key(k.Is)); i.Used < i.Uses {
			i.Revoked = true
			s.Invites.Put(i.Key, i)
		}
	}
	if !s.Lenient {
		s.endHelpersOf(m.ID)
	}
	m.Root = c.Root
	m.Spare = record.ID{}
	m.Devices = nil
	s.rekeyed++
	s.Persons.Put(c.Member(), m.ID)
	s.addDevice(m, c.Device, c.DeviceName)
}

// Rest marks a member inactive, which excludes them from electorates until their next operation. It
// fails if they have acted since [Head].Acts was since.
func (s *State) Rest(id record.ID, since uint64) error {
	m, err := s.currentMember(id)
	switch {
	case err != nil:
		return err
	case m.Status != StatusMember:
		return reason.New("rest/no-voter", id)
	case m.WithoutDevice():
		return reason.New("deviceless/cannot", id)
	}
	if err := checkSilent(m, since); err != nil {
		return err
	}
	s.Members.Put(id, s.setStatus(m, StatusResting))
	s.Turnover++
	return nil
}

// Wake records an operation by the person id, reactivates them if they were inactive and are not
// suspended, and returns their updated entry. Package coop calls it before applying any operation
// that is not automatic, unless the operation leaves their [Departure] in place.
func (s *State) Wake(id record.ID) Member {
	m, ok := s.Members.Get(id)
	if !ok {
		return m
	}
	m = s.undoDeparture(m)
	if m.Status == StatusResting && !s.Suspensions.Has(id) {
		m = s.setStatus(m, StatusMember)
		s.Turnover++
	}
	s.Acts++
	m.Stirred = s.Acts
	s.Members.Put(id, m)
	return m
}
