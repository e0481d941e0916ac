package p2p_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/client"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/proto"
	ma "github.com/multiformats/go-multiaddr"

	"coop/crdt/rules/member"
	"coop/sync/p2p"
	"coop/sync/replica"
)

func relaying(o *options) { o.relay = true }

func (n *node) peerID() peer.ID { return n.net.Host().ID() }

// hidden is an address at which a node cannot be reached.
func (n *node) hidden() string { return "/ip4/127.0.0.1/tcp/1/p2p/" + n.peerID().String() }

// sessionAddr returns the address of a node's session with another, or "" if there is none.
func (n *node) sessionAddr(to *node) string {
	for _, id := range n.live() {
		if a := n.net.Addr(id); strings.HasSuffix(a, to.peerID().String()) {
			return a
		}
	}
	return ""
}

// behind starts a node that is reachable through a relay.
func behind(t *testing.T, relay *node, name string, change ...func(*options)) *node {
	n := start(t, name, change...)
	n.dial(relay)
	until(t, name+" has a reservation", func() bool { return len(n.net.Relays()) > 0 })
	return n
}

func callThrough(ctx context.Context, h host.Host, relay, to *node) error {
	way := ma.StringCast("/p2p/" + relay.peerID().String() + "/p2p-circuit")
	return h.Connect(ctx, peer.AddrInfo{ID: to.peerID(), Addrs: []ma.Multiaddr{way}})
}

// TestRelayCarriesSessionAndGossip checks that two nodes that cannot reach each other get a session and gossip through
// a relay, without a limit.
func TestRelayCarriesSessionAndGossip(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana", relaying)
	bo := behind(t, ana, "Bo")
	chi := behind(t, ana, "Chi", func(o *options) { o.addrs = []string{bo.hidden()} })
	until(t, "they meet through Ana", func() bool { return strings.Contains(chi.sessionAddr(bo), "p2p-circuit") })
	until(t, "they gossip", func() bool { return chi.net.Gossips(bo.peerID()) && bo.net.Gossips(chi.peerID()) })
	const size = 20 << 20
	began := time.Now()
	if got := pour(t, chi, bo, size); got != size {
		t.Errorf("%d bytes of %d came through", got, size)
	}
	t.Logf("20 MiB in %v", time.Since(began))
	for _, id := range chi.live() {
		if kept := strings.Join(chi.net.PeerAddrs(id), " "); strings.Contains(kept, "p2p-circuit") {
			t.Errorf("a circuit is remembered: %s", kept)
		}
	}
}

// pour sends bytes over the connection that two nodes have, and returns how many arrive.
func pour(t *testing.T, from, to *node, size int64) int64 {
	came := make(chan int64, 1)
	to.net.Host().SetStreamHandler("/pour", func(s network.Stream) {
		n, _ := io.Copy(io.Discard, s)
		came <- n
	})
	s := must(from.net.Host().NewStream(t.Context(), to.peerID(), "/pour"))
	_, _ = io.CopyN(s, rand.Reader, size)
	s.CloseWrite()
	select {
	case n := <-came:
		return n
	case <-time.After(patience):
		return 0 // it ended before a byte was read
	}
}

// TestSessionMovesFromRelayToDirectConnection checks that the session and gossip move to a punched direct connection
// and survive the loss of the relay, whichever side opens the stream.
func TestSessionMovesFromRelayToDirectConnection(t *testing.T) {
	t.Parallel()
	quic := func(o *options) { o.listen = "127.0.0.1:0" }
	for _, names := range [][2]string{{"Bo", "Chi"}, {"Chi", "Bo"}} {
		t.Run(names[0], func(t *testing.T) {
			ana := start(t, "Ana", relaying)
			a := behind(t, ana, names[0], quic)
			b := behind(t, ana, names[1], quic, func(o *options) { o.addrs = []string{a.hidden()} })
			until(t, "no circuit is left", func() bool {
				relayed := func(c network.Conn) bool { return strings.Contains(c.RemoteMultiaddr().String(), "circuit") }
				return a.sessionAddr(b) != "" && !slices.ContainsFunc(a.net.Host().Network().Conns(), relayed)
			})
			ana.stop()
			until(t, "gossip goes both ways", func() bool {
				a.write("note", nil)
				b.write("note", nil)
				time.Sleep(50 * time.Millisecond) // not a flood
				return a.gossipCount.Load() > 0 && b.gossipCount.Load() > 0
			})
		})
	}
}

