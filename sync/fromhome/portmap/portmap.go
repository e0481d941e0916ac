// Package portmap asks the default gateway to forward ports, by NAT-PMP or UPnP, and recognizes it again.
package portmap

import (
	"context"
	"iter"
	"net/netip"
	"time"
)

const (
	leaseTime    = 20 * time.Minute // after a crash, the router closes the ports automatically
	mapTimeout   = 20 * time.Second
	unmapTimeout = 3 * time.Second
)

// A Port is one that callers must be able to reach.
type Port struct {
	Protocol string // "TCP" or "UDP"
	Number   int
}

// Mapping is the result of asking the router for ports.
type Mapping struct {
	Outside         netip.Addr // the router's address on the internet, if it told
	Opened, Refused []Port

	router   router
	openings []opening // also those of routers that were tried and not chosen
}

type opening struct {
	router router
	port   Port
}

// Map tries NAT-PMP and then UPnP, and returns the best result. Call it again every few minutes.
func Map(ctx context.Context, ports ...Port) *Mapping {
	ctx, cancel := context.WithTimeout(ctx, mapTimeout)
	defer cancel()
	return mapAtBest(ctx, findRouters(ctx), ports)
}

// mapAtBest tries routers until one that is online opens all ports.
func mapAtBest(ctx context.Context, routers iter.Seq[*Mapping], ports []Port) *Mapping {
	best := &Mapping{Refused: ports}
	var opened []opening
	for m := range routers {
		for _, p := range ports {
			if m.router.open(ctx, p) {
				m.Opened = append(m.Opened, p)
				opened = append(opened, opening{m.router, p})
			} else {
				m.Refused = append(m.Refused, p)
			}
		}
		if !best.isBetterThan(m) {
			best = m
		}
		if best.Refused == nil && best.isOnline() {
			break
		}
	}
	best.openings = opened
	return best
}

// isOnline reports whether the router has an outside address. A connection service that is not in use has none, but may
// accept mappings.
func (m *Mapping) isOnline() bool { return m.Outside.IsValid() && !m.Outside.IsUnspecified() }

func (m *Mapping) isBetterThan(other *Mapping) bool {
	if m.isOnline() != other.isOnline() {
		return m.isOnline()
	}
	return len(m.Opened) > len(other.Opened)
}

// Close gives the ports back to the router.
func (m *Mapping) Close() {
	ctx, cancel := context.WithTimeout(context.Background(), unmapTimeout)
	defer cancel()
	for _, o := range m.openings {
		o.router.close(ctx, o.port)
	}
}
