package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"coop/crdt/reason"
	"coop/node/format0"
	"coop/node/keys"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/web"
	"coop/ui/words"
)

// neighbours are the homes of this computer's user beside each other. One that is opened from the window of another
// gets a node of its own in this process.
type neighbours struct {
	ctx   context.Context // ends with this process
	t     *terminal
	f     network
	lives sync.WaitGroup // of the nodes that were started so

	all bool // the flags are meant for every home

	mu     sync.Mutex
	failed map[string]error // why a home could not be opened, by folder; guarded by mu
	died   error            // why the first node ended that had run; guarded by mu
}

func (t *terminal) withNeighbours(ctx context.Context, f network, live func(*neighbours) error) error {
	n := &neighbours{ctx: ctx, t: t, f: f, failed: map[string]error{}}
	t.beside = n
	err := live(n)
	n.lives.Wait()
	if n.all && err == nil {
		return n.died
	}
	return err
}

// begins says which home opens without a question; "": the person chooses.
func (n *neighbours) begins() (string, error) {
	if n.t.home != "" || n.t.getenv("COOP_HOME") != "" {
		dir, err := n.t.namedDir()
		return start.CurrentDir(dir), err
	}
	folder, err := n.t.homes()
	if err != nil || n.t.link != "" {
		return freeDir(folder), err
	}
	switch taken := n.taken(); len(taken) {
	case 0:
		return freeDir(folder), nil
	case 1:
		return taken[0].Dir, nil
	}
	return "", nil
}

// taken returns the data folders that have a co-op, without those that were upgraded.
func (n *neighbours) taken() []keys.Neighbour {
	folder, err := n.t.homes()
	if err != nil {
		return nil // and then there is no such folder
	}
	return slices.DeleteFunc(folder.All(), func(h keys.Neighbour) bool {
		return h.Empty || start.IsUnfinished(h.Dir) || start.CurrentDir(h.Dir) != h.Dir
	})
}

// open returns an address that lets a browser into the window of a home, and starts its node if none runs.
func (n *neighbours) open(ctx context.Context, dir, passphrase string) (string, error) {
	if runs(dir) {
		out, err := api.Ask(ctx, api.Dial(keys.Socket(dir)), api.OpenR, api.OpenQ{})
		n.fails(dir, err)
		return out.Address, err
	}
	address, ended := make(chan string, 1), make(chan error, 1)
	t := newTerminal(n.t.in, io.Discard, n.t.err, n.t.getenv)
	t.home, t.beside, t.quiet, t.now = dir, n, true, n.t.now
	t.staging, t.photos, t.unlisted = n.t.staging, n.t.photos, n.t.unlisted
	t.guardedBy, t.unasked = passphrase, true
	t.shows = func(a string) { address <- a }
	f := network{noMDNS: n.f.noMDNS} // two nodes cannot listen at one address
	if n.all || n.t.home != "" && dir == start.CurrentDir(n.t.home) {
		f = n.f
	}
	n.lives.Go(func() { ended <- t.liveIn(n.ctx, dir, f) })
	select {
	case a := <-address:
		n.fails(dir, nil)
		n.lives.Go(func() { n.ended(dir, <-ended) })
		return a, nil
	case err := <-ended:
		n.fails(dir, err)
		return "", err
	case <-ctx.Done():
		return "", ctx.Err()
	}
}

// fitsAll refuses what can be said of one home only.
func (t *terminal) fitsAll(up *cobra.Command) error {
	if t.home != "" || slices.ContainsFunc([]string{"listen", "announce", "archive"}, up.Flags().Changed) {
		return hinted(usage("--home, --coop, --listen, --announce and --archive are about one home, not about --all"),
			"start that one first, by itself: --all leaves out what runs")
	}
	return nil
}

