package compat

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"flag"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/release"
)

var pin = flag.String("pin", "", "add the fixture of this `commit`")

// TestPin adds the fixture of the release named by -pin. The story that wrote it replaces the frozen one.
func TestPin(t *testing.T) {
	if *pin == "" {
		t.Skip("run by make pin")
	}
	path := filepath.Join(fixtureDir, *pin, fixtureFile)
	if _, err := os.Stat(path); err == nil {
		t.Fatalf("%s exists, and fixtures are never replaced", path)
	}
	earlier, p, dir := pinnedReleases(t), released(t, *pin), t.TempDir()
	stories := make([]*story, len(chapters))
	told := t.Run("story", func(t *testing.T) {
		for i, c := range chapters {
			t.Run(c.name, func(t *testing.T) {
				t.Parallel()
				stories[i] = c.play(newLab(t, only(p)))
				for _, name := range append([]string{"files"}, c.homes...) {
					check(t, os.CopyFS(filepath.Join(dir, c.folder, name), os.DirFS(stories[i].path(name))))
				}
			})
		}
	})
	if !told {
		t.FailNow()
	}

	// Record from unpacked copies, which is what later programs will see.
	source, stored := releasedSource(t, *pin), archive(t, dir)
	l := unpack(t, stored, p)
	m := manifest{
		Commands: listCommands(l), Codes: listCodes(t, source), Photo: stories[0].photo, Visits: map[string]visit{},
	}
	for _, c := range chapters {
		m.Visits[c.folder+c.homes[0]] = recordVisit(l, c.folder+c.homes[0], source)
	}
	m.Calls = recordCalls(unpack(t, stored, p), stories)
	b, err := json.MarshalIndent(m, "", " ")
	check(t, err)
	check(t, os.WriteFile(filepath.Join(dir, manifestFile), b, 0o600))
	if t.Failed() {
		t.FailNow()
	}

	check(t, os.RemoveAll(storyDir(earlier[len(earlier)-1])))
	check(t, os.MkdirAll(storyDir(*pin), 0o755))
	for _, file := range storyFiles(t, ".") {
		check(t, os.WriteFile(filepath.Join(storyDir(*pin), file), readFile(t, file), 0o644))
	}
	check(t, os.WriteFile(path, archive(t, dir), 0o644))
	var index []byte
	for _, commit := range append(earlier, *pin) {
		index = append(index, indexLine(t, commit)+"\n"...)
	}
	check(t, os.WriteFile(indexFile, index, 0o644))
}

// recordCalls runs the queries of the stories, shows a record of each kind, and runs some commands that fail.
func recordCalls(l *lab, stories []*story) (calls []call) {
	ask := func(home string, args []string, mustWork bool) {
		for _, c := range []call{l.try(home, args...), l.try(home, append(slices.Clip(args), "--json")...)} {
			if (c.Status == 0) != mustWork {
				l.t.Errorf("%s: exit status %d\n%s", c, c.Status, c.Stderr)
			}
			calls = append(calls, c)
		}
	}
	written := map[string]bool{}
	for i, c := range chapters {
		for _, q := range stories[i].queries {
			ask(c.folder+q.home, q.args(c.folder), true)
		}
		for _, home := range c.homes {
			first := l.firstOfEachKind(c.folder + home)
			for _, kind := range slices.Sorted(maps.Keys(first)) {
				if !written[kind] {
					ask(c.folder+home, []string{"log", "show", first[kind]}, true)
				}
				written[kind] = true
			}
		}
	}
	checkKinds(l.t, written)
	for _, command := range []string{"device trust --yes", "pay Bo 1 --dry-run"} {
		ask("ana", strings.Fields(command), true)
	}
	for _, command := range failingCommands {
		ask("ana", strings.Fields(command), false)
	}
	ask("nowhere", []string{"status"}, false)
	return calls
}

// checkKinds fails unless each kind of record was written, or is in an earlier fixture. A complaint answers a false
// deal, which no release writes.
func checkKinds(t testing.TB, written map[string]bool) {
	stored := map[string]bool{proposal.KindKeyComplain: true}
	for _, commit := range pinnedReleases(t) {
		for _, c := range readManifest(t, commit).Calls {
			if c.Args[0] == "log" {
				stored[lookup(c.Stdout, "kind")] = true
			}
		}
	}
	for _, kind := range coop.Kinds() {
		if !written[kind] && !stored[kind] {
			t.Errorf("no chapter writes a record of the kind %s: extend one", kind)
		}
	}
}

// failingCommands has one failure for each exit status that needs no network.
var failingCommands = []string{
	"pay Bo", "pay Bo much", "member show Nobody", "down", "verify files/photo.jpg", "export ledger files/ledger",
}

// listCodes returns the status of every reason code in a release's source.
func listCodes(t testing.TB, source string) (codes map[string]string) {
	check(t, os.WriteFile(filepath.Join(source, "codes.go"), []byte(`package main
import ("encoding/json"; "os"; "coop/ui/words")
func main() {
	codes := map[string]words.Status{}
	for code, entry := range words.English.Says { codes[code] = entry.Status }
	json.NewEncoder(os.Stdout).Encode(codes)
}`), 0o644))
	c := exec.Command("go", slices.Concat([]string{"run"}, release.Flags, []string{"codes.go"})...)
	c.Dir, c.Stderr = source, os.Stderr
	out, err := c.Output()
	check(t, err)
	check(t, json.Unmarshal(out, &codes))
	return codes
}

func archive(t *testing.T, dir string) []byte {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	check(t, w.AddFS(os.DirFS(dir)))
	check(t, w.Close())
	return b.Bytes()
}
