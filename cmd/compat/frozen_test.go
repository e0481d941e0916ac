package compat

import (
	"bytes"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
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
	commits := pinnedReleases(t)
	for i, commit := range commits {
		if i+1 < len(commits) && isPlayedBy(t, commit, commits[i+1]) {
			continue
		}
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

// storyList is the file of a story that only calls its parts.
const storyList = "story_all_test.go"

// partCall matches a call such as tellThird(newLab(t, only(program)), program).
var partCall = regexp.MustCompile(`tell\w*\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)`)

// isPlayedBy reports whether the story of a later release runs all the code of an earlier one, unchanged.
func isPlayedBy(t *testing.T, earlier, later string) bool {
	for _, file := range storyFiles(t, storyDir(earlier)) {
		own := readFile(t, file)
		other, _ := os.ReadFile(filepath.Join(storyDir(later), filepath.Base(file))) // a missing file differs
		if filepath.Base(file) != storyList && !bytes.Equal(own, other) {
			return false
		}
		for _, call := range partCall.FindAll(own, -1) {
			if !bytes.Contains(other, call) {
				return false
			}
		}
	}
	return !slices.ContainsFunc(corrections, func(c *correction) bool { return c.release == earlier })
}

func TestOnlyAStoryThatIsRepeatedWholeIsLeftOut(t *testing.T) {
	for releases, want := range map[[2]string]bool{
		{"e1b0c19", "01634de"}: true, {"01634de", "e1b0c19"}: false, {"c589dc5", "056cc02"}: false,
	} {
		if got := isPlayedBy(t, releases[0], releases[1]); got != want {
			t.Errorf("isPlayedBy(%s) = %v", releases, got)
		}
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
