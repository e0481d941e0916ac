package hosting

import (
	"context"
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/sync/fromhome/portmap"
	"coop/sync/fromhome/reach"
)

const renewEvery = time.Minute // a router that restarts forgets its mappings

// CheckRouter returns why the router does not forward the ports. It returns nil if it does, or was not to be asked.
func (s *Server) CheckRouter() *reason.Reason {
	<-s.mapped
	m := s.mapping.Load()
	refused := slices.DeleteFunc(slices.Clone(m.Refused), func(p portmap.Port) bool {
		return p == tcpPort(s.settings.httpsPort()) && s.sawOutside.Load() // it was forwarded by hand
	})
	switch {
	case m.Outside.IsValid() && !m.Outside.IsUnspecified() && !reach.IsPublicIP(m.Outside):
		return reason.New("host/shared-address", m.Outside.String())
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
	s.mapping.Store(portmap.Map(ctx, s.settings.ports()...))
	close(s.mapped)
	for {
		select {
		case <-ctx.Done():
			s.mapping.Load().Close()
			return
		case <-time.After(renewEvery):
		}
		m := portmap.Map(ctx, s.settings.ports()...)
		if ctx.Err() == nil {
			s.mapping.Store(m)
		}
	}
}
