package push

import (
	"context"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"
)

// globalIPv6 is the range from which public IPv6 addresses are assigned.
var globalIPv6 = netip.MustParsePrefix("2000::/3")

// reserved lists the special-purpose ranges that package netip takes for public.
var reserved = []netip.Prefix{
	netip.MustParsePrefix("0.0.0.0/8"),       // this network
	netip.MustParsePrefix("100.64.0.0/10"),   // carrier-grade NAT
	netip.MustParsePrefix("192.0.0.0/24"),    // protocol assignments
	netip.MustParsePrefix("192.0.2.0/24"),    // documentation
	netip.MustParsePrefix("192.88.99.0/24"),  // 6to4 relays
	netip.MustParsePrefix("198.18.0.0/15"),   // benchmarks
	netip.MustParsePrefix("198.51.100.0/24"), // documentation
	netip.MustParsePrefix("203.0.113.0/24"),  // documentation
	netip.MustParsePrefix("240.0.0.0/4"),     // future use
	netip.MustParsePrefix("2001::/23"),       // protocol assignments, including Teredo
	netip.MustParsePrefix("2001:db8::/32"),   // documentation
	netip.MustParsePrefix("2002::/16"),       // 6to4, which can embed any IPv4 address
	netip.MustParsePrefix("3fff::/20"),       // documentation
}

// isPublic reports whether an address belongs to the public internet.
func isPublic(ip netip.Addr) bool {
	ip = ip.Unmap()
	return ip.IsGlobalUnicast() && !ip.IsPrivate() && (ip.Is4() || globalIPv6.Contains(ip)) &&
		!slices.ContainsFunc(reserved, func(p netip.Prefix) bool { return p.Contains(ip) })
}

// isEndpoint reports whether an address uses HTTPS with a domain name, the standard port and no login.
func isEndpoint(endpoint string) bool {
	u, err := url.Parse(endpoint)
	if err != nil || u.Scheme != "https" || u.User != nil || (u.Port() != "" && u.Port() != "443") {
		return false
	}
	_, notIP := netip.ParseAddr(u.Hostname())
	return notIP != nil && strings.Contains(strings.Trim(u.Hostname(), "."), ".")
}

// dialTimeout limits the attempt at one address, which leaves time for the next.
const dialTimeout = 4 * time.Second

// publicDialer connects only to public addresses. It dials the very address that it has checked, so a name cannot
// change its meaning in between.
type publicDialer struct {
	lookUp func(ctx context.Context, network, host string) ([]netip.Addr, error)
	dial   func(ctx context.Context, network, address string) (net.Conn, error)
}

func (d publicDialer) dialContext(ctx context.Context, network, address string) (conn net.Conn, err error) {
	host, port, _ := net.SplitHostPort(address)
	ips, err := d.lookUp(ctx, "ip", host)
	if err != nil {
		return nil, err
	}
	err = errNotPublic
	for _, ip := range ips {
		if !isPublic(ip) {
			continue
		}
		if conn, err = d.dial(ctx, network, net.JoinHostPort(ip.Unmap().String(), port)); err == nil {
			break
		}
	}
	return conn, err
}