// TestInvitesOmitInvalidRelayAddresses checks that only valid addresses of a relay get into invites.
func TestInvitesOmitInvalidRelayAddresses(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana", relaying)
	bo := behind(t, ana, "Bo")
	for _, said := range []string{"/dns/a\x01b/tcp/1", "/dns4/a\xffb.org/udp/1/quic-v1"} {
		bo.net.Host().Peerstore().AddAddr(ana.peerID(), ma.StringCast(said), time.Hour)
	}
	if got := bo.net.Relays(); !slices.Equal(got, ana.net.Addrs()) {
		t.Errorf("an invite would name %q", got)
	}
}

// TestInvitesNameAbsentRelay checks that invites name an absent relay, but not one that has stopped relaying or
// was removed.
func TestInvitesNameAbsentRelay(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana", relaying)
	at := ana.net.Addrs()
	bo, chi := behind(t, ana, "Bo", func(o *options) { o.addrs = at }), behind(t, ana, "Chi")
	ana.stop()
	until(t, "Ana is away", func() bool { return bo.net.Relays() == nil && chi.net.Relays() == nil })
	if got := bo.net.LastRelays(); !slices.Equal(got, at) {
		t.Errorf("while the relay is away an invite names %q", got)
	}
	if chi.net.LastRelays() != nil {
		t.Error("an invite names a relay that is neither remembered nor passed on")
	}
	back := start(t, "Ana")
	until(t, "Bo sees that she is none now", func() bool {
		_ = bo.net.Dial(t.Context(), back.net.Addrs()[0])
		return bo.net.LastRelays() == nil
	})
}

// TestRelayIsOffByDefault checks that relaying is off by default.
func TestRelayIsOffByDefault(t *testing.T) {
	t.Parallel()
	ana, bo := start(t, "Ana"), start(t, "Bo")
	bo.dial(ana)
	if _, err := client.Reserve(t.Context(), bo.net.Host(), peer.AddrInfo{ID: ana.peerID()}); err == nil {
		t.Error("a node is a relay without being told")
	}
}

// TestPeersNoticeRelayBeingSwitched checks that peers notice when a running node becomes a relay, and that its
// circuits end when it stops.
func TestPeersNoticeRelayBeingSwitched(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana")
	bo := start(t, "Bo", func(o *options) { o.addrs = ana.net.Addrs() })
	chi := start(t, "Chi", func(o *options) { o.addrs = append(ana.net.Addrs(), bo.hidden()) })
	until(t, "both are with Ana", func() bool { return len(ana.live()) == 2 })
	for _, on := range []bool{true, false} {
		if err := ana.net.SetRelay(on); err != nil || ana.net.Relaying() != on {
			t.Fatal(on, err)
		}
		until(t, fmt.Sprint("they follow the switch to ", on), func() bool {
			reserved, carried := len(bo.net.Relays()) > 0, strings.Contains(chi.sessionAddr(bo), "p2p-circuit")
			return len(ana.live()) == 2 && reserved == on && carried == on
		})
	}
}

// tap is a host that records the bytes of the circuits that it relays, after removing its own layer
// of encryption.
type tap struct {
	host.Host
	mu   sync.Mutex
	kept [2][]byte // bytes seen in each direction
}

func (t *tap) SetStreamHandler(id protocol.ID, handle network.StreamHandler) {
	t.Host.SetStreamHandler(id, func(s network.Stream) { handle(tapped{s, t}) })
}

func (t *tap) keep(way int, b []byte) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.kept[way] = append(t.kept[way], b...)
}

type tapped struct {
	network.Stream
	tap *tap
}

func (s tapped) Read(b []byte) (int, error) {
	n, err := s.Stream.Read(b)
	s.tap.keep(0, b[:n])
	return n, err
}

func (s tapped) Write(b []byte) (int, error) {
	s.tap.keep(1, b)
	return s.Stream.Write(b)
}

