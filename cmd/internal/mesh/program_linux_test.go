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

// shiftClock is source text for the program's main function. It adds to the time the duration that a symbolic link
// names, so a test can set the clock of a running program. Libraries keep the real clock.
const shiftClock = `t.Now = func() time.Time {
	text, _ := os.Readlink(os.Getenv("CLOCK_OFFSET"))
	offset, _ := time.ParseDuration(text)
	return time.Now().Round(0).Add(offset)
}
`

var buildOnce = sync.OnceValue(func() error {
	const main, start = "../../coop/main.go", "return execute(ctx, t,"
	source, err := os.ReadFile(main)
	if err != nil {
		return err
	} else if strings.Count(string(source), start) != 1 {
		return fmt.Errorf("%s does not say %q once", main, start)
	}
	text := strings.NewReplacer("import (", `import ("time"`, start, shiftClock+start).Replace(string(source))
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

// buildProgram returns the working tree's program with [shiftClock]. Only its main package is compiled again.
func buildProgram(t *testing.T) string {
	t.Helper()
	check(t, buildOnce())
	return filepath.Join(buildDir, "coop")
}

func check(t *testing.T, err error) {
	if t.Helper(); err != nil {
		t.Fatal(err)
	}
}
