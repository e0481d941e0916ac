//go:build !js

package pipe

import (
	"bytes"
	"context"
	"io"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"sync"
	"testing"
	"time"
)

var (
	ours   = must(Derive([32]byte{1}))
	theirs = must(Derive([32]byte{2}))

	shop = netip.MustParseAddrPort("192.0.2.1:4001")
)

// address returns the address of one of many hosts.
func address(host, port int) netip.AddrPort {
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte{10, byte(host >> 16), byte(host >> 8), byte(host)}), uint16(port))
}

// lan is a UDP network in memory, with a listener at shop. Tests use it inside a synctest bubble.
type lan struct {
	t        *testing.T
	listener *Listener
	shop     *socket

	mu      sync.Mutex
	sockets map[netip.AddrPort]*socket
	lose    func() bool // decides whether to drop a packet, or nil
	stray   int         // packets sent to addresses with no socket
}

func newLAN(t *testing.T) *lan {
	n := &lan{t: t, listener: NewListener(ours), sockets: map[netip.AddrPort]*socket{}}
	n.shop = n.bind(shop)
	n.listener.Serve(n.shop)
	t.Cleanup(func() { n.listener.Close() })
	return n
}

func (n *lan) setLoss(lose func() bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.lose = lose
}

// inject has the listener handle a packet from any source address.
func (n *lan) inject(from netip.AddrPort, packet []byte) {
	n.listener.handlePacket(n.shop, packet, from)
}

func (n *lan) dial(c *Credentials, from *socket) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(n.t.Context(), 15*time.Second)
	defer cancel()
	return dialFrom(ctx, c, from, net.UDPAddrFromAddrPort(shop))
}

// connect returns both ends of a new pipe.
func (n *lan) connect(from *socket) (caller, callee net.Conn) {
	n.t.Helper()
	caller, err := n.dial(ours, from)
	if err != nil {
		n.t.Fatal(err)
	}
	n.t.Cleanup(func() { caller.Close() })
	return caller, must(n.listener.Accept())
}

// callers returns the number of pipes for which the listener has state.
func (n *lan) callers() int {
	n.listener.mu.Lock()
	defer n.listener.mu.Unlock()
	return max(len(n.listener.byName), len(n.listener.byAddr), len(n.listener.unverified), n.listener.starting)
}

type datagram struct {
	from netip.AddrPort
	data []byte
}

type socket struct {
	net.PacketConn // nil: the deadlines are not used
	lan            *lan
	addr           netip.AddrPort
	inbox          chan datagram
	ctx            context.Context
	cancel         func()
	beforeWrite    func(packet []byte) // may be nil
}

func (n *lan) bind(addr netip.AddrPort) *socket {
	s := &socket{lan: n, addr: addr, inbox: make(chan datagram, 1024)}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	n.mu.Lock()
	defer n.mu.Unlock()
	n.sockets[addr] = s
	return s
}

func (s *socket) LocalAddr() net.Addr { return net.UDPAddrFromAddrPort(s.addr) }

func (s *socket) Close() error { s.cancel(); return nil }

func (s *socket) ReadFrom(b []byte) (int, net.Addr, error) {
	select {
	case d := <-s.inbox:
		return copy(b, d.data), net.UDPAddrFromAddrPort(d.from), nil
	case <-s.ctx.Done():
		return 0, nil, net.ErrClosed
	}
}

func (s *socket) WriteTo(b []byte, to net.Addr) (int, error) {
	if s.beforeWrite != nil {
		s.beforeWrite(b)
	}
	s.lan.mu.Lock()
	defer s.lan.mu.Unlock()
	switch other := s.lan.sockets[to.(*net.UDPAddr).AddrPort()]; {
	case other == nil:
		s.lan.stray++
	case s.lan.lose == nil || !s.lan.lose():
		select {
		case other.inbox <- datagram{s.addr, slices.Clone(b)}:
		default:
		}
	}
	return len(b), nil
}

// transfer checks that size bytes arrive unchanged.
func transfer(t *testing.T, from, to net.Conn, size int) {
	t.Helper()
	sent, got := make([]byte, size), make([]byte, size)
	rand.NewChaCha8([32]byte{}).Read(sent)
	go from.Write(sent)
	to.SetReadDeadline(time.Now().Add(5 * time.Minute))
	if n, err := io.ReadFull(to, got); err != nil || !bytes.Equal(got, sent) {
		t.Fatalf("%d of %d bytes arrived, equal: %v, error: %v", n, size, bytes.Equal(got, sent), err)
	}
}

// ended reports whether a connection ends within the given time, without delivering anything.
func ended(c net.Conn, within time.Duration) bool {
	c.SetReadDeadline(time.Now().Add(within))
	_, err := c.Read(make([]byte, 1))
	return err == io.EOF
}

// firstHello returns the first DTLS packet of a caller.
var firstHello = sync.OnceValue(func() []byte {
	n, hellos := &lan{sockets: map[netip.AddrPort]*socket{}}, make(chan []byte, 100)
	s := n.bind(address(1, 1))
	s.beforeWrite = func(packet []byte) { hellos <- slices.Clone(packet) }
	p := newPath(newConn(context.Background(), s.LocalAddr(), net.UDPAddrFromAddrPort(shop)), s)
	defer p.Close()
	go ours.call(p, nil)
	return <-hellos
})
