package host

import (
	"context"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"time"

	"coop/cmd/internal/apphost"
	"coop/cmd/internal/hosting"
	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/node/health"
	"coop/node/view"
	"coop/sync/p2p"
)

// The app's files are compared daily. The first time is soon after a start, because few laptops run for a day.
const (
	firstAppCheck = 10 * time.Minute
	appCheckEvery = 24 * time.Hour
)

// storefrontGCPercent trades speed for memory. Visitors cause constant garbage, and hosts are small machines.
const storefrontGCPercent = 20

// forHosting returns n as an always-on node with the given settings needs it.
func (n Network) forHosting(s hosting.Settings) Network {
	n.Relay = n.Relay || s.Name != ""
	if s.Port == 0 {
		return n
	}
	n.Announce = append(slices.Clone(n.Announce), fmt.Sprintf("%s:%d", s.Domain(), s.Port))
	switch {
	case len(n.Listen) > 0:
	case s.IsLocal():
		n.Listen, n.NoMDNS = []string{fmt.Sprint("127.0.0.1:", s.Port)}, true
	default:
		n.Listen = allInterfaces(s.Port)
	}
	return n
}

// startPublic starts the HTTPS listener, if the folder is that of an always-on node. It does not wait for the router or
// a certificate, since members on the local network need neither.
func (i *Instance) startPublic() (err error) {
	if i.hosting.Name == "" {
		return nil
	}
	if i.Public, err = hosting.Listen(i.dataDir.Dir(), i.hosting); err != nil {
		return err
	}
	i.cleanup = append(i.cleanup, i.Public.Close)
	i.serveRequests()
	if i.hosting.Storefront != "" {
		if os.Getenv("GOGC") == "" {
			gcPercent.Lock()
			debug.SetGCPercent(storefrontGCPercent)
			gcPercent.Unlock()
		}
		if err := i.startStorefront(); err != nil {
			return err
		}
	}
	i.Public.Handle("GET "+p2p.SocketPath, i.Net.SocketHandler())
	if i.hosting.App != "" {
		i.Public.Handle("/", apphost.Files(i.hosting.App))
	}
	go func() { // loading the certificate also schedules its renewal
		if err := i.checkPublic(i.ctx); err != nil && i.ctx.Err() == nil {
			i.host.Log.Warn("this node may not be reachable under its name", "error", err)
		}
	}()
	return nil
}

func (i *Instance) checkPublic(ctx context.Context) error {
	if err := i.Public.CheckName(ctx); err != nil {
		return err
	}
	now := i.host.Now()
	expires, err := i.Public.Overdue(ctx, now)
	if err != nil {
		return err
	}
	if faults := (health.Report{Expires: expires}).Faults(i.hosting.Name, now); faults != nil {
		return faults[0]
	}
	if why := i.Public.CheckRouter(); why != nil {
		return why
	}
	return nil
}

// FindHost implements [api.Hosting].
func (i *Instance) FindHost(ctx context.Context, name string) (addr string, app bool, err error) {
	info, err := hosting.Probe(ctx, hosting.NewClient(), name)
	if err == nil {
		addr, err = i.Net.Identify(ctx, name)
	}
	return addr, info.App, err
}

// CheckHost implements [api.Hosting].
func (i *Instance) CheckHost(ctx context.Context, name string) error {
	if name == i.hosting.Name {
		return i.checkPublic(ctx)
	}
	_, _, err := i.FindHost(ctx, name)
	return err
}

// CompareApp implements [api.Hosting]. It also updates the warning on Home.
func (i *Instance) CompareApp(ctx context.Context, address string) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	switch err = hosting.CompareApp(ctx, hosting.NewClient(), address, apphost.FindFiles(program)); {
	case err == nil:
		return i.Node.SetAppDiffers(ctx, nil)
	case reason.Is(err, hosting.AppDiffers):
		_ = i.Node.SetAppDiffers(ctx, reason.Of(err)) // fails only if the node is stopping
	}
	return err
}

// keepComparingApp compares the co-op's phone app with this release's, until the instance stops.
func (i *Instance) keepComparingApp() {
	var last time.Time // by the wall clock, which also runs while a laptop sleeps
	for {
		select {
		case <-i.ctx.Done():
			return
		case <-time.After(firstAppCheck):
		}
		address := ""
		err := i.Node.Read(i.ctx, func(v *view.View) {
			if v.Me.Full() {
				address = v.State.People.Bylaws.Text(member.AppAddress)
			}
		})
		switch {
		case err != nil:
		case address == "":
			_ = i.Node.SetAppDiffers(i.ctx, nil)
		case time.Since(last).Abs() >= appCheckEvery:
			if err := i.CompareApp(i.ctx, address); err == nil || reason.Is(err, hosting.AppDiffers) {
				last = time.Now().Round(0)
			}
		}
	}
}
