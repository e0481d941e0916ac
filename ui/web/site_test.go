package web

import "testing"

func TestMenuOrderNamesEachSubjectOnce(t *testing.T) {
	named := map[string]int{}
	for _, s := range site.Subjects {
		named[s.Name]++
	}
	for i, name := range menuOrder {
		if named[name] != 1 || site.Subjects[i].Name != name {
			t.Errorf("%d subjects are named %q, and %q has its place", named[name], name, site.Subjects[i].Name)
		}
	}
}
