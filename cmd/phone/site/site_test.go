package site_test

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"

	"coop/cmd/phone/site"
	"coop/cmd/phone/site/pack"
)

// program has no functions, and a custom section.
var program = []byte("\x00asm\x01\x00\x00\x00\x0a\x01\x00\x00\x02\x01x")

func assemble(t *testing.T, version string, program []byte, effort site.Effort) site.Files {
	t.Helper()
	files, err := site.Assemble("../../..", version, program, effort)
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestBuildFailsUnlessTheRuntimeIsPatched(t *testing.T) {
	unknownRuntime := []byte("\x00asm\x01\x00\x00\x00\x0a\x04\x01\x02\x00\x0b") // one empty function
	_, err := site.Assemble("../../..", "v1", unknownRuntime, site.Fastest)
	if err == nil || !strings.Contains(err.Error(), "was not patched") {
		t.Errorf("got %v, want an error about the patch", err)
	}
}

// TestWorkerListsEveryFile checks the hashes that the service worker verifies, and those published for people.
func TestWorkerListsEveryFile(t *testing.T) {
	files := assemble(t, "v1", program, site.Smallest)
	var listed struct {
		Files  map[string]struct{ SHA256 string }
		Pieces []pack.Piece
	}
	list := regexp.MustCompile(`JSON\.parse\('(.*)'\)`).FindSubmatch(files["service-worker.js"])[1]
	if err := json.Unmarshal(list, &listed); err != nil {
		t.Fatal(err)
	}
	packed, err := pack.New(program)
	if err != nil || !slices.Equal(listed.Pieces, packed.Pieces) {
		t.Fatalf("the service worker expects the pieces %+v (%v)", listed.Pieces, err)
	}
	listed.Files["/coop.pack"] = struct{ SHA256 string }{fmt.Sprintf("%x", sha256.Sum256(packed.Packed))}
	for name, content := range files {
		if name == "SHA256SUMS" {
			continue
		}
		if line := fmt.Sprintf("%x  %s\n", sha256.Sum256(content), name); !bytes.Contains(files["SHA256SUMS"], []byte(line)) {
			t.Errorf("SHA256SUMS lacks %q", line)
		}
		var decoded io.Reader = bytes.NewReader(content)
		path := "/" + name
		switch name {
		case "service-worker.js":
			continue
		case "index.html":
			path = "/"
		case "coop.pack.gz":
			path = "/coop.pack"
			decoded, _ = gzip.NewReader(decoded)
		case "coop.pack.br":
			path, decoded = "/coop.pack", brotli.NewReader(decoded)
		}
		content, err := io.ReadAll(decoded)
		if want := fmt.Sprintf("%x", sha256.Sum256(content)); err != nil || listed.Files[path].SHA256 != want {
			t.Errorf("the service worker expects %s to be %q, but it is %s (%v)", name, listed.Files[path].SHA256, want, err)
		}
	}
}

func TestAnyChangeIsAnUpdate(t *testing.T) {
	files := assemble(t, "v1", program, site.Smallest)
	if !maps.EqualFunc(files, assemble(t, "v1", program, site.Smallest), bytes.Equal) {
		t.Error("two builds differ")
	}
	for what, other := range map[string]site.Files{
		"version": assemble(t, "v2", program, site.Smallest), "program": assemble(t, "v1", program[:11], site.Smallest),
	} {
		if bytes.Equal(files["service-worker.js"], other["service-worker.js"]) {
			t.Errorf("another %s has the same service worker, so no phone would update", what)
		}
	}
}

func TestWriteReplacesABuild(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "CNAME"), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	for _, effort := range []site.Effort{site.Smallest, site.Fastest} {
		if err := assemble(t, "v1", program, effort).Write(dir); err != nil {
			t.Fatal(err)
		}
	}
	for name, want := range map[string]bool{"CNAME": true, "coop.pack.gz": true, "coop.pack.br": false} {
		if _, err := os.Stat(filepath.Join(dir, name)); (err == nil) != want {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestShellIsTranslated checks that each of the shell's sentences has one text for each language.
func TestShellIsTranslated(t *testing.T) {
	source := string(assemble(t, "v1", program, site.Fastest)["sentences.js"])
	source = regexp.MustCompile(`' \+\s*'`).ReplaceAllString(source, "")
	lists := regexp.MustCompile(`(\w+)(?::| =) \[([^]]*)]`).FindAllStringSubmatch(source, -1)
	if len(lists) < 2 {
		t.Fatal("found no sentences")
	}
	for _, list := range lists {
		if n, want := strings.Count(list[2], "'")/2, strings.Count(lists[0][2], "'")/2; n != want {
			t.Errorf("%s has %d texts for %d languages", list[1], n, want)
		}
	}
}
