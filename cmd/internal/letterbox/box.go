package letterbox

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"coop/crdt/reason"
	"coop/node"
	"coop/node/files"
	"coop/ui/api"
)

const (
	// settingName is the file in the data folder that holds the chosen path.
	settingName  = "sync-folder"
	maxPathBytes = 32 << 10

	// pollInterval is the time between two looks at the folder. Notifications from the system would miss a drive that
	// is plugged in, and changes on a network share.
	pollInterval = 2 * time.Second

	// maxLastWrite limits the write with which a [Box] stops.
	maxLastWrite = 20 * time.Second
)

// A Box keeps one node in sync with the folder that its user has chosen. It is safe for concurrent use.
type Box struct {
	node    *node.Node
	setting string        // the path of the file that remembers the choice
	chosen  chan struct{} // signals a new choice

	mu      sync.Mutex
	status  api.FolderA
	failure error // why the latest pass failed, or nil
}

// Open returns the box of a node whose data folder is dataDir. It does nothing until [Box.Start].
func Open(n *node.Node, dataDir string) (*Box, error) {
	b := &Box{node: n, setting: filepath.Join(dataDir, settingName), chosen: make(chan struct{}, 1)}
	path, err := files.Read(b.setting, maxPathBytes)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	b.status.Path = string(path)
	return b, nil
}

// Status reports the chosen folder, and why the latest attempt to sync through it failed, if it did.
func (b *Box) Status() (api.FolderA, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.status, b.failure
}

func (b *Box) path() string {
	status, _ := b.Status()
	return status.Path
}

// Choose makes the box use the folder that the user has typed, now and after restarts. An empty text stops it, and
// leaves the files as they are. A new folder must exist, but the one in use may be on a drive that is not plugged in.
func (b *Box) Choose(typed string) error {
	dir := cleanPath(typed)
	if dir == b.path() {
		return nil
	}
	if dir != "" {
		if err := checkFolder(dir); err != nil {
			return err
		}
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if err := files.Write(b.setting, []byte(dir)); err != nil {
		return err
	}
	b.status = api.FolderA{Path: dir}
	b.failure = nil
	select {
	case b.chosen <- struct{}{}:
	default:
	}
	return nil
}

// cleanPath reads a path as people paste it: with spaces or quotes around it, or with ~ for their home folder.
func cleanPath(typed string) string {
	path := strings.TrimSpace(typed)
	if _, err := os.Stat(path); err != nil {
		path = strings.Trim(path, `"'`)
	}
	if path == "" {
		return ""
	}
	rest, atHome := strings.CutPrefix(filepath.ToSlash(path)+"/", "~/")
	if home, err := os.UserHomeDir(); atHome && err == nil {
		return filepath.Join(home, rest)
	}
	return filepath.Clean(path)
}

func checkFolder(dir string) error {
	if !filepath.IsAbs(dir) {
		return reason.New("letterbox/relative", dir)
	}
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return reason.New("letterbox/no-folder", dir)
	}
	probe, err := files.Nameless(dir, ".coop-*")
	if err != nil {
		return reason.New("letterbox/read-only", dir)
	}
	return probe.Close()
}

// Start syncs in the background until stop is called, which must happen before the node is closed. Stopping writes the
// changes that were still waiting for their minute.
func (b *Box) Start() (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { b.run(ctx) })
	return func() {
		cancel()
		running.Wait()
	}
}

func (b *Box) run(ctx context.Context) {
	var f *folder
	for {
		var poll <-chan time.Time
		f = b.current(f)
		if f != nil {
			b.report(f, f.sync(ctx))
			poll = time.After(pollInterval)
		}
		select {
		case <-poll:
		case <-b.chosen:
		case <-ctx.Done():
			if f = b.current(f); f != nil {
				last, cancel := context.WithTimeout(context.Background(), maxLastWrite)
				defer cancel()
				f.attempted = time.Time{}
				_ = f.sync(last) // the next start tries again
			}
			return
		}
	}
}

// current returns the state of the chosen folder, which is f unless the choice has changed. It returns nil for none.
func (b *Box) current(f *folder) *folder {
	switch dir := b.path(); {
	case dir == "":
		return nil
	case f == nil || f.dir != dir:
		return newFolder(b.node, dir)
	}
	return f
}

// report publishes the result of a pass, unless another folder has been chosen meanwhile.
func (b *Box) report(f *folder, failure error) {
	if failure != nil && !reason.Is(failure, absent) {
		failure = reason.New("letterbox/failed", f.dir, failure)
	}
	status := f.describe()
	b.mu.Lock()
	defer b.mu.Unlock()
	if status.Path == b.status.Path {
		b.status = status
		b.failure = failure
	}
}