// TestRelaySeesNoPlaintext admits a newcomer through a relay, and checks that the relay sees nothing of the
// exchange.
func TestRelaySeesNoPlaintext(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana")
	capture := &tap{Host: ana.net.Host()}
	if err := ana.net.RelayOn(capture); err != nil {
		t.Fatal(err)
	}
	bo := behind(t, ana, "Bo")
	dan := invitedThrough(t, ana, bo, "Daniel", false)
	until(t, "Daniel is in", func() bool { return strings.Contains(dan.sessionAddr(bo), "p2p-circuit") })
	capture.mu.Lock()
	defer capture.mu.Unlock()
	all := slices.Concat(capture.kept[:]...)
	if !bytes.Contains(all, []byte("/noise")) || len(all) < 2000 {
		t.Fatalf("the session is not in the capture: %q", all)
	}
	bos, dans := bo.key.Public(), dan.key.Public()
	for _, secret := range []string{"Daniel", "laptop", "Willow", "/coop/", string(founding.ID[:]), string(bos[:]), string(dans[:])} {
		if bytes.Contains(all, []byte(secret)) {
			t.Errorf("the relay carried %q in clear", secret)
		}
	}
}

// TestRelayRefusesStrangers: a stranger gets neither a reservation nor a circuit.
func TestRelayRefusesStrangers(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana", relaying)
	bo := behind(t, ana, "Bo")
	mallory := stranger(t, ana, true)
	if err := p2p.AddCircuits(mallory); err != nil {
		t.Fatal(err)
	}
	if _, err := client.Reserve(t.Context(), mallory, peer.AddrInfo{ID: connect(t, mallory, ana)}); err == nil {
		t.Error("a stranger has a reservation")
	}
	if callThrough(t.Context(), mallory, ana, bo) == nil {
		t.Error("a stranger has a circuit")
	}
}

// invitedThrough starts a newcomer whose sponsor is reachable only through a relay.
func invitedThrough(t *testing.T, relay, sponsor *node, name string, asks bool) *node {
	code := member.Invite{Coop: founding.ID, Seed: seedOf("code " + name)}
	invite := sponsor.write(member.KindInvite, member.NewInvite(code.Key().Public(), 1, 0, asks))
	until(t, "the relay knows the invite", func() bool { return relay.holds(invite) })
	terms := member.JoinRequestTerms{Coop: founding.ID, Name: name, DeviceName: "laptop"}
	request := must(member.NewJoinRequest(terms, code.Key(), keyOf("root "+name), keyOf(name)))
	return start(t, name, func(o *options) {
		o.joinRequest, o.addrs = request.Encode(), append(sponsor.net.Relays(), sponsor.hidden())
	})
}

// TestRelayLimitsNewcomersUntilAdmitted checks that a newcomer reaches its sponsor through a circuit that is limited
// until admission.
func TestRelayLimitsNewcomersUntilAdmitted(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana", relaying)
	bo := behind(t, ana, "Bo")
	dan := invitedThrough(t, ana, bo, "Dan", false)
	until(t, "Dan is in", func() bool { return dan.sessionAddr(bo) != "" && dan.sessionAddr(ana) != "" })
	session := dan.live()

	eve := invitedThrough(t, ana, bo, "Eve", true)
	until(t, "Eve is at Bo's door", func() (there bool) {
		bo.turn(func() {
			there = slices.ContainsFunc(bo.events, func(e replica.Event) bool { return e.Device == eve.key.Public() })
		})
		return there
	})
	if !slices.Equal(dan.live(), session) {
		t.Error("a second circuit through one relay ended the first")
	}
	if _, err := client.Reserve(t.Context(), eve.net.Host(), peer.AddrInfo{ID: ana.peerID()}); err == nil {
		t.Error("a newcomer has a reservation")
	}
	time.Sleep(3 * time.Second) // otherwise the rate limit disconnects her
	for range 2 {               // reserved but never used
		s := must(eve.net.Host().NewStream(t.Context(), ana.peerID(), proto.ProtoIDv2Hop))
		must(s.Write(nil))
	}
	until(t, "Eve has her share", func() bool { return !ana.net.WouldCarry(eve.peerID(), bo.peerID()) })
	if !ana.net.WouldCarry(dan.peerID(), bo.peerID()) {
		t.Error("a newcomer took the circuits of members")
	}
	if got := pour(t, eve, bo, 1<<20); got > 256<<10 {
		t.Errorf("a newcomer's circuit carried %d bytes", got)
	}
	if got := pour(t, dan, bo, 1<<20); got != 1<<20 {
		t.Errorf("the circuit of who was let in carried %d bytes", got)
	}
}
