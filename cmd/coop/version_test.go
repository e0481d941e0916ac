package main

import (
	"os"
	"runtime/debug"
	"strings"
	"testing"
)

func TestVersionFallsBackToBuildInfo(t *testing.T) {
	commit := []debug.BuildSetting{{Key: "vcs.revision", Value: "c589dc5e134a95"}}
	for _, c := range []struct {
		linked, module string
		settings       []debug.BuildSetting
		want           string
	}{
		{"v1.2.0", "v1.1.0", commit, "v1.2.0"},
		{"", "v0.0.0-20261226041509-c589dc5e134a", commit, "v0.0.0-20261226041509-c589dc5e134a"},
		{"", "(devel)", commit, "c589dc5"},
		{"", "(devel)", nil, lastRelease + "+dev"},
	} {
		info := &debug.BuildInfo{Main: debug.Module{Version: c.module}, Settings: c.settings}
		if got := resolveVersion(c.linked, info); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestLastReleaseIsTheLastPinned(t *testing.T) {
	index, err := os.ReadFile("../../testdata/releases/pinned.txt")
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.TrimSpace(string(index)), "\n")
	if last, _, _ := strings.Cut(lines[len(lines)-1], " "); last != lastRelease {
		t.Errorf("lastRelease is %s, but %s was pinned last", lastRelease, last)
	}
}

func TestChangelogBeginsWithThisRelease(t *testing.T) {
	changelog, err := os.ReadFile("../../CHANGELOG.md")
	if _, first, _ := strings.Cut(string(changelog), "\n## "); !strings.HasPrefix(first, releaseName) {
		t.Errorf("the changelog begins with %.20q, want %s (%v)", first, releaseName, err)
	}
}
