package member

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// The operations by which a guest becomes a member without a vote.
const (
	KindAgree   = "member/agree"   // accepts the membership agreement; its body is an [AgreeBody]
	KindEndorse = "member/endorse" // supports a guest's membership; its body is an [EndorseBody]
)

// AgreeBody is the body of a [KindAgree] operation.
type AgreeBody struct {
	Agreement record.ID `field:"1"` // [Agreement].Decision
}

// EndorseBody is the body of a [KindEndorse] operation.
type EndorseBody struct {
	Person record.ID `field:"1"`
}

// Agreement is a text that guests must accept before they become members.
type Agreement struct {
	_        struct{}  `cbor:",toarray"`
	Decision record.ID // the proposal that adopted it, whose text it is
	Title    string
}

// CurrentAgreement returns the agreement in force, and whether there is one.
func (s *Standing) CurrentAgreement() (Agreement, bool) {
	return s.Agreements.Get(Row(max(s.Agreements.Len(), 1) - 1))
}

// Adopt replaces the agreement in force. Those who are already members remain so.
func (s *Standing) Adopt(a Agreement) { s.Agreements.Put(Row(s.Agreements.Len()), a) }

// MustAgree reports whether there is an agreement in force that the person has not accepted.
func (s *Standing) MustAgree(id record.ID) bool {
	current, exists := s.CurrentAgreement()
	accepted, _ := s.Accepted.Get(id)
	return exists && accepted != current.Decision
}

// Agree applies a [KindAgree] operation.
func (s *State) Agree(by Member, r *record.Record) error {
	var b AgreeBody
	if err := s.DecodeBody(r, &b); err != nil {
		return err
	}
	switch current, exists := s.CurrentAgreement(); {
	case !exists:
		return reason.New("agreement/none")
	case b.Agreement != current.Decision:
		return reason.New("agreement/replaced")
	case !s.MustAgree(by.ID):
		return reason.New("agreement/accepted")
	}
	s.Accepted.Put(by.ID, b.Agreement)
	s.promoteIfChosen(by.ID)
	s.promoteIfEndorsed(by.ID)
	return nil
}

// Endorsers returns the current voters who have endorsed a guest, in log order.
func (s *State) Endorsers(guest record.ID) []record.ID {
	all, _ := s.Endorsements.Get(guest)
	return slices.DeleteFunc(slices.Clone(all), func(id record.ID) bool {
		m, _ := s.Members.Get(id)
		return !s.hasVote(m)
	})
}

// AnySponsor reports whether one of the people is a sponsor.
func (s *State) AnySponsor(ids []record.ID) bool {
	return slices.ContainsFunc(ids, func(id record.ID) bool {
		m, _ := s.Members.Get(id)
		return s.maySponsor(m)
	})
}

// CheckEndorse returns why by cannot endorse a person, or nil. A repeated endorsement is allowed
// only if it promotes the guest, as it can after the bylaws or the roles have changed.
func (s *State) CheckEndorse(by Member, person record.ID) error {
	guest, _ := s.Members.Get(person)
	switch {
	case s.Bylaws.Number(EndorsementsNeeded) == 0:
		return reason.New("endorse/off")
	case !by.Full():
		return reason.New("endorse/by-guest")
	case s.Voteless(by.ID):
		return reason.New("class/no-vote")
	case guest.Status != StatusAssociate:
		return reason.New("endorse/no-guest", person)
	case slices.Contains(s.Endorsers(person), by.ID) && !s.endorsed(person):
		return reason.New("endorse/twice", person)
	}
	return s.CheckNotSuspended(by.ID)
}

// Endorse applies a [KindEndorse] operation.
func (s *State) Endorse(by Member, r *record.Record) error {
	var b EndorseBody
	if err := s.DecodeBody(r, &b); err != nil {
		return err
	}
	if err := s.CheckEndorse(by, b.Person); err != nil {
		return err
	}
	s.Endorsements.Put(b.Person, append(s.Endorsers(b.Person), by.ID)) // a repeated one is deleted at once
	s.promoteIfEndorsed(b.Person)
	return nil
}

// endorsed reports whether a guest meets all conditions for becoming a member without a decision.
func (s *State) endorsed(id record.ID) bool {
	return s.HasAllEndorsements(id) && s.checkPromotion(id) == nil
}

// HasAllEndorsements reports whether a guest has as many endorsements as the bylaws need, including a sponsor's.
func (s *State) HasAllEndorsements(id record.ID) bool {
	endorsers, needed := s.Endorsers(id), s.Bylaws.Number(EndorsementsNeeded)
	return needed > 0 && int64(len(endorsers)) >= needed && s.AnySponsor(endorsers)
}

func (s *State) promoteIfEndorsed(id record.ID) {
	if m, _ := s.Members.Get(id); m.Status == StatusAssociate && s.endorsed(id) {
		s.promote(m)
	}
}

// checkPromotion returns why a guest cannot become a member yet, by decision or by endorsement.
func (s *State) checkPromotion(id record.ID) error {
	if s.MustAgree(id) {
		return reason.New("agreement/not-accepted", id)
	}
	return s.CheckNotSuspended(id)
}

func (s *State) promote(m Member) {
	s.Members.Put(m.ID, s.setStatus(m, StatusMember))
	s.Endorsements.Delete(m.ID)
	s.endChoice(m.ID)
	s.Turnover++
}
