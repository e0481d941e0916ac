package internet

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"slices"
	"sync"

	"golang.org/x/sys/unix"
)

// A Packet is a TCP or UDP packet that a machine has sent or received.
type Packet struct {
	Sent     bool
	From, To netip.AddrPort
	Size     int    // in bytes, with the IP header
	Payload  []byte // of a UDP packet

	isUDP bool
}

func (p Packet) String() string {
	return fmt.Sprintf("%s > %s, %d bytes, UDP %t", p.From, p.To, p.Size, p.isUDP)
}

// A Capture records the packets on all interfaces of a machine except loopback.
type Capture struct {
	mu      sync.Mutex
	packets []Packet
}

// Capture records m's packets until the test ends, also after m has moved.
func (m *Machine) Capture() *Capture {
	m.in.t.Helper()
	const bufferBytes = 32 << 20 // so that a busy test loses nothing
	everyProtocol := binary.NativeEndian.Uint16([]byte{0, unix.ETH_P_ALL})
	var fd int
	m.in.must(m.Do(func() (err error) {
		fd, err = unix.Socket(unix.AF_PACKET, unix.SOCK_DGRAM|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, int(everyProtocol))
		return err
	}))
	socket := os.NewFile(uintptr(fd), "capture")
	m.in.t.Cleanup(func() { socket.Close() })
	m.in.must(unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_RCVBUFFORCE, bufferBytes))
	raw, err := socket.SyscallConn()
	m.in.must(err)
	c := new(Capture)
	go raw.Read(c.drain) // until the socket is closed
	return c
}

// drain records the packets that are waiting on a socket, and reports whether the socket has failed.
func (c *Capture) drain(fd uintptr) (failed bool) {
	buffer := make([]byte, 1<<16)
	for {
		n, from, err := unix.Recvfrom(int(fd), buffer, 0)
		if err != nil {
			return !errors.Is(err, unix.EAGAIN)
		}
		link := from.(*unix.SockaddrLinklayer)
		p, ok := parsePacket(buffer[:n])
		if !ok || link.Hatype == unix.ARPHRD_LOOPBACK {
			continue
		}
		p.Sent = link.Pkttype == unix.PACKET_OUTGOING
		c.mu.Lock()
		c.packets = append(c.packets, p)
		c.mu.Unlock()
	}
}

// Packets returns what has been recorded so far.
func (c *Capture) Packets() []Packet {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.packets)
}

// parsePacket reads an IP packet. It reports false for anything but TCP and UDP.
func parsePacket(b []byte) (p Packet, ok bool) {
	const minIPv4Header, ipv6Header, udpHeader = 20, 40, 8
	var protocol byte
	var addresses []byte // the source, and then the destination
	var header int
	switch {
	case len(b) >= minIPv4Header && b[0]>>4 == 4:
		header = 4 * int(b[0]&0xf)
		protocol = b[9]
		addresses = b[12:minIPv4Header]
	case len(b) >= ipv6Header && b[0]>>4 == 6:
		header = ipv6Header
		protocol = b[6]
		addresses = b[8:ipv6Header]
	}
	p.isUDP = protocol == unix.IPPROTO_UDP
	if (!p.isUDP && protocol != unix.IPPROTO_TCP) || len(b) < header+udpHeader {
		return p, false
	}
	from, _ := netip.AddrFromSlice(addresses[:len(addresses)/2])
	to, _ := netip.AddrFromSlice(addresses[len(addresses)/2:])
	p.From = netip.AddrPortFrom(from, binary.BigEndian.Uint16(b[header:]))
	p.To = netip.AddrPortFrom(to, binary.BigEndian.Uint16(b[header+2:]))
	p.Size = len(b)
	if p.isUDP {
		p.Payload = slices.Clone(b[header+udpHeader:])
	}
	return p, true
}
