package mesh

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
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
	const main, start = "../../coop/main.go", "return execute(ctx, t,"
	source, err := os.ReadFile(main)
	if err != nil {
		return err
	} else if strings.Count(string(source), start) != 1 {
		return fmt.Errorf("%s does not say %q once", main, start)
	}
	text := strings.NewReplacer("import (", `import ("coop/internal/lab/netlab"`, start, "t.Now = netlab.Now\n"+start).
		Replace(string(source))
	shifted, overlay := filepath.Join(buildDir, "main.go"), filepath.Join(buildDir, "overlay")
	if err := errors.Join(os.WriteFile(shifted, []byte(text), 0o644),
		os.WriteFile(overlay, fmt.Appendf(nil, `{"Replace": {%q: %q}}`, main, shifted), 0o644)); err != nil {
		return err
	}
	build := exec.Command("go", "build", "-buildvcs=false", "-ldflags=-s -w", "-overlay", overlay, "-o", buildDir, "coop/cmd/coop")
	if out, err := build.CombinedOutput(); err != nil {
		return fmt.Errorf("%w\n%s", err, out)
	}
	return nil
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
