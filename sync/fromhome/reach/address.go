package reach

import (
	"net/netip"
	"slices"
	"strings"
)

// notPublic lists the ranges that package netip takes for public, but that the internet does not route.
var notPublic = []netip.Prefix{
	netip.MustParsePrefix("0.0.0.0/8"),
	netip.MustParsePrefix("100.64.0.0/10"), // behind a provider's NAT (RFC 6598), or in a private overlay network
	netip.MustParsePrefix("240.0.0.0/4"),
}

// IsPublicIP reports whether ip can be an address on the internet.
func IsPublicIP(ip netip.Addr) bool {
	ip = ip.Unmap()
	isReserved := slices.ContainsFunc(notPublic, func(p netip.Prefix) bool { return p.Contains(ip) })
	return ip.IsGlobalUnicast() && !ip.IsPrivate() && !isReserved
}

// IsPublic reports whether a multiaddr can mean anything outside its own network: it has a name or a public IP
// address. That does not show that anyone can connect to it.
func IsPublic(multiaddr string) bool {
	return strings.HasPrefix(multiaddr, "/dns") || IsPublicIP(ipOf(multiaddr))
}

// IsRouted reports whether a multiaddr has an IP address from which a router may lead to the internet.
func IsRouted(multiaddr string) bool { return ipOf(multiaddr).IsGlobalUnicast() }

// ipOf returns the address with which a multiaddr begins, or the zero value.
func ipOf(multiaddr string) netip.Addr {
	_, rest, _ := strings.Cut(strings.TrimPrefix(multiaddr, "/"), "/")
	text, _, _ := strings.Cut(rest, "/")
	ip, _ := netip.ParseAddr(text)
	return ip
}
