package webtest

import (
	"context"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/node/view"
)

var wordValue = regexp.MustCompile(`=\pL+(&| |$)`)

// withFullNames calls visit as [nodetest.WithFullNames] does, with the new names in the pages' queries and forms. Tests
// can thus type "Bo", and the pages are still checked with names like real ones.
func withFullNames(p *User, pages map[string]string, visit func(map[string]string)) {
	if p.House == nil || slices.Contains(slices.Collect(maps.Values(pages)), "") { // an open page must not change
		visit(pages)
		return
	}
	nodetest.WithFullNames(p.House, func(renamed map[string]string) {
		pages = maps.Clone(pages)
		for name, page := range pages {
			pages[name] = wordValue.ReplaceAllStringFunc(page, func(value string) string {
				if word := strings.Trim(value, "=& "); renamed[word] != "" {
					return strings.Replace(value, word, url.QueryEscape(renamed[word]), 1)
				}
				return value
			})
		}
		visit(pages)
	})
}

// checkNames fails if the open page shows an escaped apostrophe, or a field has a person's ID in place of their name.
func checkNames(t testing.TB, ctx context.Context, p *User, page string) {
	t.Helper()
	shown := Evaluate[[]string](t, ctx, `[document.body.innerText,
		...[...document.querySelectorAll('input')].filter(i => i.type == 'text').map(i => i.value),
		...[...document.querySelectorAll('option')].map(o => o.label || o.value)]`)
	if strings.Contains(strings.Join(shown, " "), "O&#39;") {
		t.Errorf("%s escapes a name twice", page)
	}
	if p.House == nil {
		return
	}
	_ = p.Node.Read(ctx, func(v *view.View) { // a closed node has no people
		if v.State == nil {
			return
		}
		for id, m := range v.State.People.Members.All() {
			if slices.Contains(shown, id.Short()) {
				t.Errorf("%s shows %s as %s", page, m.Name, id.Short())
			}
		}
	})
}
