package computer

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/internal/host"
	"coop/crdt/reason"
	"coop/node/keys"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/words"
)

func openCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "open", Short: "Open the running Coop in your browser", Args: cli.Args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			if !t.IsRunning() {
				return cli.ErrNotRunning()
			}
			return openRunning(t, c.Context())
		},
	}
	browserFlag(t, c)
	return c
}

func browserFlag(t *cli.Terminal, c *cobra.Command) {
	c.Flags().BoolVar(&t.NoBrowser, "no-browser", false, "Print the address without opening a browser")
}

// openRunning opens the web UI of the process that runs the data folder.
func openRunning(t *cli.Terminal, ctx context.Context) error {
	return cli.CallAndPrint(t, ctx, api.OpenRoute, api.OpenRequest{Invite: t.OpenedInvite}, func(out api.OpenResponse) {
		browse(t, out.Address)
	})
}

// browse prints an address and, on a desktop, opens it.
func browse(t *cli.Terminal, address string) {
	fmt.Fprintln(t.Out, address)
	if !t.NoBrowser {
		t.Session().Browse(address)
	}
}

// runApp is "coop" without a command: it opens the web UI, and starts the node if
// necessary. There may be no terminal to look at, so the user chooses among several
// co-ops, types a passphrase and reads errors in the browser. Unless a data folder is
// named, it first takes over from an older program, and starts the co-ops that are kept running.
func runApp(t *cli.Terminal, ctx context.Context, f networkFlags) error {
	g := newGroup(t, ctx, f)
	defer g.Wait() // failures of other folders have been reported, and do not affect the exit status
	var stopped []string
	inCharge := false
	if !t.IsDirNamed() {
		g.ResumeRunning()
		stopped, inCharge = takeOver(t, g)
	}
	dir, err := initialDir(t)
	if err != nil {
		return err
	}
	for _, notice := range g.Notices() {
		t.Warn(&t.Localize(notice).Localized)
		if t.OpenedInvite == "" {
			dir = "" // the list of co-ops shows them, which an older program's pages could not
		}
	}
	t.Home, t.NoPrompt = dir, true
	if inCharge {
		g.StartKept(stopped, dir)
	}
	if dir == "" {
		return chooseInBrowser(t, g, nil)
	}
	switch err = runFolder(t, ctx, g, dir, f); {
	case err == nil || errors.Is(err, context.Canceled):
		return nil // Ctrl-C is the normal way to quit
	case api.AsError(err).Status == words.Usage:
		return err
	case !reason.Is(err, keys.Locked): // the page asks for the passphrase
		t.Warn(&t.Localize(err).Localized)
	}
	g.NoteOpenError(dir, err)
	return chooseInBrowser(t, g, err)
}

// initialDir returns the data folder to open without asking, or "" if the user must choose.
func initialDir(t *cli.Terminal) (string, error) {
	if t.IsDirNamed() {
		dir, err := t.NamedDir()
		return start.CurrentDir(dir), err
	}
	h := t.Host()
	if dir, ok := h.DirOfInvite(t.OpenedInvite); ok {
		t.OpenedInvite = ""
		return dir, nil
	}
	switch dirs := h.Dirs(); {
	case len(dirs) == 0 || t.OpenedInvite != "":
		return h.FreeDir()
	case len(dirs) == 1:
		return dirs[0], nil
	}
	return "", nil
}

// runFolder opens the web UI of a data folder. Unless another process runs the
// folder, it returns when the node has stopped.
func runFolder(t *cli.Terminal, ctx context.Context, g *host.Group, dir string, f networkFlags) error {
	if host.IsRunning(dir) {
		return openRunning(t, ctx)
	}
	welcomed := false
	i, err := g.StartOrWelcome(dir, f.Network, t.Unlocker, t.OpenedInvite, func(address string) {
		welcomed = true
		fmt.Fprintln(t.Err, t.Tr("Coop is running until you press Ctrl-C. Continue in your browser:"))
		browse(t, address)
	})
	if reason.Is(err, keys.InUse) && host.IsRunning(dir) { // Coop was opened twice
		return openRunning(t, ctx)
	}
	if err != nil {
		return err
	}
	defer i.Close()
	s := newRunningNode(t, i)
	if !welcomed {
		if err := printReady(t, s, dir, false); err != nil {
			return err
		}
	}
	maintain(t, s)
	return nil
}

// chooseInBrowser shows the list of co-ops. If the user opens none, it returns cause.
func chooseInBrowser(t *cli.Terminal, g *host.Group, cause error) error {
	timedOut, err := g.Choose(func(address string) {
		fmt.Fprintln(t.Err, t.Tr("Choose a co-op in your browser:"))
		browse(t, address)
	})
	if timedOut {
		return cause
	}
	return err
}

// RunAppAlone makes root open the app when it is given no command, or only an invitation.
func RunAppAlone(t *cli.Terminal, root *cobra.Command) {
	var f networkFlags
	f.bind(t, root)
	browserFlag(t, root)
	cli.RejectUnknownSubcommands(root, func(c *cobra.Command) error {
		if err := f.read(t, c); err != nil {
			return err
		}
		return runApp(t, c.Context(), f)
	})
	runAlone := root.RunE
	root.RunE = func(c *cobra.Command, a []string) (err error) {
		switch {
		case len(a) != 1:
		case strings.HasPrefix(strings.ToLower(a[0]), "coop:"): // an invitation link, passed by the desktop
			if err := hideLink(a[0]); err != nil {
				return err
			}
			t.OpenedInvite, a = a[0], nil
		case a[0] == "-":
			if t.OpenedInvite, err = readInviteCode(t, a[0]); err != nil {
				return err
			}
			a = nil
		}
		return runAlone(c, a)
	}
}
