package home

import (
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"coop/ui/api"
	"coop/ui/web/internal/kit"
	"coop/ui/words"
)

// The checklist and the search each have one list for all subjects. These tests fail if a row is missing.

// namesIn returns what the first group of pattern matches in some files. It fails the test if there is no match.
func namesIn(t *testing.T, glob, pattern string) map[string]bool {
	t.Helper()
	names, re := map[string]bool{}, regexp.MustCompile(pattern)
	files, _ := filepath.Glob(glob)
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range re.FindAllSubmatch(source, -1) {
			names[string(m[1])] = true
		}
	}
	if len(names) == 0 {
		t.Fatalf("nothing in %s matches %s", glob, pattern)
	}
	return names
}

// TestEveryStepIsWorded checks that each step of the checklist has its wording, and leads to a page.
func TestEveryStepIsWorded(t *testing.T) {
	exists := map[string]bool{}
	for _, a := range append([]*kit.Area{Area}, Area.Uses...) {
		for _, s := range a.Subjects {
			for _, p := range s.Routes {
				exists[p.Path] = s.Stage == kit.WithCoop
			}
		}
	}
	for name := range namesIn(t, "../../../../node/desk/*.go", `Step[A-Z]\w* += "([^"]+)"`) {
		s := describeStep(kit.Translator{Language: words.Window}, api.Step{Name: name})
		if path, _, _ := strings.Cut(s.Path, "?"); !exists[path] || s.Action == "" || s.Why == "" {
			t.Errorf("the step %q lacks its page or its wording: %+v", name, s)
		}
	}
}

// TestSearchAsksEveryQuery checks that the search page uses each query of the API that can search.
func TestSearchAsksEveryQuery(t *testing.T) {
	exempt := map[string]bool{
		"ArticlesQ": true, "CatalogueQ": true, // FindArticles searches orders and catalogues together
		"ProductsQ": true, // these are for customers
		"ProfilesQ": true, // their own page searches them
		"MessagesQ": true, // sealed texts stay out of the main search
	}
	asked := namesIn(t, "find.go", `api\.(\w+Q)\{Search:`)
	for query := range namesIn(t, "../../../api/*.go", `(\w+Q) struct \{[^}]*\tSearch +string`) {
		if !asked[query] && !exempt[query] {
			t.Errorf("searchPage.search does not ask api.%s", query)
		}
	}
}

// TestSearchShowsEveryResult checks that each list of a [searchPage] is counted by HasResults and shown.
func TestSearchShowsEveryResult(t *testing.T) {
	counted := namesIn(t, "find.go", `len\(p\.(\w+)`)
	shown := namesIn(t, "pages/find.html", `\{\{if \$p\.(\w+)[.\w]*\}\}\{\{template "found-`)
	for f := range reflect.TypeFor[searchPage]().Fields() {
		isList := f.Type.Kind() == reflect.Struct || f.Type.Kind() == reflect.Slice
		if isList && (!counted[f.Name] || !shown[f.Name]) {
			t.Errorf("searchPage.%s: counted %v, shown %v", f.Name, counted[f.Name], shown[f.Name])
		}
	}
}
