package web_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"strconv"
	"testing"

	"coop/ui/web/internal/webtest"
)

func TestMenuOrderNamesEachSubjectOnce(t *testing.T) {
	subjects, named := webtest.Site().Subjects, map[string]int{}
	for _, s := range subjects {
		named[s.Name]++
	}
	for i, name := range stringsOf(t, "site.go", "menuOrder") {
		if named[name] != 1 || subjects[i].Name != name {
			t.Errorf("%d subjects are named %q, and %q has its place", named[name], name, subjects[i].Name)
		}
	}
}

// stringsOf returns the string literals in the value of one of this package's variables.
func stringsOf(t *testing.T, file, variable string) (all []string) {
	t.Helper()
	parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	for n := range ast.Preorder(parsed) {
		if spec, ok := n.(*ast.ValueSpec); ok && spec.Names[0].Name == variable {
			for n := range ast.Preorder(spec) {
				if literal, ok := n.(*ast.BasicLit); ok {
					s, _ := strconv.Unquote(literal.Value)
					all = append(all, s)
				}
			}
		}
	}
	if all == nil {
		t.Fatalf("%s has no list %s", file, variable)
	}
	return all
}
