package coop

import (
	"coop/crdt/member"
	"coop/crdt/reason"
)

// checkAdmittedKnowingly keeps a node from completing a link with an admission whose author had not seen the member
// under that name. Before [member.IndependentSigners], the rules count such an admission as a signature, although a
// node may have made it without asking.
func (s *step) checkAdmittedKnowingly(by member.Member, c member.DevicelessChange) error {
	h, _ := s.People.Helped.Get(c.Member)
	if signed := h.Change == c && h.ChangeBy != by.ID; !s.People.Cautious || signed || !s.People.Completes(by, c) {
		return nil
	}
	m, _ := s.People.Members.Get(c.Member)
	guest, _ := s.People.Members.Get(c.Guest)
	named := m.Admitted
	if n := len(m.Former); n > 0 {
		named = m.Former[n-1].Act
	}
	naming, held := s.h.Find(named)
	admission, alsoHeld := s.h.Find(guest.Admitted)
	if held && alsoHeld && len(guest.Former) == 0 && s.h.InPast(naming, admission) {
		return nil
	}
	return reason.New("deviceless/admitted-unasked", guest.SponsoredBy)
}
