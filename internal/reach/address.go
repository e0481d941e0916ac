package reach

import (
	"net/netip"
	"strings"
)

// sharedRange has the addresses behind providers' NATs (RFC 6598). Private overlay networks use it too.
var sharedRange = netip.MustParsePrefix("100.64.0.0/10")

// IsPublic reports whether a multiaddr can mean anything outside its own network: it has a name or a public IP
// address. That does not show that anyone can connect to it.
func IsPublic(multiaddr string) bool {
	if strings.HasPrefix(multiaddr, "/dns") {
		return true
	}
	ip := ipOf(multiaddr)
	return ip.IsGlobalUnicast() && !ip.IsPrivate() && !sharedRange.Contains(ip)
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
