package web_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/tier"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

const docsFolder = "../../docs/"

// readMatching returns the contents of the files that match the patterns, by path, leaving out Go tests.
func readMatching(t *testing.T, patterns ...string) map[string]string {
	t.Helper()
	all := map[string]string{}
	for _, file := range webtest.Sources(t, patterns...) {
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		all[file] = string(b)
	}
	return all
}

// TestGuidesNameExistingLabels checks that every bold label in the guides and the reference begins a text of the app. Bold
// text that ends with a full stop is emphasis. Tests in cmd/coop follow the steps of the members' pages.
func TestGuidesNameExistingLabels(t *testing.T) {
	tier.Long(t)
	var app strings.Builder
	for _, source := range readMatching(t, webtest.PageFiles, webtest.PartialFiles, webtest.GoFiles, "../words/*.go") {
		app.WriteString(source + strings.ReplaceAll(source, "this computer", "this phone")) // see Language.OnPhone
	}
	for _, e := range words.Window.Says {
		text := `"` + e.Text + `"` + e.Hint
		app.WriteString(text + strings.ReplaceAll(text, "this computer", "this phone"))
	}
	for _, source := range readMatching(t, "../../cmd/phone/site/static/sentences.js") {
		app.WriteString(strings.ReplaceAll(source, "'", `"`))
	}
	bold, labels := regexp.MustCompile(`\*\*([^*]+)\*\*`), 0
	for file, page := range readMatching(t, docsFolder+"members/*.md", docsFolder+"organizers/*.md",
		docsFolder+"reference/*.md", docsFolder+"admin/recovery.md", docsFolder+"admin/tellers.md") {
		for _, m := range bold.FindAllStringSubmatch(page, -1) {
			if strings.HasSuffix(m[1], ".") {
				continue
			}
			for label := range strings.SplitSeq(strings.Join(strings.Fields(m[1]), " "), " › ") {
				if labels++; !strings.Contains(app.String(), `"`+label) {
					t.Errorf("%s names %q, which no page says", file, label)
				}
			}
		}
	}
	if labels < 200 {
		t.Errorf("found only %d labels", labels)
	}
}

// TestGuidesShowEveryStoredPicture checks that docs/pictures holds exactly the pictures of the guides.
func TestGuidesShowEveryStoredPicture(t *testing.T) {
	const maxPictureBytes = 150_000
	var shown []string
	for _, page := range readMatching(t, docsFolder+"*/*.md") {
		for _, m := range regexp.MustCompile(`\]\(\.\./(pictures/[^)]+)\)`).FindAllStringSubmatch(page, -1) {
			file := filepath.Join(docsFolder, m[1])
			shown = append(shown, file)
			if info, err := os.Stat(file); err != nil {
				t.Error(err)
			} else if info.Size() > maxPictureBytes {
				t.Errorf("%s has %d bytes, want at most %d", m[1], info.Size(), maxPictureBytes)
			}
		}
	}
	stored, _ := filepath.Glob(docsFolder + "pictures/*")
	for _, file := range stored {
		if !slices.Contains(shown, file) {
			t.Errorf("no guide shows %s", file)
		}
	}
	if len(shown) < 3 {
		t.Errorf("found only %d pictures", len(shown))
	}
}
