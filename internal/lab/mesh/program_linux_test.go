package mesh

import (
	"errors"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"coop/internal/lab/coopbin"
	"coop/internal/lab/machine"
	"coop/internal/lab/release"
)

var buildDir string

func TestMain(m *testing.M) {
	var err error
	if buildDir, err = os.MkdirTemp("", "mesh"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(buildDir)
	m.Run()
}

var buildOnce = sync.OnceValue(func() error {
	const main, start = "cmd/coop/main.go", "return execute(ctx, t,"
	return coopbin.BuildEdited(filepath.Join(buildDir, "coop"), []coopbin.Edit{
		{File: main, Old: "import (", New: `import ("coop/internal/lab/netlab"`},
		{File: main, Old: start, New: "t.Now = netlab.Now\n" + start},
	})
})

// buildProgram returns the working tree's program with a movable clock. Only its main package is compiled again.
func buildProgram(t testing.TB) string {
	t.Helper()
	check(t, buildOnce())
	return filepath.Join(buildDir, "coop")
}

// measuredProgram returns the program that the flag -program names, or else that of the working tree.
func measuredProgram(t testing.TB) string {
	if *otherProgram != "" {
		return *otherProgram
	}
	return buildProgram(t)
}

// releasedProgram returns the program of the last release.
func releasedProgram(t testing.TB) string {
	t.Helper()
	program, err := release.LastProgram()
	if errors.Is(err, release.ErrNoHistory) {
		machine.Lacks(t, "%v", err)
	}
	check(t, err)
	return program
}

func check(t testing.TB, err error) {
	if t.Helper(); err != nil {
		t.Fatal(err)
	}
}
