package p2p_test

import (
	"errors"
	"net"
	"net/netip"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/client"
	"golang.org/x/net/ipv4"

	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/sync/fromhome/reach"
)

func (n *node) transportKey() record.Key { return record.NewPrivate(n.seed).Public() }

// switchOn opens the node for syncing from home. It answers a call with the caller's key, and counts the DHT's packets.
func (n *node) switchOn() (delivered *atomic.Int64) {
	delivered = new(atomic.Int64)
	n.net.Rendezvous().Open(func([]byte, netip.AddrPort) { delivered.Add(1) },
		func(peer record.Key, _ []byte) ([]byte, error) { return peer[:], nil })
	return delivered
}

func loopbackSocket(t *testing.T) (*net.UDPConn, netip.AddrPort) {
	c := must(net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)}))
	t.Cleanup(func() { c.Close() })
	return c, netip.MustParseAddrPort(c.LocalAddr().String())
}

func TestPacketsOfTheDHTAreDivertedAndNeverAnswered(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana", onUDP)
	home := ana.net.Rendezvous()
	outsider, at := loopbackSocket(t)
	packet := []byte("d1:v500:" + strings.Repeat("x", 500) + "e") // quic-go would answer one so long with a reset

	must(outsider.WriteToUDPAddrPort(packet, home.Local().V4))
	home.Send([]byte("while off"), at)
	home.Knock(at, 0)
	start(t, "Bo", onUDP).dial(ana) // so the socket has been read

	delivered := ana.switchOn()
	must(outsider.WriteToUDPAddrPort(packet, home.Local().V4))
	until(t, "the packet is delivered", func() bool { return delivered.Load() == 1 })
	home.Send([]byte("query"), at)
	buffer := make([]byte, 2000)
	must(0, outsider.SetReadDeadline(time.Now().Add(patience)))
	size, from, err := outsider.ReadFromUDPAddrPort(buffer)
	if err != nil || string(buffer[:size]) != "query" || from != home.Local().V4 {
		t.Errorf("the first packet is %q from %v: %v", buffer[:size], from, err)
	}
	must(0, outsider.SetReadDeadline(time.Now().Add(100*time.Millisecond)))
	if size, err := outsider.Read(buffer); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("a further packet: %q, %v", buffer[:size], err)
	}
}

func TestLookupsHaveTheirOwnPortWhileTheSwitchIsOn(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana", onUDP)
	home := ana.net.Rendezvous()
	outsider, at := loopbackSocket(t)
	home.SendLookup([]byte("while off"), at)
	delivered := ana.switchOn()
	defer home.Close()
	home.SendLookup([]byte("lookup"), at)

	buffer := make([]byte, 100)
	must(0, outsider.SetReadDeadline(time.Now().Add(patience)))
	size, from, err := outsider.ReadFromUDPAddrPort(buffer)
	if err != nil || string(buffer[:size]) != "lookup" || from.Port() == home.Local().V4.Port() {
		t.Fatalf("the first packet is %q from %v: %v", buffer[:size], from, err)
	}
	must(outsider.WriteToUDPAddrPort([]byte("d1:y1:re"), from))
	until(t, "the reply is delivered", func() bool { return delivered.Load() == 1 })
}

func TestOnlyAShortKnockHasALowTTL(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana", onUDP)
	ana.switchOn()
	socket, at := loopbackSocket(t)
	router := ipv4.NewPacketConn(socket)
	if err := router.SetControlMessage(ipv4.FlagTTL, true); err != nil {
		t.Skip(err)
	}
	must(0, socket.SetReadDeadline(time.Now().Add(patience)))
	for _, ttl := range []int{2, 4, 0} {
		ana.net.Rendezvous().Knock(at, ttl)
		size, header, _, err := router.ReadFrom(make([]byte, 10))
		if err != nil || size != 1 || (ttl > 0 && header.TTL != ttl) || (ttl == 0 && header.TTL < 32) {
			t.Errorf("TTL %d: %d bytes with %v: %v", ttl, size, header, err)
		}
	}
}

