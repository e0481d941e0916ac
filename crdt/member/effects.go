package member

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// What follows are the effects of decisions. Package coop calls them where a
// decision passes. Their errors are reasons; after one nothing was changed,
// unless it says otherwise.

// MakeMember makes associates members. The error says why of each of them who cannot
// become one; the others do.
func (s *State) MakeMember(ids []record.ID) error {
	var not []*reason.Reason
	for _, id := range ids {
		m, err := s.currentMember(id)
		if m.Status == StatusArchive {
			err = reason.New("member/archive", id)
		} else if m.Full() {
			err = reason.New("member/already", id)
		}
		if err != nil {
			not = append(not, reason.Of(err))
			continue
		}
		s.Members.Put(id, s.setStatus(m, StatusMember))
		s.Turnover++
	}
	switch len(not) {
	case 0:
		return nil
	case 1:
		return not[0]
	}
	return reason.New("member/not-all", not)
}

// MakeArchive makes an associate an archive.
func (s *State) MakeArchive(id record.ID) error {
	m, _ := s.Members.Get(id)
	if m.Status != StatusAssociate {
		return reason.New("archive/no-guest", id)
	}
	s.Members.Put(id, s.setStatus(m, StatusArchive))
	return nil
}

// Expel puts a person out, as deciders people could decide. A teller must lose the
// seat first, by a decision; a member, also one who was none yet when it was
// proposed, can be expelled only where MinRemain could decide and as many others
// are left to vote.
func (s *State) Expel(id record.ID, deciders int) error {
	m, err := s.currentMember(id)
	if err != nil {
		return err
	}
	if s.IsTeller(id) {
		return reason.New("member/teller", id)
	}
	if m.Full() {
		if deciders < MinRemain {
			return reason.New("member/few-decided", id, deciders, MinRemain)
		}
		others := len(s.Voters())
		if m.Status == StatusMember {
			others--
		}
		if others < MinRemain {
			return reason.New("member/few-remain", id, others, MinRemain)
		}
	}
	s.remove(m, StatusExpelled)
	return nil
}

// Readmit lets somebody who was expelled come back as who left does: with an
// invite, in their own time.
func (s *State) Readmit(id record.ID) error {
	m, ok := s.Members.Get(id)
	if !ok || m.Status != StatusExpelled {
		return reason.New("member/not-expelled", id)
	}
	s.Members.Put(id, s.setStatus(m, StatusLeft))
	return nil
}

// SetOffice gives an office to a member or takes it.
func (s *State) SetOffice(id record.ID, office string, on bool) error {
	m, err := s.currentMember(id)
	switch {
	case err != nil:
		return err
	case !slices.Contains(Offices(), office):
		return reason.New("office/unknown", office, Offices())
	case on && !m.Full():
		return reason.New("member/associate", id)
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
	s.Members.Put(id, m)
	return nil
}

// CheckClause says why a clause of the bylaws cannot have this value, or nil.
// A clause per unit is named with "/" and the unit's code. Number is 0 where
// the clause is a text, text is empty where it is a number.
func (s *State) CheckClause(name string, number int64, text string) error {
	return Setting{Name: name, Number: number, Text: text}.check(s.Units, s.Bylaws)
}

// SetClause changes the bylaws.
func (s *State) SetClause(name string, number int64, text string) error {
	if err := s.CheckClause(name, number, text); err != nil {
		return err
	}
	s.Bylaws = s.Bylaws.With(Setting{Name: name, Number: number, Text: text})
	s.Amended.Put(ClauseName(name), s.decision)
	return nil
}

// SetTellers seats other tellers, who lead in this order: see CheckTellers.
func (s *State) SetTellers(devices []record.Key) error {
	if err := s.CheckTellers(devices); err != nil {
		return err
	}
	if !slices.Equal(devices, s.Tellers) {
		s.seat(slices.Clone(devices))
	}
	return nil
}

// CheckTellers says why devices cannot be the tellers: they must be 1 to
// MaxTellers devices that stand, of different members.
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
		if !m.Full() {
			return reason.New("member/associate", m.ID)
		}
		if slices.Contains(owners, m.ID) {
			return reason.New("seat/two", m.ID)
		}
		owners = append(owners, m.ID)
	}
	return nil
}

// Recover gives a person whose keys are lost the root and device of a recovery
// card; all their old devices are out. A teller must lose the seat first, by a
// decision: else a simple majority could take it.
func (s *State) Recover(id record.ID, card []byte) error {
	c, err := ParseCard(card)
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
	return nil
}

// recoverable returns the person who can have the keys of a card, or says why they cannot.
func (s *State) recoverable(id record.ID, c Card) (Member, error) {
	m, err := s.currentMember(id)
	switch {
	case err != nil:
		return m, err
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

// rekey gives a person the keys of a card in place of all they had. Their spare and their invites end too: a thief may
// have made them.
func (s *State) rekey(m Member, c Card) {
	for _, k := range m.Devices {
		d, _ := s.Devices.Get(k)
		s.revoke(d)
	}
	for k := range s.Issued.Clone().From(pair{Under: m.ID}) {
		if k.Under != m.ID || s.Lenient {
			break
		}
		s.Issued.Delete(k)
		if i, _ := s.Invites.Get(record.Key(k.Is)); i.Used < i.Uses {
			i.Revoked = true
			s.Invites.Put(i.Key, i)
		}
	}
	m.Root, m.Spare, m.Devices = c.Root, record.ID{}, nil
	s.Persons.Put(c.Member(), m.ID)
	s.addDevice(m, c.Device, c.DeviceName)
}

// Rest takes a member out of electorates until they act again, if they were silent
// since there were so many Acts.
func (s *State) Rest(id record.ID, since uint64) error {
	m, err := s.currentMember(id)
	switch {
	case err != nil:
		return err
	case m.Status != StatusMember:
		return reason.New("rest/no-voter", id)
	case m.Stirred > since:
		return reason.New("rest/acted", id)
	}
	s.Members.Put(id, s.setStatus(m, StatusResting))
	s.Turnover++
	return nil
}

// Wake notes an act of somebody, makes them vote again if they rest, and returns
// them as they are then. Package coop calls it for the author of every act but an
// ack, before the act is applied.
func (s *State) Wake(id record.ID) Member {
	m, ok := s.Members.Get(id)
	if !ok {
		return m
	}
	if m.Status == StatusResting {
		m = s.setStatus(m, StatusMember)
		s.Turnover++
	}
	s.Acts++
	m.Stirred = s.Acts
	s.Members.Put(id, m)
	return m
}
