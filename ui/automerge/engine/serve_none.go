//go:build !cgo

package engine

import "coop/crdt/reason"

// Main fails, because Automerge requires cgo.
func Main() error { return reason.New("automerge/none") }
