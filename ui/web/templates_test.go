package web_test

import (
	"errors"
	"html/template"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"coop/internal/lab/tier"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// TestPagesHaveTheirTemplates checks that each page finds its partials and functions in the areas that it may use, and
// that names are unique. It relies on escaping, which follows every branch before a page is first executed.
func TestPagesHaveTheirTemplates(t *testing.T) {
	tier.Long(t)
	v := kit.Translator{Language: words.Window}
	partials, used := map[string]bool{}, map[string]bool{}
	for _, area := range webtest.Site().Areas {
		for _, p := range area.Partials(v).Templates() {
			if partials[p.Name()] {
				t.Errorf("two areas have the partial %q", p.Name())
			} else if p.Name() != "" && !strings.HasSuffix(p.Name(), ".html") {
				partials[p.Name()] = true
			}
		}
	}
	for _, file := range webtest.Sources(t, webtest.PageFiles) {
		if used["pages/"+filepath.Base(file)] {
			t.Errorf("another area has a page with the name of %s", file)
		}
		page := webtest.Site().Template(v, strings.TrimSuffix(filepath.Base(file), ".html"))
		if err, ok := errors.AsType[*template.Error](page.ExecuteTemplate(io.Discard, "page", struct{}{})); ok {
			t.Errorf("%s: %v", file, err)
		}
		if len(page.Templates()) > len(partials)/2 {
			t.Errorf("%s holds %d templates, and there are %d partials", file, len(page.Templates()), len(partials))
		}
		for _, own := range page.Templates() {
			used[own.Name()] = true
		}
	}
	for name := range partials {
		if !used[name] {
			t.Errorf("no page uses the partial %q", name)
		}
	}
}
