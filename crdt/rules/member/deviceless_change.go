package member

import (
	"cmp"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

// KindDevicelessChange is the operation by which an officer signs a [DevicelessChange].
const KindDevicelessChange = "member/change"

// The changes to a member without a device. The first four need two officers.
const (
	ChangeLink     = "link" // gives them the keys and devices of a guest
	ChangeResigned = "resigned"
	ChangeDied     = "died"
	ChangeReturned = "returned" // undoes a departure
	ChangeName     = "name"
	ChangeWithdraw = "withdraw" // drops the change that waits for a second officer
)

// DevicelessChange is the body of a [KindDevicelessChange] operation.
type DevicelessChange struct {
	_      struct{}  `cbor:",toarray"`
	Member record.ID `field:"1"`
	What   string    `field:"2"` // such as [ChangeLink]
	Guest  record.ID `field:"3"` // only for [ChangeLink]
	Name   string    `field:"4"` // only for [ChangeName]
}

// ChangeDeviceless applies one officer's signature of c. It returns the person whose membership has ended, or zero.
// After a link that is the guest.
func (s *State) ChangeDeviceless(by Member, c DevicelessChange, r *record.Record) (left record.ID, err error) {
	m, _ := s.Members.Get(c.Member)
	if err := s.checkChange(by, m, c); err != nil {
		return left, err
	}
	h, _ := s.Helped.Get(m.ID)
	switch {
	case c.What == ChangeName:
		return left, s.setName(m, c.Name, r)
	case c.What == ChangeWithdraw:
		s.Helped.Put(m.ID, Helped{Authorizations: h.Authorizations})
	case !s.Completes(by, c):
		h.Change = c
		h.ChangeBy = by.ID
		h.ChangeAct = r.ID
		s.Helped.Put(m.ID, h)
	case c.What == ChangeLink:
		if s.Has(ConfirmedLinks) {
			s.Links.Put(m.ID, Link{Member: m.ID, Act: r.ID, Time: r.Time, Officers: []record.ID{h.ChangeBy, by.ID}})
		}
		s.link(m, c.Guest)
		return c.Guest, nil
	case c.What == ChangeReturned:
		s.Helped.Put(m.ID, Helped{})
		s.Members.Put(m.ID, s.setStatus(m, StatusMember))
	default:
		s.remove(m, StatusLeft)
		return m.ID, nil
	}
	return left, nil
}

func (s *State) checkChange(by, m Member, c DevicelessChange) error {
	switch {
	case !s.IsOfficer(by):
		return reason.New("helper/no-officer")
	case !m.WithoutDevice():
		return reason.New("deviceless/has-device", c.Member)
	case c.What != ChangeLink && c.Guest != record.ID{}, c.What != ChangeName && c.Name != "":
		return reason.New("deviceless/change")
	}
	_, gone := s.currentMember(m.ID)
	switch c.What {
	case ChangeLink:
		guest, _ := s.Members.Get(c.Guest)
		return cmp.Or(gone, s.CheckLinkable(guest))
	case ChangeName:
		return cmp.Or(gone, checkPerson(c.Name))
	case ChangeResigned, ChangeDied:
		return gone
	case ChangeReturned:
		if m.Status != StatusLeft {
			return cmp.Or[error](gone, reason.New("member/already", m.ID))
		}
		return s.CheckNotSuspended(m.ID)
	case ChangeWithdraw:
		if h, _ := s.Helped.Get(m.ID); h.ChangeBy == (record.ID{}) {
			return reason.New("deviceless/no-change", m.ID)
		}
		return nil
	}
	return reason.New("deviceless/change")
}

// CheckLinkable returns an error unless m is a guest who still has the keys with which they joined.
func (s *State) CheckLinkable(m Member) error {
	if m.Status != StatusAssociate || m.ID != MemberID(s.Coop, m.Root) || s.Linked(m.ID) {
		return reason.New("deviceless/no-guest", m.ID)
	}
	return s.CheckNotSuspended(m.ID)
}

// Completes reports whether an officer other than by has signed c. Before [IndependentSigners], admitting a guest under
// the member's name counts as signing their link.
func (s *State) Completes(by Member, c DevicelessChange) bool {
	other := func(id record.ID) bool {
		first, _ := s.Members.Get(id)
		return s.TwoSigners(first.ID, by.ID) && s.IsOfficer(first)
	}
	h, _ := s.Helped.Get(c.Member)
	m, _ := s.Members.Get(c.Member)
	guest, _ := s.Members.Get(c.Guest)
	// Renaming either of them fails while the other has that name, so the names were equal at the later admission.
	return (h.Change == c && other(h.ChangeBy)) || (!s.Has(IndependentSigners) &&
		text.Same(guest.Name, m.Name) && other(guest.SponsoredBy) && s.registeredBefore(m.ID, guest.ID))
}

// registeredBefore reports whether a entered the register before b did.
func (s *State) registeredBefore(a, b record.ID) bool {
	for _, c := range s.Register.All() {
		if c.Member == a || c.Member == b {
			return c.Member == a
		}
	}
	return false
}

// link moves a guest's keys and devices to m. The guest's entry stays, as that of someone who left.
func (s *State) link(m Member, id record.ID) {
	guest, _ := s.Members.Get(id)
	m.Root = guest.Root
	m.Spare = guest.Spare
	m.Devices = guest.Devices
	m.SponsoredBy, m.Invite = guest.SponsoredBy, guest.Invite
	for _, key := range m.Devices {
		d, _ := s.Devices.Get(key)
		d.Member = m.ID
		s.Devices.Put(key, d)
	}
	for _, name := range guest.Names() {
		s.Called.Delete(calledKey(name, id))
	}
	guest.Devices = nil
	s.remove(guest, StatusLeft)
	s.Persons.Put(id, m.ID)
	s.Persons.Put(m.ID, m.ID)
	s.Members.Put(m.ID, m)
	s.endHelpersOf(m.ID)
	s.setVoter(m)
	s.Turnover++
}

// Linked reports whether id is that of a guest whose keys now belong to a member who had no device.
func (s *State) Linked(id record.ID) bool {
	now, ok := s.Persons.Get(id)
	return ok && now != id && s.Members.Has(id)
}

// NamedWithoutDevice returns the member without a device who has a name now.
func (s *State) NamedWithoutDevice(name string) (Member, bool) {
	first := calledKey(name, record.ID{})
	for k := range s.Called.From(first) {
		if k.Under != first.Under {
			break
		}
		if m, _ := s.Members.Get(k.Is); m.WithoutDevice() && text.Same(m.Name, name) {
			return m, true
		}
	}
	return Member{}, false
}

// Claims returns the current member without a device under whose name a guest has joined.
func (s *State) Claims(guest Member) (record.ID, bool) {
	if guest.Status != StatusAssociate {
		return record.ID{}, false
	}
	m, ok := s.NamedWithoutDevice(guest.Name)
	return m.ID, ok && !m.Gone()
}
