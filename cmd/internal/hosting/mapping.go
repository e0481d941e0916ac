package hosting

import (
	"context"
	"net/netip"
	"slices"
	"time"

	"coop/crdt/reason"
)

const (
	leaseTime    = 20 * time.Minute // after a crash, the router closes the ports automatically
	renewEvery   = time.Minute      // a router that restarts forgets its mappings
	mapTimeout   = 20 * time.Second
	unmapTimeout = 3 * time.Second
)

// mapping is the result of asking the router for the server's ports.
type mapping struct {
	router          router
	outside         netip.Addr // the router's address on the internet, if it told
	opened, refused []port
}

// CheckRouter returns why the router does not forward the ports. It returns nil if it does, or was not to be asked.
func (s *Server) CheckRouter() *reason.Reason {
	<-s.mapped
	m := s.mapping.Load()
	refused := slices.DeleteFunc(slices.Clone(m.refused), func(p port) bool {
		return p == port{"TCP", s.settings.httpsPort()} && s.sawOutside.Load() // it was forwarded by hand
	})
	switch {
	case m.outside.IsValid() && !m.outside.IsUnspecified() && !isPublic(m.outside):
		return reason.New("host/shared-address", m.outside.String())
	case len(refused) > 0:
		return reason.New("host/forward", describePorts(refused))
	}
	return nil
}

// keepMapping has the router forward the ports until ctx ends, if the settings say so.
func (s *Server) keepMapping(ctx context.Context) {
	if !s.settings.Router {
		close(s.mapped)
		return
	}
	s.mapping.Store(mapPorts(ctx, s.settings.ports()))
	close(s.mapped)
	for {
		select {
		case <-ctx.Done():
			s.mapping.Load().close()
			return
		case <-time.After(renewEvery):
		}
		m := mapPorts(ctx, s.settings.ports())
		if ctx.Err() == nil {
			s.mapping.Store(m)
		}
	}
}

// mapPorts tries NAT-PMP and then UPnP, and returns the better result.
func mapPorts(ctx context.Context, ports []port) *mapping {
	ctx, cancel := context.WithTimeout(ctx, mapTimeout)
	defer cancel()
	best := &mapping{refused: ports}
	for m := range findRouters(ctx) {
		for _, p := range ports {
			if m.router.open(ctx, p) {
				m.opened = append(m.opened, p)
			} else {
				m.refused = append(m.refused, p)
			}
		}
		if len(m.opened) >= len(best.opened) {
			best = m
		}
		if best.refused == nil {
			break
		}
	}
	return best
}

func (m *mapping) close() {
	ctx, cancel := context.WithTimeout(context.Background(), unmapTimeout)
	defer cancel()
	for _, p := range m.opened {
		m.router.close(ctx, p)
	}
}
