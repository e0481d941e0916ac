package member

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// NameBody is the body of a [KindRename] operation.
type NameBody struct {
	_    struct{} `cbor:",toarray"`
	Name string
}

// NewRename returns the body that changes its author's name.
func NewRename(name string) []byte { return record.Marshal(NameBody{Name: name}) }

// ParseRename decodes and validates the new name in a [KindRename] operation.
func ParseRename(r *record.Record) (string, error) {
	var b NameBody
	if err := unmarshal(r, &b); err != nil {
		return "", err
	}
	return b.Name, checkPerson(b.Name)
}

// rename changes the author's name. Nobody else may have or have had the new name. On joining, a
// sponsor can judge a duplicate name, but nobody reviews a rename.
func (s *State) rename(by Member, r *record.Record) error {
	name, err := ParseRename(r)
	if err != nil {
		return err
	}
	return s.setName(by, name, r)
}

// setName gives by a valid name.
func (s *State) setName(by Member, name string, r *record.Record) error {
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

// otherWithName returns a person other than but who has or had name, including people who have left
// or are awaited.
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

// checkRename returns an error if taking name would give m more than [MaxFormer] former names.
func (m Member) checkRename(name string) error {
	if name != m.Name && len(m.Former) >= MaxFormer {
		return reason.New("member/many-names", m.ID, MaxFormer)
	}
	return nil
}

// renamed returns m with the name that r gives them, and keeps the old one as a former name.
func (m Member) renamed(name string, r *record.Record) Member {
	if name != m.Name {
		m.Former = append(slices.Clone(m.Former), Former{Name: m.Name, Until: r.Time, Act: r.ID})
		m.Name = name
	}
	return m
}
