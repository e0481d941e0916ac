// Package heaplimit says how much a small co-op may hold in the heap before package snapshot switches it to caches.
package heaplimit

// The limits are variables so that tests can lower them.
var (
	Records = maxRecords
	Acts    = maxActs // operations, whose state takes most of an initial sync's memory
)
