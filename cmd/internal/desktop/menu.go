package desktop

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"

	"coop/crdt/reason"
)

// HasMenu reports whether this system's desktops read desktop entries.
const HasMenu = runtime.GOOS == "linux"

const (
	entryName = "coop.desktop"
	linkType  = "x-scheme-handler/coop" // the MIME type of "coop:" links, such as invitations
)

// A Menu is Coop's entry in the desktop's application menu.
type Menu struct {
	session             Session
	program             string // the path of this executable
	entryPath, iconPath string
}

// Menu returns the menu entry, whether or not it is installed.
func (s Session) Menu() (Menu, error) {
	program, err := os.Executable()
	if err != nil {
		return Menu{}, err
	}
	data, err := s.DataDir()
	return Menu{
		session: s, program: program,
		entryPath: filepath.Join(data, "applications", entryName),
		iconPath:  filepath.Join(data, "icons/hicolor/scalable/apps/coop.svg"),
	}, err
}

// Installed reports whether the entry exists.
func (m Menu) Installed() bool {
	_, err := os.Stat(m.entryPath)
	return err == nil
}

// Install adds the entry, and registers it for invitation links.
func (m Menu) Install(ctx context.Context) error {
	if !HasMenu {
		return reason.New("desktop/no-menu")
	}
	if err := checkWords(m.program); err != nil {
		return err
	}
	entry := strings.Replace(m.session.Entry, "Exec=coop", "Exec="+quoteForEntry(m.program), 1)
	if err := errors.Join(writeFile(m.entryPath, entry), writeFile(m.iconPath, m.session.Icon())); err != nil {
		return err
	}
	_ = exec.CommandContext(ctx, "xdg-mime", "default", entryName, linkType).Run() // other desktops read the entry
	return nil
}

// Remove deletes the entry and its icon, if they exist.
func (m Menu) Remove() error { return errors.Join(removeFile(m.entryPath), removeFile(m.iconPath)) }

// plainPath matches paths that need no quotes. Quotes are avoided where possible,
// because xdg-open does not find a quoted program.
var plainPath = regexp.MustCompile(`^[A-Za-z0-9_./+-]+$`)

// quoteForEntry escapes a path for the Exec key of a desktop entry.
func quoteForEntry(path string) string {
	if plainPath.MatchString(path) {
		return path
	}
	return `"` + strings.NewReplacer(`\`, `\\\\`, `"`, `\\"`, "`", "\\\\`", "$", `\\$`, "%", "%%").Replace(path) + `"`
}
