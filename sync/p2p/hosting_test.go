package p2p_test

import (
	"context"
	"io"
	"net"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"coop/sync/pipe"
	"coop/sync/wire"
)

// startAlwaysOn starts Ana's node under the name localhost, and Bo's, whose WebSockets lead there without TLS.
func startAlwaysOn(t *testing.T) (ana, bo *node, url string) {
	ana, bo = start(t, "Ana", func(o *options) { o.name = "localhost" }), start(t, "Bo")
	server := httptest.NewServer(ana.net.SocketHandler())
	t.Cleanup(server.Close)
	bo.net.DialSocketsWith(func(ctx context.Context, url string) (net.Conn, error) {
		if url != "wss://localhost/pipe" {
			t.Errorf("Bo dials %s", url)
		}
		return pipe.DialSocket(ctx, server.URL)
	})
	return ana, bo, server.URL
}

func TestAlwaysOnIsFoundByNameAlone(t *testing.T) {
	t.Parallel()
	ana, bo, _ := startAlwaysOn(t)
	bo.net.SetAlwaysOn("localhost", nil)
	until(t, "the nodes meet", func() bool { return len(ana.live()) == 1 && len(bo.live()) == 1 })
	exchange(t, ana, bo)
	if got := bo.net.AlwaysOnAddrs(); !slices.Equal(got, ana.net.Addrs()[:1]) {
		t.Errorf("an invitation would have %q", got)
	}
	if got := strings.Join(ana.net.PeerAddrs(ana.live()[0]), " "); strings.Contains(got, "wss") {
		t.Errorf("the caller's source address is remembered: %s", got)
	}
	if bo.net.SetAlwaysOn("", nil); bo.net.AlwaysOnAddrs() != nil {
		t.Error("a removed node is still in invitations")
	}
}

func TestAlwaysOnHasOneName(t *testing.T) {
	t.Parallel()
	ana, bo, _ := startAlwaysOn(t)
	bo.stop() // so that it dials none of these
	if _, err := bo.net.Identify(t.Context(), "localhost"); err == nil {
		t.Error("a stopped network has identified the node")
	}
	addrs := []string{"/dns/other.test/tcp/1", "/dns/localhost/tcp/443/wss", "/dns/localhost/tcp/1"}
	bo.net.SetAlwaysOn("localhost", []wire.AddrTerms{{Transport: []byte(ana.peerID()), Addrs: addrs}})
	id := "/p2p/" + ana.peerID().String()
	if got := bo.net.AlwaysOnAddrs(); !slices.Equal(got, []string{addrs[1] + id, addrs[2] + id}) {
		t.Errorf("got %q", got)
	}
}

// TestWebSocketsOfStrangersAreEvicted opens more WebSockets than there are slots. The oldest are closed, and a member
// gets in.
func TestWebSocketsOfStrangersAreEvicted(t *testing.T) {
	t.Parallel()
	ana, bo, url := startAlwaysOn(t)
	const surplus = 8
	var closed atomic.Int64
	for range places + surplus {
		c := must(pipe.DialSocket(t.Context(), url))
		defer c.Close()
		go func() {
			io.Copy(io.Discard, c)
			closed.Add(1)
		}()
	}
	if got := ana.net.Tracked(); got == 0 || got > places {
		t.Errorf("%d strangers have slots", got)
	}
	until(t, "the oldest are closed", func() bool { return closed.Load() >= surplus })
	bo.dial(ana)
	exchange(t, ana, bo)
}
