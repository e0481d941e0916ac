package api

import (
	"iter"
	"slices"
)

// ConvertAll converts each item. The result is never nil, so that JSON shows an empty list.
func ConvertAll[T, A any](items []T, show func(T) A) []A {
	return AppendEach(make([]A, 0, len(items)), items, show)
}

// AppendEach converts each item and appends it to list.
func AppendEach[T, A any](list []A, items []T, show func(T) A) []A {
	for _, item := range items {
		list = append(list, show(item))
	}
	return list
}

// Filter yields the items that keep accepts.
func Filter[T any](items iter.Seq[T], keep func(T) bool) iter.Seq[T] {
	return func(yield func(T) bool) {
		for item := range items {
			if keep(item) && !yield(item) {
				return
			}
		}
	}
}

// KeepRows removes the rows that are not wanted. It reuses the storage of rows.
func KeepRows[T any](rows []T, wanted func(T) bool) []T {
	return slices.DeleteFunc(rows, func(row T) bool { return !wanted(row) })
}

// NonNil replaces a nil slice with an empty one, so that JSON has [] and not null.
func NonNil[T any](l []T) []T {
	if l == nil {
		return []T{}
	}
	return l
}

// OptionalList returns a list for a struct that a release made comparable, and so cannot hold a slice.
func OptionalList[T any](all []T) *[]T {
	if len(all) == 0 {
		return nil
	}
	return &all
}
