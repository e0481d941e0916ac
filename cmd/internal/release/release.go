// Package release extracts and builds earlier releases of Coop from the
// repository's history. The compatibility tests run them next to the current
// program.
package release

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/gofrs/flock"
)

// Format0 is the release that introduced storage format 0.
const Format0 = "3a2c32c"

// ErrNoHistory means that the source tree is not a full git clone, so earlier
// releases are unavailable.
var ErrNoHistory = errors.New("the repository's git history is not available")

// Root returns the root folder of the repository that contains the working directory.
func Root() (string, error) {
	out, err := run(".", "go", "list", "-m", "-f", "{{.Dir}}")
	return strings.TrimSpace(string(out)), err
}

// Extract writes the source of a commit into dir, which must exist.
func Extract(commit, dir string) error {
	root, err := Root()
	if err != nil {
		return err
	}
	if _, err := run(root, "git", "cat-file", "-e", commit+"^{commit}"); err != nil {
		return fmt.Errorf("%w: %v", ErrNoHistory, err)
	}
	archive := filepath.Join(dir, "source.tar")
	defer os.Remove(archive)
	if _, err := run(root, "git", "archive", "-o", archive, commit); err != nil {
		return err
	}
	_, err = run(dir, "tar", "-xf", archive)
	return err
}

// Program returns the path of the coop program of a commit. It builds the
// program on first use and keeps it in bin/releases.
func Program(commit string) (string, error) {
	return build(commit, "coop-"+commit, func(string) error { return nil })
}

// BackdatedProgram is like [Program], but the program's clock is some days slow.
// It lets a test open a proposal whose deadline has passed by today.
func BackdatedProgram(commit string, days int) (string, error) {
	return build(commit, fmt.Sprintf("coop-%s-%d-days-slow", commit, days), func(dir string) error {
		files, _ := filepath.Glob(filepath.Join(dir, "cmd", "coop", "*.go"))
		for _, file := range append(files, filepath.Join(dir, "cmd", "coop", "internal", "cli", "terminal.go")) {
			b, _ := os.ReadFile(file)
			if slow, ok := backdate(b, days); ok && !strings.HasSuffix(file, "_test.go") {
				return os.WriteFile(file, slow, 0o644)
			}
		}
		return fmt.Errorf("cmd/coop of %s does not contain %q", commit, clock)
	})
}

// clock matches the source text that sets the program's clock, in the field now or Now of its terminal.
var clock = regexp.MustCompile(`([nN]ow): time\.Now,`)

// backdate returns a source file of cmd/coop with the clock some days slow. The result is false if it sets no clock.
func backdate(source []byte, days int) ([]byte, bool) {
	slow := fmt.Sprintf("$1: func() time.Time { return time.Now().AddDate(0, 0, %d) },", -days)
	return clock.ReplaceAll(source, []byte(slow)), clock.Match(source)
}

// build compiles a commit's source, after edit has changed it, into bin/releases/name.
func build(commit, name string, edit func(dir string) error) (string, error) {
	root, err := Root()
	if err != nil {
		return "", err
	}
	program := filepath.Join(root, "bin", "releases", name)
	if _, err := os.Stat(program); err == nil {
		return program, nil
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	// Without -trimpath, Go's cache finds a package only in the folder where it was compiled, so each commit has one.
	dir := filepath.Join(cache, "coop-releases", commit)
	err = errors.Join(os.MkdirAll(filepath.Dir(program), 0o755), os.MkdirAll(filepath.Dir(dir), 0o755))
	if err != nil {
		return "", err
	}
	// Several tests and test binaries ask at once. One builds, and the others wait for it.
	lock := flock.New(dir + ".lock")
	if err := lock.Lock(); err != nil {
		return "", err
	}
	defer lock.Close()
	if _, err := os.Stat(program); err == nil {
		return program, nil
	}
	if err := errors.Join(os.RemoveAll(dir), os.Mkdir(dir, 0o755)); err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	if err := Extract(commit, dir); err != nil {
		return "", err
	}
	if err := edit(dir); err != nil {
		return "", err
	}
	partial := program + ".partial" // an interrupted build must not leave a program
	args := []string{"build", "-buildvcs=false", "-ldflags=-s -w -X main.version=" + commit, "-o", partial}
	// Coop's own packages are compiled without optimization, which halves the time.
	args = append(args, "-gcflags=coop/...=-N -l -dwarf=false")
	if _, err := run(dir, "go", append(args, "./cmd/coop")...); err != nil {
		return "", err
	}
	return program, os.Rename(partial, program)
}

func run(dir, name string, args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	c := exec.Command(name, args...)
	c.Dir, c.Stderr = dir, &stderr
	out, err := c.Output()
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w\n%s", name, strings.Join(args, " "), err, &stderr)
	}
	return out, nil
}
