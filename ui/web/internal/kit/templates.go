package kit

import (
	"cmp"
	"embed"
	"html/template"
	"io/fs"
	"strings"
	"sync"
	"text/template/parse"
)

//go:embed pages
var pages embed.FS

// layout has the templates that all areas use, and the pages that stand in for any other, such as an error.
var layout = &Area{Templates: pages, Funcs: Translator.funcs}

// templateSet holds the templates of one language. Parsing all pages would delay the first response, so each is parsed
// on first use.
type templateSet struct {
	partials sync.Map // by area, a function that parses its partials once
	pages    sync.Map // by file name, a function that parses the page once
}

// Template returns the parsed templates of a page, including the partials that it uses.
func (s *Site) Template(v Translator, file string) *template.Template {
	stored, _ := s.templates.LoadOrStore(v.Language, &templateSet{})
	set := stored.(*templateSet)
	return parseOnce(&set.pages, file, func() *template.Template {
		name := "pages/" + file + ".html"
		owner := s.ownerOf(name)
		var partials []*template.Template
		for _, a := range owner.scope() {
			partials = append(partials, parseOnce(&set.partials, a, func() *template.Template { return a.Partials(v) }))
		}
		page := owner.parse(v, name)
		addPartials(page, partials)
		return page
	})
}

func parseOnce(cache *sync.Map, key any, parse func() *template.Template) *template.Template {
	once, _ := cache.LoadOrStore(key, sync.OnceValue(parse))
	return once.(func() *template.Template)()
}

// ownerOf returns the area that has a template file. If none has, executing the page reports that.
func (s *Site) ownerOf(name string) *Area {
	for _, a := range s.Areas {
		if _, err := fs.Stat(a.Templates, name); err == nil {
			return a
		}
	}
	return layout
}

// scope returns the areas whose partials and functions a's templates can call.
func (a *Area) scope() []*Area { return append([]*Area{a, layout}, a.Uses...) }

// Partials parses the area's partials.
func (a *Area) Partials(v Translator) *template.Template { return a.parse(v, "pages/partials/*.html") }

// parse parses the files that match pattern. It strips their indentation, which would otherwise be sent
// with every page. Line breaks stay, so that errors name the right line.
func (a *Area) parse(v Translator, pattern string) *template.Template {
	t := template.New("")
	for _, used := range a.scope() {
		if used.Funcs != nil {
			t.Funcs(used.Funcs(v))
		}
	}
	names, _ := fs.Glob(a.Templates, pattern)
	for _, name := range names {
		source, _ := fs.ReadFile(a.Templates, name) // embedded, so reading cannot fail
		var stripped strings.Builder
		for line := range strings.Lines(string(source)) {
			stripped.WriteString(strings.TrimLeft(line, " \t"))
		}
		template.Must(t.New(name).Parse(stripped.String()))
	}
	return t
}

// addPartials gives a page copies of the partials that it can reach and does not define itself. It needs copies
// because escaping modifies them, and copying all would take a megabyte for each page.
func addPartials(page *template.Template, partials []*template.Template) {
	todo := []string{"page"}
	for _, own := range page.Templates() {
		todo = append(todo, own.Name())
	}
	seen := map[string]bool{"": true} // the unnamed root has no text
	for ; len(todo) > 0; todo = todo[1:] {
		name := todo[0]
		if seen[name] {
			continue
		}
		seen[name] = true
		var fallback *template.Template
		for _, set := range partials {
			fallback = cmp.Or(fallback, set.Lookup(name))
		}
		t := page.Lookup(name)
		if fallback != nil && (t == nil || parse.IsEmptyTree(t.Tree.Root)) { // an empty definition replaces nothing
			t = template.Must(page.AddParseTree(name, fallback.Tree.Copy()))
		}
		if t != nil { // otherwise executing the page reports the name
			todo = appendCalled(todo, t.Tree.Root)
		}
	}
}

// appendCalled appends the names of the templates that the lists call.
func appendCalled(names []string, lists ...*parse.ListNode) []string {
	for _, list := range lists {
		if list == nil {
			continue
		}
		for _, n := range list.Nodes {
			switch n := n.(type) {
			case *parse.TemplateNode:
				names = append(names, n.Name)
			case *parse.IfNode:
				names = appendCalled(names, n.List, n.ElseList)
			case *parse.RangeNode:
				names = appendCalled(names, n.List, n.ElseList)
			case *parse.WithNode:
				names = appendCalled(names, n.List, n.ElseList)
			}
		}
	}
	return names
}
