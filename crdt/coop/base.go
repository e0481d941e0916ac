package coop

import (
	"reflect"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// An act that replaces a value can have a base: a hash of the stored values that it overwrites, followed by bytes that
// no rule reads. The rules only refuse an act whose base is out of date. Merging it is left to package node/edit, whose
// mistakes can be corrected without new rules. See docs/protocol/edits.md.

// Stale is the reason code for an act that would have overwritten values that its author had not seen.
const Stale = "edit/stale"

// The layout of a base. These are protocol constants.
const (
	baseField   = 20 // its number in every body that has one
	baseHashLen = 16
)

// An overwriter decodes a body of one kind. It returns the base, and a function that lists the stored values which the
// act overwrites for the account of owner. Its rule rejects a malformed body, whatever the result.
type overwriter func(body []byte) (base record.Bytes, stored func(a *Acts, owner record.ID) []any)

// overwriting returns the overwriter of a body B, which has a field Base.
func overwriting[B any](stored func(a *Acts, owner record.ID, b B) []any) overwriter {
	return func(body []byte) (record.Bytes, func(*Acts, record.ID) []any) {
		var b B
		_ = record.UnmarshalFields(body, &b, member.Rules)
		base := reflect.ValueOf(&b).Elem().FieldByName("Base").Interface().(record.Bytes)
		return base, func(a *Acts, owner record.ID) []any { return stored(a, owner, b) }
	}
}

func hashOfValues(values []any) record.Bytes {
	sum := record.DomainDerived.Hash(record.Marshal([]any{"base", values}))
	return record.Bytes(sum[:baseHashLen])
}

// TakesBase reports whether the acts of a kind can have a base.
func TakesBase(kind string) bool { return overwriters[kind] != nil }

// WithBase returns a function that adds a base to the body of an act for the account of owner, so that it counts only
// while the values that it overwrites are those in a. The base ends with changes. The function is also right for a body
// that names another new document, whose ID is known only once that is signed.
func (a *Acts) WithBase(kind string, body []byte, owner record.ID, changes []byte) func(body []byte) []byte {
	_, stored := overwriters[kind](body)
	base := hashOfValues(stored(a, owner)) + record.Bytes(changes)
	return func(body []byte) []byte {
		based, err := record.AppendField(body, baseField, base)
		if err != nil {
			return body // its rule says what is wrong with it
		}
		return based
	}
}

// BaseOf returns the changes that were given to [Acts.WithBase], and whether the body has a base.
func BaseOf(kind string, body []byte) (changes []byte, ok bool) {
	if !TakesBase(kind) {
		return nil, false
	}
	base, _ := overwriters[kind](body)
	return []byte(base[min(len(base), baseHashLen):]), base != ""
}

// applyOnBase applies r for the account of by, and then fails if its base is out of date. The caller must restore the
// state after an error. The rule comes first, so that [Stale] shows that the author had the right to make the edit.
func (s *step) applyOnBase(
	act func(*step, member.Member, *record.Record) error, by member.Member, r *record.Record,
) error {
	if !TakesBase(r.Kind) || !s.People.Has(member.EditBases) {
		return act(s, by, r)
	}
	base, stored := overwriters[r.Kind](r.Body)
	isStale := base != "" && base[:min(len(base), baseHashLen)] != hashOfValues(stored(s.Acts, by.ID))
	if err := act(s, by, r); err != nil || !isStale {
		return err
	}
	return reason.New(Stale)
}

// baseRules is the [subject] for bases.
type baseRules struct{ noRules }

func (baseRules) superseded() []string { return []string{Stale} } // nodes redo the edit, or ask about it
