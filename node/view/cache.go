package view

import (
	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
)

// Cache holds the results that successive views share. Its zero value is empty.
type Cache struct {
	notifications NotificationCache
	roster        lazyRoster         // see [View.Labels]
	derived       map[string]derived // see [Derive] and [Accumulate]
}

// derived is a result of [Derive], with the version of its inputs.
type derived struct{ version, value any }

// Derive returns the result of build, which successive views share under a name until version changes. The version is
// a comparable value that covers all that build reads, usually the Identity of a table. The caller must not modify the
// result. Names must come from a fixed set, because results are only ever replaced.
func Derive[T any](v *View, name string, version any, build func() T) T {
	if v.Cache == nil {
		return build()
	}
	if kept, ok := v.Cache.derived[name]; ok && kept.version == version {
		return kept.value.(T)
	}
	value := build()
	v.Cache.keep(name, derived{version, value})
	return value
}

func (c *Cache) keep(name string, result derived) {
	if c.derived == nil {
		c.derived = map[string]derived{}
	}
	c.derived[name] = result
}

// historyPrefix identifies the first records of a history, in order of arrival.
type historyPrefix struct {
	length int
	last   record.ID
}

// Accumulate folds the records of a kind into a value, in order of arrival and including rejected ones. It is like
// [Derive], but a later view continues from the kept value with the records that have arrived since. The first call of
// add gets the zero value. It may modify its argument, and must not read the state.
func Accumulate[T any](v *View, name, kind string, add func(T, history.Ref) T) (value T) {
	h := v.Coop.History()
	if h.Len() == 0 {
		return value
	}
	prefixOf := func(length int) historyPrefix { return historyPrefix{length, h.ID(history.Ref(length - 1))} }
	done := 0
	if v.Cache != nil {
		kept := v.Cache.derived[name]
		if read, ok := kept.version.(historyPrefix); ok && read.length <= h.Len() && read == prefixOf(read.length) {
			value = kept.value.(T)
			done = read.length
		}
	}
	for _, ref := range h.OfKindFrom(kind, history.Ref(done)) {
		value = add(value, ref)
	}
	if v.Cache != nil {
		v.Cache.keep(name, derived{prefixOf(h.Len()), value})
	}
	return value
}

// A memo is a list of the results that one view has computed. A copy of the view shares those from before the copy.
type memo struct {
	state *coop.State // that from which value was computed
	value any
	next  *memo
}

// Memo returns the view's value of type T, and calls build if it has none. T must be a type of the caller's own, so
// that nobody else uses it as a key. For a result that outlasts the view, see [Derive].
func Memo[T any](v *View, build func() T) T {
	value, known := Recall[T](v)
	if !known {
		value = build()
		Remember(v, value)
	}
	return value
}

// Recall returns the latest value of type T that was given to [Remember] for the view's state.
func Recall[T any](v *View) (value T, known bool) {
	for m := v.memos; m != nil; m = m.next {
		if value, ok := m.value.(T); ok && m.state == v.State {
			return value, true
		}
	}
	return value, false
}

// Remember keeps a value for [Recall].
func Remember[T any](v *View, value T) { v.memos = &memo{v.State, value, v.memos} }
