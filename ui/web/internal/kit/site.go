package kit

import (
	"html/template"
	"io/fs"
	"maps"
	"slices"
	"sync"

	"coop/crdt/rules/menu"
	"coop/ui/api"
)

// Area is a package of pages.
type Area struct {
	Subjects []Subject
	// Templates holds a file pages/NAME.html for each page, and in pages/partials the templates that several use.
	// Each of those starts a line with its define action.
	Templates fs.FS
	// Funcs returns the functions that it adds to templates. It may be nil.
	Funcs func(Translator) template.FuncMap
	// Uses lists the areas whose partials and functions its templates may call, besides those of the kit.
	Uses []*Area
}

// Site is the pages of all areas. It is safe for concurrent use.
type Site struct {
	Areas    []*Area   // including the kit's own
	Subjects []Subject // in the order of their menu entries

	merged    Subject           // the lists and maps of all subjects
	tabs      map[string]string // by the first segment of a path
	closed    map[string]bool   // the routes that guests may not open
	openUnder map[string]string // for those, the strictest value of the bylaw privacy that leaves them open
	templates sync.Map          // a *templateSet for each language

	listedWhen map[string]func(*api.Presenter) bool // see [Site.ListWhen]
	sidePages  map[string][]SidePage                // see [Site.ListBeside]
	parents    map[string]string                    // by the path of a side page, the page that lists it
}

// NewSite combines areas. order names subjects in the order of their menu entries, and any others follow those.
func NewSite(order []string, areas ...*Area) *Site {
	s := &Site{Areas: append([]*Area{layout}, areas...), tabs: map[string]string{}, closed: map[string]bool{}}
	for _, a := range areas {
		s.Subjects = append(s.Subjects, a.Subjects...)
	}
	rank := func(of Subject) int {
		if i := slices.Index(order, of.Name); i >= 0 {
			return i
		}
		return len(order)
	}
	slices.SortStableFunc(s.Subjects, func(a, b Subject) int { return rank(a) - rank(b) })
	s.merged = Subject{
		Items: map[string]ItemPages{}, ErrorFields: ErrorFields{}, StreamedFields: map[string]string{},
		SecretForms: map[string]string{}, Parts: map[string]menu.Part{}, PartlyForHelpers: map[string][]string{},
		EditedOn: map[string][]string{},
	}
	for _, one := range s.Subjects {
		s.add(one)
	}
	return s
}

// add merges what a subject declares.
func (s *Site) add(one Subject) {
	for _, p := range one.Routes {
		s.tabs[firstSegment(p.Path)] = one.TabOf(p.Path)
		s.closed[p.Path] = true
	}
	all := &s.merged
	for code, fields := range one.ErrorFields {
		all.ErrorFields[code] = append(all.ErrorFields[code], fields...)
	}
	maps.Copy(all.Parts, one.Parts)
	maps.Copy(all.Items, one.Items)
	maps.Copy(all.EditedOn, one.EditedOn)
	maps.Copy(all.StreamedFields, one.StreamedFields)
	maps.Copy(all.SecretForms, one.SecretForms)
	maps.Copy(all.PartlyForHelpers, one.PartlyForHelpers)
	all.RawPictures = append(all.RawPictures, one.RawPictures...)
	all.ForHelpers = append(all.ForHelpers, one.ForHelpers...)
	all.ForNonMembers = append(all.ForNonMembers, one.ForNonMembers...)
	all.ForFormerMembers = append(all.ForFormerMembers, one.ForFormerMembers...)
	all.NeedsComputer = append(all.NeedsComputer, one.NeedsComputer...)
	all.SkipsStartCheck = append(all.SkipsStartCheck, one.SkipsStartCheck...)
}

// TabOf returns the path of the tab that a page belongs to.
func (s *Site) TabOf(path string) string { return s.tabs[firstSegment(path)] }

// SuspectFields returns the form fields that can have caused an error, most likely first.
func (s *Site) SuspectFields(why api.Localized) []string { return s.merged.ErrorFields.candidates(why) }
