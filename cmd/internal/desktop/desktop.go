// Package desktop integrates Coop with the user's session. A [Service] starts it
// at login, through systemd, launchd or the Windows Startup folder. A [Menu] lists
// it among the desktop's applications and has it open invitation links.
//
// Both are files in the user's own folders, so neither needs administrator rights.
// No file is written with a control character in a path or an argument, because
// these formats are line-based.
package desktop

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"unicode"

	"coop/crdt/reason"
)

// Session is the login session of the current user.
type Session struct {
	Getenv func(string) string
	Entry  string        // the desktop entry that packages install, which has "Exec=coop"
	Icon   func() string // returns the application's icon, as SVG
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

// writeFile writes a file, and creates its folder if necessary.
func writeFile(path, text string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(text), 0o644)
}

// removeFile removes a file if it exists.
func removeFile(path string) error {
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
