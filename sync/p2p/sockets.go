//go:build !js

package p2p

import (
	"context"
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/transport"
	libp2pquic "github.com/libp2p/go-libp2p/p2p/transport/quic"
	"github.com/libp2p/go-libp2p/p2p/transport/quicreuse"
	"github.com/libp2p/go-libp2p/p2p/transport/tcp"
	ma "github.com/multiformats/go-multiaddr"
	"github.com/quic-go/quic-go"
	bucket "golang.org/x/time/rate"
)

// addSocketTransports adds the transports that a browser lacks.
func (h *leanHost) addSocketTransports(seed [32]byte) error {
	return errors.Join(h.addTCP(), h.addQUIC(seed))
}

func (h *leanHost) addTCP() error {
	// With port reuse, two nodes could share a TCP port and get each other's peers. QUIC keeps its
	// socket reuse: it shares no port, and would otherwise leave a socket behind for each dial.
	t, err := tcp.NewTCPTransport(h.upgrader, h.swarm.ResourceManager(), nil, tcp.DisableReuseport(),
		tcp.WithConnectionTimeout(patientTimeout)) // [Net.connect] mostly gives up sooner
	if err != nil {
		return err
	}
	return errors.Join(h.swarm.AddTransport(t), h.swarm.AddTransport(linkLocalTransport{t}))
}

// quicTransport is libp2p's QUIC transport, adapted to slow links and small MTUs.
type quicTransport struct {
	transport.Transport
	host     *leanHost
	settings quicSettings
}

// addQUIC adds QUIC with a short idle timeout. With the default, a killed node appears connected
// for up to 45 seconds. The shorter timeout of the two ends applies to both.
func (h *leanHost) addQUIC(seed [32]byte) error {
	settings, err := newQUICSettings(seed, h.swarm.ResourceManager())
	if err != nil {
		return err
	}
	h.sockets.ConnManager, err = quicreuse.NewConnManager(settings.resetKey, settings.tokenKey,
		quicreuse.ConnContext(settings.countHandshake), quicreuse.VerifySourceAddress(settings.mustVerify),
		quicreuse.OverrideListenUDP(h.sockets.listen))
	if err != nil {
		return err
	}
	h.parts = slices.Insert(h.parts, 0, io.Closer(h.sockets))
	h.sockets.ClientConfig().MaxIdleTimeout = idleTimeout
	h.sockets.ClientConfig().InitialPacketSize = firstPacketBytes
	t, err := libp2pquic.NewTransport(h.key, h.sockets.ConnManager, nil, h.gate, h.swarm.ResourceManager())
	if err != nil {
		return err
	}
	return h.swarm.AddTransport(&quicTransport{t, h, settings})
}

// maxUnverifiedRate is how many QUIC handshakes a second may start from addresses that could be forged. libp2p has the
// same limit for the endpoints that it makes itself.
const maxUnverifiedRate = 1000

// quicSettings holds the keys and limits that all of a host's QUIC endpoints share.
type quicSettings struct {
	resetKey   quic.StatelessResetKey
	tokenKey   quic.TokenGeneratorKey
	limits     network.ResourceManager
	unverified *bucket.Limiter
}

// newQUICSettings derives the keys from seed, so that a restarted node can reset its peers' old connections (RFC 9000,
// 10.3).
func newQUICSettings(seed [32]byte, limits network.ResourceManager) (quicSettings, error) {
	keys, err := hkdf.Key(sha256.New, seed[:], nil, "coop/quic", 64)
	if err != nil {
		return quicSettings{}, err
	}
	return quicSettings{
		resetKey:   quic.StatelessResetKey(keys[:32]),
		tokenKey:   quic.TokenGeneratorKey(keys[32:]),
		limits:     limits,
		unverified: bucket.NewLimiter(maxUnverifiedRate, maxUnverifiedRate),
	}, nil
}

// endpointOn returns an endpoint like those that libp2p makes from these settings.
func (s quicSettings) endpointOn(socket net.PacketConn) *quic.Transport {
	return &quic.Transport{
		Conn:                socket,
		StatelessResetKey:   &s.resetKey,
		TokenGeneratorKey:   &s.tokenKey,
		ConnContext:         s.countHandshake,
		VerifySourceAddress: s.mustVerify,
	}
}

// mustVerify reports whether a caller must prove its address before its handshake starts.
func (s quicSettings) mustVerify(from net.Addr) bool {
	return !s.unverified.Allow() || s.limits.VerifySourceAddress(from)
}

// countHandshake makes an inbound handshake count against the limits from its first packet.
func (s quicSettings) countHandshake(ctx context.Context, caller *quic.ClientInfo) (context.Context, error) {
	from, err := quicreuse.ToQuicMultiaddr(caller.RemoteAddr, quic.Version1)
	if err != nil {
		return ctx, err
	}
	scope, err := s.limits.OpenConnection(network.DirInbound, false, from)
	if err != nil {
		return ctx, err
	}
	context.AfterFunc(ctx, scope.Done)
	return network.WithConnManagementScope(ctx, scope), nil
}

// quicRoundTrips returns the round-trip times of a QUIC connection, or zeros for any other.
func quicRoundTrips(c network.Conn) (lowest, smoothed time.Duration) {
	if inner := (*quic.Conn)(nil); c.As(&inner) {
		stats := inner.ConnectionStats()
		return stats.MinRTT, stats.SmoothedRTT
	}
	return 0, 0
}

// quicKey returns the [connKey] of a QUIC connection, or false for any other.
func quicKey(c network.ConnMultiaddrs) (string, bool) {
	var inner *quic.Conn
	if outer, ok := c.(interface{ As(any) bool }); ok && outer.As(&inner) {
		return fmt.Sprintf("%p", inner), true // the table keeps the connection alive, so the pointer is not reused
	}
	return "", false
}

// linkLocalTransport dials escaped addresses over TCP. See [dialable].
type linkLocalTransport struct{ transport.Transport }

// Protocols, CanDial and Dial implement [transport.Transport].
func (linkLocalTransport) Protocols() []int { return []int{ma.P_IP6ZONE} }

func (linkLocalTransport) CanDial(a ma.Multiaddr) bool { return isEscaped(a) }

func (t linkLocalTransport) Dial(ctx context.Context, a ma.Multiaddr, p peer.ID) (transport.CapableConn, error) {
	return t.Transport.Dial(ctx, unescaped(a), p)
}
