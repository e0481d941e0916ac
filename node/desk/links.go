package desk

import (
	"time"

	"coop/crdt/record"
	"coop/sync/replica"
)

// Links describes the network connections to other devices.
type Links struct {
	Sessions   map[replica.SessionID]Link
	Connecting []record.Key // devices met before that have answered, but not finished the handshake
}

// Link describes the connection of one session.
type Link struct {
	RoundTrip  time.Duration // zero if it is not known
	Connecting bool          // whether the peer was met before, and has not finished the handshake
}

// slowRoundTrip is longer than a round trip around the world by cable.
const slowRoundTrip = 500 * time.Millisecond

// Slow reports whether a person would notice the link's delay.
func (l Link) Slow() bool { return l.RoundTrip >= slowRoundTrip }
