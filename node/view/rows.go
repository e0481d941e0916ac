package view

import (
	"iter"
	"slices"

	"coop/crdt/rules/order"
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

// NotEmpty reports whether items yields anything.
func NotEmpty[V any](items iter.Seq[V]) bool {
	for range items {
		return true
	}
	return false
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

// maxRecentOrders is how many of the latest orders are searched for pickups, besides those in progress.
const maxRecentOrders = 200

// RecentOrders iterates over the orders in progress and the latest of the others.
func RecentOrders(v *View) iter.Seq[order.Order] {
	orders := &v.State.Orders
	return slices.Values(Derive(v, "recent orders", orders.Orders.Identity(), func() []order.Order {
		recent := slices.Collect(orders.Active())
		for o := range FirstOf(orders.Latest(), maxRecentOrders) {
			if o.Status.Final() {
				recent = append(recent, o)
			}
		}
		return recent
	}))
}
