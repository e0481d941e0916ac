package web_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestGuide checks that every bold label in the member's guide begins a text on the pages, and that
// docs/pictures holds exactly the guide's pictures. TestGuideSteps in cmd/coop follows its steps.
func TestGuide(t *testing.T) {
	const docs, maxPictureBytes = "../../docs", 150_000
	readAll := func(patterns ...string) string {
		var all strings.Builder
		for _, pattern := range patterns {
			files, _ := filepath.Glob(pattern)
			if len(files) == 0 {
				t.Fatalf("no file matches %s", pattern)
			}
			for _, file := range files {
				b, err := os.ReadFile(file)
				if err != nil {
					t.Fatal(err)
				}
				all.Write(b)
			}
		}
		return all.String()
	}
	guide := readAll(docs + "/guide.md")
	pages := readAll("pages/*.html", "pages/shared/*.html")
	sources, _ := filepath.Glob("*.go")
	pages += readAll(slices.DeleteFunc(sources, func(file string) bool { return strings.HasSuffix(file, "_test.go") })...)

	labels := regexp.MustCompile(`\*\*([^*]+)\*\*`).FindAllStringSubmatch(guide, -1)
	for _, m := range labels {
		if label := strings.Join(strings.Fields(m[1]), " "); !strings.Contains(pages, `"`+label) {
			t.Errorf("no page says %q", label)
		}
	}

	var shown []string
	for _, m := range regexp.MustCompile(`\]\((pictures/[^)]+)\)`).FindAllStringSubmatch(guide, -1) {
		file := filepath.Join(docs, m[1])
		shown = append(shown, file)
		if info, err := os.Stat(file); err != nil {
			t.Error(err)
		} else if info.Size() > maxPictureBytes {
			t.Errorf("%s has %d bytes, want at most %d", m[1], info.Size(), maxPictureBytes)
		}
	}
	stored, _ := filepath.Glob(docs + "/pictures/*")
	for _, file := range stored {
		if !slices.Contains(shown, file) {
			t.Errorf("the guide does not show %s", file)
		}
	}
	if len(labels) < 20 || len(shown) < 3 {
		t.Errorf("found only %d labels and %d pictures", len(labels), len(shown))
	}
}
