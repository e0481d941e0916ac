package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"

	"github.com/spf13/cobra"

	"coop/crdt/reason"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store"
	"coop/ui/api"
	"coop/ui/web"
	"coop/ui/words"
)

// window is where browsers of this computer see the pages of a home.
type window struct {
	*web.Server
	at  string // host and port
	end func()
}

// address lets one browser in, once. Who has no co-op yet sees an invite there, if one is given.
func (w *window) address(invite string) string { return "http://" + w.at + w.TicketWith(invite) }

// openWindow serves the pages of a home to this computer alone, on the port they always had if that
// is free: people keep bookmarks.
func (t *terminal) openWindow(home *keys.Home) (*window, error) {
	kept := home.Window()
	l, err := web.Listen(fmt.Sprintf("127.0.0.1:%d", kept.Port))
	if err != nil {
		l, err = web.Listen("127.0.0.1:0")
	}
	if err != nil {
		return nil, err
	}
	if port := l.Addr().(*net.TCPAddr).Port; port != kept.Port {
		kept.Port = port
		if err := home.SetWindow(kept); err != nil {
			l.Close()
			return nil, err
		}
	}
	s := web.New(kept.Key, t.logger())
	if here, err := filepath.Abs(home.Dir()); err == nil && t.beside != nil {
		s.On(computer{t.beside, here, func() {}})
	}
	return &window{s, l.Addr().String(), answerCalls(l, s.Handler())}, nil
}

// openCmd opens the window of a node that runs.
func openCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "open", Short: "Open the window of the node that runs, in a browser",
		GroupID: "start", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.running() {
				return notRunning()
			}
			return t.openRunning(c.Context())
		},
	}
	t.browserFlag(c)
	return c
}

func (t *terminal) browserFlag(c *cobra.Command) {
	c.Flags().BoolVar(&t.noBrowser, "no-browser", false, "only print the address, for a browser that you open yourself")
}

// openRunning opens the window of the node of this home.
func (t *terminal) openRunning(ctx context.Context) error {
	out, err := ask(t, ctx, api.OpenR, api.OpenQ{Invite: t.link})
	if err != nil {
		return err
	}
	return t.answer(out, func() { t.shows(out.Address) })
}

// browse prints an address and, at a desktop, opens it.
func (t *terminal) browse(address string) {
	fmt.Fprintln(t.out, address)
	if program := t.browser(); program != nil && !t.noBrowser {
		if c := exec.Command(program[0], append(program[1:], address)...); c.Start() == nil {
			go c.Wait() // it may live on without this program
		}
	}
}

// browser is what opens an address at this desktop; nil where there is none.
func (t *terminal) browser() []string {
	switch {
	case runtime.GOOS == "darwin":
		return []string{"open"}
	case runtime.GOOS == "windows":
		return []string{"rundll32", "url.dll,FileProtocolHandler"}
	case t.getenv("DISPLAY") != "" || t.getenv("WAYLAND_DISPLAY") != "":
		return []string{"xdg-open"}
	}
	return nil
}

// live opens the window: of the node that runs, or of one that runs until it is stopped. Where there are several
// homes, or the only one cannot be opened, the person goes on in the browser.
func (t *terminal) live(ctx context.Context, f network) error {
	return t.withNeighbours(ctx, f, func(n *neighbours) error {
		dir, err := n.begins()
		if err != nil {
			return err
		}
		if dir == "" {
			return n.choose(nil)
		}
		t.home, t.unasked = dir, true
		err = t.liveIn(ctx, dir, f)
		if err == nil || errors.Is(err, context.Canceled) {
			return nil // Ctrl-C is how it is meant to end
		}
		if api.AsError(err).Status == words.Usage {
			return err
		}
		if !reason.Is(err, keys.Locked) { // the page asks
			t.warn(&api.AsError(err).Said)
		}
		n.fails(dir, err)
		return n.choose(err)
	})
}

// liveIn opens the window of one home. Where it has no co-op yet, the person founds one there, or joins one.
func (t *terminal) liveIn(ctx context.Context, dir string, f network) error {
	if runs(dir) {
		return t.openRunning(ctx)
	}
	first, err := t.firstSteps(ctx, dir)
	if err != nil {
		return err
	}
	if first == nil {
		return t.run(ctx, dir, f)
	}
	defer t.window.end()
	return t.serve(ctx, dir, f, func(s *served) error {
		close(first.runs)
		return t.watch(s)
	})
}

// steps are those with which a person begins in an empty home.
type steps struct {
	t    *terminal
	home *keys.Home

	mu   sync.Mutex    // one at a time
	done chan struct{} // closed when the home has a co-op
	runs chan struct{} // closed when its node runs
}

// firstSteps serves the pages on which a person begins, until the home has a co-op. It returns nil
// where the home has one already.
func (t *terminal) firstSteps(ctx context.Context, dir string) (*steps, error) {
	if keys.Taken(dir) { // to open it would cost its passphrase a second time
		return nil, nil
	}
	home, err := t.openInTurn(ctx, dir)
	if err != nil {
		return nil, err
	}
	defer home.Close()
	if !home.Empty() {
		return nil, nil
	}
	if t.window, err = t.openWindow(home); err != nil {
		return nil, err
	}
	s := &steps{t: t, home: home, done: make(chan struct{}), runs: make(chan struct{})}
	t.window.Begin(s)
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	l, err := api.Listen(keys.Socket(dir)) // who opens the window again finds this one
	if err != nil {
		t.window.end()
		return nil, err
	}
	defer answerCalls(l, api.Begin(words.English, api.Process{Down: stop, Open: t.window.address}))()
	fmt.Fprintln(t.err, "Coop runs here until you press Ctrl-C. Its window is in your browser, at this address:")
	t.shows(t.window.address(t.link))
	select {
	case <-s.done:
		return s, nil
	case <-ctx.Done():
		t.window.end()
		return nil, ctx.Err()
	}
}

// Found makes a co-op.
func (s *steps) Found(ctx context.Context, in start.FoundAs) error {
	return s.fill(ctx, func(home *keys.Home, st *store.Store) (string, error) {
		return start.Found(home, first(st), in, s.t.now())
	})
}

// Join makes the home of a newcomer.
func (s *steps) Join(ctx context.Context, in start.JoinAs) error {
	return s.fill(ctx, func(home *keys.Home, _ *store.Store) (string, error) { return start.Join(home, in, s.t.now()) })
}

// Restore puts a backup back.
func (s *steps) Restore(ctx context.Context, from io.Reader, words string) error {
	return s.begin(ctx, func() error {
		_, err := start.Restore(s.home, from, words, "")
		return err
	})
}

func (s *steps) fill(ctx context.Context, fill filling) error {
	return s.begin(ctx, func() error {
		_, err := fillHome(s.home, fill)
		return err
	})
}

// begin returns once the node runs on the home that do filled.
func (s *steps) begin(ctx context.Context, do func() error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := do(); err != nil {
		return err
	}
	close(s.done)
	select {
	case <-s.runs:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
