// Package host runs data folders. It puts together the keys, the store, the node,
// the network, the local API and the web UI, and takes them apart in the right
// order.
//
// A [Host] works on one folder at a time. [Host.Connect] gives a short-lived
// command an API client, whether or not a node is running. [Host.Start] returns a
// running [Instance]. A [Group] runs several folders in one process, lets the user
// switch between them in the browser, and provides the sample co-op.
//
// The package prints nothing and reads no flags. It reports progress to an
// [Observer], asks for passphrases through an [Unlocker], and returns reason codes.
// A folder is locked while it is open, so at most one process runs its node.
package host

import (
	"cmp"
	"context"
	"crypto/rand"
	"log/slog"
	"os"
	"time"

	"coop/cmd/internal/desktop"
	"coop/crdt/reason"
	"coop/node"
	"coop/node/crosscheck"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store"
	"coop/sync/p2p"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/automerge"
	"coop/ui/words"
)

// Host holds what all nodes in a process have in common.
type Host struct {
	Session   desktop.Session
	Observer  Observer
	Now       func() time.Time
	Log       *slog.Logger
	Agent     string             // the program's name and version, as shown to peers and clients
	Automerge crosscheck.Program // see [node.Config]; may be nil
	Engine    crosscheck.Program // see [automerge.Config]; may be nil

	MaxStagedBytes int64 // see [node.Config.StagedMost]
	MaxPhotoBytes  int64 // see [node.Config.PhotosMost]
	Unlisted       bool  // see [node.Config.Unlisted]
}

// An Observer is told what the user should know about. Its methods may be called
// from several goroutines.
type Observer interface {
	// Replaying reports the progress of a start that must read all records.
	Replaying(done, all int)
	// ReadOnly reports that a folder was opened for reading only.
	ReadOnly(why error)
	// Failed reports that a node that ran in the background has stopped.
	Failed(dir string, why error)
}

// A KeyringObserver is an [Observer] that also wants to know when opening a folder
// is held up by the system keyring, which usually shows an unlock prompt then.
type KeyringObserver interface{ WaitingForKeyring() }

// keyringPatience is how long the keyring may take before the user is told.
const keyringPatience = 2 * time.Second

// reportSlowKeyring tells the observer if the keys of dir are in the keyring and
// stop is not called soon.
func (h *Host) reportSlowKeyring(dir string) (stop func() bool) {
	return time.AfterFunc(keyringPatience, func() {
		if o, ok := h.Observer.(KeyringObserver); ok && keys.WantsKeyring(dir) {
			o.WaitingForKeyring()
		}
	}).Stop
}

// An Unlocker supplies the passphrase of a protected folder. It calls try once or
// more, and returns the last result, or the reason why it has no passphrase.
type Unlocker func(try func(passphrase string) error) error

// NoCoop is the code of the error for a data folder without a co-op.
const NoCoop = "home/no-coop"

// Connect returns a client for the node of a data folder. If none is running, it
// opens one in this process, without a network, until done is called. That node
// is read-only if the disk cannot be written.
func (h *Host) Connect(ctx context.Context, dir string, unlock Unlocker) (_ *api.Client, done func(), err error) {
	var f folder
	running := false
	err = awaitLock(ctx, dir, func() (err error) {
		if running = IsRunning(dir); !running {
			f, err = h.tryOpen(dir, unlock, true)
		}
		return err
	})
	switch {
	case running || (reason.Is(err, keys.InUse) && IsRunning(dir)): // it may have started just now
		return api.Dial(keys.Socket(dir)), func() {}, nil
	case err != nil:
		return nil, nil, err
	}
	process := api.Process{
		Remove: func() { h.removeOnClose(f.dataDir) }, SyncNetwork: h.networkSync(f, unlock),
		ReadNetwork: h.networkReader(f, unlock),
		Examine: func(context.Context) *reason.Reason {
			return cmp.Or(p2p.Taken(allInterfaces(f.dataDir.Secrets().Port)), reason.New("network/off"))
		},
	}
	return api.Direct(f.bridge.Handler(allapi.New(f.node, words.English, process))), f.close, nil
}

// maxLockWait limits the wait for another command that has a folder open, or for a
// node that is still starting.
const maxLockWait = 20 * time.Second

// awaitLock retries open while another command holds the folder's lock, or another
// program one of its files. It does not wait for a running node.
func awaitLock(ctx context.Context, dir string, open func() error) error {
	for end := time.Now().Add(maxLockWait); ; {
		err := open()
		pause := 5 * time.Millisecond
		if reason.Is(err, store.Busy) {
			pause = time.Second
		} else if !reason.Is(err, keys.InUse) || IsRunning(dir) {
			return err
		}
		if time.Now().After(end) {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pause):
		}
	}
}

// OpenKeys locks a data folder and opens its keys, without starting a node. It
// creates the folder if necessary.
func OpenKeys(ctx context.Context, dir string, unlock Unlocker) (dataDir *keys.DataDir, err error) {
	err = awaitLock(ctx, dir, func() error {
		dataDir, err = tryOpenKeys(dir, unlock)
		return err
	})
	return dataDir, err
}

