//go:build !js

package p2p

import (
	"testing"

	ma "github.com/multiformats/go-multiaddr"
)

func TestOnlyPublicHostsWithTCPAreScouted(t *testing.T) {
	const public = "/ip4/11.0.0.1/udp/4001/quic-v1"
	for _, c := range []struct{ quic, other, want string }{
		{public, "/ip4/11.0.0.1/tcp/4002", "/ip4/11.0.0.1/tcp/4002"},
		{public, "/dns/coop.example.org/tcp/4001", "/ip4/11.0.0.1/tcp/4001"},
		{public, "/dns/coop.example.org/tcp/443/tls/ws", ""},
		{public, "/ip4/11.0.0.2/tcp/4001", ""},
		{public, public, ""},
		{"/ip4/10.0.0.1/udp/4001/quic-v1", "/ip4/10.0.0.1/tcp/4001", ""},
		{"/ip4/10.0.0.1/udp/4001/quic-v1", "/dns/coop.example.org/tcp/4001", ""},
	} {
		if got := publicTCPBeside(ma.StringCast(c.quic), []ma.Multiaddr{ma.StringCast(c.other)}); got.String() != c.want {
			t.Errorf("%s beside %s: got %q, want %q", c.quic, c.other, got, c.want)
		}
	}
}
