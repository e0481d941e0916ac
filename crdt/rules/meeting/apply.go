package meeting

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// Apply applies one record of this package by the member by. It returns the meeting as it is afterwards, or why the
// record is rejected.
func (s *State) Apply(people *member.State, by member.Member, r *record.Record) (m Meeting, err error) {
	switch r.Kind {
	case KindCall:
		m, err = s.call(people, by, r)
	case KindAttend:
		m, err = s.attend(people, by, r)
	case KindAppoint:
		m, err = s.appoint(people, by, r)
	case KindCancel:
		m, err = s.cancel(people, by, r)
	case KindMove:
		m, err = s.move(people, by, r)
	default:
		m, err = s.sign(people, by, r)
	}
	if err != nil {
		return m, err
	}
	s.put(m)
	return m, nil
}

// Resume undoes the cancellation of a meeting that was held all the same.
func (s *State) Resume(m Meeting) {
	m.Cancelled = false
	s.put(m)
}

func (s *State) put(m Meeting) {
	s.Meetings.Put(m.ID, m)
	for _, under := range []record.ID{{}, m.Caller} {
		if m.Open() {
			s.open.Put(m.link(under), true)
		} else {
			s.open.Delete(m.link(under))
		}
	}
}

func (m Meeting) link(under record.ID) table.Link {
	return table.Link{Under: under, Rank: m.Start, ID: m.ID}
}

// MayOrganise reports whether by may cancel the meeting or replace its chair and secretary. That is the caller or,
// unless they [member.State.KeepsDuties], any member in good standing.
func (m Meeting) MayOrganise(people *member.State, by member.Member) bool {
	caller, _ := people.Members.Get(m.Caller)
	return people.InGoodStanding(by) && (by.ID == caller.ID || !people.KeepsDuties(caller))
}

// FindOpen returns an open meeting, or why there is none with that ID.
func (s *State) FindOpen(id record.ID) (Meeting, error) {
	switch m, known := s.Meetings.Get(id); {
	case !known:
		return m, reason.New("meeting/none", id.Short())
	case m.Cancelled:
		return m, reason.New("meeting/cancelled")
	case m.Final:
		return m, reason.New("meeting/final")
	default:
		return m, nil
	}
}

func (s *State) findOrganised(people *member.State, by member.Member, id record.ID) (Meeting, error) {
	m, err := s.FindOpen(id)
	if err == nil && !m.MayOrganise(people, by) {
		err = reason.New("meeting/not-caller", m.Caller)
	}
	return m, err
}

func checkOfficers(people *member.State, chair, secretary record.ID) error {
	if chair == secretary {
		return reason.New("meeting/one-signer")
	}
	for _, id := range []record.ID{chair, secretary} {
		if m, _ := people.Members.Get(id); !people.InGoodStanding(m) {
			return reason.New("meeting/officer", id)
		}
	}
	return nil
}

func (s *State) call(people *member.State, by member.Member, r *record.Record) (m Meeting, err error) {
	var b CallBody
	if err := people.DecodeBody(r, &b); err != nil {
		return m, err
	}
	switch err := b.check(); {
	case err != nil:
		return m, err
	case !people.InGoodStanding(by):
		return m, reason.New("meeting/by-guest")
	case len(linkedIDs(s.open, by.ID)) >= MaxOpen:
		return m, reason.New("meeting/many-open", MaxOpen)
	}
	if err := checkOfficers(people, b.Chair, b.Secretary); err != nil {
		return m, err
	}
	m = Meeting{
		ID: r.ID, Caller: by.ID, Title: b.Title, Doc: b.Doc, Agenda: b.Version, Start: b.Start, Place: b.Place,
		Chair: b.Chair, Secretary: b.Secretary,
	}
	s.schedule.Put(m.link(record.ID{}), true)
	if !s.Drafts.Has(m.Doc) {
		s.Drafts.Put(m.Doc, m.ID)
	}
	return m, nil
}

func (s *State) attend(people *member.State, by member.Member, r *record.Record) (m Meeting, err error) {
	var b AttendBody
	if err := people.DecodeBody(r, &b); err != nil {
		return m, err
	}
	if m, err = s.FindOpen(b.Meeting); err != nil {
		return m, err
	}
	switch link := (table.Link{Under: m.ID, ID: by.ID}); {
	case s.attendance.Has(link) != b.Absent:
		return m, reason.New("meeting/same-attendance")
	case b.Absent:
		s.attendance.Delete(link)
	default:
		s.attendance.Put(link, true)
	}
	return m, nil
}

func (s *State) appoint(people *member.State, by member.Member, r *record.Record) (m Meeting, err error) {
	var b AppointBody
	if err := people.DecodeBody(r, &b); err != nil {
		return m, err
	}
	if m, err = s.findOrganised(people, by, b.Meeting); err != nil {
		return m, err
	}
	m.Chair, m.Secretary = b.Chair, b.Secretary
	m.Signatures = slices.DeleteFunc(slices.Clone(m.Signatures), func(o Signature) bool { return !m.Signs(o.By) })
	return m, checkOfficers(people, b.Chair, b.Secretary)
}

func (s *State) cancel(people *member.State, by member.Member, r *record.Record) (m Meeting, err error) {
	var b CancelBody
	if err := people.DecodeBody(r, &b); err != nil {
		return m, err
	}
	if m, err = s.findOrganised(people, by, b.Meeting); err != nil {
		return m, err
	}
	if len(m.Signatures) > 0 {
		return m, reason.New("meeting/held")
	}
	m.Cancelled = true
	return m, nil
}

func (s *State) sign(people *member.State, by member.Member, r *record.Record) (m Meeting, err error) {
	var b SignBody
	if err := people.DecodeBody(r, &b); err != nil {
		return m, err
	}
	if err := b.check(); err != nil {
		return m, err
	}
	if m, err = s.FindOpen(b.Meeting); err != nil {
		return m, err
	}
	if !m.Signs(by.ID) || !people.InGoodStanding(by) {
		return m, reason.New("meeting/not-signer", m.Chair, m.Secretary)
	}
	for _, who := range b.Present {
		if !people.Members.Has(who) {
			return m, reason.New("member/unknown", who)
		}
	}
	signed := Signature{By: by.ID, Record: r.ID, Doc: b.Doc, Version: b.Version, Present: b.Present}
	others := slices.DeleteFunc(slices.Clone(m.Signatures), func(o Signature) bool { return o.By == by.ID })
	m.Final = slices.ContainsFunc(others, signed.Agrees)
	m.Signatures = append(others, signed)
	return m, nil
}
