package member

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// NameBody gives its author another name.
type NameBody struct {
	_    struct{} `cbor:",toarray"`
	Name string
}

// NewRename returns the body with which somebody takes another name.
func NewRename(name string) []byte { return record.Marshal(NameBody{Name: name}) }

// ParseRename returns the name that an act gives its author.
func ParseRename(r *record.Record) (string, error) {
	var b NameBody
	if err := unmarshal(r, &b); err != nil {
		return "", err
	}
	return b.Name, checkPerson(b.Name)
}

// rename gives a person another name. At joining a sponsor knows who gets the name of
// another; here nobody is asked, so it must be one that nobody else has or had.
func (s *State) rename(by Member, r *record.Record) error {
	name, err := ParseRename(r)
	if err != nil {
		return err
	}
	if name == by.Name {
		return reason.New("member/name-kept", name)
	}
	if other, ok := s.otherWithName(name, by.ID); ok {
		return reason.New("member/name-taken", name, other)
	}
	if err := by.checkRename(name); err != nil {
		return err
	}
	s.Members.Put(by.ID, by.renamed(name, r))
	s.Called.Put(calledKey(name, by.ID), true)
	return nil
}

// knownBy returns somebody else who has or had a name, is gone or is awaited.
func (s *State) otherWithName(name string, but record.ID) (record.ID, bool) {
	first := calledKey(name, record.ID{})
	for k := range s.Called.From(first) {
		if k.Under != first.Under {
			break
		}
		if k.Is != but {
			return k.Is, true
		}
	}
	return record.ID{}, false
}

// mayBeCalled says why a person can take no other name, or nil.
func (m Member) checkRename(name string) error {
	if name != m.Name && len(m.Former) >= MaxFormer {
		return reason.New("member/many-names", m.ID, MaxFormer)
	}
	return nil
}

// called returns a person under the name that an act gives them.
func (m Member) renamed(name string, r *record.Record) Member {
	if name != m.Name {
		m.Former = append(slices.Clone(m.Former), Former{Name: m.Name, Until: r.Time, Act: r.ID})
		m.Name = name
	}
	return m
}
