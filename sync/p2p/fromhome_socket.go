//go:build !js

package p2p

import (
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/libp2p/go-libp2p/p2p/transport/quicreuse"
	"golang.org/x/net/ipv4"

	"coop/sync/fromhome/dht"
)

// udpSockets manages the sockets that QUIC, pipes and the DHT share.
type udpSockets struct {
	*quicreuse.ConnManager
	deliver atomic.Pointer[func([]byte, netip.AddrPort)] // takes the DHT's packets; nil while the switch is off

	mu  sync.Mutex
	all []*sharedSocket
}

// A sharedSocket is QUIC's socket with the DHT's packets taken out. quic-go would take them for its own, and answer
// with a reset. Embedding the *net.UDPConn keeps segmentation offload and ECN, and with them a third of the speed.
type sharedSocket struct {
	*net.UDPConn
	of      *udpSockets
	batch   *ipv4.PacketConn
	sending sync.Mutex // held while the TTL is lowered
}

// listen opens a socket for [quicreuse.ConnManager].
func (u *udpSockets) listen(network string, at *net.UDPAddr) (net.PacketConn, error) {
	c, err := net.ListenUDP(network, at)
	if err != nil {
		return nil, err
	}
	s := &sharedSocket{UDPConn: c, of: u, batch: ipv4.NewPacketConn(c)}
	u.mu.Lock()
	defer u.mu.Unlock()
	u.all = append(u.all, s)
	return s, nil
}

// boundTo returns the open socket with a local address, or nil.
func (u *udpSockets) boundTo(at *net.UDPAddr) *sharedSocket {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, s := range u.all {
		if local := s.LocalAddr().(*net.UDPAddr); local.Port == at.Port && local.IP.Equal(at.IP) {
			return s
		}
	}
	return nil
}

func (s *sharedSocket) Close() error {
	s.of.mu.Lock()
	s.of.all = slices.DeleteFunc(s.of.all, func(other *sharedSocket) bool { return other == s })
	s.of.mu.Unlock()
	return s.UDPConn.Close()
}

// divert reports whether a packet is the DHT's, and if so delivers or drops it.
func (s *sharedSocket) divert(packet []byte, from net.Addr) bool {
	if !dht.IsPacket(packet) {
		return false
	}
	udp, ok := from.(*net.UDPAddr)
	if deliver := s.of.deliver.Load(); ok && deliver != nil {
		(*deliver)(packet, udp.AddrPort())
	}
	return true
}

// ReadBatch reads packets for quic-go on Linux and macOS, and empties those of the DHT. quic-go skips an empty packet.
// The messages must stay in place, because it pairs them with its buffers by index.
func (s *sharedSocket) ReadBatch(messages []ipv4.Message, flags int) (int, error) {
	n, err := s.batch.ReadBatch(messages, flags)
	for i := range max(n, 0) {
		if m := &messages[i]; s.divert(m.Buffers[0][:m.N], m.Addr) {
			m.N = 0
		}
	}
	return n, err
}

// ReadFrom reads packets for quic-go on Windows, and skips those of the DHT.
func (s *sharedSocket) ReadFrom(p []byte) (int, net.Addr, error) {
	for {
		n, from, err := s.UDPConn.ReadFrom(p)
		if err != nil || !s.divert(p[:n], from) {
			return n, from, err
		}
	}
}

// send sends a datagram, with the usual TTL if ttl is zero. Not every system has a TTL for one packet, so it is set
// for the socket. A QUIC packet that leaves in that instant is lost, and sent again.
func (s *sharedSocket) send(packet []byte, to netip.AddrPort, ttl int) {
	s.sending.Lock()
	defer s.sending.Unlock()
	if ttl != 0 {
		usual, err := s.batch.TTL()
		if err != nil || s.batch.SetTTL(ttl) != nil {
			return
		}
		defer s.batch.SetTTL(usual)
	}
	_, _ = s.WriteToUDPAddrPort(packet, to) // like a packet that is lost on the way
}
