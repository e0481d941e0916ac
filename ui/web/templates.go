package web

import (
	"embed"
	"html/template"
	"io/fs"
	"strings"
	"sync"
	"text/template/parse"
)

//go:embed pages
var pages embed.FS

// templateSets caches a *templateSet for each language.
var templateSets sync.Map

// templateSet holds the templates of one language. Parsing all pages would delay the first response, so each is parsed
// on first use.
type templateSet struct {
	shared func() *template.Template // parses the shared templates once
	pages  sync.Map                  // by file name, a function that parses the page once
}

// template returns the parsed templates of a page, including the shared ones that it uses.
func (v translator) template(file string) *template.Template {
	all, _ := templateSets.LoadOrStore(v.language, &templateSet{shared: sync.OnceValue(func() *template.Template {
		return parseTemplates(template.New("").Funcs(v.funcs()), "pages/shared/*.html")
	})})
	in := all.(*templateSet)
	page, _ := in.pages.LoadOrStore(file, sync.OnceValue(func() *template.Template {
		own := parseTemplates(template.New("").Funcs(v.funcs()), "pages/"+file+".html")
		addShared(own, in.shared())
		return own
	}))
	return page.(func() *template.Template)()
}

// parseTemplates adds the files that match pattern to t. It strips their indentation, which would otherwise be sent
// with every page. Line breaks stay, so that errors name the right line.
func parseTemplates(t *template.Template, pattern string) *template.Template {
	names, _ := fs.Glob(pages, pattern)
	for _, name := range names {
		source, _ := pages.ReadFile(name) // embedded, so reading cannot fail
		var stripped strings.Builder
		for line := range strings.Lines(string(source)) {
			stripped.WriteString(strings.TrimLeft(line, " \t"))
		}
		template.Must(t.New(name).Parse(stripped.String()))
	}
	return t
}

// addShared gives a page copies of the shared templates that it can reach and does not define itself. It needs copies
// because escaping modifies them, and copying all would take a megabyte for each page.
func addShared(page, shared *template.Template) {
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
		t, fallback := page.Lookup(name), shared.Lookup(name)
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
