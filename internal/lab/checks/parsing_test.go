package checks

import (
	"go/ast"
	"go/types"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// readOwnOutput lists the files that parse a date or a time that Coop itself has written.
var readOwnOutput = []string{
	"node/service/decide/meeting_outcome.go", "ui/api/payment.go", "ui/web/internal/kit/format.go", "ui/words/period.go",
	"ui/web/internal/shared/history.go", "ui/web/internal/computer/past.go",
	"cmd/coop/internal/computer/past.go", "cmd/coop/internal/books/bank_entries.go",
}

func TestOnlyPackageParseReadsTypedDates(t *testing.T) {
	var found []string
	for _, f := range sourcesIn(t, "node/view", "node/command", "node/service", "node/internal/input", "node/reminder", "ui", "cmd/coop") {
		path := filepath.ToSlash(f.path)
		if isIn(f.dir, "node/service/banking/reconcile") { // it reads what banks write
			continue
		}
		for n := range ast.Preorder(f.ast) {
			selector, ok := n.(*ast.SelectorExpr)
			if !ok {
				continue
			}
			if name := types.ExprString(selector); strings.HasPrefix(name, "time.Parse") || name == "listing.ParseDay" {
				if found = append(found, path); !slices.Contains(readOwnOutput, path) {
					t.Errorf("%s calls %s; use internal/parse", path, name)
				}
			}
		}
	}
	for _, path := range readOwnOutput {
		if !slices.Contains(found, path) {
			t.Errorf("%s parses no date, so remove it from readOwnOutput", path)
		}
	}
}
