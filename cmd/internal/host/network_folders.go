package host

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/view"
)

// namedDirs returns the folders beside dir whose co-op has a name.
func namedDirs(dir, name string) (dirs []string, err error) {
	dir, err = filepath.Abs(dir)
	for _, other := range keys.Homes(filepath.Dir(dir)).All() {
		if !other.Empty && other.Dir != dir && other.Window.Coop == name {
			dirs = append(dirs, other.Dir)
		}
	}
	return dirs, err
}

// seatDirs returns the latest folder that the pages of the co-op in dir have made for a network, or "", and the path
// for the next. Its name ties it to the co-op until a vote does.
func seatDirs(dir string) (latest, next string) {
	next = dir + "-network"
	for n := 2; keys.Taken(next); n++ {
		latest = next
		next = fmt.Sprintf("%s-network-%d", dir, n)
	}
	return latest, next
}

// useNode calls use with the node of a network's folder. It opens the folder for that long, if it is not open.
func (h *Host) useNode(ctx context.Context, dir string, unlock Unlocker, use func(*node.Node) error) error {
	if hub, ok := groupNodes.Load(dir); ok {
		return use(hub.(*node.Node))
	}
	if IsRunning(dir) {
		return reason.New("outside/two-processes")
	}
	hub, err := h.open(ctx, dir, unlock)
	if err != nil {
		return err
	}
	defer hub.close()
	return use(hub.node)
}

// networkReader returns [api.Process.ReadNetwork] for an open folder.
func (h *Host) networkReader(
	f folder, unlock Unlocker,
) func(context.Context, string, record.ID, func(*view.View)) error {
	return func(ctx context.Context, name string, seat record.ID, read func(*view.View)) error {
		readIfSame := func(hub *node.Node) error {
			return hub.Read(ctx, func(v *view.View) {
				if v.State != nil && v.State.People.IsNetwork() && v.State.People.Members.Has(seat) {
					read(v)
				}
			})
		}
		dirs, err := namedDirs(f.dataDir.Dir(), name)
		for _, dir := range dirs {
			if err := h.useNode(ctx, dir, unlock, readIfSame); err != nil {
				return err
			}
		}
		return err
	}
}

// Network returns the folder of the network with a name, or "", and its node if the group runs that. Without a name it
// returns the folder that the pages made last.
func (c thisComputer) Network(name string) (dir string, hub *node.Node) {
	dir, _ = seatDirs(c.dir)
	if name != "" {
		dirs, _ := namedDirs(c.dir, name) // c.dir is absolute
		if len(dirs) == 0 {
			return "", nil
		}
		if !slices.Contains(dirs, dir) {
			dir = dirs[0]
		}
	}
	if running, ok := groupNodes.Load(dir); ok {
		hub = running.(*node.Node)
	}
	return dir, hub
}

// FoundNetwork creates a network beside the co-op, and starts it.
func (c thisComputer) FoundNetwork(ctx context.Context, in start.FoundAs) (*node.Node, error) {
	return c.addNetwork(ctx, c.group.host.founder(in))
}

// JoinNetwork is like [thisComputer.FoundNetwork] for a network that exists.
func (c thisComputer) JoinNetwork(ctx context.Context, in start.JoinAs) (*node.Node, error) {
	return c.addNetwork(ctx, c.group.host.joiner(in))
}

func (c thisComputer) addNetwork(ctx context.Context, fill Filler) (*node.Node, error) {
	starter, ok := c.group.hubStarters.Load(c.dir)
	if !ok {
		return nil, reason.New("window/none")
	}
	_, dir := seatDirs(c.dir)
	dataDir, err := OpenKeys(ctx, dir, c.group.unlock)
	if err != nil {
		return nil, err
	}
	_, err = Fill(dataDir, fill)
	dataDir.Close()
	if err != nil {
		return nil, err
	}
	return starter.(*hubStarter).start(dir)
}

// isNetworkDir reports whether dir is a network's folder beside the co-op's, which its pages may open.
func (c thisComputer) isNetworkDir(dir string) bool {
	latest, _ := seatDirs(c.dir)
	_, running := groupNodes.Load(dir)
	return c.dir != "" && (dir == latest || (running && filepath.Dir(dir) == filepath.Dir(c.dir)))
}
