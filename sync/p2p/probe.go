package p2p

import (
	"sync/atomic"
	"time"

	"github.com/libp2p/go-yamux/v5"
)

// A TCP connection can die silently. Pinging every few seconds would keep a laptop's radio awake,
// so a peer is pinged when something depends on it, and otherwise rarely. QUIC has its own
// keep-alive; see idleTimeout.
const (
	probeAfter  = 5 * time.Second          // of silence
	pingTimeout = idleTimeout - probeAfter // on a fast link; see scaleTimeout
	probeIdle   = 2 * time.Minute
	probeRTT    = 10 * time.Minute // between the round-trip measurements by which yamux sizes its windows
)

// probe is the state of a session's liveness check.
type probe struct {
	doubted atomic.Pointer[time.Time] // when a check was last requested
	asking  atomic.Bool               // whether one is in progress
}

// Probe checks all sessions, and closes the connections of peers that stay silent and do not answer
// a ping. It returns at once; the check takes up to 15 seconds on a fast link, and 75 on a slow one.
func (n *Net) Probe() { n.probeSilent(0) }

// probeSilent checks the sessions on which nothing has arrived for the given time.
func (n *Net) probeSilent(silence time.Duration) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, s := range n.byPeer {
		if m := (*meter)(nil); s.stream.Conn().As(&m) && time.Since(m.heardAt()) >= silence {
			s.checkAlive()
		}
	}
}

// checkAlive closes a session's connection unless the peer is heard soon or answers a ping. Any
// byte counts, because the ping or its answer may be queued behind a backlog. See also [receipt].
func (s *session) checkAlive() {
	s.doubted.Store(new(time.Now()))
	if s.asking.Swap(true) {
		return
	}
	time.AfterFunc(probeAfter, func() {
		var mux *yamux.Session
		var m *meter
		c, asked := s.stream.Conn(), time.Now()
		if c.As(&mux) && c.As(&m) && !m.heardAt().After(*s.doubted.Load()) {
			if !answersPing(mux, scaleTimeout(pingTimeout, latency(c))) && m.heardAt().Before(asked) {
				_ = c.Close()
			}
		}
		s.asking.Store(false)
		if s.doubted.Load().After(asked) && !c.IsClosed() {
			s.checkAlive()
		}
	})
}

// answersPing reports whether a ping is answered within the timeout.
func answersPing(mux *yamux.Session, timeout time.Duration) bool {
	answered := make(chan bool, 1)
	go func() {
		_, err := mux.Ping()
		answered <- err == nil
	}()
	select {
	case ok := <-answered:
		return ok
	case <-time.After(timeout):
		return false
	}
}
