//go:build !js

package pipe

import (
	"net"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/pion/transport/v5/deadline"
)

const (
	maxQueuedPackets = 256 // for one pipe; more than its receive window needs

	// maxHandshakeBytes bounds a peer's DTLS handshake, including repeated packets.
	maxHandshakeBytes = 64 << 10
)

// path is one pipe's share of a UDP socket, as a [net.PacketConn] for DTLS.
type path struct {
	*conn
	socket         net.PacketConn
	packets        chan []byte
	readDeadline   *deadline.Deadline
	closed         chan struct{}
	closeOnce      sync.Once
	handshakeBytes atomic.Int64
	open           atomic.Bool // whether the channel has opened
	onServerHello  func()      // called before each ServerHello is sent, or nil
}

func newPath(c *conn, socket net.PacketConn) *path {
	return &path{
		conn: c, socket: socket, packets: make(chan []byte, maxQueuedPackets), readDeadline: deadline.New(),
		closed: make(chan struct{}),
	}
}

// deliver queues a copy of a DTLS packet from the peer, or drops it. It never blocks.
func (p *path) deliver(packet []byte) {
	switch {
	case isTraffic(packet):
	case p.open.Load():
		return
	case p.handshakeBytes.Add(int64(len(packet))) > maxHandshakeBytes:
		p.cancel()
		return
	}
	select {
	case p.packets <- slices.Clone(packet):
	default:
	}
}

// ReadFrom and the methods below implement [net.PacketConn].
func (p *path) ReadFrom(b []byte) (int, net.Addr, error) {
	select {
	case packet := <-p.packets:
		return copy(b, packet), p.remote, nil
	case <-p.readDeadline.Done():
		return 0, nil, os.ErrDeadlineExceeded
	case <-p.closed:
		return 0, nil, net.ErrClosed
	}
}

// WriteTo treats a packet that cannot be sent as lost, since a route can be gone for a moment.
func (p *path) WriteTo(packet []byte, _ net.Addr) (int, error) {
	if p.onServerHello != nil && startsWith(packet, serverHello) {
		p.onServerHello()
	}
	_, _ = p.socket.WriteTo(packet, p.remote)
	return len(packet), nil
}

// Close ends the pipe. Reads go on until then, so that DTLS can tell the peer first.
func (p *path) Close() error {
	p.cancel()
	p.closeOnce.Do(func() { close(p.closed) })
	return nil
}

func (p *path) SetReadDeadline(t time.Time) error {
	p.readDeadline.Set(t)
	return nil
}

func (p *path) SetDeadline(t time.Time) error { return p.SetReadDeadline(t) }

func (*path) SetWriteDeadline(time.Time) error { return nil }
