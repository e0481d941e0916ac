package phoneaddr_test

import (
	"fmt"
	"net/netip"
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/sync/fromhome/phoneaddr"
	"coop/sync/fromhome/reach"
)

var ana = phoneaddr.New(netip.MustParseAddrPort("11.1.0.2:4001"), "Ana")

var validity = map[string]bool{
	ana: true,
	"/ip4/192.168.1.2/udp/4001/webrtc-direct/p2p/Ana":          false,
	"/ip4/127.0.0.1/udp/4001/webrtc-direct/p2p/Ana":            false,
	"/ip4/11.1.0.2/udp/0/webrtc-direct/p2p/Ana":                false,
	"/ip4/11.1.0.2:4001/webrtc-direct/p2p/Ana":                 false,
	"/ip4/11.1.0.2/udp/4001/webrtc-direct/p2p/":                false,
	"/ip4/11.1.0.2/udp/4001/webrtc-direct/p2p/Ana/p2p-circuit": false,
	"/dns/coop.test/udp/4001/webrtc-direct/p2p/Ana":            false,
	"/ip4/11.1.0.2/udp/4001/quic-v1/p2p/Ana":                   false,
	"":                                                         false,
}

func TestOnlyPublicAddressesAreValid(t *testing.T) {
	for addr, want := range validity {
		if phoneaddr.Valid(addr) != want {
			t.Errorf("%q is valid: %t", addr, !want)
		}
	}
}

func FuzzValid(f *testing.F) {
	for addr := range validity {
		f.Add(addr)
	}
	f.Fuzz(func(t *testing.T, addr string) {
		if phoneaddr.Valid(addr) && (!phoneaddr.Is(addr) || !reach.IsPublic(addr)) {
			t.Errorf("%q is valid", addr)
		}
	})
}

func TestFullCodeKeepsOtherComputers(t *testing.T) {
	const host = "/dns/coop.test/tcp/443/wss/p2p/Host"
	code := member.Invite{CoopName: "Willow"}
	for i := range member.MaxAddrs - 1 {
		code.Addrs = append(code.Addrs, fmt.Sprintf("/ip4/10.0.0.%d/tcp/1/p2p/Ana", i))
	}
	code.Addrs = append(code.Addrs, host)
	moved := phoneaddr.New(netip.MustParseAddrPort("11.2.0.2:4001"), "Ana")
	got, err := member.ParseInvite(phoneaddr.Add(phoneaddr.Add(code, ana), moved).String())
	if err != nil || phoneaddr.In(got) != moved || slices.Contains(got.Addrs, ana) || !slices.Contains(got.Addrs, host) {
		t.Errorf("the code names %q, %v", got.Addrs, err)
	}
	if phoneaddr.In(code) != "" {
		t.Error("the original code was changed")
	}
}

func TestLinkHasNoSecret(t *testing.T) {
	link, err := member.ParseInvite(phoneaddr.Link(record.ID{1}, "Willow", ana).String())
	if err != nil || !phoneaddr.IsLink(link) || phoneaddr.In(link) != ana || link.Secret != [32]byte{} {
		t.Errorf("the link is %+v, %v", link, err)
	}
}
