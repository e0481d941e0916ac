package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/crdt/reason"
	"coop/node/keys"
	"coop/ui/words"
)

// service has the system run the node of a home for as long as its person is logged in.
type service struct {
	starter
	home, name, path string
	up               []string // the command, without the person's flags
	flags            []string
	asks             bool // its home wants a passphrase
}

// allHomes stands in place of a home for the service that runs every one.
const allHomes = ""

// serviceOf returns the service of a home.
func (t *terminal) serviceOf(home string) (s service, err error) {
	program, err := os.Executable()
	if err != nil {
		return s, err
	}
	s.starter, s.name, s.up = starters[runtime.GOOS], "coop", []string{program, "up", "--all"}
	if home != allHomes {
		if home, err = filepath.Abs(home); err != nil {
			return s, err
		}
		s.name += "-" + notPlain.ReplaceAllString(filepath.Base(home), "-")
		s.home, s.asks = home, keys.WantsPassphrase(home)
		s.up = []string{program, "--home", home, "up", "--no-browser"}
	}
	folder, err := t.userFolder(s.variable, s.otherwise)
	s.path = filepath.Join(folder, fmt.Sprintf(s.file, s.name))
	return s, err
}

// noRival refuses a second service for a home: the two would race for it at each login.
func (t *terminal) noRival(home string) error {
	for _, h := range (&neighbours{t: t}).taken() {
		rival, remove := allHomes, "coop service remove --all"
		if home == allHomes {
			rival, remove = h.Dir, fmt.Sprintf("coop --home %q service remove", h.Dir)
		} else if h.Dir != home {
			continue
		}
		if s, err := t.serviceOf(rival); err == nil && s.installed() {
			return failure(words.Refused, "end that first: "+remove, "%s runs at login already", h.Dir)
		}
	}
	return nil
}

// installed reports whether the service is there, for this very home: others may be called the same.
func (s service) installed() bool {
	text, err := os.ReadFile(s.path)
	return err == nil && strings.Contains(string(text), s.command(s.up...))
}

// notPlain are letters that the name of a service cannot have.
var notPlain = regexp.MustCompile(`[^A-Za-z0-9_]+`)

func serviceCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "service", Short: "Let the node run whenever you are logged in", GroupID: "node"}
	all := c.PersistentFlags().Bool("all", false, "one process for every co-op on this computer")
	c.AddCommand(&cobra.Command{
		Use: "install [-- FLAGS-OF-UP]", Short: "Start the node at each login, and on Linux now",
		Example: "coop service install -- --relay", Args: args(cobra.ArbitraryArgs),
		RunE: func(c *cobra.Command, a []string) error {
			up := upCmd(t)
			if up.ParseFlags(a) != nil || up.Flags().NArg() > 0 {
				return hinted(usage("`coop up` takes no %q", strings.Join(a, " ")), "see: coop up --help")
			}
			s, err := t.ownService(*all || up.Flags().Changed("all"))
			if err == nil && s.home == allHomes {
				err = t.fitsAll(up)
			}
			if err == nil {
				err = t.noRival(s.home)
			}
			if s.flags = a; err == nil {
				err = s.install(c.Context())
			}
			if err == nil { // one that runs has other flags
				err = s.tell(c.Context(), "restart", filepath.Base(s.path))
			}
			if err != nil {
				return err
			}
			runs := map[bool]string{true: "runs, and will", false: "will run"}[s.systemd]
			t.note("✓ the node %s at each login; its window opens with `coop`", runs)
			for _, h := range (&neighbours{t: t}).taken() {
				if s.home == allHomes && keys.WantsPassphrase(h.Dir) {
					t.note("! not that of %s: nobody types its passphrase then", h.Dir)
				}
			}
			return nil
		},
	}, &cobra.Command{
		Use: "remove", Short: "End that; the co-op stays on this computer", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			s, err := t.ownService(*all)
			if err == nil && !s.installed() {
				err = t.noRival(s.home) // or it would go on running
			}
			if err == nil {
				err = s.remove(c.Context(), "--now")
			}
			if err != nil {
				return err
			}
			t.note("✓ the node runs no more by itself; the co-op is still on this computer")
			return nil
		},
	})
	return c
}

// ownService is the service of the home that is meant.
func (t *terminal) ownService(all bool) (s service, err error) {
	if !hasStarter() {
		return s, failure(words.Unavailable, "have this computer run `coop up` at login in its own way",
			"this computer has no systemd")
	}
	if all {
		return t.serviceOf(allHomes)
	}
	home, err := t.homeDir()
	if err != nil {
		return s, err
	}
	return t.serviceOf(home)
}

func hasStarter() bool {
	_, err := exec.LookPath("systemctl")
	return err == nil || !starters[runtime.GOOS].systemd
}

// install has the node run at login.
func (s service) install(ctx context.Context) error {
	if s.asks {
		return reason.New("keys/no-login")
	}
	if err := put(s.path, s.runs(s.name, slices.Concat(s.up, s.flags))); err != nil {
		return err
	}
	if err := s.tell(ctx, "daemon-reload"); err != nil {
		return errors.Join(err, os.Remove(s.path)) // else it would seem to be there
	}
	return s.tell(ctx, "enable", filepath.Base(s.path))
}

// remove ends that, and with --now the node.
func (s service) remove(ctx context.Context, now ...string) error {
	_ = s.tell(ctx, append([]string{"disable"}, append(now, filepath.Base(s.path))...)...) // it may be gone already
	if err := os.Remove(s.path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return s.tell(ctx, "daemon-reload")
}

// noLogin ends that the node of a home runs at login, if it does.
func (t *terminal) noLogin(ctx context.Context, home string) error {
	s, err := t.serviceOf(home)
	if err != nil || !s.installed() {
		return err
	}
	return s.remove(ctx) // without --now: this may be the node that runs so
}

// put writes a file of this user's desktop.
func put(path, text string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(text), 0o644)
}

// tell tells systemd, where that starts things.
func (s service) tell(ctx context.Context, args ...string) error {
	if !s.systemd {
		return nil
	}
	out, err := exec.CommandContext(ctx, "systemctl", append([]string{"--user"}, args...)...).CombinedOutput()
	if err != nil {
		return failure(words.Failed, "log in at a desktop, or over ssh, and say it again",
			"systemd says: %s", strings.TrimSpace(string(out)))
	}
	return nil
}
