package web

import (
	"errors"
	"html/template"
	"io"
	"io/fs"
	"path"
	"strings"
	"testing"

	"coop/ui/words"
)

// TestPagesHaveTheirTemplates relies on escaping, which follows every branch before a page is first executed.
func TestPagesHaveTheirTemplates(t *testing.T) {
	v := translator{language: words.Window}
	files, _ := fs.Glob(pages, "pages/*.html")
	used := map[string]bool{}
	shared := parseTemplates(template.New("").Funcs(v.funcs()), "pages/shared/*.html").Templates()
	for _, file := range files {
		page := v.template(strings.TrimSuffix(path.Base(file), ".html"))
		if err, ok := errors.AsType[*template.Error](page.ExecuteTemplate(io.Discard, "page", struct{}{})); ok {
			t.Errorf("%s: %v", file, err)
		}
		if len(page.Templates()) > len(shared)/2 {
			t.Errorf("%s holds %d templates, and %d are shared", file, len(page.Templates()), len(shared))
		}
		for _, own := range page.Templates() {
			used[own.Name()] = true
		}
	}
	for _, s := range shared {
		if !used[s.Name()] && !strings.HasSuffix(s.Name(), ".html") {
			t.Errorf("no page uses the template %q", s.Name())
		}
	}
}
