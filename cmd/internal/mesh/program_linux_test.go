package mesh

import (
	"os"
	"path/filepath"
	"sync"
	"testing"

	"coop/internal/lab/coopbin"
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

func check(t testing.TB, err error) {
	if t.Helper(); err != nil {
		t.Fatal(err)
	}
}
