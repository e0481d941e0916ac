//go:build !js

package p2p

import (
	"errors"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/proto"
)

// lateRelayEvery is how often a peer that began to relay during a session is asked for a reservation.
const lateRelayEvery = time.Minute

// homeRelay limits a relay service that runs only because of an open port at home. It serves peers that have the switch
// on, up to an allowance.
type homeRelay struct {
	relaysAtHome atomic.Bool // whether Net.relay is such a service; changed under Net.relayMu
	allowance    atomic.Int64
	used         atomic.Int64
}

// Relay implements [rendezvous.Network]. Once started, the service stays until the switch is turned off, because peers
// would not notice the loss of their reservations.
func (h *fromHome) Relay(allowance int64) (used int64) {
	used = h.used.Swap(0)
	h.allowance.Store(allowance - used)
	h.n.relayMu.Lock()
	defer h.n.relayMu.Unlock()
	if allowance > 0 && h.n.relay == nil && h.n.ctx.Err() == nil {
		h.relaysAtHome.Store(true)
		var err error
		h.n.relay, err = h.n.newRelay(h.n.host)
		h.relaysAtHome.Store(err == nil)
	}
	return used
}

// stopHomeRelay stops the relay service, unless the user has asked for one.
func (n *Net) stopHomeRelay() {
	n.relayMu.Lock()
	defer n.relayMu.Unlock()
	n.fromHome.closeRelay()
}

// closeRelay is [Net.stopHomeRelay] for a caller that holds relayMu.
func (h *fromHome) closeRelay() {
	if h.relaysAtHome.Load() {
		h.allowance.Store(0) // ends the circuits
		_ = h.n.relay.Close()
		h.n.relay = nil
		h.relaysAtHome.Store(false)
	}
}

func (h *fromHome) isOnlyRelay() bool { return h.relaysAtHome.Load() }

// serves reports whether the relay service is open to a peer.
func (h *fromHome) serves(p peer.ID) bool { return !h.relaysAtHome.Load() || h.hasSwitchOn(p) }

// mayCarry reports whether the relay service may connect two peers now.
func (h *fromHome) mayCarry(from, to peer.ID) bool {
	return h.serves(from) && h.serves(to) && (!h.relaysAtHome.Load() || h.allowance.Load() > 0)
}

// meter makes the source's stream of a circuit count against the allowance, in both directions.
func (h *fromHome) meter(s network.Stream) network.Stream {
	if s.Protocol() != proto.ProtoIDv2Hop || !h.relaysAtHome.Load() {
		return s
	}
	return meteredCircuit{s, &h.homeRelay}
}

type meteredCircuit struct {
	network.Stream
	relay *homeRelay
}

var errAllowanceSpent = errors.New("this computer has relayed enough for today")

func (c meteredCircuit) Read(b []byte) (int, error) { return c.count(c.Stream.Read(b)) }

func (c meteredCircuit) Write(b []byte) (int, error) { return c.count(c.Stream.Write(b)) }

func (c meteredCircuit) count(bytes int, err error) (int, error) {
	c.relay.used.Add(int64(bytes))
	if c.relay.allowance.Add(-int64(bytes)) < 0 {
		return 0, errAllowanceSpent
	}
	return bytes, err
}

// seekRelays asks the peers that have begun to relay since their sessions started.
func (h *fromHome) seekRelays() {
	if !h.on.Load() {
		return
	}
	h.n.mu.Lock()
	defer h.n.mu.Unlock()
	for p, s := range h.n.byPeer {
		c := s.stream.Conn()
		isFirst := time.Since(c.Stat().Opened) < dialFirst<<relayTries // [Net.useRelay] is still at work
		if s.relays || !s.live || !s.allowed || relayed(c) || isFirst || time.Since(s.relayAsked) < lateRelayEvery {
			continue
		}
		if id, _ := h.n.host.Peerstore().FirstSupportedProtocol(p, proto.ProtoIDv2Hop); id != "" {
			s.relayAsked = time.Now()
			h.n.spawn(func() { h.n.tryRelay(s) })
		}
	}
}
