package p2p

import (
	"errors"
	"fmt"
	"io"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
)

// wired is a connection between two addresses.
type wired struct{ here, there ma.Multiaddr }

func (w wired) LocalMultiaddr() ma.Multiaddr  { return w.here }
func (w wired) RemoteMultiaddr() ma.Multiaddr { return w.there }
func (w wired) Close() error                  { return nil }

func from(ip string, port int) wired {
	return wired{ma.StringCast("/ip4/10.0.0.9/tcp/4001"), ma.StringCast(fmt.Sprintf("/ip4/%s/tcp/%d", ip, port))}
}

// TestFullSlotsEvictOldestFromBusiestAddress checks that when strangers' slots are full, the oldest connection from the
// busiest address is evicted. Other strangers, waiting newcomers and known peers stay.
func TestFullSlotsEvictOldestFromBusiestAddress(t *testing.T) {
	ls := connections{all: map[string]*connection{}}
	defer ls.stop()
	put := func(c wired, r rank, p peer.ID) []io.Closer {
		_, out := ls.put(c, c, r, p)
		return out
	}
	put(from("10.0.0.1", 1), friend, "Ana")
	put(from("10.0.0.1", 2), newcomer, "Dan")
	put(from("10.0.0.2", 1), stranger, "")
	for i := range 3 * maxSlots {
		out := put(from("10.0.0.1", 100+i), stranger, "")
		oldest := 100 + i - (maxSlots - 1)
		switch {
		case oldest < 100 && len(out) != 0:
			t.Fatalf("the stranger %d takes a place that nobody needs", i)
		case oldest >= 100 && (len(out) != 1 || connKey(out[0].(wired)) != connKey(from("10.0.0.1", oldest))):
			t.Fatalf("for the stranger %d goes %v", i, out)
		}
	}
	if got, want := len(ls.all), maxSlots+2; got != want {
		t.Errorf("%d connections, want %d", got, want)
	}
	if got := put(from("10.0.0.1", 2), stranger, ""); len(got) == 0 || connKey(got[0].(wired)) != connKey(from("10.0.0.1", 2)) {
		t.Errorf("a dead connection with the same ends stays: %v", got)
	}
}

// TestCrossingQUICDialsAreBothKept checks that simultaneous dials, which have the same addresses, are both kept.
func TestCrossingQUICDialsAreBothKept(t *testing.T) {
	var hosts [2]*leanHost
	for i := range hosts {
		h, err := newHost([32]byte{byte(i)}, &network.NullResourceManager{}, nil)
		if err != nil {
			t.Fatal(err)
		}
		defer h.Close()
		if hosts[i] = h; h.swarm.Listen(ma.StringCast("/ip4/127.0.0.1/udp/0/quic-v1")) != nil {
			t.Fatal("cannot listen")
		}
	}
	ana, bo := hosts[0], hosts[1]
	came := make(chan network.Conn, 2)
	ana.swarm.Notify(&network.NotifyBundle{ConnectedF: func(_ network.Network, c network.Conn) { came <- c }})
	if err := ana.Connect(t.Context(), peer.AddrInfo{ID: bo.ID(), Addrs: bo.swarm.ListenAddresses()}); err != nil {
		t.Fatal(err)
	}
	at := ana.swarm.ListenAddresses()[0]
	late, err := bo.swarm.TransportForDialing(at).Dial(t.Context(), at, ana.ID())
	if err != nil {
		t.Fatal(err)
	}
	defer late.Close()
	defer time.AfterFunc(time.Minute, func() { close(came) }).Stop()
	first, second := <-came, <-came
	if second == nil {
		t.Fatal("a call did not arrive")
	}
	if !first.RemoteMultiaddr().Equal(second.RemoteMultiaddr()) {
		t.Fatalf("the ends differ: %v and %v", first, second)
	}
	ls := connections{all: map[string]*connection{}}
	defer ls.stop()
	for _, c := range []network.Conn{first, second} {
		if _, out := ls.put(c, c, friend, bo.ID()); out != nil {
			t.Errorf("%v has to go", out)
		}
	}
}

// TestAddressesAreGroupedByHousehold checks that addresses are grouped by household or office.
func TestAddressesAreGroupedByHousehold(t *testing.T) {
	for addr, want := range map[string]string{
		"/ip4/192.0.2.7/tcp/1":             "192.0.2.7/32",
		"/ip6/2001:db8:1:2:3::4/udp/1":     "2001:db8:1::/56",
		"/ip6/::ffff:192.0.2.7/udp/1":      "192.0.2.7/32",
		"/dns4/example.org/tcp/1":          "invalid Prefix",
		"/ip6zone/eth0/ip6/fe80::1/tcp/22": "fe80::/56",
	} {
		if got := origin(ma.StringCast(addr)).String(); got != want {
			t.Errorf("%s is from %s, want %s", addr, got, want)
		}
	}
}

// TestWholeCoopFitsBehindOneAddress connects 200 people with two computers each from one address at once. A stranger
// at that address must not use up their resources.
func TestWholeCoopFitsBehindOneAddress(t *testing.T) {
	m, err := newLimits()
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()
	at := ma.StringCast("/ip4/192.0.2.7/tcp/4001")
	for range 500 { // connection attempts
		c, err := m.OpenConnection(network.DirInbound, true, at)
		if err != nil {
			t.Fatal(err)
		}
		c.Done()
	}
	for i := range 400 {
		c, err := m.OpenConnection(network.DirInbound, true, at)
		if err == nil {
			err = c.SetPeer(peer.ID(fmt.Sprint("peer ", i)))
		}
		if err != nil {
			t.Fatalf("the computer %d is kept out: %v", i, err)
		}
		defer c.Done()
		for range 4 {
			s, err := m.OpenStream(peer.ID(fmt.Sprint("peer ", i)), network.DirInbound)
			if err != nil {
				t.Fatalf("the computer %d opens no stream: %v", i, err)
			}
			defer s.Done()
			if err := s.SetProtocol(protocolID); err != nil {
				t.Fatal(err)
			}
		}
	}
	if _, err := m.OpenConnection(network.DirOutbound, true, at); err != nil {
		t.Errorf("this node cannot call there: %v", err)
	}
	if !m.VerifySourceAddress(nil) {
		t.Error("a QUIC handshake begins from an address that somebody invented")
	}
}

