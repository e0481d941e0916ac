package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"time"

	"coop/crdt/reason"
	"coop/node"
	"coop/node/format0"
	"coop/node/keys"
	"coop/node/oracle"
	"coop/node/start"
	"coop/node/store"
	"coop/sync/p2p"
	"coop/ui/api"
	"coop/ui/words"
)

// homeDir returns the data folder to use. That is the upgrade of the named folder
// if it has one. A folder that still needs an upgrade is returned with an error,
// unless the old program runs on it: that one can be reached, and stopped.
func (t *terminal) homeDir() (string, error) {
	dir, err := t.namedDir()
	if err != nil {
		return "", err
	}
	if dir = start.CurrentDir(dir); !format0.IsFolder(dir) || runs(dir) {
		return dir, nil
	}
	command := "coop upgrade"
	if t.home != "" {
		command += " --home " + dir
	}
	return dir, hinted(reason.New(keys.OldFormat, dir), "run `"+command+"`")
}

// namedDir returns the data folder that the flags or the environment name, or the default one.
func (t *terminal) namedDir() (string, error) {
	if t.home != "" {
		return t.home, nil
	}
	if dir := t.getenv("COOP_HOME"); dir != "" {
		return dir, nil
	}
	folder, err := t.homes()
	return filepath.Join(string(folder), keys.First), err
}

// takeFree has a command that fills a home take one without a co-op, unless somebody named another.
func (t *terminal) takeFree() error {
	if t.home != "" || t.getenv("COOP_HOME") != "" {
		return nil
	}
	folder, err := t.homes()
	t.home = freeDir(folder)
	return err
}

// freeDir returns a data folder without a co-op. The name of a folder that was
// upgraded and then deleted is not free, because it still leads to the upgrade.
func freeDir(folder keys.Homes) string {
	dir := folder.Free()
	for n := 2; start.CurrentDir(dir) != dir || keys.Taken(dir) || start.IsUnfinished(dir); n++ {
		dir = filepath.Join(string(folder), fmt.Sprintf("home-%d", n))
	}
	return dir
}

// homes is the folder in which this user's homes are, unless another is named.
func (t *terminal) homes() (keys.Homes, error) {
	data, err := t.userFolder("XDG_DATA_HOME", ".local/share")
	return keys.Homes(filepath.Join(data, "coop")), err
}

// userFolder is a folder of this user: that which a variable names, or else one below their home.
func (t *terminal) userFolder(variable, otherwise string) (string, error) {
	if dir := t.getenv(variable); dir != "" {
		return dir, nil
	}
	user, err := os.UserHomeDir()
	if err != nil {
		return "", failure(words.Failed, "set COOP_HOME", "no home folder is known: %v", err)
	}
	return filepath.Join(user, otherwise), nil
}

// running reports whether a command that needs a running node should try to connect.
func (t *terminal) running() bool {
	dir, err := t.homeDir()
	if err != nil {
		// The command goes on to connect, and fails with the offer to upgrade.
		return format0.IsFolder(dir)
	}
	return runs(dir)
}

func runs(dir string) bool {
	c, err := net.Dial("unix", keys.Socket(dir))
	if err == nil {
		c.Close()
	}
	return err == nil
}

func notRunning() error {
	return failure(words.Unavailable, "start it with `coop up`", "no node runs on this home")
}

// connect returns a client of the node of this home: of the one that runs, or of one in this
// process, without a network, until done is called. One on a disk that cannot be written only
// reads.
func (t *terminal) connect(ctx context.Context) (client *api.Client, done func(), err error) {
	dir, err := t.homeDir()
	if err != nil {
		return nil, nil, err
	}
	var p parts
	up := false
	err = inTurn(ctx, dir, func() (err error) {
		if up = runs(dir); !up {
			p, err = t.openParts(dir, store.OpenFixed)
		}
		return err
	})
	switch {
	case up || reason.Is(err, keys.InUse) && runs(dir): // it came meanwhile
		return t.inLanguage(api.Dial(keys.Socket(dir))), func() {}, nil
	case err != nil:
		return nil, nil, err
	}
	process := api.Process{
		Remove: func() { t.forsake(p.home, dir) },
		Examine: func(context.Context) *reason.Reason {
			return cmp.Or(p2p.Taken(everywhere(p.home.Secrets().Port)), reason.New("network/off"))
		},
	}
	return t.inLanguage(api.Direct(api.New(p.node, words.English, process))), p.close, nil
}