// openAll starts the node of each home that has none. One that cannot be opened keeps no other from running.
func (n *neighbours) openAll() error {
	n.all = true
	ready := []isReady{}
	for _, h := range n.taken() {
		if runs(h.Dir) {
			n.t.note("  %s runs already", h.Dir)
		} else if one, err := n.start(h.Dir); err != nil {
			n.t.note("! %s does not run", h.Dir)
			n.t.warn(&api.AsError(err).Said)
		} else {
			ready = append(ready, one)
		}
	}
	if len(ready) == 0 {
		return failure(words.Unavailable, "see: coop home list", "no co-op was started")
	}
	return n.t.answer(map[string][]isReady{"homes": ready}, func() {
		for _, one := range ready {
			fmt.Fprintf(n.t.out, "ready %s\n%s\n", one.Home, one.Window)
		}
	})
}

// start runs a home, and asks at the terminal for its passphrase if it has one.
func (n *neighbours) start(dir string) (out isReady, err error) {
	out, n.t.guardedBy = isReady{Ready: true, Home: dir}, ""
	open := func() (err error) {
		out.Window, err = n.open(n.ctx, dir, n.t.guardedBy)
		return err
	}
	if err = open(); reason.Is(err, keys.Locked) && n.t.asksPerson() {
		n.t.note("  %s is locked", dir)
		err = n.t.withPassphrase(false, open)
	}
	if err != nil {
		return out, err
	}
	peers, err := api.Ask(n.ctx, api.Dial(keys.Socket(dir)), api.PeersR, api.Nothing{})
	out.Addrs = peers.Addrs
	return out, err
}

// ended says that a node has stopped by an error, while others may go on.
func (n *neighbours) ended(dir string, why error) {
	if why == nil {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.died = cmp.Or(n.died, why)
	n.t.note("! %s runs no more", dir)
	n.t.warn(&api.AsError(why).Said)
}

func (n *neighbours) fails(dir string, why error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.failed[dir] = why; why == nil {
		delete(n.failed, dir)
	}
}

// chooseMost is how long a window waits for somebody to choose: who opened it from a menu cannot see that it is there.
const chooseMost = 10 * time.Minute

// choose has a person choose a home in the browser, and runs its node. If nobody does, it returns why they were to.
func (n *neighbours) choose(why error) error {
	l, err := web.Listen("127.0.0.1:0")
	if err != nil {
		return err
	}
	chosen := make(chan struct{})
	w := &window{Server: web.NewChoice(n.t.logger()), at: l.Addr().String()}
	w.On(computer{n, "", sync.OnceFunc(func() { close(chosen) })})
	defer answerCalls(l, w.Handler())()
	fmt.Fprintln(n.t.err, "Choose in your browser who you are, at this address:")
	n.t.shows(w.address(""))
	select {
	case <-chosen:
		return nil
	case <-time.After(chooseMost):
		return why
	case <-n.ctx.Done():
		return nil
	}
}

// computer is this computer as the window of a home knows it.
type computer struct {
	*neighbours
	here   string // the folder of that home; "": of none
	opened func() // hears that another was opened
}

// Homes are those with a co-op, and those that could not be opened.
func (c computer) Homes() (all []web.Home) {
	c.mu.Lock()
	failed := maps.Clone(c.failed)
	c.mu.Unlock()
	for _, h := range c.taken() {
		all = append(all, web.Home{Dir: h.Dir, Name: filepath.Base(h.Dir), Person: h.Window.Person,
			Coop: h.Window.Coop, Anew: h.Window.Anew, Here: h.Dir == c.here, Why: failed[h.Dir]})
		delete(failed, h.Dir)
	}
	for _, dir := range slices.Sorted(maps.Keys(failed)) {
		all = append(all, web.Home{Dir: dir, Name: filepath.Base(dir), Why: failed[dir]})
	}
	for i := range all {
		if format0.IsFolder(all[i].Dir) {
			describeUpgrade(&all[i])
		}
	}
	return all
}

func (c computer) Open(ctx context.Context, home, passphrase string) (string, error) {
	known := func(h web.Home) bool { return h.Dir == home }
	switch {
	case home == "":
		folder, err := c.t.homes()
		if err != nil {
			return "", err
		}
		home = freeDir(folder)
	case !slices.ContainsFunc(c.Homes(), known):
		return "", reason.New("home/gone")
	}
	address, err := c.open(ctx, home, passphrase)
	if err == nil {
		c.opened()
	}
	return address, err
}

// Folder is as one can type it anywhere.
func (c computer) Folder() string {
	if dir, err := filepath.Abs(c.here); err == nil {
		return dir
	}
	return c.here
}

func (c computer) Habits() web.Habits { return c.t.habits(c.here) }

func (c computer) Take(ctx context.Context, h web.Habits) error { return c.t.take(ctx, c.here, h) }

func homeCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "home", Short: "The co-ops on this computer, each in a folder", GroupID: "node"}
	var q api.RemoveQ
	remove := &cobra.Command{
		Use: "remove --yes NAME-OF-THE-CO-OP", Short: "Take the co-op off this computer, with your keys",
		Args: args(cobra.NoArgs),
		Long: `Takes the co-op off this computer: your keys, and all that is kept here. You stay in the co-op,
and what you wrote stays with the others. To come back you need another computer of yours, or
your 24 words and a code of any member. Who wants to leave says so first: coop member leave.`,
		RunE: func(c *cobra.Command, _ []string) error { return t.removeHome(c.Context(), q) },
	}
	remove.Flags().StringVar(&q.Coop, "yes", "", "the name of the co-op, to show that you mean it")
	remove.Flags().BoolVar(&q.Sure, "lose", false, "also where that loses what nobody else has")
	c.AddCommand(&cobra.Command{
		Use: "list", Short: "List them, with the folder for --home", Args: args(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error { return t.listHomes() },
	}, remove)
	return c
}

