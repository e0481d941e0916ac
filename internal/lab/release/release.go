// Package release extracts and builds a release of Coop from the repository's history. The compatibility tests run the
// last release next to the current program.
package release

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gofrs/flock"
)

// Flags make the Go tool fast on a release's source. Leaving Coop's own packages unoptimized halves the time.
var Flags = []string{"-buildvcs=false", "-gcflags=coop/...=-N -l -dwarf=false"}

// ErrNoHistory means that the source tree is not a full git clone, so earlier
// releases are unavailable.
var ErrNoHistory = errors.New("the repository's git history is not available")

// Root returns the root folder of the repository that contains the working directory.
func Root() (string, error) {
	out, err := run(".", "go", "list", "-m", "-f", "{{.Dir}}")
	return strings.TrimSpace(string(out)), err
}

// Last returns the commit of the release that was pinned last.
func Last() (string, error) {
	root, err := Root()
	if err != nil {
		return "", err
	}
	index, err := os.ReadFile(filepath.Join(root, "testdata", "releases", "pinned.txt"))
	lines := strings.Split(strings.TrimSpace(string(index)), "\n")
	commit, _, _ := strings.Cut(lines[len(lines)-1], " ")
	return commit, err
}

// LastRules is the newest version of the rules that the [Last] release knows. It cannot join a co-op on later ones.
const LastRules = 9

// LastProgram returns the [Program] of the [Last] release.
func LastProgram() (string, error) {
	commit, err := Last()
	if err != nil {
		return "", err
	}
	return Program(commit)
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

// DownloadLast fetches the modules of the [Last] release, so that it can be built without a network.
func DownloadLast() error {
	commit, err := Last()
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "coop-release")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if err := Extract(commit, dir); err != nil {
		return err
	}
	_, err = run(dir, "go", "mod", "download")
	return err
}

// Program returns the path of the coop program of a commit. It builds the
// program on first use and keeps it in bin/releases.
func Program(commit string) (string, error) {
	return build(commit, "coop-"+commit, noEdit)
}

func noEdit(string) error { return nil }

// SlowProgram is like [Program], but the program has a [SlowClock].
func SlowProgram(commit string) (string, error) {
	return build(commit, "coop-"+commit+"-slow", func(dir string) error {
		dir = filepath.Join(dir, "cmd", "coop")
		return SlowClock(dir, dir)
	})
}

// slowNow is a clock that is slow by the duration that its program is named after, so one build serves all dates.
const slowNow = `package main
import ("os"; "path/filepath"; "time")
var clockLag, _ = time.ParseDuration(filepath.Base(os.Args[0]))
func slowNow() time.Time { return time.Now().Add(-clockLag) }
`

// SlowClock reads the source of cmd/coop in from, and writes main.go and slow.go into to. With these two files, the
// program's clock is slow by the duration that is its file name, such as "960h". That lets a test pass a deadline.
func SlowClock(from, to string) error {
	const start = "return execute(ctx, t,"
	main, err := os.ReadFile(filepath.Join(from, "main.go"))
	if err != nil {
		return err
	}
	if !bytes.Contains(main, []byte(start)) {
		return fmt.Errorf("main.go in %s does not contain %q", from, start)
	}
	main = bytes.Replace(main, []byte(start), []byte("t.Now = slowNow\n"+start), 1)
	return errors.Join(
		os.WriteFile(filepath.Join(to, "main.go"), main, 0o644),
		os.WriteFile(filepath.Join(to, "slow.go"), []byte(slowNow), 0o644),
	)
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
	args := []string{"-ldflags=-s -w -X main.version=" + commit, "-o", partial, "./cmd/coop"}
	if _, err := run(dir, "go", slices.Concat([]string{"build"}, Flags, args)...); err != nil {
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
