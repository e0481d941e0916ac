package checks

import (
	"go/ast"
	"go/token"
	"strings"
	"testing"
)

// TestStoredSlicesAreNotComparedWithNil guards against nodes that disagree after a restart. A nil slice in a table's
// row comes back from the cache as an empty one, so code must test its length.
func TestStoredSlicesAreNotComparedWithNil(t *testing.T) {
	files := parseAll(t)
	stored, other := map[string]bool{}, map[string]bool{}
	for _, f := range files {
		ast.Inspect(f.ast, func(n ast.Node) bool {
			s, ok := n.(*ast.StructType)
			if !ok || f.test || len(s.Fields.List) == 0 {
				return true
			}
			first := s.Fields.List[0].Tag
			for _, field := range s.Fields.List {
				_, slice := field.Type.(*ast.ArrayType)
				_, pointer := field.Type.(*ast.StarExpr)
				for _, name := range field.Names {
					stored[name.Name] = stored[name.Name] || slice && first != nil && strings.Contains(first.Value, "toarray")
					other[name.Name] = other[name.Name] || pointer
				}
			}
			return true
		})
	}
	// These are fields of requests that merely share a name with a stored one.
	requests := map[string]bool{
		"node/service/decide/meeting_commands.go Present": true, "node/service/decide/board_votes.go Votes": true, "ui/api/client.go Body": true,
		"node/service/banking/reconcile/memory.go Header": true, "crdt/rules/listing/columns.go Roles": true, "crdt/rules/listing/refine.go Roles": true,
	}
	if !stored["Voters"] {
		t.Fatalf("found %d fields, and not the voters of a proposal", len(stored))
	}
	for _, f := range sourcesIn(t, "crdt", "node/view", "node/command", "node/service", "ui/api") {
		if f.dir == "crdt/record" {
			continue
		}
		ast.Inspect(f.ast, func(n ast.Node) bool {
			if e, ok := n.(*ast.BinaryExpr); ok && (e.Op == token.EQL || e.Op == token.NEQ) {
				field, _ := e.X.(*ast.SelectorExpr)
				with, _ := e.Y.(*ast.Ident)
				if field == nil || with == nil || with.Name != "nil" {
					return true
				}
				if name := field.Sel.Name; stored[name] && !other[name] && !requests[f.path+" "+name] {
					t.Errorf("%s compares .%s with nil", f.path, name)
				}
			}
			return true
		})
	}
}
