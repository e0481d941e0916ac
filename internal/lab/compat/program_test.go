package compat

import (
	"encoding/json"
	"errors"
	"flag"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"coop/internal/lab/coopbin"
	"coop/internal/lab/machine"
	"coop/internal/lab/release"
	"coop/internal/lab/sources"
)

var (
	givenProgram     = flag.String("program", "", "use this build of Coop wherever its clock need not be slow")
	givenSlowProgram = flag.String("slow-program", "", "use this build of Coop wherever its clock must be slow")
)

var buildDir string

func TestMain(m *testing.M) {
	machine.ShortenTempDir()
	var err error
	if buildDir, err = os.MkdirTemp("", "compat"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(buildDir)
	m.Run()
}

// A program is a version of Coop. It returns the path of a build whose clock is slow by lag.
type program func(t testing.TB, lag time.Duration) string

// current is the program that is built from the working tree.
func current(t testing.TB, lag time.Duration) string {
	t.Helper()
	if lag != 0 {
		return withLag(t, slowCurrent(t), lag)
	}
	if *givenProgram != "" {
		return *givenProgram
	}
	check(t, buildCurrent())
	return filepath.Join(buildDir, "coop")
}

var buildCurrent = sync.OnceValue(func() error { return coopbin.Build(filepath.Join(buildDir, "coop")) })

var slowBuild sync.Mutex

// slowCurrent returns the path of a build from the working tree that has a [release.SlowClock].
func slowCurrent(t testing.TB) string {
	t.Helper()
	if *givenSlowProgram != "" {
		return *givenSlowProgram
	}
	slowBuild.Lock()
	defer slowBuild.Unlock()
	path := filepath.Join(buildDir, "coop-slow")
	if _, err := os.Stat(path); err != nil {
		dir := t.TempDir()
		check(t, release.SlowClock("../../../cmd/coop", dir))
		replace := map[string]string{}
		for _, name := range []string{"main.go", "slow.go"} {
			replace["../../../cmd/coop/"+name] = filepath.Join(dir, name)
		}
		check(t, sources.Note(nil, "coop/cmd/coop"))
		buildWith(t, replace, "build", "-o", path, "../../../cmd/coop")
	}
	return path
}

// withLag gives a build that has a [release.SlowClock] the name that sets its lag.
func withLag(t testing.TB, slow string, lag time.Duration) string {
	t.Helper()
	link := filepath.Join(buildDir, filepath.Base(slow)+"-links", lag.String())
	check(t, os.MkdirAll(filepath.Dir(link), 0o700))
	if err := os.Symlink(slow, link); !errors.Is(err, fs.ErrExist) {
		check(t, err)
	}
	return link
}

// released returns the program of a commit.
func released(t testing.TB, commit string) program {
	t.Helper()
	path, err := release.Program(commit)
	needHistory(t, err)
	slow := sync.OnceValues(func() (string, error) { return release.SlowProgram(commit) })
	return func(t testing.TB, lag time.Duration) string {
		if lag == 0 {
			return path
		}
		path, err := slow()
		check(t, err)
		return withLag(t, path, lag)
	}
}

// releasedSource returns a folder with the source of a commit.
func releasedSource(t testing.TB, commit string) string {
	t.Helper()
	dir := t.TempDir()
	needHistory(t, release.Extract(commit, dir))
	return dir
}

// builtAt returns the program in a file, whose clock cannot be slow.
func builtAt(path string) program {
	return func(t testing.TB, lag time.Duration) string {
		if lag != 0 {
			t.Fatalf("%s has no slow clock", path)
		}
		return path
	}
}

// buildWith runs a subcommand of the Go tool, which reads other files in place of some source files.
func buildWith(t testing.TB, replace map[string]string, subcommand string, args ...string) {
	t.Helper()
	overlay := filepath.Join(t.TempDir(), "overlay.json")
	b, err := json.Marshal(map[string]any{"Replace": replace})
	check(t, err)
	check(t, os.WriteFile(overlay, b, 0o644))
	args = append([]string{subcommand, "-buildvcs=false", "-ldflags=-s -w", "-overlay", overlay}, args...)
	if out, err := exec.Command("go", args...).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}

func needHistory(t testing.TB, err error) {
	t.Helper()
	if errors.Is(err, release.ErrNoHistory) {
		machine.Lacks(t, "%v", err)
	}
	check(t, err)
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
