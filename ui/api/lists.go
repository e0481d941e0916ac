package api

import "iter"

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

// NonNil replaces a nil slice with an empty one, so that JSON has [] and not null.
func NonNil[T any](l []T) []T {
	if l == nil {
		return []T{}
	}
	return l
}
