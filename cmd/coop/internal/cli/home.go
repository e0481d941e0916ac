package cli

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coop/cmd/coop/locale"
	"coop/cmd/internal/desktop"
	"coop/cmd/internal/host"
	"coop/crdt/reason"
	"coop/node/crosscheck"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store/format0"
	"coop/ui/api"
	"coop/ui/words"
)

// Host returns the host that the flags and the environment describe.
func (t *Terminal) Host() *host.Host {
	h := &host.Host{
		Session: t.Session(), Observer: hostObserver{t}, Now: t.Now, Log: t.logger(),
		Agent:          t.Program.agent(),
		MaxStagedBytes: t.StagingMiB << 20, MaxPhotoBytes: t.PhotosMiB << 20, Unlisted: t.Unlisted,
	}
	if self, err := os.Executable(); err == nil { // otherwise documents are neither cross-checked nor exported
		h.Automerge, h.Engine = crosscheck.Run(self, AutomergeCommand),
			crosscheck.Run(self, AutomergeCommand, EngineCommand)
	}
	return h
}

// hostObserver is the [host.Observer] that writes to standard error.
type hostObserver struct{ t *Terminal }

func (n hostObserver) Replaying(done, all int) {
	n.t.Note("  reading all records (needed only once): %d of %d", done, all)
}

func (n hostObserver) WaitingForKeyring() {
	n.t.Note("  waiting for the system keyring. Unlock it if your desktop asks")
}

func (n hostObserver) ReadOnly(why error) {
	n.t.Note("! this data folder is open for reading only: %s", FormatMessage(&n.t.Localize(why).Localized))
}

func (n hostObserver) Failed(dir string, why error) {
	n.t.Note("! Coop has stopped for %s", dir)
	n.t.Warn(&n.t.Localize(why).Localized)
}

// logger returns the node's log, which goes to standard error.
func (t *Terminal) logger() *slog.Logger {
	level := slog.LevelWarn
	switch t.Getenv("COOP_LOG") {
	case "debug":
		level = slog.LevelDebug
	case "info":
		level = slog.LevelInfo
	}
	return slog.New(slog.NewTextHandler(t.Err, &slog.HandlerOptions{Level: level}))
}

// HomeDir returns the data folder to use. That is the upgrade of the named folder
// if it has one. A folder that still needs an upgrade is returned with an error.
func (t *Terminal) HomeDir() (string, error) {
	dir, err := t.NamedDir()
	if err != nil {
		return "", err
	}
	if dir = start.CurrentDir(dir); !format0.IsFolder(dir) {
		return dir, nil
	}
	command := "coop upgrade"
	if t.Home != "" {
		command += " --home " + dir
	}
	return dir, WithHint(reason.New(keys.OldFormat, dir), "run `%s`", command)
}

// IsDirNamed reports whether a flag or the environment names the data folder.
func (t *Terminal) IsDirNamed() bool { return t.Home != "" || t.Getenv("COOP_HOME") != "" }

// NamedDir returns the data folder that the flags or the environment name, or the default one.
func (t *Terminal) NamedDir() (string, error) {
	if t.Home != "" {
		return t.Home, nil
	}
	if dir := t.Getenv("COOP_HOME"); dir != "" {
		return dir, nil
	}
	root, err := t.Host().Root()
	return filepath.Join(string(root), keys.First), err
}

// SelectFreeDir selects a data folder without a co-op, unless the user has named one.
func (t *Terminal) SelectFreeDir() (err error) {
	if !t.IsDirNamed() {
		t.Home, err = t.Host().FreeDir()
	}
	return err
}

// IsRunning reports whether a command that needs a running node should try to connect.
func (t *Terminal) IsRunning() bool {
	dir, err := t.HomeDir()
	if err != nil {
		// The command goes on to connect, and fails with the offer to upgrade.
		return format0.IsFolder(dir)
	}
	return host.IsRunning(dir)
}

// ErrNotRunning returns the error of a command that needs a running node.
func ErrNotRunning() error {
	return Failure(words.Unavailable, "start it with `coop up`", "Coop is not running for this data folder")
}

// Connect returns a client for the node of the data folder, unless another version of the program runs it. See
// [host.Host.Connect].
func (t *Terminal) Connect(ctx context.Context) (client *api.Client, done func(), err error) {
	dir, err := t.HomeDir()
	if err != nil {
		return nil, nil, err
	}
	if client, done, err = t.Host().Connect(ctx, dir, t.Unlocker); err != nil {
		return nil, nil, err
	}
	if t.Program.Version != "" { // a test binary has none
		if err := client.CheckProgram(ctx, t.Program.agent()); err != nil {
			done()
			return nil, nil, err
		}
	}
	return t.InLanguage(client), done, nil
}

// OpenKeys opens the keys of a data folder. It waits for other commands that have it open.
func (t *Terminal) OpenKeys(ctx context.Context, dir string) (*keys.DataDir, error) {
	return host.OpenKeys(ctx, dir, t.Unlocker)
}

// AutomergeCommand is the command with which a node runs Automerge in a child process, so that a crash there
// does not stop the node.
const AutomergeCommand = "automerge"

// EngineCommand is its hidden subcommand for the child process of the bridge.
const EngineCommand = "engine"

// SelectCoop applies --coop: it selects the data folder that has the given name in
// "coop home list". An empty name changes nothing.
func (t *Terminal) SelectCoop(name string) error {
	if name == "" {
		return nil
	}
	if t.Home != "" {
		return ErrCombined("--coop", "--home")
	}
	found := slices.DeleteFunc(t.Host().List(), func(h keys.Neighbour) bool {
		w := h.Window
		return !strings.EqualFold(name, w.Coop) && !strings.EqualFold(name, w.Person+"/"+w.Coop)
	})
	switch len(found) {
	case 0:
		return Failure(words.NotFound, "see: coop home list", "there is no co-op called %q on this computer", name)
	case 1:
		t.Home = found[0].Dir
		return nil
	}
	return Failure(words.NotFound, "run `coop home list`, then use --coop PERSON/CO-OP or --home",
		"%q matches %d data folders on this computer", name, len(found))
}

// DesktopLanguageTag returns the language of notifications. A person reads them, wherever the output goes.
func (t *Terminal) DesktopLanguageTag() string { return locale.FromEnv(t.Getenv) }

// Session returns the user's login session.
func (t *Terminal) Session() desktop.Session {
	s := t.Program.Desktop
	s.Getenv = t.Getenv
	s.Log = t.logger()
	return s
}
