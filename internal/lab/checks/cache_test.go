package checks

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"
)

// needNoNote lists the files that run the Go tool or Node on nothing that can change unseen, with the reason.
var needNoNote = map[string]string{
	"cmd/phone/namespaces_linux_test.go":        "it only downloads modules",
	"cmd/phone/release_linux_test.go":           "it builds a commit",
	"internal/lab/compat/pin_test.go":           "it builds a commit",
	"internal/lab/compat/windows_linux_test.go": "it only asks for GOROOT",
	"internal/lab/mutate/binary.go":             "its tests write their own module",
	"internal/lab/mutate/cache.go":              "its tests write their own module",
	"internal/lab/sources/sources.go":           "it makes the notes",
	"internal/lab/sources/sources_test.go":      "it writes its own module",
}

// TestChildProcessesHaveTheirSourcesNoted keeps the test cache sound. See package sources.
func TestChildProcessesHaveTheirSourcesNoted(t *testing.T) {
	runs := map[string]bool{}
	for _, f := range parseAll(t) {
		if (!f.test && !isIn(f.dir, "internal/lab")) || !runsSources(f) {
			continue
		}
		runs[f.path] = true
		if needNoNote[f.path] == "" && !slices.Contains(imports(f), "coop/internal/lab/sources") {
			t.Errorf("%s runs sources that the test cache does not see: call sources.Note", f.path)
		}
	}
	for path := range needNoNote {
		if !runs[path] {
			t.Errorf("%s runs no sources, so remove it from needNoNote", path)
		}
	}
}

// runsSources reports whether a file starts the Go tool or Node, or compiles the phone's app.
func runsSources(f file) bool {
	for n := range ast.Preorder(f.ast) {
		call, ok := n.(*ast.CallExpr)
		if !ok {
			continue
		}
		name := types.ExprString(call.Fun)
		if name == "site.Compile" || (strings.HasPrefix(name, "exec.Command") && slices.ContainsFunc(call.Args, isTool)) {
			return true
		}
	}
	return false
}

func isTool(arg ast.Expr) bool {
	return slices.Contains([]string{`"go"`, `"node"`}, types.ExprString(arg))
}
