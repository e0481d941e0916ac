package kit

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

// layout has the templates that all areas use, and the pages that stand in for any other, such as an error.
var layout = &Area{Templates: pages, Funcs: Translator.funcs}

// templateSet holds the templates of one language. Parsing all pages would delay the first response, so each is parsed
// on first use.
type templateSet struct {
	pages sync.Map // by file name, a function that parses the page once
}

// Template returns the parsed templates of a page, including the partials that it uses.
func (s *Site) Template(v Translator, file string) *template.Template {
	stored, _ := s.templates.LoadOrStore(v.Language, &templateSet{})
	once, _ := stored.(*templateSet).pages.LoadOrStore(file, sync.OnceValue(func() *template.Template {
		name := "pages/" + file + ".html"
		owner := s.ownerOf(name)
		page := owner.parse(v, name)
		owner.addPartials(page)
		return page
	}))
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

const partialFiles = "pages/partials/*.html"

// Partials parses all partials of the area. Unlike [Site.Template], it panics if one calls an unknown function.
func (a *Area) Partials(v Translator) *template.Template { return a.parse(v, partialFiles) }

// parse parses the files that match pattern.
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
		template.Must(t.New(name).Parse(stripIndentation(string(source))))
	}
	return t
}

// stripIndentation removes white space that would otherwise be sent with every page. Line breaks stay, so that errors
// name the right line.
func stripIndentation(source string) string {
	var stripped strings.Builder
	for line := range strings.Lines(source) {
		stripped.WriteString(strings.TrimLeft(line, " \t"))
	}
	return stripped.String()
}

// definitionStart begins each partial, at the start of a line. Its name follows.
const definitionStart = "\n{{define \""

// A partialIndex has, by name, a function that parses a partial once.
type partialIndex map[string]func() *parse.Tree

// partialIndexes has, by area, a function that calls [Area.indexPartials] once.
var partialIndexes sync.Map

// indexPartials finds the area's partials without parsing them. Home can call those of all areas, and needs few.
func (a *Area) indexPartials() partialIndex {
	index := partialIndex{}
	files, _ := fs.Glob(a.Templates, partialFiles)
	for _, file := range files {
		source, _ := fs.ReadFile(a.Templates, file) // embedded, so reading cannot fail
		parts := strings.Split("\n"+string(source), definitionStart)
		line := 0
		for i, part := range parts[1:] {
			line += strings.Count(parts[i], "\n") + 1
			name, _, _ := strings.Cut(part, `"`)
			firstLine := line
			index[name] = sync.OnceValue(func() *parse.Tree {
				// The empty lines make errors name the right line.
				return parsePartial(file, name, strings.Repeat("\n", firstLine-1)+definitionStart[1:]+part)
			})
		}
	}
	return index
}

// parsePartial parses the definition of a partial. It leaves functions to the page, so all languages share the result.
func parsePartial(file, name, source string) *parse.Tree {
	parser := parse.New(file)
	parser.Mode = parse.SkipFuncCheck
	trees := map[string]*parse.Tree{}
	if _, err := parser.Parse(stripIndentation(source), "", "", trees); err != nil {
		panic(err) // the files are embedded
	}
	return trees[name]
}

// findPartial returns a partial that a's templates can call, or nil. The caller must not modify it.
func (a *Area) findPartial(name string) *parse.Tree {
	for _, used := range a.scope() {
		once, _ := partialIndexes.LoadOrStore(used, sync.OnceValue(used.indexPartials))
		index := once.(func() partialIndex)()
		if tree, ok := index[name]; ok {
			return tree()
		}
	}
	return nil
}

// addPartials gives a page copies of the partials that it can reach and does not define itself. It needs copies
// because escaping modifies them, and copying all would take a megabyte for each page.
func (a *Area) addPartials(page *template.Template) {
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
		t := page.Lookup(name)
		if t == nil || parse.IsEmptyTree(t.Tree.Root) { // an empty definition replaces nothing
			if partial := a.findPartial(name); partial != nil {
				t = template.Must(page.AddParseTree(name, partial.Copy()))
			}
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
