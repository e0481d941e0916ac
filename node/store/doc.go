// Package store keeps one co-op on this machine's disk: its records in the
// order in which this node admitted them, a few small values, and caches. It is
// the only package that knows Badger.
//
// # Folder
//
//	records/   the Badger database: records and small values, synced
//	cache/     a file per cache, not synced, thrown away when damaged
//	count      how many records Append returned for: shows when some are gone
//	staging-…  what a pull stages: a file whose name is taken at once
//	opening/   what Open puts aside until it knows that nothing is missing
//	aside-…/   the same, kept after damage
//
// # Keys
//
// Records have positions 0, 1, 2 … Those of 1,024 positions lie together, first
// their bodies, then their headers. So a new record sorts behind all older ones:
// Badger never rewrites old records to make room for new ones.
//
//	'r' block(4) 'b' rest(2)  →  body
//	'r' block(4) 'h' rest(2)  →  signature(64) header; the meta byte says where the body is
//	's' name                  →  a small value
//	'x' key of a body         →  nothing: that body is erased, and may still stand in a file
//
// # Promises
//
// What Append returned for survives a crash at any instant, and positions stay
// a prefix without gaps. What is found missing is damage; nothing is ever
// deleted to make a damaged store open.
package store
