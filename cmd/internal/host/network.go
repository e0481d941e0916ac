package host

import (
	"context"
	"net"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"coop/cmd/internal/delegate"
	"coop/crdt/network"
	"coop/crdt/reason"
	"coop/node"
	"coop/node/desk"
	"coop/node/keys"
)

// A delegate's computer has the data folders of a co-op and of its network side by side, and one process runs both.

// groupNodes has the nodes that the groups of this process run, by the absolute path of their folders.
var groupNodes sync.Map

// hubDirs returns the folders beside dir that have the name of the network for which the user of n may work.
func hubDirs(ctx context.Context, n *node.Node, dir string) (dirs []string, err error) {
	var link network.Link
	linked, works := false, false
	err = n.Read(ctx, func(d *desk.Desk) {
		if d.State != nil {
			link, linked = d.State.Network.Link()
			works = d.OverseesNetwork() || slices.Contains(link.Former, d.Me.ID) // who still has copies to erase
		}
	})
	switch {
	case err != nil:
		return nil, err
	case !linked:
		return nil, reason.New("outside/none")
	case !works:
		return nil, reason.New("outside/not-delegate")
	}
	dir, err = filepath.Abs(dir)
	for _, other := range keys.Homes(filepath.Dir(dir)).All() {
		if !other.Empty && other.Dir != dir && other.Window.Coop == link.Terms.Name {
			dirs = append(dirs, other.Dir)
		}
	}
	return dirs, err
}

// networkSync returns [api.Process.SyncNetwork] for an open folder. It opens the network's folder if that is not open.
func (h *Host) networkSync(f folder, unlock Unlocker) func(context.Context) error {
	syncWith := func(ctx context.Context, dir string) error {
		if hub, ok := groupNodes.Load(dir); ok {
			return delegate.New(f.node, hub.(*node.Node)).Sync(ctx)
		}
		if IsRunning(dir) {
			return reason.New("outside/two-processes")
		}
		hub, err := h.open(ctx, dir, unlock)
		if err != nil {
			return err
		}
		defer hub.close()
		return delegate.New(f.node, hub.node).Sync(ctx)
	}
	return func(ctx context.Context) error {
		dirs, err := hubDirs(ctx, f.node, f.home.Dir())
		if err != nil {
			return err
		}
		for _, dir := range dirs {
			if err := syncWith(ctx, dir); !reason.Is(err, "outside/not-here") {
				return err
			}
		}
		return reason.New("outside/not-here")
	}
}

// start is [Host.start] for a node of the group. If its user is or becomes a delegate, it also runs the network.
func (g *Group) start(
	ctx context.Context, dir string, n Network, unlock Unlocker, serveUI func(*keys.Home) (*webUI, error),
) (*Instance, error) {
	path, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	i, err := g.host.start(ctx, dir, n, unlock, serveUI)
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(i.ctx)
	var work sync.WaitGroup
	groupNodes.Store(path, i.Node)
	work.Go(func() { g.keepCarrying(ctx, i, n.onOtherPorts(), &work) })
	i.cleanup = append(i.cleanup, func() {
		groupNodes.Delete(path)
		stop()
		work.Wait()
	})
	return i, nil
}

// keepCarrying does a delegate's work until ctx ends. It starts a network's folder only once, so that the user can
// stop it.
func (g *Group) keepCarrying(ctx context.Context, i *Instance, n Network, work *sync.WaitGroup) {
	started := map[string]bool{}
	warn := func(err error) { g.host.Log.Warn("the co-op is not in step with its network", "error", err) }
	for {
		select {
		case <-time.After(maintenanceInterval):
		case <-ctx.Done():
			return
		}
		dirs, _ := hubDirs(ctx, i.Node, i.home.Dir()) // most people have none
		for _, dir := range dirs {
			if !started[dir] && staysClosed(dir) {
				started[dir] = true
				hub, err := g.start(ctx, dir, n, g.unlock, g.serveUI)
				g.NoteOpenError(dir, err)
				if err != nil {
					warn(err)
					continue
				}
				work.Go(func() {
					defer hub.Close()
					hub.Maintain(nil)
				})
			}
			if hub, ok := groupNodes.Load(dir); ok {
				started[dir] = true
				delegate.New(i.Node, hub.(*node.Node)).Run(ctx, warn)
			}
		}
	}
}

// staysClosed reports whether nobody has a folder open. One that has just joined is closed for a moment only.
func staysClosed(dir string) bool {
	busy := keys.Busy(dir)
	time.Sleep(100 * time.Millisecond)
	return !busy && !keys.Busy(dir)
}

// onOtherPorts returns the network for a second node, which listens on no more interfaces than the first.
func (n Network) onOtherPorts() Network {
	other := Network{NoMDNS: n.NoMDNS, DHT: n.DHT}
	for _, address := range n.Listen {
		host, _, err := net.SplitHostPort(address)
		if err != nil { // a multiaddr
			host = "127.0.0.1"
		}
		other.Listen = append(other.Listen, net.JoinHostPort(host, "0"))
	}
	return other
}
