// Package desktop integrates Coop with the user's session. A [Service] starts it at login, through systemd, the
// desktop's autostart folder, launchd or the Windows registry. A [Menu] lists it among the desktop's applications and
// has it open invitation links. [Session.InstallProgram] copies a downloaded program to a place that both can name,
// and [Session.Follow] points them at a newer one.
//
// All of these belong to the user, so none needs administrator rights. Each file is replaced atomically. No entry is
// written with a control character in a path or an argument, because these formats are line-based.
package desktop

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"unicode"

	"coop/crdt/reason"
	"coop/node/files"
)

// Session is the login session of the current user.
type Session struct {
	Getenv  func(string) string
	Entry   string        // the desktop entry that packages install, which has "Exec=coop"
	Icon    func() string // returns the application's icon, as SVG
	Program string        // the program that new entries name; if empty, the running one
	Release Release       // that of the running program
	Log     *slog.Logger  // may be nil

	AtLogin bool // whether a login entry started this process; the user may have removed the entry since

	// Tests set these to write the entries of another system.
	goos         string
	testRegistry registry
}

// system returns the session's operating system, by its name in [runtime.GOOS].
func (s Session) system() string { return cmp.Or(s.goos, runtime.GOOS) }

// Executable returns [Session.Program], or the path of the running program.
func (s Session) Executable() (string, error) {
	if s.Program != "" {
		return s.Program, nil
	}
	return os.Executable()
}

// LogStep notes that a step of an installation or a takeover begins.
func (s Session) LogStep(step, subject string) {
	if s.Log != nil {
		s.Log.Info("takeover", "step", step, "of", subject)
	}
}

// DataDir returns the folder in which applications keep the user's data.
func (s Session) DataDir() (string, error) { return s.userDir("XDG_DATA_HOME", ".local/share") }

// userDir returns the folder that an environment variable names, or else fallback
// within the user's home directory.
func (s Session) userDir(variable, fallback string) (string, error) {
	if dir := s.Getenv(variable); dir != "" {
		return dir, nil
	}
	user, err := os.UserHomeDir()
	if err != nil {
		return "", reason.New("desktop/no-user-folder", err.Error())
	}
	return filepath.Join(user, fallback), nil
}

// checkWords rejects text that could end a line in a generated file.
func checkWords(words ...string) error {
	for _, word := range words {
		if strings.ContainsFunc(word, unicode.IsControl) {
			return reason.New("desktop/control-character", word)
		}
	}
	return nil
}

// readFile returns the text of a file, or "" if it cannot be read.
func readFile(path string) string {
	text, _ := os.ReadFile(path)
	return string(text)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// writeFile replaces a file atomically, and creates its folder if necessary.
func writeFile(path, text string) error {
	err := os.MkdirAll(filepath.Dir(path), 0o755)
	if err == nil {
		err = files.Replace(path, 0o644, func(to io.Writer) error {
			_, err := io.WriteString(to, text)
			return err
		})
	}
	return ExplainWrite(filepath.Dir(path), err)
}

// removeFile removes a file if it exists.
func removeFile(path string) error {
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return ExplainWrite(filepath.Dir(path), err)
	}
	return nil
}

// ExplainWrite returns the message for a failure to change a folder, or nil if err is nil.
func ExplainWrite(dir string, err error) error {
	var errno syscall.Errno
	switch {
	case err == nil:
		return nil
	case errors.As(err, &errno) && slices.Contains(files.FullErrors, errno):
		return reason.New("desktop/disk-full", dir)
	case errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS):
		return reason.New("desktop/read-only", dir)
	}
	return reason.New("desktop/not-written", dir, err.Error())
}
