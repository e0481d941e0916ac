package p2p

import (
	"errors"
	"net"
	"sync"
	"sync/atomic"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	rcmgr "github.com/libp2p/go-libp2p/p2p/host/resource-manager"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	bucket "github.com/libp2p/go-libp2p/x/rate"
	ma "github.com/multiformats/go-multiaddr"
)

// Resource limits for libp2p. They do not depend on the machine. They fit a co-op of 200 people
// with two computers each, plus all slots for strangers.
const (
	maxConns          = 1024
	maxHandshakes     = 256 // in progress; TCP handshakes use strangers' slots, so this covers evicted ones
	maxQUICHandshakes = 64  // of those, over QUIC, where the oldest cannot be evicted
	connsPerPeer      = 8   // inbound
	dialsPerPeer      = 32  // addresses of one peer that are dialled at once
	streamsPerPeer    = 16  // in each direction, for the session, gossip and libp2p's protocols
	maxStreams        = maxConns * streamsPerPeer
	maxMemory         = 1 << 30
	bytesHandshakes   = 64 << 20
)

// bytesPerPeer bounds the memory that is reserved for one peer's stream windows. yamux ends the
// whole connection if it cannot reserve the initial window of an incoming stream, and it lets
// windows grow until half of the limit is used. So the other half must hold the initial window
// of every stream that a peer may have, plus the small buffers of libp2p's own protocols.
const (
	initialStreamWindow = 256 << 10 // fixed by the yamux specification
	bytesPerPeer        = 2*(2*streamsPerPeer*initialStreamWindow) + 1<<20
)

// raiseDialLimit sets a limit for which libp2p has no option. A QUIC dial to a dead address takes
// seconds and counts as a connection meanwhile. With libp2p's default of 8, the old addresses of a
// laptop that has been on many networks would block both the dial of its new address and its own
// dials.
var raiseDialLimit = sync.OnceFunc(func() { swarm.DefaultPerPeerRateLimit = dialsPerPeer })

// newLimits returns a host's resource manager. It sets no limit per IP address on connections or
// their rate, because a whole co-op may share one router with a stranger. Strangers are limited
// separately, in strangers.go.
func newLimits() (network.ResourceManager, error) {
	raiseDialLimit()
	limits := rcmgr.PartialLimitConfig{
		System: rcmgr.ResourceLimits{
			Conns: maxConns, ConnsInbound: maxConns, ConnsOutbound: maxConns, FD: maxConns,
			Streams: 2 * maxStreams, StreamsInbound: maxStreams, StreamsOutbound: maxStreams, Memory: maxMemory,
		},
		Transient: rcmgr.ResourceLimits{
			Conns: 2 * maxHandshakes, ConnsInbound: maxHandshakes, ConnsOutbound: maxHandshakes,
			FD: 2 * maxHandshakes, Streams: 2 * maxStreams, StreamsInbound: maxStreams, StreamsOutbound: maxStreams,
			Memory: bytesHandshakes,
		},
		PeerDefault: rcmgr.ResourceLimits{
			Conns: connsPerPeer + dialsPerPeer, ConnsInbound: connsPerPeer, ConnsOutbound: dialsPerPeer,
			FD:      connsPerPeer + dialsPerPeer,
			Streams: 2 * streamsPerPeer, StreamsInbound: streamsPerPeer, StreamsOutbound: streamsPerPeer,
			Memory: bytesPerPeer,
		},
	}.Build(rcmgr.InfiniteLimits)
	m, err := rcmgr.NewResourceManager(rcmgr.NewFixedLimiter(limits),
		rcmgr.WithConnRateLimiters(&bucket.Limiter{}),
		rcmgr.WithLimitPerSubnet([]rcmgr.ConnLimitPerSubnet{}, []rcmgr.ConnLimitPerSubnet{}))
	if err != nil {
		return nil, err
	}
	return &manager{ResourceManager: m}, nil
}

// manager is libp2p's resource manager with an extra limit on QUIC handshakes.
type manager struct {
	network.ResourceManager
	handshakes atomic.Int64
}

// VerifySourceAddress requires address validation for every QUIC handshake. That prevents spoofed
// source addresses, at the cost of one round trip.
func (*manager) VerifySourceAddress(net.Addr) bool { return true }

var errTooManyHandshakes = errors.New("too many QUIC handshakes under way")

// OpenConnection implements [network.ResourceManager], and counts inbound QUIC handshakes.
func (m *manager) OpenConnection(
	dir network.Direction, usesFD bool, a ma.Multiaddr,
) (network.ConnManagementScope, error) {
	quic := dir == network.DirInbound && !usesFD
	if quic && m.handshakes.Add(1) > maxQUICHandshakes {
		m.handshakes.Add(-1)
		return nil, errTooManyHandshakes
	}
	scope, err := m.ResourceManager.OpenConnection(dir, usesFD, a)
	if !quic {
		return scope, err
	}
	over := sync.OnceFunc(func() { m.handshakes.Add(-1) })
	if err != nil {
		over()
		return nil, err
	}
	return &handshakeScope{scope, over}, nil
}

// handshakeScope is the scope of an inbound QUIC connection. Its handshake is over once the peer is
// known.
type handshakeScope struct {
	network.ConnManagementScope
	over func()
}

// SetPeer and Done implement [network.ConnManagementScope].
func (s *handshakeScope) SetPeer(p peer.ID) error {
	s.over()
	return s.ConnManagementScope.SetPeer(p)
}

func (s *handshakeScope) Done() {
	s.over()
	s.ConnManagementScope.Done()
}
