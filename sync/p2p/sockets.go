//go:build !js

package p2p

import (
	"context"
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
	"fmt"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/transport"
	libp2pquic "github.com/libp2p/go-libp2p/p2p/transport/quic"
	"github.com/libp2p/go-libp2p/p2p/transport/quicreuse"
	"github.com/libp2p/go-libp2p/p2p/transport/tcp"
	ma "github.com/multiformats/go-multiaddr"
	"github.com/quic-go/quic-go"
)

// addSocketTransports adds the transports that a browser lacks.
func (h *leanHost) addSocketTransports() error {
	return errors.Join(h.addTCP(), h.addQUIC(h.sockets.ConnManager))
}

func (h *leanHost) addTCP() error {
	// With port reuse, two nodes could share a TCP port and get each other's peers. QUIC keeps its
	// socket reuse: it shares no port, and would otherwise leave a socket behind for each dial.
	t, err := tcp.NewTCPTransport(h.upgrader, h.swarm.ResourceManager(), nil, tcp.DisableReuseport(),
		tcp.WithConnectionTimeout(answerTimeout))
	if err != nil {
		return err
	}
	return errors.Join(h.swarm.AddTransport(t), h.swarm.AddTransport(linkLocalTransport{t}))
}

// addQUIC adds QUIC with a short idle timeout. With the default, a killed node appears connected
// for up to 45 seconds. The shorter timeout of the two ends applies to both.
func (h *leanHost) addQUIC(sockets *quicreuse.ConnManager) error {
	sockets.ClientConfig().MaxIdleTimeout = idleTimeout
	t, err := libp2pquic.NewTransport(h.key, sockets, nil, h.gate, h.swarm.ResourceManager())
	if err != nil {
		return err
	}
	return h.swarm.AddTransport(t)
}

// newSockets returns the manager of QUIC's sockets. A handshake counts against limits from its
// first packet. The keys are derived from seed, so that a restarted node can reset its peers' old
// connections (RFC 9000, 10.3).
func newSockets(seed [32]byte, limits network.ResourceManager) (*udpSockets, error) {
	keys, err := hkdf.Key(sha256.New, seed[:], nil, "coop/quic", 64)
	if err != nil {
		return nil, err
	}
	count := func(ctx context.Context, caller *quic.ClientInfo) (context.Context, error) {
		from, err := quicreuse.ToQuicMultiaddr(caller.RemoteAddr, quic.Version1)
		if err != nil {
			return ctx, err
		}
		scope, err := limits.OpenConnection(network.DirInbound, false, from)
		if err != nil {
			return ctx, err
		}
		context.AfterFunc(ctx, scope.Done)
		return network.WithConnManagementScope(ctx, scope), nil
	}
	u := new(udpSockets)
	u.ConnManager, err = quicreuse.NewConnManager(quic.StatelessResetKey(keys[:32]), quic.TokenGeneratorKey(keys[32:]),
		quicreuse.ConnContext(count), quicreuse.VerifySourceAddress(limits.VerifySourceAddress),
		quicreuse.OverrideListenUDP(u.listen))
	return u, err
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
