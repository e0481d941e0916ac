package home_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"text/template"

	"coop/node/service"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/home"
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
	for _, a := range append([]*kit.Area{home.Area}, home.Area.Uses...) {
		for _, s := range a.Subjects {
			for _, p := range s.Routes {
				exists[p.Path] = s.Stage == kit.WithCoop
			}
		}
	}
	v := kit.Translator{Language: words.Window}
	wording := template.Must(template.New("").Funcs(home.Area.Funcs(v)).Parse(
		"{{with index (home .).Checklist.Steps 0}}{{.Path}}\n{{.Action}}\n{{.Why}}{{end}}"))
	steps := namesIn(t, "../../../../node/service/*.go", `Step[A-Z]\w* += "([^"]+)"`)
	if len(steps) < 16 {
		t.Errorf("found only the steps %v", steps)
	}
	for name := range steps {
		if name == service.StepTellers {
			continue // only the JSON has it
		}
		var out strings.Builder
		list := &allapi.Checklist{Steps: []allapi.Step{{Name: name}, {Name: service.StepPhrase}}}
		if err := wording.Execute(&out, kit.Frame{Translator: v, Status: allapi.Status{Checklist: list}}); err != nil {
			t.Fatal(err)
		}
		lines := strings.Split(out.String(), "\n")
		if path, _, _ := strings.Cut(lines[0], "?"); !exists[path] || slices.Contains(lines, "") {
			t.Errorf("the step %q lacks its page or its wording: %q", name, lines)
		}
	}
}

// TestSearchAsksEveryQuery checks that the search page uses each query of the API that can search.
func TestSearchAsksEveryQuery(t *testing.T) {
	exempt := map[string]bool{
		"ArticlesRequest": true, "CatalogueRequest": true, // FindArticles searches orders and catalogues together
		"ProductsRequest": true, // these are for customers
		"ProfilesRequest": true, // their own page searches them
		"MessagesRequest": true, // sealed texts stay out of the main search
	}
	asked := namesIn(t, "find.go", `api\.(\w+Request)\{Search:`)
	queries := namesIn(t, "../../../api/*api/*.go", `(\w+Request) struct \{[^}]*\tSearch +string`)
	for query := range queries {
		if !asked[query] && !exempt[query] {
			t.Errorf("searchPage.search does not ask %s", query)
		}
	}
	if len(queries) != len(asked)+len(exempt) {
		t.Errorf("found %d queries, but %d are asked and %d exempt", len(queries), len(asked), len(exempt))
	}
}

// TestSearchShowsEveryResult checks that each list of a searchPage is counted by HasResults and shown.
func TestSearchShowsEveryResult(t *testing.T) {
	counted := namesIn(t, "find.go", `len\(p\.(\w+)`)
	shown := namesIn(t, "pages/find.html", `\{\{if \$p\.(\w+)[.\w]*\}\}\{\{template "found-`)
	for fields := range namesIn(t, "find.go", `(?s)type searchPage struct \{(.*?)\n\}`) {
		lists := 0
		for _, f := range regexp.MustCompile(`(?m)^\t(\w+) +(\S+)`).FindAllStringSubmatch(fields, -1) {
			name, kind := f[1], f[2]
			if kind == "string" || kind == "bool" || kind[0] == '*' {
				continue
			}
			if lists++; !counted[name] || !shown[name] {
				t.Errorf("searchPage.%s: counted %v, shown %v", name, counted[name], shown[name])
			}
		}
		if lists == 0 {
			t.Error("searchPage has no list")
		}
	}
}
