package sources_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"coop/internal/lab/tier"
)

// tinyModule has a program, and a test that uses it without importing it.
var tinyModule = map[string]string{
	"go.mod":           "module tiny\n\ngo 1.27\n",
	"program/main.go":  "package main\n\nimport _ \"tiny/pages\"\n\nfunc main() {}\n",
	"program/other.go": "//go:build ignore\n\npackage main\n",
	"pages/pages.go":   "package pages\n\nimport \"embed\"\n\n//go:embed en\nvar Files embed.FS\n",
	"pages/en/a/1.txt": "one",
	"pages/a_test.go":  "package pages\n",
	"scripts/a/run.js": "",
	"unused/unused.go": "package unused\n",
	"story/story_test.go": `package story

import (
	"errors"
	"testing"

	"tiny/sources"
)

func TestStory(t *testing.T) {
	if err := errors.Join(sources.Note(nil, "tiny/program"), sources.NoteFolder("../scripts")); err != nil {
		t.Fatal(err)
	}
}
`,
}

func TestTestsRunAgainExactlyWhenTheirProgramChanges(t *testing.T) {
	tier.Long(t)
	own, err := os.ReadFile("sources.go")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	appendTo := func(name, text string) {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		before, _ := os.ReadFile(path)
		if err := os.WriteFile(path, append(before, text...), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	isCached := func() bool {
		test := exec.Command("go", "test", "-vet=off", "./story")
		test.Dir = dir
		out, err := test.CombinedOutput()
		if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		return strings.Contains(string(out), "(cached)")
	}
	appendTo("sources/sources.go", string(own))
	for name, text := range tinyModule {
		appendTo(name, text)
	}
	if isCached() {
		t.Fatal("the first run was cached")
	}
	for _, change := range []struct {
		file, text string
		wantCached bool
	}{
		{"unused/unused.go", "// more\n", true},
		{"pages/a_test.go", "// more\n", true},
		{"program/main.go", "func init() { panic(0) }\n", false},
		{"program/other.go", "// more\n", false},
		{"go.mod", "// more\n", false},
		{"pages/new.go", "package pages\n", false},
		{"pages/en/a/1.txt", "more", false},
		{"pages/en/b/2.txt", "two", false},
		{"scripts/a/run.js", "more", false},
	} {
		appendTo(change.file, change.text)
		if got := isCached(); got != change.wantCached {
			t.Errorf("after a change to %s, cached is %v", change.file, got)
		}
	}
}
