package p2p

import (
	"net"
	"testing"
	"time"

	"golang.org/x/net/ipv4"
)

// TestUnicastIsLeftToResponder shares a port with a stand-in for the system's mDNS responder, on
// loopback. The responder must keep getting unicast packets, and this node gets multicast.
func TestUnicastIsLeftToResponder(t *testing.T) {
	responder := multicastSocket("udp4", &net.UDPAddr{IP: group4.IP})
	if responder == nil {
		t.Fatal("no socket for the responder")
	}
	defer responder.Close()
	group := &net.UDPAddr{IP: group4.IP, Port: responder.LocalAddr().(*net.UDPAddr).Port}
	own := groupSocket4(group)
	if own == nil {
		t.Fatal("no socket for the node")
	}
	defer own.Close()
	loopback, err := net.InterfaceByName("lo")
	if err != nil {
		t.Fatal(err)
	}
	node := ipv4.NewPacketConn(own)
	if err := node.JoinGroup(loopback, group); err != nil {
		t.Fatal(err)
	}
	if err := node.SetMulticastInterface(loopback); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		text     string
		to       *net.UDPAddr
		receiver net.PacketConn
	}{
		{"unicast", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1), Port: group.Port}, responder},
		{"multicast", group, own},
	} {
		if _, err := own.WriteTo([]byte(c.text), c.to); err != nil {
			t.Fatal(err)
		}
		_ = c.receiver.SetReadDeadline(time.Now().Add(10 * time.Second))
		b := make([]byte, 64)
		if n, _, err := c.receiver.ReadFrom(b); err != nil || string(b[:n]) != c.text {
			t.Errorf("received %q, %v; want %q", b[:n], err, c.text)
		}
	}
}
