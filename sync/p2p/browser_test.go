package p2p

import (
	"slices"
	"testing"

	ma "github.com/multiformats/go-multiaddr"
)

func TestEachPipeIsDialledOnce(t *testing.T) {
	var addrs []ma.Multiaddr
	for _, a := range []string{
		"/ip4/192.0.2.1/tcp/4001", "/ip4/192.0.2.1/udp/4001/quic-v1", "/ip4/192.0.2.1/udp/4002/quic-v1",
		"/ip6/2001:db8::1/tcp/4001", "/dns/coop.example/udp/4001/quic-v1", "/dns/coop.example/tcp/4001", "/p2p-circuit",
	} {
		addrs = append(addrs, ma.StringCast(a))
	}
	var got []string
	for _, a := range onePerPipe(addrs) {
		if isDirect(a) {
			got = append(got, pipeTarget(a))
		} else {
			got = append(got, a.String())
		}
	}
	want := []string{"192.0.2.1:4001", "192.0.2.1:4002", "[2001:db8::1]:4001", "coop.example:4001", "/p2p-circuit"}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

// TestBrowserDialsSparingly also checks that absent members do not delay the dial of a remembered one.
func TestBrowserDialsSparingly(t *testing.T) {
	for _, c := range []struct{ peers, busy, friends, told int }{
		{0, 0, friendsAtOnce, 8}, {2, 3, friendsAtOnce - 3, 5}, {3, 0, 0, 0},
	} {
		room := map[dialPriority]int{knownPeer: friendsAtOnce - c.busy, forwardedPeer: maxForwardedDials - c.busy}
		if limitBrowserDials(room, c.peers); room[knownPeer] != c.friends || room[forwardedPeer] != c.told {
			t.Errorf("%+v: room for %v", c, room)
		}
	}
}
