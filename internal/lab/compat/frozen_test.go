package compat

import (
	"flag"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/tier"
)

var isFrozen = flag.Bool("frozen", false, "play the story that this test program was compiled with")

// harness lists the files with which the frozen story is compiled. They must keep every name that it uses.
var harness = []string{"fixture_test.go", "frozen_test.go", "lab_test.go", "program_test.go"}

// TestReleasedStoryStillRuns plays the story that wrote the last release's fixture, unedited, with the current program.
// A story is Go code, so the test compiles this package with the frozen story in place of its own, and runs itself
// there.
func TestReleasedStoryStillRuns(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	if *isFrozen {
		for _, c := range chapters {
			t.Run(c.name, func(t *testing.T) {
				t.Parallel()
				c.play(newLab(t, only(current)))
			})
		}
		return
	}
	out, err := exec.Command(compileFrozenStory(t), "-test.v", "-test.run=^"+t.Name()+"$", "-frozen",
		"-program", current(t, 0), "-slow-program", slowCurrent(t)).CombinedOutput()
	if err != nil || !strings.Contains(string(out), "--- PASS: "+t.Name()) {
		t.Errorf("the story in %s failed: %v\n%s", storyDir(lastRelease(t)), err, out)
	}
}

// compileFrozenStory returns the path of a test program made of the [harness] and the last release's story.
func compileFrozenStory(t *testing.T) string {
	replace := map[string]string{}
	own, err := filepath.Glob("*_test.go")
	check(t, err)
	for _, file := range own {
		if !slices.Contains(harness, file) {
			replace[file] = "" // leaves it out
		}
	}
	for _, file := range storyFiles(t, storyDir(lastRelease(t))) {
		replace[filepath.Base(file)] = file
	}
	path := filepath.Join(t.TempDir(), "story.test")
	buildWith(t, replace, "test", "-c", "-vet=off", "-o", path)
	return path
}
