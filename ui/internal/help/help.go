// Package help turns the guides in the folder docs into the app's Help, and searches them.
//
// The index docs/README.md says which guides there are, and for whom. Each second-level section of a guide is one
// article. Nothing is read before Help is first used.
package help

import (
	"html/template"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"coop/docs"
	"coop/ui/internal/markdown"
)

// The addresses of Help.
const (
	Path        = "/help"
	PicturePath = "/help-pictures/"
)

// The names of the guides that are not in a folder.
const (
	Glossary = "glossary"
	Trust    = "trust"
)

// The readers of the other guides, which are also the names of their folders.
const (
	Members    = "members"
	Organizers = "organizers"
	Admins     = "admin"
)

// A Manual is a set of guides. It is safe for concurrent use.
type Manual struct {
	Guides []*Guide // in the order of the index

	files fs.FS
	index func() *index
}

// A Guide is one file of the docs.
type Guide struct {
	Name     string // its folder and file, as in "members-guide"
	Reader   string // its folder, or ""
	Title    string
	Start    *Article // what precedes the first article
	Articles []*Article

	manual *Manual
	file   string
}

// An Article is a section of a guide, with its subsections.
type Article struct {
	Guide *Guide
	Title string
	Path  string

	sections []*markdown.Section
}

// A Part is a rendered section of an article. The first has no title.
type Part struct {
	Title, Anchor string
	HTML          template.HTML
}

// Embedded returns the guides that are part of this program.
var Embedded = sync.OnceValue(func() *Manual { return New(docs.Help) })

// New reads the guides from files that are laid out like the folder docs. It leaves out those that are missing.
func New(files fs.FS) *Manual {
	m := &Manual{files: files}
	m.index = sync.OnceValue(m.buildIndex)
	for _, section := range m.sections("README.md") {
		for _, file := range section.Links {
			m.addGuide(file)
		}
	}
	return m
}

func (m *Manual) sections(file string) []*markdown.Section {
	source, _ := fs.ReadFile(m.files, file) // a file that is not included has no sections
	return markdown.Sections(source)
}

func (m *Manual) addGuide(file string) {
	name := guideName(file)
	sections := m.sections(file)
	if len(sections) == 0 || m.Guide(name) != nil {
		return
	}
	g := &Guide{Name: name, Title: sections[0].Title, manual: m, file: file}
	if folder, _, ok := strings.Cut(file, "/"); ok {
		g.Reader = folder
	}
	g.Start = &Article{Guide: g, Title: g.Title, Path: Path + "/" + name}
	current := g.Start
	for _, s := range sections {
		if s.Level == 2 {
			current = &Article{Guide: g, Title: s.Title, Path: g.Start.Path + "/" + s.Anchor}
			g.Articles = append(g.Articles, current)
		}
		current.sections = append(current.sections, s)
	}
	m.Guides = append(m.Guides, g)
}

func guideName(file string) string {
	return strings.ReplaceAll(strings.TrimSuffix(file, ".md"), "/", "-")
}

// Guide returns the guide with a name, or nil.
func (m *Manual) Guide(name string) *Guide {
	if i := slices.IndexFunc(m.Guides, func(g *Guide) bool { return g.Name == name }); i >= 0 {
		return m.Guides[i]
	}
	return nil
}

// Address returns the address in the app of a file in docs, as in "members/guide.md#vote". It is "" if Help lacks it.
func (m *Manual) Address(reference string) string {
	file, anchor, _ := strings.Cut(reference, "#")
	if name, isPicture := strings.CutPrefix(file, "pictures/"); isPicture {
		if _, err := fs.Stat(m.files, file); err != nil {
			return ""
		}
		return PicturePath + name
	}
	g := m.Guide(guideName(file))
	switch {
	case g == nil:
		return ""
	case anchor == "":
		return g.Start.Path
	}
	for _, a := range g.all() {
		for _, s := range a.sections {
			if s.Anchor == anchor {
				return a.addressOf(s)
			}
		}
	}
	return ""
}

// Picture returns the file of a picture.
func (m *Manual) Picture(name string) ([]byte, error) { return fs.ReadFile(m.files, "pictures/"+name) }

func (g *Guide) all() []*Article { return append([]*Article{g.Start}, g.Articles...) }

// Article returns the article with an anchor and its neighbours in the guide. Each may be nil.
func (g *Guide) Article(anchor string) (previous, found, next *Article) {
	for i, a := range g.Articles {
		if a.sections[0].Anchor != anchor {
			continue
		}
		if i > 0 {
			previous = g.Articles[i-1]
		}
		if i+1 < len(g.Articles) {
			next = g.Articles[i+1]
		}
		return previous, a, next
	}
	return nil, nil, nil
}

// resolve returns the address for a link in the guide. Links to other sites stay as they are.
func (g *Guide) resolve(destination string) string {
	switch {
	case strings.HasPrefix(destination, "https://"):
		return destination
	case strings.HasPrefix(destination, "#"):
		return g.manual.Address(g.file + destination)
	}
	return g.manual.Address(path.Join(path.Dir(g.file), destination))
}

func (a *Article) addressOf(s *markdown.Section) string {
	if s == a.sections[0] {
		return a.Path
	}
	return a.Path + "#" + s.Anchor
}

// Parts renders the article.
func (a *Article) Parts() (parts []Part) {
	for _, s := range a.sections {
		parts = append(parts, Part{s.Title, s.Anchor, s.HTML(a.Guide.resolve)})
	}
	parts[0].Title = ""
	return parts
}
