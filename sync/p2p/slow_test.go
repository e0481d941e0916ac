package p2p_test

import (
	"crypto/rand"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/internal/lab/tier"
)

// slowLink forwards connections to a node. It buffers without limit, as the queues of a real link seem to.
type slowLink struct {
	addr    string
	delay   time.Duration // one way
	perByte atomic.Int64  // nanoseconds
	dials   atomic.Int64
}

func newSlowLink(t *testing.T, to *node, delay time.Duration) *slowLink {
	addr, listener := tcpOf(t, to), must(net.Listen("tcp4", "127.0.0.1:0"))
	t.Cleanup(func() { listener.Close() })
	target := strings.Split(addr, "/")[4]
	_, port, _ := net.SplitHostPort(listener.Addr().String())
	l := &slowLink{addr: strings.Replace(addr, "/tcp/"+target, "/tcp/"+port, 1), delay: delay}
	go func() {
		for here, err := listener.Accept(); err == nil; here, err = listener.Accept() {
			l.dials.Add(1)
			if there, err := net.Dial("tcp4", "127.0.0.1:"+target); err == nil {
				go l.forward(t, here, there)
				go l.forward(t, there, here)
			}
		}
	}()
	return l
}

func (l *slowLink) forward(t *testing.T, from, to net.Conn) {
	type packet struct {
		data []byte
		due  time.Time
	}
	queue := make(chan packet, 1<<12)
	go func() {
		defer close(queue)
		b := make([]byte, 1000)
		for n, err := from.Read(b); err == nil; n, err = from.Read(b) {
			queue <- packet{slices.Clone(b[:n]), time.Now().Add(l.delay)}
		}
	}()
	defer to.Close()
	for p := range queue {
		select {
		case <-t.Context().Done():
			return
		case <-time.After(max(time.Until(p.due), time.Duration(l.perByte.Load()*int64(len(p.data))))):
			_, _ = to.Write(p.data)
		}
	}
}

// eventually is like until, for what takes long on a slow link.
func eventually(t *testing.T, what string, done func() bool) {
	t.Helper()
	for end := time.Now().Add(4 * patience); !done(); time.Sleep(200 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("not within %v: %s", 4*patience, what)
		}
	}
}

// With this delay, securing takes over 15 seconds, and so does the session's handshake.
func TestSlowLinkConnectsAtFirstTryWithoutQUIC(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const delay = 3200 * time.Millisecond
	ana := start(t, "Ana")
	link, udp := newSlowLink(t, ana, delay), must(net.ListenPacket("udp4", "127.0.0.1:0"))
	defer udp.Close()
	_, port, _ := net.SplitHostPort(udp.LocalAddr().String())
	quic := "/ip4/127.0.0.1/udp/" + port + "/quic-v1/p2p/" + ana.net.Host().ID().String()
	bo := start(t, "Bo", func(o *options) { o.addrs = []string{link.addr, quic} })
	until(t, "Bo is connecting", func() bool { return slices.Equal(bo.net.Connecting(), []string{link.addr}) })
	eventually(t, "they meet", func() bool { return len(ana.live()) == 1 && len(bo.live()) == 1 || link.dials.Load() > 1 })
	if link.dials.Load() != 1 {
		t.Fatal("the first connection was given up")
	}
	until(t, "Bo is no longer connecting", func() bool { return !bo.net.IsConnecting(link.addr) })
	if got := bo.net.RoundTrip(bo.live()[0]); got < 2*delay {
		t.Errorf("the round trip is %v, want at least %v", got, 2*delay)
	}
	_ = udp.SetReadDeadline(time.Now().Add(50 * time.Millisecond))
	if _, _, err := udp.ReadFrom(make([]byte, 2000)); err == nil {
		t.Error("QUIC was dialled although TCP had answered")
	}
}

func TestCrossingDialsSurviveOnSlowLink(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	const delay = 1300 * time.Millisecond
	ana, bo := start(t, "Ana"), start(t, "Bo")
	toAna, toBo := newSlowLink(t, ana, delay), newSlowLink(t, bo, delay)
	go ana.net.Connect(t.Context(), toBo.addr)
	go bo.net.Connect(t.Context(), toAna.addr)
	eventually(t, "they meet", func() bool { return len(ana.live()) == 1 && len(bo.live()) == 1 })
}

// One record takes 30 seconds here, and pings in both directions wait behind it.
func TestProbesSpareLinkThatIsDelivering(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for _, prober := range []string{"sender", "receiver"} { // apart, because one's ping is a sign of life to the other
		t.Run(prober, func(t *testing.T) {
			t.Parallel()
			probeDuringDelivery(t, prober)
		})
	}
}

func probeDuringDelivery(t *testing.T, prober string) {
	ana, bo := start(t, "Ana"), start(t, "Bo")
	link := newSlowLink(t, ana, 0)
	if err := bo.net.Dial(t.Context(), link.addr); err != nil {
		t.Fatal(err)
	}
	until(t, "they gossip", func() bool { return ana.net.Gossips(bo.net.Host().ID()) })
	time.Sleep(7 * time.Second) // for the checks that follow the first pulls
	body := make([]byte, 15_000)
	rand.Read(body)
	link.perByte.Store(int64(30*time.Second) / int64(len(body)))
	r := ana.write("note", body)
	eventually(t, "the record arrives", func() bool {
		map[string]*node{"sender": ana, "receiver": bo}[prober].net.Probe()
		if ana.ended.Load()+bo.ended.Load() > 0 {
			t.Fatal("the link was cut")
		}
		return bo.holds(r)
	})
}

func TestQUICIsUsedWhereTCPFails(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	ana := start(t, "Ana", func(o *options) { o.listen = listens["quic-v1"] })
	closed := must(net.Listen("tcp4", "127.0.0.1:0"))
	closed.Close()
	_, port, _ := net.SplitHostPort(closed.Addr().String())
	tcp := "/ip4/127.0.0.1/tcp/" + port + "/p2p/" + ana.net.Host().ID().String()
	bo := start(t, "Bo", func(o *options) { o.addrs = append(ana.net.Addrs(), tcp) })
	until(t, "they meet", func() bool { return len(bo.live()) == 1 })
}

func TestHostAndPortResolveToListeningPeer(t *testing.T) {
	ana, bo := start(t, "Ana"), start(t, "Bo")
	want := ana.net.Addrs()[0]
	port := ":" + strings.Split(want, "/")[4]
	for _, host := range []string{"127.0.0.1", "localhost"} {
		if got, err := bo.net.Resolve(t.Context(), host+port); got != want {
			t.Errorf("%s is %q, %v; want %s", host, got, err, want)
		}
	}
	ana.stop()
	for typed, code := range map[string]string{"127.0.0.1" + port: "peer/silent", "the kitchen:1": "address/unclear"} {
		if _, err := bo.net.Resolve(t.Context(), typed); !reason.Is(err, code) {
			t.Errorf("%s: error %v, want %s", typed, err, code)
		}
	}
}
