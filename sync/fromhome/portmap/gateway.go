package portmap

import (
	"context"
	"net"
	"net/netip"
	"strconv"
	"strings"

	"github.com/libp2p/go-netroute"
)

// Gateway is the default gateway of the moment.
type Gateway struct{}

// Forward is [Map] for one UDP port. The function that it returns closes the port, and is nil if that was refused.
func (Gateway) Forward(ctx context.Context, port uint16) (outside netip.Addr, release func()) {
	m := Map(ctx, Port{"UDP", int(port)})
	if m.Opened == nil {
		m.Close() // a service that is offline may have accepted it
		return m.Outside, nil
	}
	return m.Outside, m.Close
}

// Identity returns the gateway's hardware address, or "" if the system does not know it. Its IP address is the same in
// most homes and cafés. Nothing is sent.
func (Gateway) Identity() string {
	gateway, _ := defaultRoute()
	if gateway == nil {
		return ""
	}
	return findHardwareAddr(neighbours(), gateway.String())
}

// defaultRoute returns the gateway and this computer's address on its network, or nils.
func defaultRoute() (gateway, local net.IP) {
	routes, err := netroute.New()
	if err != nil {
		return nil, nil
	}
	_, gateway, local, err = routes.Route(net.IPv4(192, 0, 2, 1)) // any address outside; nothing is sent
	if err != nil {
		return nil, nil
	}
	return gateway, local
}

// findHardwareAddr searches a table of neighbours, as Linux, macOS or Windows prints it in any language.
func findHardwareAddr(table, ip string) string {
	for line := range strings.Lines(table) {
		found := false
		for _, word := range strings.Fields(line) {
			if addr := parseHardwareAddr(word); found && addr != "" {
				return addr
			}
			found = found || strings.Trim(word, "()") == ip
		}
	}
	return ""
}

// parseHardwareAddr returns the usual form of an address, or "". macOS leaves out leading zeros, and Linux lists an
// unanswered neighbour with only zeros.
func parseHardwareAddr(word string) string {
	var addr net.HardwareAddr
	for part := range strings.SplitSeq(strings.ReplaceAll(word, "-", ":"), ":") {
		b, err := strconv.ParseUint(part, 16, 8)
		if err != nil {
			return ""
		}
		addr = append(addr, byte(b))
	}
	if len(addr) != 6 || [6]byte(addr) == [6]byte{} {
		return ""
	}
	return addr.String()
}
