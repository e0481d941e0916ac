package host

import (
	"context"
	"net"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"coop/cmd/internal/delegate"
	"coop/crdt/reason"
	"coop/crdt/rules/network"
	"coop/node"
	"coop/node/keys"
	"coop/node/service/networks"
	"coop/node/view"
)

// A delegate's computer has the data folders of a co-op and of its network side by side, and one process runs both.

// groupNodes has the nodes that the groups of this process run, by the absolute path of their folders.
var groupNodes sync.Map

// hubDirs returns the folders beside dir that have the name of the network for which the user of n may work.
func hubDirs(ctx context.Context, n *node.Node, dir string) (dirs []string, err error) {
	var link network.Link
	linked, works := false, false
	err = n.Read(ctx, func(v *view.View) {
		if v.State != nil {
			link, linked = v.State.Network.Link()
			// who still has copies to erase
			works = networks.OverseesNetwork(v) || slices.Contains(link.Former, v.Me.ID)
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
	return namedDirs(dir, link.Terms.Name)
}

// networkSync returns [api.Process.SyncNetwork] for an open folder.
func (h *Host) networkSync(f folder, unlock Unlocker) func(context.Context) error {
	return func(ctx context.Context) error {
		dirs, err := hubDirs(ctx, f.node, f.dataDir.Dir())
		if err != nil {
			return err
		}
		carry := func(hub *node.Node) error { return delegate.New(f.node, hub).Sync(ctx) }
		for _, dir := range dirs {
			if err := h.useNode(ctx, dir, unlock, carry); !reason.Is(err, "outside/not-here") {
				return err
			}
		}
		return reason.New("outside/not-here")
	}
}

// start is [Host.start] for a node of the group. If its user is or becomes a delegate, it also runs the network.
func (g *Group) start(
	ctx context.Context, dir string, n Network, unlock Unlocker, serveUI func(*keys.DataDir) (*webUI, error),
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
	s := &hubStarter{group: g, ctx: ctx, home: i.Node, dir: path, network: n.onOtherPorts(), started: map[string]bool{}}
	groupNodes.Store(path, i.Node)
	g.hubStarters.Store(path, s)
	s.work.Go(s.keepCarrying)
	i.cleanup = append(i.cleanup, func() {
		groupNodes.Delete(path)
		g.hubStarters.Delete(path)
		stop()
		s.wait()
	})
	return i, nil
}

// A hubStarter runs the networks beside a co-op's node, until ctx ends.
type hubStarter struct {
	group   *Group
	ctx     context.Context
	home    *node.Node
	dir     string // the absolute path of the co-op's folder
	network Network
	work    sync.WaitGroup

	mu      sync.Mutex      // held while a folder starts
	started map[string]bool // the folders that have run; guarded by mu
}

func (s *hubStarter) warn(err error) {
	s.group.host.Log.Warn("the co-op is not in step with its network", "error", err)
}

// wait waits for all work to end. ctx must have ended.
func (s *hubStarter) wait() {
	s.mu.Lock() // a page may still be starting a folder
	clear(s.started)
	s.mu.Unlock()
	s.work.Wait()
}

// keepCarrying does a delegate's work. It also runs a network that the co-op has yet to vote on.
func (s *hubStarter) keepCarrying() {
	for {
		select {
		case <-time.After(maintenanceInterval):
		case <-s.ctx.Done():
			return
		}
		if dir, _ := seatDirs(s.dir); dir != "" {
			s.startOnce(dir)
		}
		dirs, _ := hubDirs(s.ctx, s.home, s.dir) // most people have none
		for _, dir := range dirs {
			if hub := s.startOnce(dir); hub != nil {
				delegate.New(s.home, hub).Run(s.ctx, s.warn)
			}
		}
	}
}

// startOnce returns the node of a folder, or nil. It starts a folder only once, so that the user can stop it.
func (s *hubStarter) startOnce(dir string) *node.Node {
	s.mu.Lock()
	started := s.started[dir]
	s.mu.Unlock()
	if _, running := groupNodes.Load(dir); !started && (running || staysClosed(dir)) {
		if _, err := s.start(dir); err != nil && s.ctx.Err() == nil {
			s.warn(err)
		}
	}
	if hub, ok := groupNodes.Load(dir); ok {
		return hub.(*node.Node)
	}
	return nil
}

// start runs a network's folder, unless the group does so already.
func (s *hubStarter) start(dir string) (*node.Node, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.ctx.Err(); err != nil {
		return nil, err
	}
	s.started[dir] = true
	if running, ok := groupNodes.Load(dir); ok {
		s.work.Go(func() { s.followSeat(s.ctx, running.(*node.Node)) })
		return running.(*node.Node), nil
	}
	g := s.group
	hub, err := g.start(s.ctx, dir, s.network, g.unlock, g.serveUI)
	g.NoteOpenError(dir, err)
	if err != nil {
		return nil, err
	}
	s.work.Go(func() {
		defer hub.Close()
		hub.Maintain(nil)
	})
	s.work.Go(func() { s.followSeat(hub.Context(), hub.Node) })
	return hub.Node, nil
}

// followSeat keeps the co-op's node informed of its place in the network, until ctx ends or the hub stops.
func (s *hubStarter) followSeat(ctx context.Context, hub *node.Node) {
	defer func() { _ = s.home.SetSeat(s.ctx, view.Seat{}) }() // it fails only if the co-op's node stops too
	changed, err := hub.Follow(ctx)
	for err == nil {
		var seat view.Seat
		if err = hub.Read(ctx, func(v *view.View) { seat = seatIn(v) }); err != nil {
			return
		}
		if seat.Waits {
			seat.Network = hub.Knocks()
		}
		err = s.home.SetSeat(ctx, seat)
		time.Sleep(seatPause)
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

// seatPause keeps a busy network from costing its co-op's node much work.
const seatPause = 250 * time.Millisecond

func seatIn(hub *view.View) view.Seat {
	switch {
	case !hub.Known:
		return view.Seat{Waits: true}
	case hub.State == nil || !hub.State.People.IsNetwork():
		return view.Seat{}
	}
	return view.Seat{
		Network: hub.State.People.Name, ID: hub.Me.ID, IsMember: hub.Me.Full(), Applicants: len(hub.PendingJoins()),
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
