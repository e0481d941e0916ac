package view

import "coop/crdt/coop"

// Cache holds the results that successive views share. Its zero value is empty.
type Cache struct {
	notifications NotificationCache
	roster        lazyRoster         // see [View.Labels]
	derived       map[string]derived // see [Derive]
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
	if v.Cache.derived == nil {
		v.Cache.derived = map[string]derived{}
	}
	v.Cache.derived[name] = derived{version, value}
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
