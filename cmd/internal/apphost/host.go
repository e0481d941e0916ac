package apphost

import (
	"net"
	"net/netip"
	"regexp"
	"strings"

	"coop/crdt/reason"
)

// localName matches a name under a domain that is not used on the internet.
var localName = regexp.MustCompile(`^([a-z0-9][a-z0-9-]*\.)+(local|lan|internal|home\.arpa)$`)

// maxHostLen keeps the authority's name within the 64 characters of a certificate's common name.
const maxHostLen = 59

// ChooseHost returns the IP address or name under which phones reach this computer. If typed is empty, that is its
// only private IPv4 address. Public addresses and names are refused, so that the authority covers no real site.
func ChooseHost(typed string) (string, error) {
	if typed == "" {
		addrs, err := net.InterfaceAddrs()
		if err != nil {
			return "", err
		}
		return onlyPrivate(addrs)
	}
	if ip, err := netip.ParseAddr(typed); err == nil && ip.Zone() == "" && (ip.IsPrivate() || ip.IsLoopback()) {
		return ip.Unmap().String(), nil
	}
	if name := strings.ToLower(typed); localName.MatchString(name) && len(name) <= maxHostLen {
		return name, nil
	}
	return "", reason.New("app/host", typed)
}

// onlyPrivate returns the private IPv4 address among addrs, if there is exactly one.
func onlyPrivate(addrs []net.Addr) (string, error) {
	var found []string
	for _, a := range addrs {
		if p, err := netip.ParsePrefix(a.String()); err == nil && p.Addr().Is4() && p.Addr().IsPrivate() {
			found = append(found, p.Addr().String())
		}
	}
	switch len(found) {
	case 0:
		return "", reason.New("app/no-network")
	case 1:
		return found[0], nil
	}
	return "", reason.New("app/several-networks", found)
}
