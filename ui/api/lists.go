package api

import "iter"

// convertAll converts each item. The result is never nil, so that JSON shows an empty list.
func convertAll[T, A any](items []T, show func(T) A) []A {
	return appendEach(make([]A, 0, len(items)), items, show)
}

// appendEach converts each item and appends it to list.
func appendEach[T, A any](list []A, items []T, show func(T) A) []A {
	for _, item := range items {
		list = append(list, show(item))
	}
	return list
}

// filter yields the items that keep accepts.
func filter[T any](items iter.Seq[T], keep func(T) bool) iter.Seq[T] {
	return func(yield func(T) bool) {
		for item := range items {
			if keep(item) && !yield(item) {
				return
			}
		}
	}
}

// nonNil replaces a nil slice with an empty one, so that JSON has [] and not null.
func nonNil[T any](l []T) []T {
	if l == nil {
		return []T{}
	}
	return l
}
