package main

import (
	"context"
	_ "embed"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"

	"github.com/spf13/cobra"

	"coop/ui/web"
)

// menu is what puts the program into the menu of the desktop: files in the person's own folders.
type menu struct {
	entry, icon string // where they are
	text        string
}

// hasMenu: desktops of this system read such files.
const hasMenu = runtime.GOOS == "linux"

const entryName = "coop.desktop"

// linkType is what desktops call links that begin with "coop:". An invite can be one.
const linkType = "x-scheme-handler/coop"

// entryText is what packages install too.
//
//go:embed coop.desktop
var entryText string

func (t *terminal) menu() (m menu, err error) {
	program, err := os.Executable()
	if err != nil {
		return m, err
	}
	data, err := t.userFolder("XDG_DATA_HOME", ".local/share")
	m.entry = filepath.Join(data, "applications", entryName)
	m.icon = filepath.Join(data, "icons/hicolor/scalable/apps/coop.svg")
	m.text = strings.Replace(entryText, "Exec=coop", "Exec="+inEntry(program), 1)
	return m, err
}

// plainPath is a path that an entry has without quotes: xdg-open finds no program in quotes.
var plainPath = regexp.MustCompile(`^[A-Za-z0-9_./+-]+$`)

// inEntry is a path as an entry names a program.
func inEntry(path string) string {
	if plainPath.MatchString(path) {
		return path
	}
	return `"` + strings.NewReplacer(`\`, `\\\\`, `"`, `\\"`, "`", "\\\\`", "$", `\\$`, "%", "%%").Replace(path) + `"`
}

func (m menu) installed() bool {
	_, err := os.Stat(m.entry)
	return err == nil
}

func (m menu) install(ctx context.Context) error {
	if !hasMenu {
		return usage("on this system, put Coop where your other programs are, and open it by a double click")
	}
	if err := errors.Join(put(m.entry, m.text), put(m.icon, web.Icon())); err != nil {
		return err
	}
	// Desktops without this program read the entry by themselves.
	_ = exec.CommandContext(ctx, "xdg-mime", "default", entryName, linkType).Run()
	return nil
}

func (m menu) remove() error {
	for _, path := range []string{m.entry, m.icon} {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

func menuCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "menu", Short: "Open the window from the menu of your desktop", GroupID: "node"}
	c.AddCommand(&cobra.Command{
		Use: "add", Short: "Add Coop to the menu, and have it open links to invites", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			m, err := t.menu()
			if err == nil {
				err = m.install(c.Context())
			}
			if err != nil {
				return err
			}
			t.note("✓ Coop is in the menu, and opens links that begin with coop:")
			return nil
		},
	}, &cobra.Command{
		Use: "remove", Short: "Take it out of the menu", Args: args(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error {
			m, err := t.menu()
			if err == nil {
				err = m.remove()
			}
			if err != nil {
				return err
			}
			t.note("✓ Coop is not in the menu any more")
			return nil
		},
	})
	return c
}

// habits are what this computer does by itself for a home.
func (t *terminal) habits(home string) web.Habits {
	m, err := t.menu()
	h := web.Habits{Menu: err == nil && m.installed(), May: hasStarter(), NoMenu: !hasMenu}
	if s, err := t.serviceOf(home); err == nil {
		h.Login, h.May = s.installed(), h.May && t.noRival(s.home) == nil
	}
	return h
}

// take changes them where they are otherwise.
func (t *terminal) take(ctx context.Context, home string, h web.Habits) error {
	m, err := t.menu()
	if err != nil {
		return err
	}
	s, err := t.serviceOf(home)
	if err != nil {
		return err
	}
	now := t.habits(home)
	switch {
	case h.Menu && !now.Menu:
		err = m.install(ctx)
	case !h.Menu && now.Menu:
		err = m.remove()
	}
	switch {
	case err != nil:
		return err
	case h.Login && !now.Login:
		return s.install(ctx)
	case !h.Login && now.Login:
		return s.remove(ctx)
	}
	return nil
}
