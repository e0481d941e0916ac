package p2p

import (
	"sync/atomic"
	"time"

	"github.com/libp2p/go-yamux/v5"
)

// A connection over TCP can be dead without a word. To ask every few seconds would keep a laptop's radio awake. So a
// peer is asked when something depends on it, and else rarely. QUIC asks by itself: see silentMax.
const (
	probeAfter = 5 * time.Second // of silence; with the 10 s that yamux waits for an answer, that is silentMax
	probeIdle  = 2 * time.Minute
	probeRTT   = 10 * time.Minute // by the round trip yamux sizes its windows
)

// probe is when a session's peer was last heard and last doubted, and whether it is being asked.
type probe struct {
	heard, doubted atomic.Int64 // see Net.now
	asking         atomic.Bool
}

// now returns nanoseconds that only grow.
func (n *Net) now() int64 { return int64(time.Since(n.made)) }

// Probe ends the connections whose peers have been silent and do not answer now. That takes silentMax; it
// returns at once.
func (n *Net) Probe() {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, s := range n.byPeer {
		n.doubt(s)
	}
}

// doubt ends a session's connection, unless the peer is heard soon or answers then. One that still sends a long message
// cannot answer.
func (n *Net) doubt(s *session) {
	if s.doubted.Store(n.now()); s.asking.Swap(true) {
		return
	}
	time.AfterFunc(probeAfter, func() {
		var mux *yamux.Session
		c, asked := s.stream.Conn(), n.now()
		if s.heard.Load() < s.doubted.Load() && c.As(&mux) {
			if _, err := mux.Ping(); err != nil && s.heard.Load() < asked {
				_ = c.Close()
			}
		}
		if s.asking.Store(false); s.doubted.Load() > asked && !c.IsClosed() {
			n.doubt(s)
		}
	})
}
