package main

import (
	"encoding/json"
	"fmt"
	"go/build"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// A testBinary is the compiled tests of one package.
type testBinary struct {
	path, pkg string
	env       []string
}

// write stores the overlay in a new folder below parent. It returns the folder,
// and an environment in which the Go tool uses the overlay.
func (o overlay) write(parent string) (dir string, env []string, err error) {
	if dir, err = os.MkdirTemp(parent, ""); err != nil {
		return "", nil, err
	}
	replace := map[string]string{}
	for file, b := range o {
		path, err := filepath.Abs(file)
		if err != nil {
			return "", nil, err
		}
		replace[path] = filepath.Join(dir, fmt.Sprint(len(replace)))
		if err := writeFile(replace[path], b); err != nil {
			return "", nil, err
		}
	}
	list, _ := json.Marshal(map[string]any{"Replace": replace})
	return dir, append(os.Environ(),
		// Some tests build the program, which must be mutated too.
		"GOFLAGS="+os.Getenv("GOFLAGS")+" -overlay="+filepath.Join(dir, "overlay"),
		"RAPID_NOFAILFILE=true", // keep failing property tests from writing into the source tree
	), writeFile(filepath.Join(dir, "overlay"), list)
}

// check compiles the packages that the overlay changes, without linking. A test
// that builds a program would otherwise fail on a compiler's error, and seem to
// catch the mutant. Files for other systems are not checked.
func (o overlay) check(parent string) error {
	var packages []string
	for file := range o {
		if ok, _ := build.Default.MatchFile(filepath.Split(file)); ok {
			packages = append(packages, "./"+filepath.Dir(file))
		}
	}
	if len(packages) == 0 {
		return nil
	}
	_, env, err := o.write(parent)
	if err != nil {
		return err
	}
	return goTool(env, append([]string{"list", "-export", "-f", `{{""}}`}, packages...)...)
}

// compile builds the tests of pkg with the overlay, in a new folder below parent.
func (o overlay) compile(parent, pkg string) (testBinary, error) {
	dir, env, err := o.write(parent)
	if err != nil {
		return testBinary{}, err
	}
	t := testBinary{filepath.Join(dir, "test"), pkg, env}
	return t, goTool(env, "test", "-vet=off", "-ldflags=-s -w", "-c", "-o", t.path, "./"+pkg)
}

func goTool(env []string, args ...string) error {
	cmd := exec.Command("go", args...)
	cmd.Env = env
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("cannot compile: %w\n%s", err, out)
	}
	return nil
}

// run runs the tests with one rule broken, or none if rule is empty. It
// returns an error if they fail.
func (t testBinary) run(rule, tests string, flags ...string) ([]byte, error) {
	test := exec.Command(t.path, append(flags, "-test.run", tests)...)
	test.Dir, test.Env = t.pkg, append(slices.Clip(t.env), mutantVariable+"="+rule)
	return test.CombinedOutput()
}

// writeFile writes a file, creating its folder if needed.
func writeFile(file string, b []byte) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	return os.WriteFile(file, b, 0o644)
}