func TestAddressFromANoteIsNeitherKeptNorPassedOn(t *testing.T) {
	t.Parallel()
	ana, bo := start(t, "Ana", onUDP, relaying), start(t, "Bo", onUDP)
	ana.switchOn()
	bo.switchOn()
	forwarded, _ := cable(t, ana.net.Addrs()[0]) // her router's address
	port := strings.Split(forwarded, "/")[4]
	home := bo.net.Rendezvous()
	must(0, home.Dial(t.Context(), ana.transportKey(), []netip.AddrPort{netip.MustParseAddrPort("127.0.0.1:" + port)}))
	until(t, "they are linked", func() bool { return home.Links()[ana.transportKey()].Way == reach.Direct })
	until(t, "Bo has a reservation", func() bool { return len(bo.net.Relays()) > 0 })

	kept := append(bo.net.PeerAddrs(bo.live()[0]), bo.net.LastRelays()...)
	for _, a := range bo.net.Host().Peerstore().Addrs(ana.peerID()) {
		kept = append(kept, a.String())
	}
	if all := strings.Join(kept, " "); strings.Contains(all, "/udp/"+port+"/") {
		t.Errorf("Bo keeps %s", all)
	}
	answer, err := home.Call(t.Context(), ana.transportKey(), nil)
	if caller := bo.transportKey(); err != nil || string(answer) != string(caller[:]) {
		t.Errorf("Ana takes the call for one of %x: %v", answer, err)
	}

	home.Close()
	until(t, "the connection ends with the switch", func() bool { return len(bo.live()) == 0 })
}

func TestOnlyTheDialledNodeWasReached(t *testing.T) {
	t.Parallel()
	ana, bo := start(t, "Ana"), start(t, "Bo")
	bo.dial(ana)
	until(t, "Ana was reached", func() bool {
		nearby, _ := ana.net.Rendezvous().Reached()
		return !nearby.IsZero()
	})
	if _, afar := ana.net.Rendezvous().Reached(); !afar.IsZero() {
		t.Error("a caller on the same network counts as one from afar")
	}
	if nearby, _ := bo.net.Rendezvous().Reached(); !nearby.IsZero() {
		t.Error("the caller counts as reached")
	}
}

func TestRelayAtHomeIsLimitedToItsAllowanceAndToThoseWithTheSwitchOn(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const allowance = 1 << 20
	ana, bo, chi := start(t, "Ana"), start(t, "Bo"), start(t, "Chi")
	ana.switchOn()
	bo.switchOn()
	bo.dial(ana)
	chi.dial(ana)
	time.Sleep(9 * time.Second) // their sessions have stopped asking for a relay
	home := ana.net.Rendezvous()
	home.Relay(allowance)
	until(t, "Bo finds the late relay", func() bool { return len(bo.net.Relays()) > 0 })
	if ana.net.Relaying() {
		t.Error("it counts as the user's setting")
	}
	_, err := client.Reserve(t.Context(), chi.net.Host(), peer.AddrInfo{ID: ana.peerID()})
	if err == nil || callThrough(t.Context(), chi.net.Host(), ana, bo) == nil {
		t.Error("a computer with the switch off is served")
	}

	chi.switchOn()
	until(t, "Ana knows that", func() bool { return home.Links()[chi.transportKey()].SwitchOn })
	chi.net.Host().Network().(*swarm.Swarm).Backoff().Clear(bo.peerID())
	must(0, callThrough(t.Context(), chi.net.Host(), ana, bo))
	until(t, "they meet through Ana", func() bool { return strings.Contains(chi.sessionAddr(bo), "p2p-circuit") })
	if got := pour(t, chi, bo, 4*allowance); got == 0 || got > allowance {
		t.Errorf("%d bytes came through", got)
	}
	if used := home.Relay(0); used < allowance || ana.net.WouldCarry(chi.peerID(), bo.peerID()) {
		t.Errorf("it would go on after %d bytes", used)
	}
}
