package view

import (
	"iter"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
	"coop/internal/parse"
)

// maxRowsSearched bounds the work of [MayHave], which runs for every page.
const maxRowsSearched = 200

// MayHave reports whether a row matches, or there are too many rows to rule that out.
func MayHave[K, V any](rows iter.Seq2[K, V], matches func(K, V) bool) bool {
	n := 0
	for k, v := range rows {
		n++
		if n > maxRowsSearched || matches(k, v) {
			return true
		}
	}
	return false
}

func NotEmpty[V any](items iter.Seq[V]) bool {
	for range items {
		return true
	}
	return false
}

// FindRow returns the only row whose ID starts with typed. If there is none, it returns the error none.
func FindRow[V any](t table.Table[record.ID, V], typed string, none *reason.Reason) (row V, err error) {
	typed = parse.Prefix(typed)
	switch id, n := FindPrefix(t, typed); {
	case len(typed) < parse.MinPrefix:
		return row, reason.New("id/short", typed, parse.MinPrefix)
	case n == 0:
		return row, none
	case n > 1:
		return row, reason.New("id/several", typed, n)
	default:
		row, _ = t.Get(id)
		return row, nil
	}
}

// FirstOf yields the first n items.
func FirstOf[T any](items iter.Seq[T], n int) iter.Seq[T] {
	return func(yield func(T) bool) {
		left := n
		for x := range items {
			left--
			if left < 0 || !yield(x) {
				return
			}
		}
	}
}
