package hosting

import (
	"context"
	"crypto/tls"
	"net"
	"net/netip"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/sync/fromhome/reach"
)

const selfCallTimeout = 3 * time.Second

// CheckName returns an error if the server's name is known not to lead to this computer. That spares the authority a
// request, of which only a few may fail each hour. Behind a router that neither tells its address nor forwards calls
// from inside, only the authority can find out.
func (s *Server) CheckName(ctx context.Context) error {
	err := s.checkDomain(ctx, s.settings.Domain())
	if err == nil && s.settings.Storefront != "" && !s.settings.IsLocal() { // browsers resolve *.localhost themselves
		err = s.checkDomain(ctx, s.settings.Storefront)
	}
	return err
}

func (s *Server) checkDomain(ctx context.Context, domain string) error {
	ips, err := net.DefaultResolver.LookupNetIP(ctx, "ip", domain)
	if err != nil {
		return reason.New("host/unknown", domain)
	}
	own := s.ownIPs()
	for _, ip := range ips {
		if ip = ip.Unmap(); slices.Contains(own, ip) || s.answersAt(ctx, ip) {
			continue
		}
		for _, other := range own {
			if reach.IsPublicIP(other) && other.Is4() == ip.Is4() {
				return reason.New("host/elsewhere", domain, ip.String(), other.String())
			}
		}
	}
	return nil
}

// ownIPs returns the router's outside address, which may be invalid, and the addresses of this computer.
func (s *Server) ownIPs() []netip.Addr {
	<-s.mapped
	own := []netip.Addr{s.mapping.Load().Outside}
	addrs, _ := net.InterfaceAddrs() // without them, the other checks decide
	for _, a := range addrs {
		if p, err := netip.ParsePrefix(a.String()); err == nil {
			own = append(own, p.Addr())
		}
	}
	return own
}

// answersAt reports whether a call to ip arrives at this server.
func (s *Server) answersAt(ctx context.Context, ip netip.Addr) bool {
	ctx, cancel := context.WithTimeout(ctx, selfCallTimeout)
	defer cancel()
	dialer := tls.Dialer{Config: &tls.Config{ServerName: s.ownName}}
	at := netip.AddrPortFrom(ip, uint16(s.settings.httpsPort()))
	if c, err := dialer.DialContext(ctx, "tcp", at.String()); err == nil {
		c.Close()
	}
	return s.sawOwn.Swap(false)
}
