// Package portmap asks the default gateway to forward ports, by NAT-PMP or UPnP, and recognizes it again.
package portmap

import (
	"context"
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

	router router
}

// Map tries NAT-PMP and then UPnP, and returns the better result. Call it again every few minutes.
func Map(ctx context.Context, ports ...Port) *Mapping {
	ctx, cancel := context.WithTimeout(ctx, mapTimeout)
	defer cancel()
	best := &Mapping{Refused: ports}
	for m := range findRouters(ctx) {
		for _, p := range ports {
			if m.router.open(ctx, p) {
				m.Opened = append(m.Opened, p)
			} else {
				m.Refused = append(m.Refused, p)
			}
		}
		if len(m.Opened) >= len(best.Opened) {
			best = m
		}
		if best.Refused == nil {
			break
		}
	}
	return best
}

// Close gives the ports back to the router.
func (m *Mapping) Close() {
	ctx, cancel := context.WithTimeout(context.Background(), unmapTimeout)
	defer cancel()
	for _, p := range m.Opened {
		m.router.close(ctx, p)
	}
}
