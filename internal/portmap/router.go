package portmap

import (
	"context"
	"iter"
	"net"
	"net/netip"
	"strings"
	"time"

	"github.com/huin/goupnp"
	igd "github.com/huin/goupnp/dcps/internetgateway2"
	natpmp "github.com/jackpal/go-nat-pmp"
)

// A router forwards ports under the same number. go-libp2p wraps the same two libraries, but picks a random outside
// port, and both browsers and certificate authorities need 443.
type router interface {
	open(context.Context, Port) bool
	close(context.Context, Port)
}

const pmpTimeout = 2 * time.Second

// findRouters yields an empty mapping for each protocol that the default gateway answers.
func findRouters(ctx context.Context) iter.Seq[*Mapping] {
	return func(yield func(*Mapping) bool) {
		gateway, local := defaultRoute()
		if gateway == nil {
			return
		}
		pmp := natpmp.NewClientWithTimeout(gateway, pmpTimeout)
		if a, err := pmp.GetExternalAddress(); err == nil &&
			!yield(&Mapping{router: pmpRouter{pmp}, Outside: netip.AddrFrom4(a.ExternalIPAddress)}) {
			return
		}
		if service := findUPnP(ctx, gateway); service != nil {
			text, _ := service.GetExternalIPAddressCtx(ctx)
			outside, _ := netip.ParseAddr(text)
			yield(&Mapping{router: upnpRouter{service, local.String()}, Outside: outside})
		}
	}
}

type pmpRouter struct{ client *natpmp.Client }

func (r pmpRouter) open(ctx context.Context, p Port) bool {
	got, err := r.client.AddPortMapping(strings.ToLower(p.Protocol), p.Number, p.Number, int(leaseTime.Seconds()))
	if err == nil && int(got.MappedExternalPort) != p.Number {
		r.close(ctx, p) // another computer has the port
		return false
	}
	return err == nil
}

func (r pmpRouter) close(_ context.Context, p Port) {
	_, _ = r.client.AddPortMapping(strings.ToLower(p.Protocol), p.Number, 0, 0) // otherwise the lease runs out
}

// upnpService has the methods that the three kinds of connection service share.
type upnpService interface {
	GetServiceClient() *goupnp.ServiceClient
	GetExternalIPAddressCtx(context.Context) (string, error)
	AddPortMappingCtx(ctx context.Context, from string, outside uint16, protocol string, inside uint16, to string,
		enabled bool, label string, seconds uint32) error
	DeletePortMappingCtx(ctx context.Context, from string, outside uint16, protocol string) error
}

// findUPnP returns the gateway's connection service, or nil.
func findUPnP(ctx context.Context, gateway net.IP) upnpService {
	if s := serviceAt(ctx, gateway, igd.NewWANIPConnection2ClientsCtx); s != nil {
		return s
	}
	if s := serviceAt(ctx, gateway, igd.NewWANIPConnection1ClientsCtx); s != nil {
		return s
	}
	return serviceAt(ctx, gateway, igd.NewWANPPPConnection1ClientsCtx)
}

func serviceAt[S upnpService](
	ctx context.Context, gateway net.IP, search func(context.Context) ([]S, []error, error),
) upnpService {
	found, _, _ := search(ctx)
	for _, s := range found {
		if s.GetServiceClient().Location.Hostname() == gateway.String() {
			return s
		}
	}
	return nil
}

type upnpRouter struct {
	service upnpService
	local   string // this computer's address
}

func (r upnpRouter) open(ctx context.Context, p Port) bool {
	add := func(seconds uint32) bool {
		number := uint16(p.Number)
		return r.service.AddPortMappingCtx(ctx, "", number, p.Protocol, number, r.local, true, "Coop", seconds) == nil
	}
	return add(uint32(leaseTime.Seconds())) || add(0) // some routers have only permanent mappings
}

func (r upnpRouter) close(ctx context.Context, p Port) {
	_ = r.service.DeletePortMappingCtx(ctx, "", uint16(p.Number), p.Protocol) // otherwise the lease runs out
}
