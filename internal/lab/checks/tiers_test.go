package checks

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"
)

// TestTiersAreMarkedInTestFunctions refuses a mark in a helper. It would skip the tests that call the helper, and
// "make sweep" would not find them.
func TestTiersAreMarkedInTestFunctions(t *testing.T) {
	found := 0
	for _, f := range parseAll(t) {
		if !slices.Contains(imports(f), "coop/internal/lab/tier") {
			continue
		}
		for _, decl := range f.ast.Decls {
			for n := range ast.Preorder(decl) {
				call, ok := n.(*ast.CallExpr)
				if !ok || !strings.HasPrefix(types.ExprString(call.Fun), "tier.") {
					continue
				}
				found++
				if fn, ok := decl.(*ast.FuncDecl); !ok || !f.test || !strings.HasPrefix(fn.Name.Name, "Test") {
					t.Errorf("%s: %s is outside a test function", f.path, types.ExprString(call))
				}
			}
		}
	}
	if found == 0 {
		t.Error("found no mark")
	}
}
