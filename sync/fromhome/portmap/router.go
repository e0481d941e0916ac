package portmap

import (
	"context"
	"errors"
	"iter"
	"net"
	"net/netip"
	"strings"
	"time"

	"github.com/huin/goupnp"
	igd "github.com/huin/goupnp/dcps/internetgateway2"
	"github.com/huin/goupnp/soap"
	natpmp "github.com/jackpal/go-nat-pmp"
)

// A router forwards ports under the same number. go-libp2p wraps the same two libraries, but picks a random outside
// port, and both browsers and certificate authorities need 443.
type router interface {
	open(context.Context, Port) bool
	close(context.Context, Port)
}

const (
	pmpTimeout          = 2 * time.Second
	onlyPermanentLeases = 725 // an error code of UPnP's AddPortMapping
)

// findRouters yields an empty mapping for each protocol and each connection service of the default gateway.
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
		for service := range findUPnP(ctx, gateway) {
			if !yield(mappingFor(ctx, service, local)) {
				return
			}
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

// findUPnP yields the gateway's connection services. A router may offer several, of which only one is connected.
func findUPnP(ctx context.Context, gateway net.IP) iter.Seq[upnpService] {
	return func(yield func(upnpService) bool) {
		if !yieldServices(ctx, gateway, igd.NewWANIPConnection2ClientsCtx, yield) {
			return
		}
		if !yieldServices(ctx, gateway, igd.NewWANIPConnection1ClientsCtx, yield) {
			return
		}
		yieldServices(ctx, gateway, igd.NewWANPPPConnection1ClientsCtx, yield)
	}
}

// yieldServices yields the gateway's services of one kind. It reports false if yield did.
func yieldServices[S upnpService](
	ctx context.Context, gateway net.IP, search func(context.Context) ([]S, []error, error),
	yield func(upnpService) bool,
) bool {
	found, _, _ := search(ctx)
	for _, s := range found {
		if s.GetServiceClient().Location.Hostname() == gateway.String() && !yield(s) {
			return false
		}
	}
	return true
}

func mappingFor(ctx context.Context, service upnpService, local net.IP) *Mapping {
	text, _ := service.GetExternalIPAddressCtx(ctx)
	outside, _ := netip.ParseAddr(text)
	return &Mapping{router: upnpRouter{service, local.String()}, Outside: outside}
}

type upnpRouter struct {
	service upnpService
	local   string // this computer's address
}

// open asks for a permanent mapping, which would outlast a crash, only if the router says that it has no others.
func (r upnpRouter) open(ctx context.Context, p Port) bool {
	add := func(seconds uint32) error {
		number := uint16(p.Number)
		return r.service.AddPortMappingCtx(ctx, "", number, p.Protocol, number, r.local, true, "Coop", seconds)
	}
	err := add(uint32(leaseTime.Seconds()))
	var fault *soap.SOAPFaultError
	if errors.As(err, &fault) && fault.Detail.UPnPError.Errorcode == onlyPermanentLeases {
		err = add(0)
	}
	return err == nil
}

func (r upnpRouter) close(ctx context.Context, p Port) {
	_ = r.service.DeletePortMappingCtx(ctx, "", uint16(p.Number), p.Protocol) // otherwise the lease runs out
}
