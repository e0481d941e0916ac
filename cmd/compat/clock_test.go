package compat

import (
	"archive/zip"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

const day = 24 * time.Hour

// slowClock is a clock that is slow by the duration that its program is named after, so one build serves all dates.
const slowClock = `package main
import ("os"; "path/filepath"; "time")
var clockLag, _ = time.ParseDuration(filepath.Base(os.Args[0]))
func slowNow() time.Time { return time.Now().Add(-clockLag) }
`

var slowBuild sync.Mutex

// slowCurrentProgram returns the path of a program built from the working tree, whose clock is slow by lag.
func slowCurrentProgram(t testing.TB, lag time.Duration) string {
	t.Helper()
	slowBuild.Lock()
	defer slowBuild.Unlock()
	program, dir := filepath.Join(buildDir, "coop-slow"), t.TempDir()
	if _, err := os.Stat(program); err != nil {
		const main, start = "../coop/", "return execute(ctx, t,"
		before, after, ok := strings.Cut(string(readFile(t, main+"main.go")), start)
		if !ok {
			t.Fatalf("main.go does not say %q", start)
		}
		replace := map[string]string{}
		for name, text := range map[string]string{"main.go": before + "t.Now = slowNow\n" + start + after, "slow.go": slowClock} {
			replace[main+name] = filepath.Join(dir, name)
			check(t, os.WriteFile(replace[main+name], []byte(text), 0o644))
		}
		buildWith(t, replace, "build", "-o", program, "../coop")
	}
	named := filepath.Join(dir, lag.String())
	check(t, os.Link(program, named))
	return named
}

// backdatedCurrentProgram is like [currentProgram], but the program's clock is [backdatedDays] slow.
func backdatedCurrentProgram(t *testing.T) string { return slowCurrentProgram(t, backdatedDays*day) }

// fastProgram returns the program under test with a clock that is [backdatedDays] fast.
var fastProgram = func(t testing.TB) string { return slowCurrentProgram(t, -backdatedDays*day) }

// passDeadline runs a teller's node with a fast clock, which its user confirms, until it has acted on a deadline.
func (l *lab) passDeadline(teller, what string, done func() bool) {
	l.t.Helper()
	usual := l.program
	restart := func(program string) {
		l.settle()
		l.down(teller)
		l.program = only(program)
		l.up(teller)
		l.program = usual
		l.do(teller, "clock", "ok")
	}
	restart(fastProgram(l.t))
	l.retryUntil(what, done)
	restart(usual(teller))
	l.settle()
}

// forEachRecording is like [forEachFixture], but sets the program's clock to the time when the release was pinned.
// Answers such as this year's accounts depend on it.
func forEachRecording(t *testing.T, test func(*testing.T, *lab, manifest)) {
	forEachFixture(t, func(t *testing.T, l *lab, m manifest) {
		l.program = only(slowCurrentProgram(t, time.Since(m.recorded)))
		test(t, l, m)
	})
}

// pinnedAt returns when a release's answers were recorded.
func pinnedAt(t *testing.T, commit string) time.Time {
	files, err := zip.OpenReader(filepath.Join(fixtureDir, commit, fixtureFile))
	check(t, err)
	defer files.Close()
	info, err := fs.Stat(files, "manifest.json")
	check(t, err)
	return info.ModTime()
}
