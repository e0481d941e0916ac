package host

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"sync"
	"time"

	"coop/crdt/reason"
	"coop/node/keys"
	"coop/ui/api"
	"coop/ui/web"
)

// A Group runs several data folders in one process. The web UI of each can open
// the others, which then run in the background. The owner must call [Group.Wait].
type Group struct {
	host    *Host
	ctx     context.Context
	stop    func() // ends ctx
	network func(dir string) Network
	unlock  Unlocker
	running sync.WaitGroup // counts the background nodes
	sample  sampleSlot

	hubStarters sync.Map // a *hubStarter for each running node, by the absolute path of its folder
	silent      sync.Map // the folders whose process has not answered the takeover

	mu         sync.Mutex
	openErrors map[string]error // why a folder could not be opened, by path; guarded by mu
	runError   error            // why the first background node failed; guarded by mu

	notices      []error // see [Group.Notices]; guarded by mu
	keepProblems []error // see [thisComputer.KeepProblems]; guarded by mu
}

// NewGroup returns a group whose nodes run until ctx ends. A background node uses
// the network that network returns for its folder. If it needs a passphrase and
// none was given, unlock is called, which must not ask the user.
func (h *Host) NewGroup(ctx context.Context, network func(dir string) Network, unlock Unlocker) *Group {
	ctx, stop := context.WithCancel(ctx)
	return &Group{host: h, ctx: ctx, stop: stop, network: network, unlock: unlock, openErrors: map[string]error{}}
}

// Wait waits until the background nodes have stopped, and deletes the sample co-op.
// It returns the error of the first node that failed after it had been opened.
func (g *Group) Wait() error {
	g.running.Wait()
	g.sample.close()
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.runError
}

// Start is like [Host.Start], with a web UI that can open the group's other folders.
func (g *Group) Start(dir string, network Network, unlock Unlocker) (*Instance, error) {
	return g.start(g.ctx, dir, network, unlock, g.serveUI)
}

func (g *Group) serveUI(dataDir *keys.DataDir) (*webUI, error) {
	dir, err := filepath.Abs(dataDir.Dir())
	if err != nil {
		return nil, err
	}
	return g.host.serveUI(dataDir, thisComputer{group: g, dir: dir})
}

// Open returns a link into the web UI of a data folder. If no process runs the
// folder yet, Open starts it in the background. An empty folder shows the welcome
// page. The passphrase may be empty.
func (g *Group) Open(ctx context.Context, dir, passphrase string) (string, error) {
	if IsRunning(dir) {
		return g.openRunning(ctx, dir)
	}
	unlock := g.unlock
	if passphrase != "" {
		unlock = func(try func(string) error) error { return try(passphrase) }
	}
	type outcome struct {
		address string
		err     error
	}
	opened := make(chan outcome, 1)
	g.running.Go(func() {
		shown := false
		show := func(address string) {
			shown = true
			opened <- outcome{address: address}
		}
		i, err := g.StartOrWelcome(dir, g.network(dir), unlock, "", show)
		switch {
		case err != nil && shown:
			g.noteRunError(dir, err)
		case err != nil:
			opened <- outcome{err: err}
		default:
			defer i.Close()
			if !shown {
				show(i.Address())
			}
			i.Maintain(nil)
		}
	})
	select {
	case o := <-opened:
		if reason.Is(o.err, keys.InUse) && IsRunning(dir) { // it was started just now
			return g.openRunning(ctx, dir)
		}
		g.NoteOpenError(dir, o.err)
		return o.address, o.err
	case <-ctx.Done():
		return "", ctx.Err()
	}
}

// openRunning returns a link into the web UI of the process that runs a data folder.
func (g *Group) openRunning(ctx context.Context, dir string) (string, error) {
	out, err := api.Call(ctx, api.Dial(keys.Socket(dir)), api.OpenRoute, api.OpenRequest{})
	g.NoteOpenError(dir, err)
	return out.Address, err
}

// Notices returns what the user must be told about a takeover before they open a co-op.
func (g *Group) Notices() []error {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.notices
}

func (g *Group) addNotice(notice error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.notices = append(g.notices, notice)
}

// NoteOpenError records why a folder could not be opened, for the list of co-ops
// in the web UI. A nil error clears the record.
func (g *Group) NoteOpenError(dir string, why error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.openErrors[dir] = why
	if why == nil {
		delete(g.openErrors, dir)
	}
}

func (g *Group) noteRunError(dir string, why error) {
	if errors.Is(why, context.Canceled) { // it was stopped on the welcome page
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.runError = cmp.Or(g.runError, why)
	g.host.Observer.Failed(dir, why)
}

// maxChoiceWait limits [Group.Choose]. A user who started Coop from a menu has no
// other way to notice and end the process.
const maxChoiceWait = 10 * time.Minute

// Choose serves the list of co-ops, and calls show with a link to it. It returns
// when the user has opened one, when the group ends, or when it has timed out.
func (g *Group) Choose(show func(address string)) (timedOut bool, err error) {
	l, err := web.Listen(anyLoopbackPort)
	if err != nil {
		return false, err
	}
	chosen := make(chan struct{})
	c := thisComputer{group: g, onOpen: sync.OnceFunc(func() { close(chosen) })}
	ui := newWebUI(l, web.NewChoice(g.host.Log), c)
	defer ui.close()
	show(ui.address(""))
	for {
		select {
		case <-chosen:
			return false, nil
		case <-g.ctx.Done():
			return false, nil
		case <-time.After(maxChoiceWait):
			if !g.sample.inUse() {
				return true, nil
			}
		}
	}
}
