// Package activity generates what members do under rules version 2, and checks the invariants that must hold
// whatever they do. The simulator, the floods and other tests use it. It is not linked into the program.
//
// An [Actor] picks a plausible body for each kind of record from the state that it sees. The rules often reject the
// result, because it ignores roles and limits. An honest caller tries the record first, and a dishonest one does not.
package activity

import (
	"iter"
	"maps"
	"math/rand/v2"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/member"
	"coop/crdt/record"
)

// Actor is a member who is about to write a record.
type Actor struct {
	*coop.State
	*rand.Rand
	Me  member.Member
	Key *record.Private // the device key
	Now int64           // Unix milliseconds
}

// A writer returns a body for its kind: a field list, encoded bytes, or nil if there is nothing to act on.
type writer func(*Actor) any

var writers = func() map[string]writer {
	all := map[string]writer{}
	for _, some := range []map[string]writer{
		dealWriters, orderWriters, shopWriters, pollWriters, meetingWriters, booksWriters,
	} {
		maps.Copy(all, some)
	}
	return all
}()

// Kinds returns the kinds of record that an [Actor] can write, sorted.
func Kinds() []string { return slices.Sorted(maps.Keys(writers)) }

// Body returns a body for a record of the given kind, or false if there is nothing to act on.
func (a *Actor) Body(kind string) ([]byte, bool) {
	fields := a.Fields(kind)
	if fields == nil {
		return nil, false
	}
	return Encode(fields), true
}

// Fields is like [Actor.Body], but returns a value for [Encode], or nil.
func (a *Actor) Fields(kind string) any { return writers[kind](a) }

// Encode returns the body for a result of [Actor.Fields].
func Encode(fields any) []byte {
	if body, encoded := fields.([]byte); encoded {
		return body
	}
	return record.MarshalFields(fields)
}

// Next returns a random record that allowed accepts, or false if it finds none in one pass over the kinds.
func (a *Actor) Next(allowed func(kind string, body []byte) bool) (kind string, body []byte, ok bool) {
	kinds := Kinds()
	for _, i := range a.Perm(len(kinds)) {
		if body, ok := a.Body(kinds[i]); ok && allowed(kinds[i], body) {
			return kinds[i], body, true
		}
	}
	return "", nil, false
}

// unit returns the unit in which actors trade.
func (a *Actor) unit() string { return a.People.Units[0].Code }

func (a *Actor) chance(oneIn int) bool { return a.IntN(oneIn) == 0 }

// amount returns 1 to 500 minor units.
func (a *Actor) amount() int64 { return 1 + a.Int64N(500) }

// somebody returns a random person, who may be the actor or a former member.
func (a *Actor) somebody() record.ID {
	m, _ := pick(a, values(a.People.Members.All()))
	return m.ID
}

// maxChoices is how many items of a sequence are considered, so that a flood is generated in linear time.
const maxChoices = 12

// pick returns one of the first items of a sequence.
func pick[T any](a *Actor, items iter.Seq[T]) (item T, ok bool) {
	n := 0
	for next := range items {
		if n++; n > maxChoices {
			break
		}
		if a.chance(n) {
			item = next
		}
	}
	return item, n > 0
}

// on returns a writer that acts on a random item.
func on[T any](items func(*Actor) iter.Seq[T], body func(*Actor, T) any) writer {
	return func(a *Actor) any {
		if item, ok := pick(a, items(a)); ok {
			return body(a, item)
		}
		return nil
	}
}

func values[K, V any](rows iter.Seq2[K, V]) iter.Seq[V] {
	return func(yield func(V) bool) {
		for _, v := range rows {
			if !yield(v) {
				return
			}
		}
	}
}

// where returns the items that keep accepts, among the first few.
func where[T any](items iter.Seq[T], keep func(T) bool) iter.Seq[T] {
	return func(yield func(T) bool) {
		n := 0
		for item := range items {
			if n++; n > 4*maxChoices || keep(item) && !yield(item) {
				return
			}
		}
	}
}
