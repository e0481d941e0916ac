package p2p_test

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	pb "github.com/libp2p/go-libp2p-pubsub/pb"
	"github.com/libp2p/go-libp2p/core/crypto"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/sec"
	"github.com/libp2p/go-libp2p/core/transport"
	"github.com/libp2p/go-libp2p/p2p/muxer/yamux"
	"github.com/libp2p/go-libp2p/p2p/net/upgrader"
	"github.com/libp2p/go-libp2p/p2p/security/noise"
	"github.com/libp2p/go-libp2p/p2p/transport/tcp"
	ma "github.com/multiformats/go-multiaddr"
	"google.golang.org/protobuf/proto"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/sync/replica"
	"coop/sync/wire"
)

// The limits on strangers in docs/protocol/network.md 17.8.
const (
	places         = 64 // connections
	streamsAtOnce  = 6
	streamLifetime = 15 * time.Second

	// A session of a removed device: hello, proof, show, and a welcome that crosses the bye.
	messagesOut = 4
	turnsOut    = 20
)

// idle connects to a node under a new identity and sends nothing.
func idle(t *testing.T, to string) transport.CapableConn {
	t.Helper()
	key, _, err := crypto.GenerateEd25519Key(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	muxers := []upgrader.StreamMuxer{{ID: yamux.ID, Muxer: yamux.DefaultTransport}}
	noises := must(noise.New(noise.ID, key, muxers))
	up := must(upgrader.New([]sec.SecureTransport{noises}, muxers, nil, nil, nil))
	addr, id := peer.SplitAddr(must(ma.NewMultiaddr(to)))
	c, err := must(tcp.NewTCPTransport(up, nil, nil)).Dial(t.Context(), addr, id)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

func dialTCP(t *testing.T, to string) net.Conn {
	t.Helper()
	parts := strings.Split(to, "/")
	c := must(net.Dial("tcp", parts[2]+":"+parts[4]))
	t.Cleanup(func() { c.Close() })
	return c
}

// held returns the bytes of the heap that are in use.
func held() int {
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int(m.HeapAlloc)
}

// TestStrangerWithManyStreamsIsDisconnected has a stranger open streams without pause. Few become sessions, the
// stranger is disconnected, and no state or goroutine remains.
func TestStrangerWithManyStreamsIsDisconnected(t *testing.T) {
	ana := start(t, "Ana")
	h := stranger(t, ana, true)
	id := connect(t, h, ana)
	c := h.Network().ConnsToPeer(id)[0]
	goroutines, began := runtime.NumGoroutine(), time.Now()
	for range 2000 {
		s, err := c.NewStream(t.Context())
		if err != nil {
			break
		}
		_, _ = s.Write([]byte("\x13/multistream/1.0.0\n\x0f/coop/sync/1.1\n"))
		_ = s.CloseWrite()
		_, _ = io.Copy(io.Discard, s) // drain the stream
		_ = s.Reset()
	}
	most := streamsAtOnce + 1 + int(time.Since(began)/time.Second)
	if got := int(ana.began.Load()); got > most || got == 0 {
		t.Errorf("%d sessions began, want 1 to %d", got, most)
	}
	until(t, "the stranger is thrown out", c.IsClosed)
	until(t, "no goroutine is left of it", func() bool { return runtime.NumGoroutine() <= goroutines })
}

// TestStrangersSubscriptionsAreNotRead checks that a stranger's hundred thousand subscriptions are not read.
func TestStrangersSubscriptionsAreNotRead(t *testing.T) {
	ana := start(t, "Ana")
	h := stranger(t, ana, true)
	id := connect(t, h, ana)
	before := held()
	for i := range 50 {
		s, err := h.NewStream(t.Context(), id, "/meshsub/1.2.0", "/meshsub/1.1.0")
		if err != nil {
			break // disconnected
		}
		_, _ = s.Write(subscriptions(i, 2000))
		_ = s.CloseWrite()
		if _, err := io.Copy(io.Discard, s); err == nil {
			t.Error("it was read to its end")
		}
	}
	if more := held() - before; more > 4<<20 {
		t.Errorf("the node holds %d bytes more", more)
	}
}

// TestOtherTopicsAreNotRecorded checks that a member's subscriptions to other topics are not recorded.
func TestOtherTopicsAreNotRecorded(t *testing.T) {
	ana := start(t, "Ana")
	h := stranger(t, ana, true)
	double(t, "Bo", h, ana)
	id := connect(t, h, ana)
	s := must(h.NewStream(t.Context(), id, "/meshsub/1.2.0"))
	before := held()
	for i := range 300 {
		if _, err := s.Write(subscriptions(i, 300)); err != nil {
			t.Fatalf("message %d: %v", i, err)
		}
	}
	_ = s.CloseWrite()
	if _, err := io.Copy(io.Discard, s); err != nil {
		t.Fatalf("it was not read to its end: %v", err)
	}
	if more := held() - before; more > 4<<20 {
		t.Errorf("the node holds %d bytes more", more)
	}
}

// subscriptions returns a gossip RPC that subscribes to topics.
func subscriptions(which, n int) []byte {
	var rpc pb.RPC
	for i := range n {
		rpc.Subscriptions = append(rpc.Subscriptions, &pb.RPC_SubOpts{
			Subscribe: proto.Bool(true), Topicid: proto.String(fmt.Sprintf("%080d", which*n+i)),
		})
	}
	b := must(proto.Marshal(&rpc))
	return append(binary.AppendUvarint(nil, uint64(len(b))), b...)
}

// TestCostlyFramesOfStrangersAreNotRead has a stranger send data that is costly to read, decompress or verify in place
// of its hello or proof. Only six bytes are read, and none of it reaches the event loop.
func TestCostlyFramesOfStrangersAreNotRead(t *testing.T) {
	forged := must(record.New(record.Header{Seq: 1, Depth: 1, Kind: "note"}, []byte("x"), keyOf("Mallory")))
	many := slices.Repeat([]*record.Record{forged}, 2007)
	frame := func(packed byte, message []byte) []byte {
		b := binary.BigEndian.AppendUint32(nil, uint32(len(message)+1))
		return append(append(b, packed), message...)
	}
	hello := frame(0, wire.Encode(wire.Hello{Version: wire.Version, Nonce: [32]byte{1}}))
	for _, c := range []struct {
		name  string
		bytes []byte
	}{
		{"records, plain", frame(0, wire.Encode(wire.Records{Records: many[:500]}))},
		{"records, packed", frame(1, append([]byte{10}, make([]byte, 255)...))},
		{"a long hello", frame(0, append([]byte{1}, make([]byte, 200<<10)...))},
		{"a show", frame(0, wire.Encode(wire.Show{Device: keyOf("Bo").Public()}))},
		{"a pull", frame(0, wire.Encode(wire.Pull{}))},
	} {
		for stage, first := range map[string][]byte{"hello": nil, "proof": hello} {
			t.Run(c.name+" for "+stage, func(t *testing.T) {
				t.Parallel()
				ana := start(t, "Ana")
				h := stranger(t, ana, true)
				s := must(h.NewStream(t.Context(), connect(t, h, ana), "/coop/sync/1.1"))
				_, _ = s.Write(append(slices.Clone(first), c.bytes...))
				_, _ = io.Copy(io.Discard, s)
				until(t, "the session ends", func() bool { return ana.ended.Load() > 0 })
				if got := int(ana.net.Received.Load()); got > len(first)+6 {
					t.Errorf("%d bytes were read, want %d", got, len(first)+6)
				}
				if got := int(ana.messageCount.Load()); got != min(1, len(first)) {
					t.Errorf("the loop was handed %d messages", got)
				}
			})
		}
	}
}

// TestIdleStrangersAreBoundedAndClosed has strangers connect and stay silent, some from the first byte. Their number is
// bounded, a member who is not remembered still gets in, and later only the member remains.
func TestIdleStrangersAreBoundedAndClosed(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana")
	var mute []net.Conn
	var proven []transport.CapableConn
	for range 2 * places {
		mute, proven = append(mute, dialTCP(t, ana.net.Addrs()[0])), append(proven, idle(t, ana.net.Addrs()[0]))
	}
	open := func() (n int) {
		for _, c := range proven {
			if !c.IsClosed() {
				n++
			}
		}
		for _, c := range mute {
			_ = c.SetReadDeadline(time.Now().Add(time.Millisecond))
			if _, err := c.Read(make([]byte, 1<<10)); err == nil || errors.Is(err, os.ErrDeadlineExceeded) {
				n++
			}
		}
		return n
	}
	until(t, "the oldest made room", func() bool { return open() <= places })
	bo := start(t, "Bo")
	bo.dial(ana)
	until(t, "strangers are gone", func() bool { return open() == 0 })
	if len(ana.live()) != 1 || len(bo.live()) != 1 {
		t.Error("the member is gone too")
	}
}

// TestRepeatedHellosGainNoTime checks that repeated hellos do not extend a stranger's time.
func TestRepeatedHellosGainNoTime(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana")
	h := stranger(t, ana, true)
	id := connect(t, h, ana)
	c := h.Network().ConnsToPeer(id)[0]
	until(t, "the stranger is thrown out", func() bool {
		if s, err := c.NewStream(t.Context()); err == nil {
			_, _ = s.Write([]byte("\x13/multistream/1.0.0\n\x0f/coop/sync/1.1\n"))
			time.Sleep(2 * time.Second)
			_ = s.Reset()
		}
		return c.IsClosed()
	})
}

// TestEarlierWelcomeKeepsNoConnectionOpen checks that an earlier welcome does not keep a connection open when a
// later session fails.
func TestEarlierWelcomeKeepsNoConnectionOpen(t *testing.T) {
	t.Parallel()
	ana := start(t, "Ana")
	h := stranger(t, ana, true)
	s := double(t, "Bo", h, ana)
	again := must(h.NewStream(t.Context(), s.Conn().RemotePeer(), "/coop/sync/1.1"))
	_, _ = again.Write([]byte("\x00"))
	until(t, "the new session takes the place of the first", func() bool { return ana.ended.Load() == 1 })
	_ = again.Reset()
	until(t, "the connection ends", s.Conn().IsClosed)
}

// TestReconnectingStrangerBlocksNoMember has a stranger reconnect without pause. A member at the same address still
// gets in.
func TestReconnectingStrangerBlocksNoMember(t *testing.T) {
	t.Parallel()
	ana, stop := start(t, "Ana"), make(chan struct{})
	parts := strings.Split(ana.net.Addrs()[0], "/")
	done := make(chan struct{})
	go func() {
		defer close(done)
		for {
			select {
			case <-stop:
				return
			case <-time.After(2 * time.Millisecond):
				if c, err := net.Dial("tcp", parts[2]+":"+parts[4]); err == nil {
					c.Close()
				}
			}
		}
	}()
	start(t, "Bo").dial(ana)
	close(stop)
	<-done
}

// TestWaitingNewcomerStaysConnected checks that a waiting newcomer is not disconnected with the strangers.
func TestWaitingNewcomerStaysConnected(t *testing.T) {
	t.Parallel()
	chi, ana := start(t, "Chi"), start(t, "Ana")
	dan, code := newcomer(t, ana)
	chi.write(member.KindInvite, member.NewInvite(code.Key().Public(), 1, 0, false)) // so Ana's node does not admit him by itself
	ana.dial(chi)
	waits := func() bool {
		dan.mu.Lock()
		defer dan.mu.Unlock()
		return slices.ContainsFunc(dan.r.Peers(), func(p replica.Peer) bool { return !p.Waits.Zero() })
	}
	until(t, "the newcomer waits", waits)
	sessions := dan.began.Load()
	time.Sleep(streamLifetime + time.Second) // longer than a stranger may stay connected
	if now := dan.began.Load(); !waits() || now != sessions {
		t.Errorf("the newcomer was thrown out: he waits: %v, in session %d, not %d", waits(), now, sessions)
	}
}

// TestTCPIsPreferredToQUIC checks that TCP, whose handshake ignores the clock, is preferred to QUIC.
func TestTCPIsPreferredToQUIC(t *testing.T) {
	ana := start(t, "Ana", func(o *options) { o.listen = "127.0.0.1:0" })
	bo := start(t, "Bo", func(o *options) { o.addrs = ana.net.Addrs() })
	until(t, "the nodes meet", func() bool { return len(bo.live()) == 1 })
	if got := bo.net.Addr(bo.live()[0]); !strings.Contains(got, "/tcp/") {
		t.Errorf("they talk over %s", got)
	}
	h := stranger(t, ana, true)
	info := must(peer.AddrInfosFromP2pAddrs(must(ma.NewMultiaddr(tcpOf(t, ana)))))
	if err := h.Connect(context.Background(), info[0]); err != nil {
		t.Fatal(err)
	}
	for _, c := range h.Network().ConnsToPeer(info[0].ID) {
		if got := c.ConnState().Security; got != noise.ID {
			t.Errorf("TCP is made secure by %s", got)
		}
	}
}

func tcpOf(t *testing.T, n *node) string {
	t.Helper()
	for _, a := range n.net.Addrs() {
		if strings.Contains(a, "/tcp/") {
			return a
		}
	}
	t.Fatal("no TCP address")
	return ""
}

// TestReconnectsOfRemovedDeviceAreCheap has a removed device reconnect without pause. Each attempt costs a few short
// messages and loop passes, leaves nothing behind, and keeps no member out.
func TestReconnectsOfRemovedDeviceAreCheap(t *testing.T) {
	ana := start(t, "Ana")
	var fork []*record.Record // the most expensive refusal: the session closes with the proof
	for _, text := range []string{"one", "other"} {
		head := record.Header{Coop: founding.ID, Seq: 1, Parents: []record.ID{founding.ID}, Depth: 2, Kind: "note"}
		fork = append(fork, must(record.New(head, []byte(text), keyOf("Bo"))))
	}
	ana.do(func() { must(ana.r.Gossip(ana.now(), 0, fork)) })
	h := stranger(t, ana, true)
	r, last := copyOf(t, "Bo", h), replica.SessionID(0)
	knock := func() {
		id := connect(t, h, ana)
		s := must(h.NewStream(t.Context(), id, "/coop/sync/1.1"))
		codec := must(wire.NewCodec())
		last++
		r.Connected(time.Now(), last, []byte(id), true)
		for {
			for m, ok := r.Next(last); ok; m, ok = r.Next(last) {
				must(codec.WriteFrame(s, m))
			}
			m, err := codec.ReadFrame(s, func() wire.Expected { return r.Expects(last) })
			if err != nil {
				break
			}
			r.Message(time.Now(), last, m)
			r.Take(time.Now())
		}
		r.Disconnected(last)
		_ = h.Network().ClosePeer(id)
	}
	over := func() bool { return ana.ended.Load() == int64(last) }
	knock() // starts the libraries' one-time goroutines
	until(t, "the first session ends", over)
	const knocks = 100
	goroutines, bytes, told, turns := runtime.NumGoroutine(), held(), ana.messageCount.Load(), ana.turns.Load()
	for range knocks {
		knock()
	}
	until(t, "all sessions end", over)
	if doors := ana.handshakeCodes(); len(doors) != knocks+1 || slices.Compact(doors)[0] != replica.HandshakeOut {
		t.Errorf("%d doors closed, want %d for being out", len(doors), knocks+1)
	}
	if got := ana.messageCount.Load() - told; got > messagesOut*knocks {
		t.Errorf("%d messages were read, want at most %d a session", got, messagesOut)
	}
	if got := ana.turns.Load() - turns; got > turnsOut*knocks {
		t.Errorf("%d turns of the loop, want at most %d a session", got, turnsOut)
	}
	until(t, "no goroutine is left of it", func() bool { return runtime.NumGoroutine() <= goroutines })
	if more := held() - bytes; more > 2<<20 {
		t.Errorf("the node holds %d bytes more", more)
	}
	start(t, "Chi").dial(ana)
}
