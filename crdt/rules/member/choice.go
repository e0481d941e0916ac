package member

import (
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Every authorized device gets all records. So that the members can vote before anyone is authorized, a decision may
// choose people who are not guests yet. They become members as soon as they are eligible guests.

// KindDismiss is the operation by which a sponsor ends a guest's access. Its body is a [DismissBody].
const KindDismiss = "member/dismiss"

// DismissBody is the body of a [KindDismiss] operation.
type DismissBody struct {
	Person record.ID `field:"1"`
}

// Applicant returns the forwarded join request of a person who is not in the co-op. id is the ID that they will have,
// which for someone who returns is their old one.
func (s *State) Applicant(id record.ID) (Carried, bool) {
	m, known := s.Members.Get(id)
	switch {
	case known && m.Status == StatusLeft:
		return s.Carried.Get(MemberID(s.Coop, m.Root))
	case known || s.Persons.Has(id):
		return Carried{}, false
	}
	return s.Carried.Get(id)
}

// ApplicantID returns the ID that the author of a join request will have once admitted.
func (s *State) ApplicantID(c JoinRequest) record.ID {
	if m, back := s.Person(c.Member()); back {
		return m.ID
	}
	return c.Member()
}

// IsChosen reports whether the members have chosen the author of a join request.
func (s *State) IsChosen(c JoinRequest) bool { return s.Chosen.Has(s.ApplicantID(c)) }

// MayYetJoin reports whether a decision that names someone outside the co-op still holds for them. It does unless they
// were expelled or left by their own will. A sponsor therefore cannot veto a vote, whether by dismissing a guest or by
// forwarding so many requests that the applicant's is dropped.
func (s *State) MayYetJoin(id record.ID) bool {
	if !s.Has(ChosenPeople) {
		return false
	}
	if _, applies := s.Applicant(id); applies || s.Dismissed.Has(id) {
		return true
	}
	return !s.Members.Has(id) && !s.Persons.Has(id)
}

// keepsRequest reports whether a forwarded request outlasts a flood of others. A former member's must, because only it
// shows that they want to return, and anyone can forward it again as their own. Each person has at most one.
func (s *State) keepsRequest(c JoinRequest) bool {
	return s.IsChosen(c) || (s.Has(ChosenPeople) && s.Persons.Has(c.Member()))
}

// promoteOrChoose is [State.MakeMember] for one person.
func (s *State) promoteOrChoose(id record.ID) error {
	if s.MayYetJoin(id) {
		s.Chosen.Put(id, s.decision)
		return nil
	}
	m, err := s.currentMember(id)
	switch {
	case err != nil:
		return err
	case m.Status == StatusArchive:
		return reason.New("member/archive", id)
	case m.Full():
		return reason.New("member/already", id)
	}
	switch err := s.checkPromotion(id); {
	case err == nil:
		s.promote(m)
	case s.Has(ChosenPeople):
		s.Chosen.Put(id, s.decision)
	default:
		return err
	}
	return nil
}

// promoteIfChosen promotes a chosen guest who is eligible. The register names the proposal that chose them.
func (s *State) promoteIfChosen(id record.ID) {
	decision, chosen := s.Chosen.Get(id)
	if m, _ := s.Members.Get(id); chosen && m.Status == StatusAssociate && s.checkPromotion(id) == nil {
		current := s.decision
		s.decision = decision
		s.promote(m)
		s.decision = current
	}
}

// endChoice forgets that a person was chosen.
func (s *State) endChoice(id record.ID) {
	if s.Chosen.Has(id) {
		s.Chosen.Delete(id)
	}
}

// CheckDismiss returns why by cannot end a person's access, or nil.
func (s *State) CheckDismiss(by Member, person record.ID) error {
	if !s.maySponsor(by) {
		return reason.New("member/no-sponsor", by.ID)
	}
	if guest, _ := s.Members.Get(person); guest.Status != StatusAssociate {
		return reason.New(NoGuestToDismiss, person)
	}
	return nil
}

// NoGuestToDismiss is the reason code for dismissing someone who has become a member or is gone.
const NoGuestToDismiss = "dismiss/no-guest"

// Dismiss applies a [KindDismiss] operation, and returns the person who has thereby left.
func (s *State) Dismiss(by Member, r *record.Record) (left record.ID, err error) {
	var b DismissBody
	if err := s.DecodeBody(r, &b); err != nil {
		return left, err
	}
	if err := s.CheckDismiss(by, b.Person); err != nil {
		return left, err
	}
	guest, _ := s.Members.Get(b.Person)
	decision, chosen := s.Chosen.Get(guest.ID)
	s.remove(guest, StatusLeft)
	if chosen {
		s.Chosen.Put(guest.ID, decision)
	}
	if !s.Lenient {
		s.Dismissed.Put(guest.ID, r.ID)
	}
	return guest.ID, nil
}

// expelDismissed expels a former guest. A sponsor could otherwise veto their expulsion by dismissing them, and later
// admit them again with their choice intact.
func (s *State) expelDismissed(id record.ID) {
	if s.Lenient {
		return
	}
	m, _ := s.Members.Get(id)
	s.Dismissed.Delete(id)
	s.Carried.Delete(MemberID(s.Coop, m.Root))
	s.remove(m, StatusExpelled)
}
