package host

import (
	"fmt"
	"net"
	"path/filepath"
	"slices"

	"coop/crdt/record"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store"
)

// Root returns the directory that holds the user's data folders by default.
func (h *Host) Root() (keys.Homes, error) {
	data, err := h.Session.DataDir()
	return keys.Homes(filepath.Join(data, "coop")), err
}

// List returns the data folders in [Host.Root] that have a co-op. A folder that
// was upgraded is represented by its upgrade.
func (h *Host) List() []keys.Neighbour {
	root, err := h.Root()
	if err != nil {
		return nil // without a root there are no folders in it
	}
	return slices.DeleteFunc(root.All(), func(n keys.Neighbour) bool {
		return n.Empty || start.IsUnfinished(n.Dir) || start.CurrentDir(n.Dir) != n.Dir
	})
}

// Dirs returns the paths of the folders in [Host.List].
func (h *Host) Dirs() (dirs []string) {
	for _, n := range h.List() {
		dirs = append(dirs, n.Dir)
	}
	return dirs
}

// FreeDir returns a data folder without a co-op. The name of a folder that was
// upgraded and then deleted is not free, because it still leads to the upgrade.
func (h *Host) FreeDir() (string, error) {
	root, err := h.Root()
	if err != nil {
		return "", err
	}
	dir := root.Free()
	for n := 2; start.CurrentDir(dir) != dir || keys.Taken(dir) || start.IsUnfinished(dir); n++ {
		dir = filepath.Join(string(root), fmt.Sprintf("home-%d", n))
	}
	return dir, nil
}

// IsRunning reports whether a process listens on the folder's API socket.
func IsRunning(dir string) bool {
	c, err := net.Dial("unix", keys.Socket(dir))
	if err == nil {
		c.Close()
	}
	return err == nil
}

// A Filler creates a co-op in a data folder, or prepares the folder to join one.
// It returns the recovery phrase if it created one.
type Filler func(*keys.DataDir, *store.Store) (words string, err error)

// Fill calls fill with the folder's store. It refuses a folder that has records
// but has lost its secrets, because they may still be restored.
func Fill(dataDir *keys.DataDir, fill Filler) (words string, err error) {
	s, err := store.Open(dataDir.StoreDir())
	if err != nil {
		return "", err
	}
	defer s.Close()
	if dataDir.Refilling() || (dataDir.Empty() && s.Count() > 0) {
		return "", keys.Missing(filepath.Dir(dataDir.StoreDir()))
	}
	return fill(dataDir, s)
}

// AppendTo returns the function with which package start stores a founding record.
func AppendTo(s *store.Store) func(*record.Record) error {
	return func(r *record.Record) error { return s.Append([]*record.Record{r}) }
}

// founder returns the Filler that creates a co-op.
func (h *Host) founder(in start.FoundAs) Filler {
	return func(dataDir *keys.DataDir, s *store.Store) (string, error) {
		return start.Found(dataDir, AppendTo(s), in, h.Now())
	}
}

// joiner returns the Filler that prepares to join a co-op.
func (h *Host) joiner(in start.JoinAs) Filler {
	return func(dataDir *keys.DataDir, _ *store.Store) (string, error) { return start.Join(dataDir, in, h.Now()) }
}
