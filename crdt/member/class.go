package member

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// MaxClasses is how many classes a co-op can have. It is a protocol constant.
const MaxClasses = 16

// KindClassConsent is the operation by which a member agrees to lose their vote by moving to a class that has none.
// Its body is a [ClassConsentBody].
const KindClassConsent = "class/consent"

// ClassConsentBody is the body of a [KindClassConsent] operation.
type ClassConsentBody struct {
	Class string `field:"1"` // its name; empty withdraws the consent
}

// Class is a class of member. Its tagged fields are the body of the effect that defines it.
type Class struct {
	_        struct{} `cbor:",toarray"`
	Name     string   `field:"1"`
	NoVote   bool     `field:"2"`
	Unit     string   `field:"3"` // of Dues and Limit
	OwnDues  bool     `field:"4"` // whether Dues replaces the co-op's dues
	Dues     int64    `field:"5"` // minor units per period
	OwnLimit bool     `field:"6"` // whether Limit replaces the bylaws' credit limit
	Limit    int64    `field:"7"` // minor units

	Default  bool      // whether it is the first class, which has everyone who was not moved to another
	Decision record.ID // the proposal that last defined it
}

// Class returns the class with the given name.
func (s *Structure) Class(name string) (Class, error) {
	c, ok := s.Classes.Get(NameID(name))
	if !ok {
		return c, reason.New("class/unknown", name)
	}
	return c, nil
}

// ClassOf returns a person's class, or the zero class if the co-op has none. A guest will have it as a member.
func (s *Structure) ClassOf(person record.ID) Class {
	if s.Classes.Len() == 0 {
		return Class{}
	}
	if id, ok := s.placed.Get(person); ok {
		c, _ := s.Classes.Get(id)
		return c
	}
	for _, c := range s.Classes.All() {
		if c.Default {
			return c
		}
	}
	return Class{}
}

// Voteless reports whether a person's class has no vote.
func (s *Structure) Voteless(person record.ID) bool {
	return s.placed.Has(person) && s.ClassOf(person).NoVote
}

func forgetClass(byPerson table.Table[record.ID, record.ID], name string) {
	id := NameID(name)
	for person, class := range byPerson.Clone().All() {
		if class == id {
			byPerson.Delete(person)
		}
	}
}

// LosesVote reports whether moving m to c would take their vote.
func (s *Structure) LosesVote(m Member, c Class) bool {
	return c.NoVote && m.Full() && !s.Voteless(m.ID)
}
