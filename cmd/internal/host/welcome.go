package host

import (
	"context"
	"io"
	"sync"

	"coop/node/backup"
	"coop/node/keys"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/words"
)

// StartOrWelcome is like [Group.Start]. If the folder has no co-op yet, it first
// serves the welcome page, calls welcome with a link to it, and waits until the
// user has created, joined or restored a co-op. The link leads to the invitation,
// if one is given.
func (g *Group) StartOrWelcome(
	dir string, network Network, unlock Unlocker, invite string, welcome func(address string),
) (*Instance, error) {
	if keys.Taken(dir) { // opening it here would need its passphrase twice
		return g.Start(dir, network, unlock)
	}
	dataDir, err := OpenKeys(g.ctx, dir, unlock)
	if err != nil {
		return nil, err
	}
	if !dataDir.Empty() { // another command has filled it just now
		dataDir.Close()
		return g.Start(dir, network, unlock)
	}
	ui, err := g.serveUI(dataDir)
	if err != nil {
		dataDir.Close()
		return nil, err
	}
	s := &setup{host: g.host, dataDir: dataDir, filled: make(chan struct{}), started: make(chan struct{})}
	err = s.await(g.ctx, ui, func() { welcome(ui.address(invite)) })
	dataDir.Close()
	var i *Instance
	if err == nil {
		i, err = g.start(g.ctx, dir, network, unlock, func(*keys.DataDir) (*webUI, error) { return ui, nil })
	}
	if err != nil {
		ui.close()
		return nil, err
	}
	close(s.started)
	return i, nil
}

// A setup fills an empty data folder from the welcome page. It implements
// [web.Beginner].
type setup struct {
	host    *Host
	dataDir *keys.DataDir

	mu      sync.Mutex    // serializes attempts to fill the folder
	filled  chan struct{} // closed when the folder has a co-op
	started chan struct{} // closed when its node is running
}

// await shows the welcome page, calls ready, and waits until the folder is filled.
// Meanwhile it serves the API socket, so that other commands find this process.
func (s *setup) await(ctx context.Context, ui *webUI, ready func()) error {
	ui.Begin(s)
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	l, err := api.Listen(keys.Socket(s.dataDir.Dir()))
	if err != nil {
		return err
	}
	begin := api.HandlerWithoutNode(words.English, api.Process{Down: stop, Open: ui.address})
	defer serveHTTP(l, s.host.identify(begin))()
	ready()
	select {
	case <-s.filled:
		return nil
	case <-ctx.Done():
		ui.close() // before the folder is closed under a request
		return ctx.Err()
	}
}

func (s *setup) Found(ctx context.Context, in start.FoundAs) error {
	return s.fill(ctx, s.host.founder(in))
}

func (s *setup) Join(ctx context.Context, in start.JoinAs) error {
	return s.fill(ctx, s.host.joiner(in))
}

func (s *setup) Restore(ctx context.Context, from io.Reader, words string) (held backup.Held, err error) {
	err = s.complete(ctx, func() error {
		held, err = start.Restore(s.dataDir, from, words, "")
		if err == nil {
			start.LoanPhrase(s.dataDir)
		}
		return err
	})
	return held, err
}

func (s *setup) fill(ctx context.Context, fill Filler) error {
	return s.complete(ctx, func() error {
		_, err := Fill(s.dataDir, fill)
		return err
	})
}

// complete calls fill and, if it succeeds, waits until the node is running.
func (s *setup) complete(ctx context.Context, fill func() error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := fill(); err != nil {
		return err
	}
	close(s.filled)
	select {
	case <-s.started:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
