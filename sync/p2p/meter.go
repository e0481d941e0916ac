package p2p

import (
	"context"
	"net"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/sec"
	"github.com/libp2p/go-yamux/v5"

	"coop/sync/p2p/internal/tcpinfo"
	"coop/sync/replica"
)

// The sender of a backlog hears nothing for minutes on a slow link, and its pings queue behind the backlog. So a node
// sends a receipt once it has read receiptBytes and has then written nothing for receiptDelay.
const (
	receiptBytes = 512
	receiptDelay = 2 * time.Second
)

// receipt is a yamux window update of zero bytes for no stream, which the peer reads and discards.
var receipt = [12]byte{1: 1}

// meter observes a socket, pipe or circuit. It sits below Noise, which delivers nothing until a message of up to 64 KiB
// is complete.
type meter struct {
	net.Conn
	opened     time.Time
	securing   time.Duration // how long the Noise handshake took
	lastRead   atomic.Int64  // nanoseconds after opened
	unanswered atomic.Int64  // bytes read since the last write
	receiptDue *time.Timer   // nil until yamux runs
	opening    opening       // used only by Write, whose calls Noise serializes
}

// socket returns the connection as the transport has made it.
func (m *meter) socket() net.Conn { return socketOf(m.Conn) }

func (m *meter) Read(b []byte) (int, error) {
	k, err := m.Conn.Read(b)
	if k > 0 {
		m.lastRead.Store(int64(time.Since(m.opened)))
		sum := m.unanswered.Add(int64(k))
		if sum >= receiptBytes && sum-int64(k) < receiptBytes && m.receiptDue != nil {
			m.receiptDue.Reset(receiptDelay)
		}
	}
	return k, err
}

func (m *meter) Write(b []byte) (int, error) {
	m.unanswered.Store(0)
	m.opening.beforeWrite(m.socket(), len(b))
	return m.Conn.Write(b)
}

// heardAt returns when the last byte arrived.
func (m *meter) heardAt() time.Time { return m.opened.Add(time.Duration(m.lastRead.Load())) }

// meteredSecurity puts a [meter] under each connection that it secures.
type meteredSecurity struct {
	sec.SecureTransport
	onInbound func(network.ConnMultiaddrs) // called when a peer has asked for the handshake
}

// SecureInbound and SecureOutbound implement [sec.SecureTransport].
func (s meteredSecurity) SecureInbound(ctx context.Context, c net.Conn, p peer.ID) (sec.SecureConn, error) {
	if addrs, ok := c.(network.ConnMultiaddrs); ok {
		s.onInbound(addrs)
	}
	return secureMetered(ctx, c, p, s.SecureTransport.SecureInbound)
}

func (s meteredSecurity) SecureOutbound(ctx context.Context, c net.Conn, p peer.ID) (sec.SecureConn, error) {
	if mute, ok := ctx.Value(muteTimerKey{}).(*time.Timer); ok {
		mute.Stop()
	}
	return secureMetered(ctx, c, p, s.SecureTransport.SecureOutbound)
}

func secureMetered(
	ctx context.Context, c net.Conn, p peer.ID, secure func(context.Context, net.Conn, peer.ID) (sec.SecureConn, error),
) (sec.SecureConn, error) {
	if tcp, ok := socketOf(c).(interface{ SetKeepAlive(bool) error }); ok {
		_ = tcp.SetKeepAlive(false) // libp2p sends one every 30 seconds; see probeIdle
	}
	m := &meter{Conn: c, opened: time.Now(), opening: openingOf(socketOf(c))}
	secured, err := secure(ctx, m, p)
	if err != nil {
		return nil, err
	}
	m.securing = time.Since(m.opened)
	return securedConn{secured, m}, nil
}

// securedConn carries a meter from [meteredSecurity] to [meteredMuxer].
type securedConn struct {
	sec.SecureConn
	meter *meter
}

// meteredMuxer is yamux with receipts. On a distant link it also gathers small writes.
type meteredMuxer struct{ network.Multiplexer }

// NewConn implements [network.Multiplexer].
func (x meteredMuxer) NewConn(c net.Conn, server bool, scope network.PeerScope) (network.MuxedConn, error) {
	m := c.(securedConn).meter
	m.receiptDue = time.AfterFunc(receiptDelay, func() {
		if m.unanswered.Load() >= receiptBytes {
			// yamux writes whole frames, and Noise serializes writes. yamux's deadline may have passed.
			_ = c.SetWriteDeadline(time.Now().Add(stallTimeout))
			_, _ = c.Write(receipt[:])
		}
	})
	out := c
	if isDistant(m.socket()) {
		out = &gatheringConn{Conn: c}
	}
	muxed, err := x.Multiplexer.NewConn(out, server, scope)
	if err != nil {
		return nil, err
	}
	return muxedConn{muxed, m}, nil
}

type muxedConn struct {
	network.MuxedConn
	meter *meter
}

// As implements [network.MuxedConn], and also finds the meter.
func (c muxedConn) As(target any) bool {
	if m, ok := target.(**meter); ok {
		*m = c.meter
		return true
	}
	return c.MuxedConn.As(target)
}

// roundTrip returns a connection's smoothed round-trip time, or zero if it has not been measured yet.
func roundTrip(c network.Conn) time.Duration {
	if mux := (*yamux.Session)(nil); c.As(&mux) {
		return mux.RTT()
	}
	_, smoothed := quicRoundTrips(c)
	return smoothed
}

// tcpRoundTrips is a variable so that tests can make loopback seem slow.
var tcpRoundTrips = tcpinfo.RoundTrips

// distance returns the round trip of a direct connection's link, without the delays of busy programs, or zero if it is
// not known. That is the lowest one measured, unless TCP shows that the link has since become much slower.
func distance(c network.Conn) time.Duration {
	m := (*meter)(nil)
	if !c.As(&m) {
		lowest, _ := quicRoundTrips(c)
		return lowest
	}
	lowest, smoothed := tcpRoundTrips(m.socket())
	if smoothed >= farDistance {
		return smoothed
	}
	return lowest
}

// latency returns the longer of a connection's round trip and its Noise handshake. The latter is known from the start,
// and also reflects a low bit rate.
func latency(c network.Conn) time.Duration {
	if m := (*meter)(nil); c.As(&m) {
		return max(m.securing, roundTrip(c))
	}
	return roundTrip(c)
}

// scaleTimeout extends a timeout that suits a fast link. Twenty round trips let TCP lose a segment three times running.
func scaleTimeout(base, latency time.Duration) time.Duration {
	return base + min(20*latency, connectTimeout)
}

// RoundTrip returns the round-trip time to a session's peer, or zero if it is not known.
func (n *Net) RoundTrip(id replica.SessionID) time.Duration {
	n.mu.Lock()
	defer n.mu.Unlock()
	if s, ok := n.sessions[id]; ok {
		return roundTrip(s.stream.Conn())
	}
	return 0
}
