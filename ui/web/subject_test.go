package web_test

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/rules/member"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/webtest"
	"coop/ui/words"
)

// TestSubjectsDeclareTheirPages checks that every page has a tab, and that all declarations refer to something.
func TestSubjectsDeclareTheirPages(t *testing.T) {
	tabs := []string{kit.NoTab}
	n := kit.Frame{Site: webtest.Site(), Translator: kit.Translator{Language: words.Window}, Status: allapi.Status{Rules: member.Rules}}.Navigation()
	for _, tab := range slices.Concat(n.Main, n.Others, []kit.Tab{n.More}) {
		tabs = append(tabs, tab.Path)
	}
	for _, s := range webtest.Site().Subjects {
		exists := map[string]bool{}
		for _, p := range s.Routes {
			exists[p.Path] = true
			for name := range p.Actions {
				exists[p.Path+" "+name] = true
			}
			if tab := s.TabOf(p.Path); !slices.Contains(tabs, tab) || tab != webtest.Site().TabOf(p.Path) {
				t.Errorf("%s declares the tab %q, and is shown under %q", p.Path, tab, webtest.Site().TabOf(p.Path))
			}
		}
		named := slices.Concat(
			s.NeedsComputer, s.SkipsStartCheck, s.RawPictures, s.ForHelpers, s.ForNonMembers, s.ForFormerMembers,
		)
		for path, names := range s.PartlyForHelpers {
			for _, name := range names {
				named = append(named, path+" "+name)
			}
		}
		for path := range s.SecretForms {
			named = append(named, path)
		}
		for _, subject := range s.Items {
			named = append(named, subject.Path+"{id}")
		}
		for path := range s.Parts {
			named = append(named, path)
		}
		for path := range s.StreamedFields {
			named = append(named, path)
		}
		for _, name := range named {
			if !exists[name] {
				t.Errorf("a subject declares %q, which is not among its routes", name)
			}
		}
	}
}

// TestErrorFieldsNameCodes checks that the subjects declare fields only for errors that exist.
func TestErrorFieldsNameCodes(t *testing.T) {
	exists := map[string]bool{}
	for code := range words.Window.Says {
		family, _, _ := strings.Cut(code, "/")
		exists[code], exists[family] = true, true
	}
	for _, s := range webtest.Site().Subjects {
		for code := range s.ErrorFields {
			if !exists[code] {
				t.Errorf("a subject declares fields for the unknown error %q", code)
			}
		}
	}
}
