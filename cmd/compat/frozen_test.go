package compat

import (
	"flag"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/internal/tier"
)

var frozenRelease = flag.String("frozen", "", "play the story of this `commit`, with the programs given as arguments")

// harness lists the files with which a frozen story is compiled. They must keep every name that such a story uses.
var harness = []string{"clock_test.go", "corrections_test.go", "fixture_test.go", "frozen_test.go", "program_test.go"}

// TestReleasedStoriesStillRun plays the story that wrote each release's fixture, unedited, with the current program.
// Stories are Go code, so the test compiles this package with a frozen story in place of its own, and runs itself
// there.
func TestReleasedStoriesStillRun(t *testing.T) {
	tier.Long(t)
	if *frozenRelease != "" {
		tolerate, beforeWait = applyCorrection, correctWait
		fastProgram = func(testing.TB) string { return flag.Arg(3) }
		tellAll(t, flag.Arg(0), flag.Arg(1), flag.Arg(2))
		checkCorrectionsWereNeeded(t)
		return
	}
	t.Parallel()
	self := t.Name()
	programs := []string{currentProgram(t), backdatedCurrentProgram(t), slowCurrentProgram(t, laterDays*day),
		fastProgram(t)}
	for _, commit := range pinnedReleases(t) {
		t.Run(commit, func(t *testing.T) {
			t.Parallel()
			args := append([]string{"-test.v", "-test.run=^" + self + "$", "-frozen", commit}, programs...)
			out, err := exec.Command(compileStory(t, commit), args...).CombinedOutput()
			if err != nil || !strings.Contains(string(out), "--- PASS: "+self) {
				t.Errorf("the story in %s failed: %v\n%s", storyDir(commit), err, out)
			}
		})
	}
}

// compileStory returns the path of a test program made of the [harness] and a release's story.
func compileStory(t *testing.T, commit string) string {
	replace := map[string]string{}
	own, err := filepath.Glob("*_test.go")
	check(t, err)
	for _, file := range own {
		if !slices.Contains(harness, file) {
			replace[file] = "" // leaves it out
		}
	}
	for _, file := range storyFiles(t, storyDir(commit)) {
		replace[filepath.Base(file)] = file
	}
	program := filepath.Join(t.TempDir(), "story.test")
	buildWith(t, replace, "test", "-c", "-vet=off", "-o", program)
	return program
}
