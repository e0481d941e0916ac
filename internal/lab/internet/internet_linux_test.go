package internet_test

import (
	"net"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"coop/internal/lab/internet"
	"coop/internal/lab/tier"
)

const port = 4001

func listen(t *testing.T, m *internet.Machine) (c *net.UDPConn) {
	t.Helper()
	err := m.Do(func() (err error) {
		c, err = net.ListenUDP("udp", &net.UDPAddr{Port: port})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

func at(ip string) netip.AddrPort { return netip.AddrPortFrom(netip.MustParseAddr(ip), port) }

func send(t *testing.T, c *net.UDPConn, text string, to netip.AddrPort, ttl int) {
	t.Helper()
	raw, _ := c.SyscallConn()
	_ = raw.Control(func(fd uintptr) { _ = unix.SetsockoptInt(int(fd), unix.IPPROTO_IP, unix.IP_TTL, ttl) })
	if _, err := c.WriteToUDPAddrPort([]byte(text), to); err != nil {
		t.Fatal(err)
	}
}

func receive(t *testing.T, c *net.UDPConn) (text string, from netip.AddrPort) {
	t.Helper()
	buffer := make([]byte, 1500)
	_ = c.SetReadDeadline(time.Now().Add(time.Minute))
	n, from, err := c.ReadFromUDPAddrPort(buffer)
	if err != nil {
		t.Fatal(err)
	}
	return string(buffer[:n]), netip.AddrPortFrom(from.Addr().Unmap(), from.Port())
}

// awaitPacket returns the first captured packet that has a text.
func awaitPacket(t *testing.T, c *internet.Capture, text string) internet.Packet {
	t.Helper()
	for end := time.Now().Add(time.Minute); time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
		all := c.Packets()
		if i := slices.IndexFunc(all, func(p internet.Packet) bool { return string(p.Payload) == text }); i >= 0 {
			return all[i]
		}
	}
	t.Fatalf("no packet says %q", text)
	return internet.Packet{}
}

func TestRoutersChoosePortsByTheirTraits(t *testing.T) {
	tier.Long(t)
	in := internet.NewBare(t)
	servers := []*internet.Machine{in.Server(), in.Server(), in.Server()}
	var sockets []*net.UDPConn
	for _, s := range servers {
		sockets = append(sockets, listen(t, s))
	}
	publicPorts := func(r *internet.Router) (ports []uint16) {
		c := listen(t, r.Computer())
		for i, s := range servers {
			send(t, c, "hello", at(s.IP), 64)
			_, from := receive(t, sockets[i])
			ports = append(ports, from.Port())
		}
		return slices.Compact(ports)
	}
	if got := publicPorts(in.Router()); !slices.Equal(got, []uint16{port}) {
		t.Errorf("a plain router uses the ports %d", got)
	}
	if got := publicPorts(in.Router(internet.ChangesPort)); len(got) != 1 || got[0] == port {
		t.Errorf("a router that changes the port uses %d", got)
	}
	if got := publicPorts(in.Router(internet.Symmetric)); len(got) == 1 {
		t.Errorf("a symmetric NAT uses only the port %d", got)
	}
}

func TestOnlyAShortTTLLeavesATrackingRouterUnspoiled(t *testing.T) {
	tier.Long(t)
	in := internet.NewBare(t)
	for ttl, wantSamePort := range map[int]bool{4: true, 64: false} {
		first, second := in.Router(internet.Tracking), in.Router(internet.Tracking)
		a, b := listen(t, first.Computer()), listen(t, second.Computer())
		atFirst, atSecond := first.Capture(), second.Capture()
		send(t, a, "knock", at(second.IP), ttl)
		awaitPacket(t, atSecond, "knock")
		send(t, b, "dial", at(first.IP), 64)
		if got := awaitPacket(t, atFirst, "dial"); (got.From.Port() == port) != wantSamePort || got.Sent {
			t.Errorf("after a packet with the TTL %d, the first router saw %v", ttl, got)
		}
		if wantSamePort {
			receive(t, a)
		}
	}
}

func TestIPv6FirewallsLetOnlyAnswersIn(t *testing.T) {
	tier.Long(t)
	in := internet.NewBare(t)
	first, second := in.Router(internet.IPv6), in.Router(internet.IPv6)
	a, b := listen(t, first.Computer()), listen(t, second.Computer())
	atSecond := second.Capture()
	send(t, a, "unasked", at("2a00:3::2"), 64)
	awaitPacket(t, atSecond, "unasked")
	send(t, b, "dial", at("2a00:2::2"), 64)
	_, from := receive(t, a)
	send(t, a, "answer", from, 64)
	if got, _ := receive(t, b); got != "answer" {
		t.Errorf("the second computer received %q", got)
	}
}

func TestDHTAnswersAComputerThatHasMoved(t *testing.T) {
	tier.Repetition(t)
	in := internet.NewBare(t)
	dht := in.DHT(16)
	computer := in.Router().Computer()
	c := listen(t, computer)
	home := in.Router()
	home.Plug(computer)
	home.Move()
	dht.Silence()()
	const findNode = "d1:ad2:id20:aaaaaaaaaaaaaaaaaaaa6:target20:bbbbbbbbbbbbbbbbbbbbe1:q9:find_node1:t1:x1:y1:qe"
	send(t, c, findNode, netip.MustParseAddrPort(dht.Nodes[15]), 64)
	answer, _ := receive(t, c)
	publicIP := netip.MustParseAddr(home.IP).AsSlice()
	if !strings.Contains(answer, "2:ip6:"+string(publicIP)) || !strings.Contains(answer, "5:nodes208:") {
		t.Errorf("the answer lacks the address %s or eight nodes: %q", home.IP, answer)
	}
}
