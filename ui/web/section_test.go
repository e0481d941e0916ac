package web

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/member"
	"coop/ui/api"
	"coop/ui/words"
)

// TestSectionsDeclareTheirPages checks that every page has a tab, and that all declarations refer to something.
func TestSectionsDeclareTheirPages(t *testing.T) {
	tabs := []string{noTab}
	n := frame{translator: translator{words.Window}, Status: api.Status{Rules: member.Rules}}.Navigation()
	for _, tab := range slices.Concat(n.Main, n.Tools, []tab{n.People, n.More}) {
		tabs = append(tabs, tab.Path)
	}
	for _, s := range allSections() {
		exists := map[string]bool{}
		for _, p := range s.routes {
			exists[p.path] = true
			for name := range p.actions {
				exists[p.path+" "+name] = true
			}
			if tab := s.tabOf(p.path); !slices.Contains(tabs, tab) || tab != tabOf(p.path) {
				t.Errorf("%s declares the tab %q, and is shown under %q", p.path, tab, tabOf(p.path))
			}
		}
		named := slices.Concat(
			s.needsComputer, s.skipsStartCheck, s.rawPictures, s.forHelpers, s.forNonMembers, s.forFormerMembers,
		)
		for path, names := range s.partlyForHelpers {
			for _, name := range names {
				named = append(named, path+" "+name)
			}
		}
		for path := range s.secretForms {
			named = append(named, path)
		}
		for _, subject := range s.subjects {
			named = append(named, subject.path+"{id}")
		}
		for path := range s.parts {
			named = append(named, path)
		}
		for path := range s.streamedFields {
			named = append(named, path)
		}
		for _, name := range named {
			if !exists[name] {
				t.Errorf("a section declares %q, which is not among its routes", name)
			}
		}
	}
}

// TestErrorFieldsNameCodes checks that the sections declare fields only for errors that exist.
func TestErrorFieldsNameCodes(t *testing.T) {
	exists := map[string]bool{}
	for code := range words.Window.Says {
		family, _, _ := strings.Cut(code, "/")
		exists[code], exists[family] = true, true
	}
	for code := range declared.errorFields {
		if !exists[code] {
			t.Errorf("a section declares fields for the unknown error %q", code)
		}
	}
}