// TestResourcesOfOnePeerAreLimited checks the resource limits for one peer.
func TestResourcesOfOnePeerAreLimited(t *testing.T) {
	m, err := newLimits()
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()
	conns, streams := 0, 0
	for range 4 * streamsPerPeer {
		if c, err := m.OpenConnection(network.DirInbound, true, ma.StringCast("/ip4/192.0.2.7/tcp/4001")); err == nil {
			defer c.Done()
			if c.SetPeer("Mallory") == nil {
				conns++
			}
		}
		if s, err := m.OpenStream("Mallory", network.DirInbound); err == nil {
			defer s.Done()
			streams++
		}
	}
	if conns != connsPerPeer || streams != streamsPerPeer {
		t.Errorf("%d connections, %d streams", conns, streams)
	}
}

// TestQUICHandshakesAreBounded checks that unfinished QUIC handshakes are bounded and take no slots from TCP.
func TestQUICHandshakesAreBounded(t *testing.T) {
	m, err := newLimits()
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()
	at := ma.StringCast("/ip4/192.0.2.7/udp/4001/quic-v1")
	var open []network.ConnManagementScope
	for {
		c, err := m.OpenConnection(network.DirInbound, false, at)
		if errors.Is(err, errTooManyHandshakes) {
			break
		}
		if open = append(open, c); err != nil || len(open) > maxQUICHandshakes {
			t.Fatalf("%d handshakes, %v", len(open), err)
		}
	}
	for range maxSlots {
		c, err := m.OpenConnection(network.DirInbound, true, ma.StringCast("/ip4/192.0.2.7/tcp/4001"))
		if err != nil {
			t.Fatalf("TCP: %v", err)
		}
		defer c.Done()
	}
	if err := open[0].SetPeer("Ana"); err != nil {
		t.Fatal(err)
	}
	open[1].Done()
	open[1].Done() // more than once, as libp2p does
	for i := range 3 {
		c, err := m.OpenConnection(network.DirInbound, false, at)
		if (err == nil) != (i < 2) {
			t.Errorf("handshake %d after two ended: %v", i, err)
		}
		if err == nil {
			defer c.Done()
		}
	}
	for _, c := range open {
		c.Done()
	}
}

// TestConnectionTimesOutOnlyWithoutSession checks that a peer has time to return after its session ends, and that new
// sessions do not extend the time of a peer that was never welcomed.
func TestConnectionTimesOutOnlyWithoutSession(t *testing.T) {
	ls := connections{all: map[string]*connection{}}
	defer ls.stop()
	c := from("10.0.0.1", 1)
	l, _ := ls.put(c, c, stranger, "Bo")
	ls.settle("Bo", friend, false)
	if l.rank != friend || l.end.Stop() {
		t.Error("who was let in is thrown out")
	}
	ls.settle("Bo", stranger, true)
	if l.rank != friend || !l.end.Stop() {
		t.Error("whose session ended stays for ever")
	}
}

func TestTCPIsDialledFirstOnPrivateAddresses(t *testing.T) {
	udp, tcp := ma.StringCast("/ip4/192.0.2.7/udp/4001/quic-v1"), ma.StringCast("/ip4/192.0.2.7/tcp/4001")
	got := inOrder([]ma.Multiaddr{udp, tcp})
	if len(got) != 2 || !got[0].Addr.Equal(tcp) || got[0].Delay != 0 || got[1].Delay != answerTimeout {
		t.Errorf("both: %v", got)
	}
	if got := inOrder([]ma.Multiaddr{udp}); len(got) != 1 || got[0].Delay > 0 {
		t.Errorf("QUIC alone: %v", got)
	}
	udp, tcp = ma.StringCast("/dns/coop.example.org/udp/4001/quic-v1"), ma.StringCast("/ip4/11.0.0.1/tcp/4001")
	if got := inOrder([]ma.Multiaddr{circuit, tcp, udp}); !got[0].Addr.Equal(udp) || !got[2].Addr.Equal(circuit) ||
		got[1].Delay != dialStagger || got[2].Delay != 2*dialStagger {
		t.Errorf("over the internet: %v", got)
	}
}

// TestStrangersLearnOnlyAnnouncedPublicAddresses checks that strangers learn no public address except those announced
// on purpose.
func TestStrangersLearnOnlyAnnouncedPublicAddresses(t *testing.T) {
	announced, _ := announcedAddrs([]string{"coop.example.org:4001"})
	h := leanHost{announced: announced}
	got := h.disclosedAddrs([]ma.Multiaddr{ma.StringCast("/ip6/2a00::1/tcp/1"), ma.StringCast("/ip4/10.0.0.1/tcp/1")})
	if want := "[/dns/coop.example.org/tcp/4001 /dns/coop.example.org/udp/4001/quic-v1 /ip4/10.0.0.1/tcp/1]"; fmt.Sprint(got) != want {
		t.Errorf("told %v", got)
	}
	for _, typed := range []string{"coop.example.org", ":4001", "a:b", "a\x01b:1"} {
		if got, err := announcedAddrs([]string{typed}); err == nil {
			t.Errorf("%q is announced as %v", typed, got)
		}
	}
}
