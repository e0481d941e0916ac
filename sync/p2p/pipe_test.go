package p2p_test

import (
	"context"
	"io"
	"math/rand/v2"
	"net"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"

	"coop/crdt/rules/member"
	"coop/sync/pipe"
)

func onUDP(o *options) { o.listen = "/ip4/127.0.0.1/udp/0/quic-v1" }

// pipeAddr returns the address at which a test's node dials a pipe to n.
func pipeAddr(n *node) string { return strings.Replace(n.net.Addrs()[0], "/quic-v1", "/webrtc", 1) }

func udpAddr(n *node) string { return "127.0.0.1:" + strings.Split(n.net.Addrs()[0], "/")[4] }

// startPhone starts a node that dials pipes.
func startPhone(t *testing.T, name string) *node {
	n := start(t, name)
	n.net.DialPipes()
	return n
}

// exchange checks that a new record of each node reaches the other.
func exchange(t *testing.T, a, b *node) {
	t.Helper()
	for _, ends := range [][2]*node{{a, b}, {b, a}} {
		r := ends[0].write(member.KindInvite, member.NewInvite(keyOf(ends[0].net.Addrs()[0]).Public(), 1, 0, false))
		until(t, "the record arrives", func() bool { return ends[1].holds(r) })
	}
}

// TestPipeSharesPortWithQUIC syncs over a pipe and over QUIC on the same port. Neither the port's second use nor the
// phone's source address is published.
func TestPipeSharesPortWithQUIC(t *testing.T) {
	t.Parallel()
	ana, bo, chi := start(t, "Ana", onUDP), startPhone(t, "Bo"), start(t, "Chi")
	if err := bo.net.Dial(t.Context(), pipeAddr(ana)); err != nil {
		t.Fatal(err)
	}
	until(t, "the nodes meet", func() bool { return len(ana.live()) == 1 && len(bo.live()) == 1 })
	session := ana.live()[0]
	if from := ana.net.Addr(session); !strings.Contains(from, "/webrtc/") {
		t.Errorf("the phone comes from %s", from)
	}
	exchange(t, ana, bo)
	for _, a := range append(ana.net.PeerAddrs(session), ana.net.Addrs()...) {
		if strings.Contains(a, "webrtc") {
			t.Errorf("%s is passed on", a)
		}
	}
	chi.dial(ana)
	bo.stop()
	until(t, "the phone is missed", func() bool { return len(ana.live()) == 1 })
}

// TestPipeCannotPoseAsAnotherNode checks that the co-op's credentials do not let one member pose as another.
func TestPipeCannotPoseAsAnotherNode(t *testing.T) {
	t.Parallel()
	ana, bo, chi := start(t, "Ana", onUDP), startPhone(t, "Bo"), start(t, "Chi")
	at, _ := peer.SplitAddr(ma.StringCast(pipeAddr(ana)))
	if bo.net.Connect(t.Context(), at.String()+"/p2p/"+chi.net.Host().ID().String()) == nil {
		t.Error("Ana's computer passed for Chi's")
	}
}

// TestOnlyOneOfTwoPipesConnects dials one node twice. Only one pipe may get as far as a connection, or the two
// ends could each close a different one.
func TestOnlyOneOfTwoPipesConnects(t *testing.T) {
	t.Parallel()
	ana, bo := start(t, "Ana", onUDP), startPhone(t, "Bo")
	at, id := peer.SplitAddr(ma.StringCast(pipeAddr(ana)))
	results := make(chan io.Closer)
	for range 2 {
		go func() {
			c, _ := bo.net.Pipes().Dial(t.Context(), at, id)
			results <- c
		}()
	}
	first, second := <-results, <-results
	if (first == nil) == (second == nil) {
		t.Errorf("connections %v and %v, want exactly one", first, second)
	}
	for _, c := range []io.Closer{first, second} {
		if c != nil {
			c.Close()
		}
	}
}

// TestPipesOfStrangersAreEvicted has a reader of the poster hold more pipes than there are slots, among junk
// packets. The oldest are closed, and a member still gets in.
func TestPipesOfStrangersAreEvicted(t *testing.T) {
	ana, bo := start(t, "Ana", onUDP), startPhone(t, "Bo")
	credentials, junk := must(pipe.Derive(secret)), must(net.Dial("udp", udpAddr(ana)))
	defer junk.Close()
	random, packet := rand.NewChaCha8([32]byte{}), make([]byte, 200)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	const surplus = 16
	var closed atomic.Int64
	before := held()
	for range places + surplus {
		for first := range 8 {
			random.Read(packet)
			packet[0] = byte(first * 11) // STUN, DTLS, neither, and QUIC
			junk.Write(packet)
		}
		c := must(pipe.Dial(ctx, credentials, udpAddr(ana)))
		defer c.Close()
		go func() {
			io.Copy(io.Discard, c)
			closed.Add(1)
		}()
	}
	if got := ana.net.Tracked(); got > places {
		t.Errorf("the node holds %d pipes", got)
	} else if got == 0 {
		t.Error("pipes take no slot")
	}
	until(t, "the surplus is closed", func() bool { return closed.Load() >= surplus })
	more := held() - before
	if t.Logf("both ends hold %d kB", more/1000); more > 32<<20 {
		t.Error("that is too much")
	}
	if err := bo.net.Dial(t.Context(), pipeAddr(ana)); err != nil {
		t.Fatal(err)
	}
	exchange(t, ana, bo)
}

func TestDoctorChecksPipes(t *testing.T) {
	t.Parallel()
	ana, bo := start(t, "Ana", onUDP), start(t, "Bo")
	if why := ana.net.ExaminePipes(t.Context()); why != nil {
		t.Errorf("with UDP: %v", why)
	}
	if why := bo.net.ExaminePipes(t.Context()); why == nil || why.Code != "network/phones-need-udp" {
		t.Errorf("with TCP alone: %v", why)
	}
	if err := ana.net.ForgetSecret(); err != nil {
		t.Fatal(err)
	}
	if why := ana.net.ExaminePipes(t.Context()); why == nil || why.Code != "network/phones-blocked" {
		t.Errorf("with no answer: %v", why)
	}
}
