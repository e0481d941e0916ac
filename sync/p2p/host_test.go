package p2p

import (
	"context"
	"errors"
	"io"
	"testing"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/transport"
	ma "github.com/multiformats/go-multiaddr"
)

// limitedHost returns a host on loopback TCP with the resource limits of a node.
func limitedHost(t *testing.T, seed byte) *leanHost {
	t.Helper()
	limits, err := newLimits()
	if err != nil {
		t.Fatal(err)
	}
	h, err := newHost([32]byte{seed}, limits, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { h.Close() })
	if err := h.Network().Listen(ma.StringCast("/ip4/127.0.0.1/tcp/0")); err != nil {
		t.Fatal(err)
	}
	return h
}

// offline is a transport whose dials all fail without sending anything.
type offline struct {
	transport.Transport
	dials int
}

func (*offline) Protocols() []int              { return []int{ma.P_UTP} }
func (*offline) Proxy() bool                   { return false }
func (o *offline) CanDial(a ma.Multiaddr) bool { return a[len(a)-1].Code() == ma.P_UTP }

func (o *offline) Dial(context.Context, ma.Multiaddr, peer.ID) (transport.CapableConn, error) {
	o.dials++
	return nil, errors.New("offline")
}

// TestFailedDialsBlockNothing dials an absent member more often than libp2p's
// black-hole detectors allow. Every attempt must still reach the transport.
func TestFailedDialsBlockNothing(t *testing.T) {
	h, absent, fake := limitedHost(t, 1), limitedHost(t, 2).ID(), &offline{}
	if err := h.swarm.AddTransport(fake); err != nil {
		t.Fatal(err)
	}
	// 3fff::/20 is reserved for documentation, and libp2p treats it as public.
	info := peer.AddrInfo{ID: absent, Addrs: []ma.Multiaddr{ma.StringCast("/ip6/3fff::1/udp/1/utp")}}
	const attempts = 150
	for range attempts {
		h.swarm.Backoff().Clear(absent)
		if err := h.Connect(t.Context(), info); err == nil {
			t.Fatal("connected to an absent member")
		}
	}
	if fake.dials != attempts {
		t.Errorf("%d of %d attempts were dialled", fake.dials, attempts)
	}
}

// TestStreamsFitAfterBulkTransfer lets windows take all the memory that yamux
// gives them, and then opens in both directions as many streams as a relay needs.
func TestStreamsFitAfterBulkTransfer(t *testing.T) {
	a, b := limitedHost(t, 1), limitedHost(t, 2)
	if err := a.Connect(t.Context(), peer.AddrInfo{ID: b.ID(), Addrs: b.Network().ListenAddresses()}); err != nil {
		t.Fatal(err)
	}
	const growthPriority = 128 // with which yamux reserves a larger window
	err := b.Network().ResourceManager().ViewPeer(a.ID(), func(scope network.PeerScope) error {
		span, err := scope.BeginSpan()
		if err != nil {
			return err
		}
		t.Cleanup(span.Done)
		for range 1000 {
			if span.ReserveMemory(initialStreamWindow, growthPriority) != nil {
				return nil
			}
		}
		return errors.New("windows grow without a limit")
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, pair := range [][2]*leanHost{{a, b}, {b, a}} {
		from, to := pair[0], pair[1]
		to.SetStreamHandler("/echo", func(s network.Stream) { _, _ = io.Copy(s, s) })
		for i := range circuitsPerPeer + newcomersCircuits + 2 { // and the session, and gossip
			s, err := from.NewStream(network.WithNoDial(t.Context(), "test"), to.ID(), "/echo")
			if err == nil {
				_, err = s.Write([]byte{1})
			}
			if err == nil {
				_, err = io.ReadFull(s, make([]byte, 1))
			}
			if err != nil {
				t.Fatalf("stream %d: %v", i+1, err)
			}
		}
	}
}