// pickHome takes the home that is called so, as `coop home list` shows it; "": the usual one.
func (t *terminal) pickHome(called string) error {
	if called == "" {
		return nil
	}
	if t.home != "" {
		return usage("--coop and --home do not go together: say one of them")
	}
	found := slices.DeleteFunc((&neighbours{t: t}).taken(), func(h keys.Neighbour) bool {
		w := h.Window
		return !strings.EqualFold(called, w.Coop) && !strings.EqualFold(called, w.Person+"/"+w.Coop)
	})
	if len(found) != 1 {
		return failure(words.NotFound, "see: coop home list, and say PERSON/CO-OP, or --home",
			"%q means %s on this computer", called, count(len(found), "home"))
	}
	t.home = found[0].Dir
	return nil
}

// listed is a home among others, for programs.
type listed struct {
	Home         string `json:"home"`
	Person       string `json:"person"`
	Coop         string `json:"coop"`
	Runs         bool   `json:"runs"`
	Anew         bool   `json:"anew"` // its co-op goes on from another
	NeedsUpgrade bool   `json:"needs_upgrade,omitempty"`
}

func (t *terminal) listHomes() error {
	out := struct {
		Homes []listed `json:"homes"`
	}{[]listed{}}
	var rows [][]string
	for _, h := range (&neighbours{t: t}).taken() {
		state := ""
		if runs(h.Dir) {
			state = "runs"
		}
		isOld := format0.IsFolder(h.Dir)
		out.Homes = append(out.Homes, listed{h.Dir, h.Window.Person, h.Window.Coop, state != "", h.Window.Anew, isOld})
		if isOld {
			state = "needs coop upgrade"
		}
		if h.Window.Anew {
			h.Window.Coop += " (begun anew)"
		}
		rows = append(rows, []string{line(h.Window.Person), line(h.Window.Coop), state, h.Dir})
	}
	return t.answer(out, func() { t.table([]string{"WHO", "CO-OP", "", "HOME"}, rows) })
}

// removeHome takes the home off this computer, and says what that means before.
func (t *terminal) removeHome(ctx context.Context, q api.RemoveQ) error {
	dir, err := t.homeDir()
	if err != nil {
		return err
	}
	if _, err := ask(t, ctx, api.RemoveR, q); err != nil {
		return err
	}
	if err := t.awaitDown(ctx); err != nil {
		return err
	}
	if keys.Taken(dir) {
		return failure(words.Failed, "stop what runs on it, and say it again", "%s is still there", dir)
	}
	return t.answer(api.Nothing{}, func() { t.note("✓ the co-op is off this computer; you are still in it") })
}
