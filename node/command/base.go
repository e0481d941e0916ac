package command

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/view"
)

// Edits knows the things that acts replace. Package [coop/node/edit] implements it.
type Edits interface {
	// Changes encodes what s changes in the state before, for its base. It returns false if s needs no base.
	Changes(v *view.View, before *coop.Acts, owner record.ID, s Unsigned) ([]byte, bool)

	// Discard returns the records that discard the open edits of a kind to the erasable texts of an item.
	Discard(v *view.View, kind string, item record.ID) []Unsigned
}

// DiscardEdits returns the records that must follow the erasure of an item's text, so that the texts of its rejected
// edits are erased too.
func (a *Author) DiscardEdits(kind string, item record.ID) []Unsigned {
	if a.EditTypes == nil {
		return nil
	}
	return a.EditTypes.Discard(a.View, kind, item)
}

// withBase returns s with a base if it replaces a value, so that it cannot overwrite an edit that the user has not
// seen. before is the state after the command's earlier records.
func (a *Author) withBase(before *coop.Acts, s Unsigned) Unsigned {
	if a.EditTypes == nil || !before.People.Has(member.EditBases) {
		return s
	}
	act, helped := coop.Unwrap(&record.Record{Kind: s.Kind, Body: s.Body})
	if !coop.TakesBase(act.Kind) {
		return s
	}
	isWrapped := act.Kind != s.Kind
	owner := a.Me.ID
	if isWrapped {
		owner = helped
	}
	based := s
	based.Kind = act.Kind
	based.Body = act.Body
	changes, needed := a.EditTypes.Changes(a.View, before, owner, based)
	if !needed {
		return s
	}
	addBase := before.WithBase(act.Kind, act.Body, owner, changes)
	based.Body = addBase(act.Body)
	if isWrapped {
		return based.OnBehalfOf(owner)
	}
	if s.Naming != nil {
		based.Naming = func(doc record.ID) []byte { return addBase(s.Naming(doc)) }
	}
	return based
}
