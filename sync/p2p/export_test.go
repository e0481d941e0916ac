package p2p

import (
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	ma "github.com/multiformats/go-multiaddr"
)

// BareHost returns a host on loopback without any limit or gate: that of an attacker.
func BareHost(seed [32]byte) (host.Host, error) {
	h, err := newHost(seed, &network.NullResourceManager{}, nil)
	if err != nil {
		return nil, err
	}
	return h, h.Network().Listen(ma.StringCast("/ip4/127.0.0.1/tcp/0"))
}
