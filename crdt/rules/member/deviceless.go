package member

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

// MaxDeviceless is the most people that one effect admits without a device. It is a protocol constant.
const MaxDeviceless = 200

// WithoutDevice reports whether m was admitted without keys and still has none.
func (m Member) WithoutDevice() bool { return m.Root == record.Key{} && m.Admitted != record.ID{} }

// WithoutDevice is [Member.WithoutDevice] for an ID, which need not be a person's.
func (s *State) WithoutDevice(id record.ID) bool {
	m, _ := s.Members.Get(id)
	return m.WithoutDevice()
}

// DevicelessID returns the ID of the member who is admitted without a device under a name. It is known in advance, so
// the decision that admits them can also give them a balance.
func DevicelessID(coop record.ID, name string) record.ID {
	return record.DomainDerived.Hash(record.Marshal([]any{coop, "member/deviceless", text.Fold(name)}))
}

// IsOfficer reports whether m has one of the roles that oversee the accounts of members without a device.
func (s *State) IsOfficer(m Member) bool {
	return s.InGoodStanding(m) && slices.ContainsFunc([]string{Sponsor, Treasurer, Auditor}, m.Holds)
}

// DevicelessBody is the body of the effect that admits members without a device.
type DevicelessBody struct {
	Names   []string      `field:"1"`
	Helpers []HelperTerms `field:"2"` // each of the new members gets all of them
}

// Check validates b without any state.
func (b DevicelessBody) Check() (err error) {
	if len(b.Names) < 1 || len(b.Names) > MaxDeviceless {
		return reason.New("effect/people", len(b.Names), 1, MaxDeviceless)
	}
	if len(b.Helpers) < 1 || len(b.Helpers) > MaxHelpers || slices.ContainsFunc(b.Helpers, HelperTerms.Invited) {
		return reason.New("deviceless/helpers", MaxHelpers)
	}
	for _, name := range b.Names {
		err = cmp.Or(err, checkPerson(name))
	}
	for _, t := range b.Helpers {
		err = cmp.Or(err, t.check())
	}
	return err
}

// CheckNewName returns an error if name is invalid, or if anyone has or had it.
func (s *State) CheckNewName(name string) error {
	if other, ok := s.otherWithName(name, record.ID{}); ok {
		return reason.New("member/name-taken", name, other)
	}
	return checkPerson(name)
}

// AdmitWithoutDevice admits members as the effect of a decision. It skips those whom an earlier decision admitted.
// now is the time to display. After an error the caller must restore the state.
func (s *State) AdmitWithoutDevice(b DevicelessBody, now int64) error {
	for _, name := range b.Names {
		m := Member{ID: DevicelessID(s.Coop, name), Name: name, Admitted: cmp.Or(s.act, s.Coop), Since: now}
		if s.Members.Has(m.ID) {
			continue
		}
		s.Members.Put(m.ID, s.setStatus(m, StatusMember))
		s.Called.Put(calledKey(name, m.ID), true)
		for _, t := range b.Helpers {
			if err := s.authorize(m, t, m.Admitted); err != nil {
				return err
			}
		}
	}
	return nil
}
