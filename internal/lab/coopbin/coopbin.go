// Package coopbin builds the coop command from the working tree, for tests that run it as a process.
package coopbin

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"

	"github.com/gofrs/flock"

	"coop/internal/lab/sources"
)

// Build writes the program to path, which must not exist.
//
// Linking takes seconds, and Go skips it only if the output file is up to date. All tests therefore build to one
// file in the user's cache, and get a hard link to it.
func Build(path string) error {
	cache, err := os.UserCacheDir()
	if err != nil {
		return compile(path)
	}
	shared := filepath.Join(cache, "coop-tests", "coop")
	if err := os.MkdirAll(filepath.Dir(shared), 0o755); err != nil {
		return err
	}
	lock := flock.New(shared + ".lock")
	if err := lock.Lock(); err != nil {
		return err
	}
	defer lock.Close()
	if err := compile(shared); err != nil {
		return err
	}
	if os.Link(shared, path) != nil { // it is on another file system
		return compile(path)
	}
	return nil
}

// An Edit replaces a text that occurs exactly once in a source file.
type Edit struct {
	File     string // relative to the module's root
	Old, New string
}

// BuildEdited writes a variant of the program to path, and leaves the source files as they are. The flags go to
// "go build".
func BuildEdited(path string, edits []Edit, flags ...string) error {
	root, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}").Output()
	if err != nil {
		return fmt.Errorf("finding the module: %w", err)
	}
	dir, err := os.MkdirTemp("", "overlay")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	overlay, err := writeOverlay(dir, strings.TrimSpace(string(root)), edits)
	if err != nil {
		return err
	}
	return compile(path, append([]string{"-overlay", overlay}, flags...)...)
}

// writeOverlay writes edited copies of source files to dir, and returns the file that lists them for the Go tool.
func writeOverlay(dir, root string, edits []Edit) (string, error) {
	copies := map[string]string{}
	for i, e := range edits {
		file := filepath.Join(root, e.File)
		latest, edited := copies[file]
		if !edited {
			latest = file
		}
		source, err := os.ReadFile(latest)
		if err != nil {
			return "", err
		}
		if strings.Count(string(source), e.Old) != 1 {
			return "", fmt.Errorf("%s does not say %q exactly once", e.File, e.Old)
		}
		copies[file] = filepath.Join(dir, fmt.Sprintf("%d.go", i))
		text := strings.Replace(string(source), e.Old, e.New, 1)
		if err := os.WriteFile(copies[file], []byte(text), 0o600); err != nil {
			return "", err
		}
	}
	list, err := json.Marshal(map[string]any{"Replace": copies})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(dir, "overlay.json")
	return overlay, os.WriteFile(overlay, list, 0o600)
}

const program = "coop/cmd/coop"

var noteSources = sync.OnceValue(func() error { return sources.Note(nil, program) })

func compile(path string, flags ...string) error {
	if err := noteSources(); err != nil {
		return err
	}
	args := append([]string{"build", "-buildvcs=false", "-ldflags=-s -w", "-o", path}, flags...)
	if out, err := exec.Command("go", append(args, program)...).CombinedOutput(); err != nil {
		return fmt.Errorf("building coop: %w\n%s", err, out)
	}
	return nil
}