func tryOpenKeys(dir string, unlock Unlocker) (*keys.DataDir, error) {
	dataDir, err := keys.Open(dir)
	if unlock == nil || !reason.Is(err, keys.Locked) {
		return dataDir, err
	}
	err = unlock(func(passphrase string) (err error) {
		dataDir, err = keys.OpenWith(dir, passphrase)
		return err
	})
	return dataDir, err
}

// A folder is an open data folder with its node.
type folder struct {
	dataDir *keys.DataDir
	store   *store.Store
	node    *node.Node
	bridge  *automerge.Bridge

	observer Observer // told if the disk is full when the store closes
}

// close closes the parts that are open, each before the one it depends on.
func (f folder) close() {
	if f.bridge != nil {
		f.bridge.Close()
	}
	if f.node != nil {
		f.node.ShareCustomers() // without a network, nothing else does
		f.node.Close()
	}
	if f.store != nil {
		if err := f.store.Close(); reason.Is(err, store.Full) {
			f.observer.Failed(f.dataDir.Dir(), reason.New("store/closed-full", f.dataDir.Dir()))
		}
	}
	f.dataDir.Close()
}

// open opens a data folder for writing.
func (h *Host) open(ctx context.Context, dir string, unlock Unlocker) (f folder, err error) {
	err = awaitLock(ctx, dir, func() error {
		f, err = h.tryOpen(dir, unlock, false)
		return err
	})
	return f, err
}

// tryOpen opens a data folder that has a co-op. If the disk is full or read-only,
// it fails unless allowReadOnly is set.
func (h *Host) tryOpen(dir string, unlock Unlocker, allowReadOnly bool) (f folder, err error) {
	if _, err := os.Stat(dir); err != nil {
		return f, reason.New(NoCoop, dir)
	}
	if start.IsUnfinished(dir) {
		return f, reason.New("upgrade/unfinished", dir)
	}
	f.observer = h.Observer
	stop := h.reportSlowKeyring(dir)
	f.dataDir, err = tryOpenKeys(dir, unlock)
	stop()
	if err != nil {
		return f, err
	}
	defer func() {
		if err != nil {
			f.close()
			f = folder{}
		}
	}()
	if f.dataDir.Empty() {
		return f, explainEmpty(dir, f.dataDir)
	}
	if allowReadOnly {
		f.store, err = h.OpenStore(f.dataDir)
	} else {
		f.store, err = store.Open(f.dataDir.StoreDir())
	}
	if err != nil {
		return f, err
	}
	cfg := node.Config{
		DataDir: f.dataDir, Store: f.store, Now: h.Now, Log: h.Log, Agent: h.Agent, Automerge: h.Automerge,
		StagedMost: h.MaxStagedBytes, PhotosMost: h.MaxPhotoBytes, Unlisted: h.Unlisted, Reading: h.Observer.Replaying,
	}
	rand.Read(cfg.Seed[:]) // never fails
	if f.node, err = openNode(cfg); err == nil {
		f.bridge = automerge.New(automerge.Config{
			Node: f.node, Dir: f.dataDir.AutomergeDir(), Engine: h.Engine, Now: h.Now, Log: h.Log,
		})
	}
	return f, err
}

// OpenStore opens a folder's store, for reading only if the disk is full or read-only.
func (h *Host) OpenStore(dataDir *keys.DataDir) (*store.Store, error) {
	s, err := store.Open(dataDir.StoreDir())
	if reason.Is(err, store.Full) || reason.Is(err, store.ReadOnly) {
		if s, err = store.OpenFixed(dataDir.StoreDir(), err); err == nil {
			h.Observer.ReadOnly(s.Fixed())
		}
	}
	return s, err
}

// explainEmpty tells a folder that never had a co-op from one that lost its secrets.
func explainEmpty(dir string, dataDir *keys.DataDir) error {
	if dataDir.Refilling() {
		return keys.Missing(dir)
	}
	if _, err := os.Stat(dataDir.StoreDir()); err != nil {
		return reason.New(NoCoop, dir)
	}
	s, err := store.Open(dataDir.StoreDir())
	if err != nil {
		return err
	}
	defer s.Close()
	if s.Count() > 0 {
		return keys.Missing(dir)
	}
	return reason.New(NoCoop, dir)
}

// removeOnClose has a data folder deleted when its node has stopped, and
// uninstalls its login service.
func (h *Host) removeOnClose(dataDir *keys.DataDir) {
	dataDir.RemoveOnClose()
	s, err := h.Session.Service(dataDir.Dir())
	if err == nil && s.Installed() {
		err = s.Remove(context.Background(), false) // not stopped, because it may be this very process
	}
	if err != nil {
		h.Log.Warn("the login service was not removed", "home", dataDir.Dir(), "error", err)
	}
}
