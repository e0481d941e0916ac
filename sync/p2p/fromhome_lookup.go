//go:build !js

package p2p

import (
	"errors"
	"net"
	"net/netip"
	"sync"

	"coop/sync/fromhome/dht"
)

const maxLookupReply = 2048

// lookupSocket is the socket for the DHT's lookups. It is open from the first one until the switch is turned off.
type lookupSocket struct {
	mu      sync.Mutex
	conn    *net.UDPConn
	reading sync.WaitGroup
}

// SendLookup implements [rendezvous.Network]. Its socket is bound to the same IP address as QUIC's.
func (h *fromHome) SendLookup(packet []byte, to netip.AddrPort) {
	shared, at := h.listener(true)
	h.lookups.mu.Lock()
	defer h.lookups.mu.Unlock()
	if shared == nil || !h.on.Load() {
		return
	}
	if h.lookups.conn == nil {
		conn, err := net.ListenUDP("udp4", &net.UDPAddr{IP: at.Addr().AsSlice()})
		if err != nil {
			return // the DHT counts as silent, and the next lookup tries again
		}
		h.lookups.conn = conn
		h.lookups.reading.Go(func() { h.deliverReplies(conn) })
	}
	_, _ = h.lookups.conn.WriteToUDPAddrPort(packet, to) // like a packet that is lost on the way
}

// deliverReplies passes on the DHT's packets until conn is closed.
func (h *fromHome) deliverReplies(conn *net.UDPConn) {
	buffer := make([]byte, maxLookupReply)
	for {
		size, from, err := conn.ReadFromUDPAddrPort(buffer)
		if errors.Is(err, net.ErrClosed) {
			return
		}
		deliver := h.n.host.sockets.deliver.Load()
		if err == nil && deliver != nil && dht.IsPacket(buffer[:size]) {
			(*deliver)(buffer[:size], from)
		}
	}
}

func (s *lookupSocket) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.conn != nil {
		_ = s.conn.Close()
		s.reading.Wait()
		s.conn = nil
	}
}
