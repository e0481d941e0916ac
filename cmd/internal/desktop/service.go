package desktop

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node/keys"
)

// AllFolders stands for a data folder in the service that runs every co-op.
const AllFolders = ""

// A Service runs the node of a data folder while the user is logged in.
type Service struct {
	Dir string // the absolute path of the data folder, or [AllFolders]

	launcher launcher
	name     string
	path     string   // the file that defines the service
	program  string   // the path of this executable
	args     []string // its arguments, without the user's own flags
}

// HasServices reports whether this computer can start programs at login.
func HasServices() bool {
	_, err := exec.LookPath("systemctl")
	return err == nil || !launchers[runtime.GOOS].systemd
}

// unsafeInName matches the characters that a service's name cannot have.
var unsafeInName = regexp.MustCompile(`[^A-Za-z0-9_]+`)

// Service returns the service of a data folder, whether or not it is installed.
// It is named after the folder. If a different service has that name, a hash of
// the whole path is added, so installing or removing one never affects another.
func (session Session) Service(dir string) (s Service, err error) {
	s = Service{launcher: launchers[runtime.GOOS], name: "coop", args: []string{"up", "--all"}}
	if s.program, err = os.Executable(); err != nil {
		return s, err
	}
	if dir != AllFolders {
		if s.Dir, err = filepath.Abs(dir); err != nil {
			return s, err
		}
		s.name += "-" + unsafeInName.ReplaceAllString(filepath.Base(s.Dir), "-")
		s.args = []string{"--home", s.Dir, "up", "--no-browser"}
	}
	folder, err := session.userDir(s.launcher.variable, s.launcher.fallback)
	if err != nil {
		return s, err
	}
	hash := sha256.Sum256([]byte(s.Dir))
	plain, hashed := s.named(folder, s.name), s.named(folder, fmt.Sprintf("%s-%x", s.name, hash[:4]))
	if hashed.mentions(s.args) || (plain.definition() != "" && !plain.mentions(s.args)) {
		return hashed, nil
	}
	return plain, nil
}

// named returns s with a name, and the path that follows from it.
func (s Service) named(folder, name string) Service {
	s.name, s.path = name, filepath.Join(folder, fmt.Sprintf(s.launcher.file, name))
	return s
}

// definition returns the text of the service's file, or "" if there is none.
func (s Service) definition() string {
	text, _ := os.ReadFile(s.path) // an unreadable file defines nothing
	return string(text)
}

// mentions reports whether the service's command has the words in a row.
func (s Service) mentions(words []string) bool {
	return strings.Contains(s.definition(), s.launcher.commandLine(words))
}

func (s Service) command(flags []string) []string {
	return slices.Concat([]string{s.program}, s.args, flags)
}

// Installed reports whether this executable is set to run at login.
func (s Service) Installed() bool { return s.mentions(s.command(nil)) }

// StartsNow reports whether [Service.Restart] has any effect on this system.
func (s Service) StartsNow() bool { return s.launcher.systemd }

// Install makes the node run at login, with the given flags of "coop up". It
// reports whether it replaced a different definition of the same service.
func (s Service) Install(ctx context.Context, flags ...string) (replaced bool, err error) {
	if s.Dir != AllFolders && keys.WantsPassphrase(s.Dir) {
		return false, reason.New("keys/no-login")
	}
	if err := checkWords(s.command(flags)...); err != nil {
		return false, err
	}
	before, text := s.definition(), fmt.Sprintf(s.launcher.template, s.name, s.launcher.commandLine(s.command(flags)))
	if err := writeFile(s.path, text); err != nil {
		return false, err
	}
	if err := s.systemctl(ctx, "daemon-reload"); err != nil {
		return false, errors.Join(err, s.restore(before))
	}
	return before != "" && before != text, s.systemctl(ctx, "enable", filepath.Base(s.path))
}

// restore undoes a failed installation, which would otherwise look successful.
func (s Service) restore(definition string) error {
	if definition == "" {
		return removeFile(s.path)
	}
	return writeFile(s.path, definition)
}

// Restart starts the installed service now, or restarts it with its new flags.
func (s Service) Restart(ctx context.Context) error {
	return s.systemctl(ctx, "restart", filepath.Base(s.path))
}

// Remove uninstalls the service. If stop is set, it also stops a running node.
func (s Service) Remove(ctx context.Context, stop bool) error {
	disable := []string{"disable"}
	if stop {
		disable = append(disable, "--now")
	}
	_ = s.systemctl(ctx, append(disable, filepath.Base(s.path))...) // it may be gone already
	if err := removeFile(s.path); err != nil {
		return err
	}
	return s.systemctl(ctx, "daemon-reload")
}

// Rival returns an installed service that would compete with s for one of the
// data folders in all, and that folder. The folder is "" if there is no rival.
func (session Session) Rival(s Service, all []string) (rival Service, dir string) {
	for _, dir := range all {
		other := dir
		if s.Dir == dir {
			other = AllFolders
		} else if s.Dir != AllFolders {
			continue
		}
		if rival, err := session.Service(other); err == nil && rival.Installed() {
			return rival, dir
		}
	}
	return Service{}, ""
}

// systemctl runs that program for the user's services, on systems that have it.
func (s Service) systemctl(ctx context.Context, args ...string) error {
	if !s.launcher.systemd {
		return nil
	}
	out, err := exec.CommandContext(ctx, "systemctl", append([]string{"--user"}, args...)...).CombinedOutput()
	if err != nil {
		return reason.New("desktop/systemd", strings.TrimSpace(string(out)))
	}
	return nil
}
