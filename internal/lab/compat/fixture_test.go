package compat

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

const (
	fixtureDir   = "../../../testdata/releases"
	fixtureFile  = "coop.zip"
	manifestFile = "manifest.json" // in a fixture
	// indexFile lists the pinned releases, oldest first, each with the SHA-256 of its fixture. The last also has that
	// of its story.
	indexFile = fixtureDir + "/pinned.txt"
)

// release010 is the commit of release 0.10.
const release010 = "7b19d51ad"

// A manifest holds a release's recorded answers and interfaces.
type manifest struct {
	Calls    []call
	Visits   map[string]visit             // by data folder; since release 0.3
	Commands map[string]map[string]string // by command, the type of each flag
	Codes    map[string]string            // status by reason code
	Photo    string                       // id of the listing that has a photo
}

// A visit holds the responses of one running node.
type visit struct {
	Routes map[string]response // by path and query in the API
}

// A response has the status of a request, and the body if that is JSON.
type response struct {
	Status int
	Body   string
}

func checksum(b []byte) string { return fmt.Sprintf("%x", sha256.Sum256(b)) }

// pinnedReleases returns the commits that have a fixture, oldest first. It
// fails if a fixture or a frozen story was edited.
func pinnedReleases(t testing.TB) (commits []string) {
	t.Helper()
	for line := range strings.Lines(string(readFile(t, indexFile))) {
		commit, _, _ := strings.Cut(line, " ")
		if indexLine(t, commit) != strings.TrimSpace(line) {
			t.Fatalf("the fixture or the story of %s was edited", commit)
		}
		commits = append(commits, commit)
	}
	if len(commits) == 0 {
		t.Fatal("no release is pinned")
	}
	return commits
}

// lastRelease returns the commit that was pinned last.
func lastRelease(t testing.TB) string {
	t.Helper()
	all := pinnedReleases(t)
	return all[len(all)-1]
}

// indexLine returns the line of [indexFile] for a release's files as they are now.
func indexLine(t testing.TB, commit string) string {
	line := commit + " " + checksum(readFixture(t, commit))
	var story []byte
	for _, file := range storyFiles(t, storyDir(commit)) {
		story = append(story, readFile(t, file)...)
	}
	if story != nil {
		line += " " + checksum(story)
	}
	return line
}

// storyDir returns the folder of the frozen story that wrote a release's fixture. Only the last release has one.
func storyDir(commit string) string { return filepath.Join(fixtureDir, commit, "story") }

// storyFiles returns the paths of the story's files in a folder, sorted by name.
func storyFiles(t testing.TB, dir string) []string {
	files, err := filepath.Glob(filepath.Join(dir, "story*_test.go"))
	check(t, err)
	return files
}

func readFile(t testing.TB, path string) []byte {
	t.Helper()
	b, err := os.ReadFile(path)
	check(t, err)
	return b
}

func readFixture(t testing.TB, commit string) []byte {
	return readFile(t, filepath.Join(fixtureDir, commit, fixtureFile))
}

// unpack returns a lab with a copy of a fixture's files.
func unpack(t *testing.T, fixture []byte, p program) *lab {
	l := newLab(t, only(p))
	files, err := zip.NewReader(bytes.NewReader(fixture), int64(len(fixture)))
	check(t, err)
	check(t, os.CopyFS(l.dir, files))
	check(t, filepath.WalkDir(l.dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() {
			return os.Chmod(path, 0o700)
		}
		return os.Chmod(path, 0o600)
	}))
	return l
}

// openFixture returns a lab with the current program and a copy of a release's fixture.
func openFixture(t *testing.T, commit string) (*lab, manifest) {
	l := unpack(t, readFixture(t, commit), current)
	all := pinnedReleases(t)
	l.isBefore010 = slices.Index(all, commit) < slices.Index(all, release010)
	return l, readManifest(t, commit)
}

func readManifest(t testing.TB, commit string) (m manifest) {
	files, err := zip.OpenReader(filepath.Join(fixtureDir, commit, fixtureFile))
	check(t, err)
	defer files.Close()
	b, err := fs.ReadFile(files, manifestFile)
	check(t, err)
	check(t, json.Unmarshal(b, &m))
	return m
}

// oneHomeOfEachCoop returns a data folder of each co-op in a fixture.
func (l *lab) oneHomeOfEachCoop() []string {
	homes := []string{"ana"}
	for _, pattern := range []string{"eva", "*/eva", "*/valley", "*/ring"} {
		found, err := fs.Glob(os.DirFS(l.dir), pattern)
		check(l.t, err)
		homes = append(homes, found...)
	}
	return homes
}

// forEachFixture runs a test on a copy of each fixture.
func forEachFixture(t *testing.T, test func(*testing.T, *lab, manifest)) {
	t.Parallel()
	for _, commit := range pinnedReleases(t) {
		t.Run(commit, func(t *testing.T) {
			t.Parallel()
			l, m := openFixture(t, commit)
			test(t, l, m)
		})
	}
}

// forEachRecording is like [forEachFixture], but sets the program's clock to the time when the release was pinned.
// Answers such as this year's accounts depend on it. Each release but the last gets the mark older, which the test
// must name itself, because the Makefile finds marks only there.
func forEachRecording(t *testing.T, older func(testing.TB), test func(*testing.T, *lab, manifest)) {
	t.Parallel()
	for _, commit := range pinnedReleases(t) {
		t.Run(commit, func(t *testing.T) {
			if commit != lastRelease(t) {
				older(t)
			}
			t.Parallel()
			l, m := openFixture(t, commit)
			l.lag = time.Since(pinnedAt(t, commit))
			test(t, l, m)
		})
	}
}

// pinnedAt returns when a release's answers were recorded.
func pinnedAt(t *testing.T, commit string) time.Time {
	files, err := zip.OpenReader(filepath.Join(fixtureDir, commit, fixtureFile))
	check(t, err)
	defer files.Close()
	info, err := fs.Stat(files, manifestFile)
	check(t, err)
	return info.ModTime()
}
