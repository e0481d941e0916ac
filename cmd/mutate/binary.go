package main

import (
	"encoding/json"
	"fmt"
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

// compile builds the tests of pkg with the overlay, in a new folder below parent.
func (o overlay) compile(parent, pkg string) (testBinary, error) {
	dir, err := os.MkdirTemp(parent, "")
	if err != nil {
		return testBinary{}, err
	}
	replace := map[string]string{}
	for file, b := range o {
		path, err := filepath.Abs(file)
		if err != nil {
			return testBinary{}, err
		}
		replace[path] = filepath.Join(dir, fmt.Sprint(len(replace)))
		if err := writeFile(replace[path], b); err != nil {
			return testBinary{}, err
		}
	}
	list, _ := json.Marshal(map[string]any{"Replace": replace})
	if err := writeFile(filepath.Join(dir, "overlay"), list); err != nil {
		return testBinary{}, err
	}
	t := testBinary{filepath.Join(dir, "test"), pkg, append(os.Environ(),
		// Some tests build the program, which must be mutated too.
		"GOFLAGS="+os.Getenv("GOFLAGS")+" -overlay="+filepath.Join(dir, "overlay"),
		"RAPID_NOFAILFILE=true", // keep failing property tests from writing into the source tree
	)}
	build := exec.Command("go", "test", "-vet=off", "-ldflags=-s -w", "-c", "-o", t.path, "./"+pkg)
	build.Env = t.env
	if out, err := build.CombinedOutput(); err != nil {
		return t, fmt.Errorf("%s does not compile: %w\n%s", pkg, err, out)
	}
	return t, nil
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