// lockMax is how long a command waits for others that have the home open, each for a moment,
// or for a node that is just starting.
const lockMax = 20 * time.Second

func (t *terminal) openInTurn(ctx context.Context, dir string) (home *keys.Home, err error) {
	err = inTurn(ctx, dir, func() error {
		home, err = t.openHome(dir)
		return err
	})
	return home, err
}

// inTurn opens a home that another command may have open for a moment. It does not wait for a
// node that runs.
func inTurn(ctx context.Context, dir string, open func() error) error {
	for end := time.Now().Add(lockMax); ; {
		err := open()
		if !reason.Is(err, keys.InUse) || runs(dir) || time.Now().After(end) {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(5 * time.Millisecond):
		}
	}
}

// parts are what a node is made of; close ends them in the right order.
type parts struct {
	home  *keys.Home
	store *store.Store
	node  *node.Node
}

func (p parts) close() {
	if p.node != nil {
		p.node.Close()
	}
	if p.store != nil {
		p.store.Close()
	}
	p.home.Close()
}

// fixing opens a store whose disk cannot be written, or says why not.
type fixing func(dir string, why error) (*store.Store, error)

// notFixed is for a node that runs: it could take nothing from anybody.
func notFixed(_ string, why error) (*store.Store, error) { return nil, why }

// openParts opens a home that has a co-op.
func (t *terminal) openParts(dir string, fixed fixing) (p parts, err error) {
	if _, err := os.Stat(dir); err != nil {
		return p, noCoop(dir)
	}
	if start.IsUnfinished(dir) {
		return p, reason.New("upgrade/unfinished", dir)
	}
	if p.home, err = t.openHome(dir); err != nil {
		return p, err
	}
	defer func() {
		if err != nil {
			p.close()
			p = parts{}
		}
	}()
	if p.home.Empty() {
		return p, withoutCoop(dir, p.home)
	}
	if p.store, err = t.openStore(p.home, fixed); err != nil {
		return p, err
	}
	cfg := node.Config{
		Home: p.home, Store: p.store, Now: t.now, Log: t.logger(), Agent: "coop " + version,
		StagedMost: t.staging << 20, PhotosMost: t.photos << 20, Unlisted: t.unlisted,
		Reading: func(done, all int) { t.note("  reading all records, which is needed once: %d of %d", done, all) },
	}
	if self, err := os.Executable(); err == nil { // else documents are neither compared nor exported
		cfg.Automerge = oracle.Run(self, automergeCommand)
	}
	if _, err := rand.Read(cfg.Seed[:]); err != nil {
		return p, err
	}
	p.node, err = node.Open(cfg)
	return p, err
}

func (t *terminal) openStore(home *keys.Home, fixed fixing) (*store.Store, error) {
	s, err := store.Open(home.StoreDir())
	if reason.Is(err, store.Full) || reason.Is(err, store.ReadOnly) {
		if s, err = fixed(home.StoreDir(), err); err == nil {
			t.note("! this home is only read: %s", said(&api.AsError(s.Fixed()).Said))
		}
	}
	return s, err
}

// withoutCoop says why an empty home has no co-op: there never was one, or its secrets are
// lost.
func withoutCoop(dir string, home *keys.Home) error {
	if home.Refilling() {
		return keys.Missing(dir)
	}
	if _, err := os.Stat(home.StoreDir()); err != nil {
		return noCoop(dir)
	}
	s, err := store.Open(home.StoreDir())
	if err != nil {
		return err
	}
	defer s.Close()
	if s.Count() > 0 {
		return keys.Missing(dir)
	}
	return noCoop(dir)
}

func noCoop(dir string) error {
	hint := `begin with: coop found --name "Willow Street" --as Ana, or: coop join - --as Bo`
	return failure(words.Unavailable, hint, "there is no co-op in %s", dir)
}

// logger writes what happens at the node to standard error.
func (t *terminal) logger() *slog.Logger {
	level := slog.LevelWarn
	switch t.getenv("COOP_LOG") {
	case "debug":
		level = slog.LevelDebug
	case "info":
		level = slog.LevelInfo
	}
	return slog.New(slog.NewTextHandler(t.err, &slog.HandlerOptions{Level: level}))
}
