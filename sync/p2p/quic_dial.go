//go:build !js

package p2p

import (
	"context"
	"errors"
	"net"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/transport"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// QUIC presumes a round trip of 100 ms. Over one of two seconds, both ends repeat their large first packets many
// times. So a QUIC dial waits while TCP is making progress, and first measures a public address over TCP.

var errJustStarted = errors.New("the peer has just begun to answer over TCP")

// Dial implements [transport.Transport]. Hole punching needs QUIC and exact timing, so its dials never wait.
func (t *quicTransport) Dial(ctx context.Context, a ma.Multiaddr, p peer.ID) (transport.CapableConn, error) {
	if punches, _ := network.GetForceDirectDial(ctx); !punches {
		if err := t.awaitTCP(ctx, a, p); err != nil {
			return nil, err
		}
	}
	return t.Transport.Dial(ctx, a, p)
}

// awaitTCP returns nil once QUIC is worth dialling at a.
func (t *quicTransport) awaitTCP(ctx context.Context, a ma.Multiaddr, p peer.ID) error {
	all := t.host.Peerstore().Addrs(p)
	if !slices.ContainsFunc(all, isTCP) {
		return nil
	}
	if tcp := publicTCPBeside(a, all); tcp != nil {
		began := time.Now()
		roundTrip, answered := scout(ctx, tcp)
		// A slow refusal is old news. A peer that has started since would answer QUIC, at ten times the cost.
		if took := time.Since(began); !answered && took >= farDistance && took < scoutTimeout {
			if _, answered := scout(ctx, tcp); answered {
				return errJustStarted
			}
		}
		if answered && roundTrip < farDistance {
			return nil
		}
		if answered {
			sleep(ctx, max(answerTimeout, 2*roundTrip)) // for the real dial's answer, even if a packet is lost
		}
	}
	for ; ctx.Err() == nil; sleep(ctx, dialPoll) {
		if t.host.swarm.Connectedness(p) == network.Connected {
			return errCrossed
		}
		if !t.host.upgrader.isSecuring(p) {
			return nil
		}
	}
	return ctx.Err()
}

// publicTCPBeside returns the TCP address of the host of a public QUIC address, or nil if all has none. libp2p has
// resolved a, so a name among all may stand for its host.
func publicTCPBeside(a ma.Multiaddr, all []ma.Multiaddr) ma.Multiaddr {
	i := slices.IndexFunc(all, func(b ma.Multiaddr) bool { return isPublicTCP(b) && (sameHost(a, b) || hasName(b)) })
	if i < 0 || !manet.IsPublicAddr(a) {
		return nil
	}
	return a[:1].Encapsulate(all[i][1:])
}

// scout returns the round trip of a TCP handshake, which takes four small packets. answered is false if the address
// refuses it, or stays silent for scoutTimeout.
func scout(ctx context.Context, a ma.Multiaddr) (roundTrip time.Duration, answered bool) {
	kind, hostPort, err := manet.DialArgs(a)
	if err != nil {
		return 0, false
	}
	dialer := net.Dialer{Timeout: scoutTimeout}
	c, err := dialer.DialContext(ctx, kind, hostPort)
	if err != nil {
		return 0, false
	}
	defer c.Close()
	if socket, ok := c.(*net.TCPConn); ok {
		_ = socket.SetLinger(0) // closes it with one packet
	}
	roundTrip, _ = tcpRoundTrips(c)
	return roundTrip, true
}
