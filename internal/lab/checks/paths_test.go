package checks

import (
	"go/ast"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// codeInEngineersDocs returns the words in the code spans and blocks of each page that describes the source.
func codeInEngineersDocs(t *testing.T) map[string][]string {
	t.Helper()
	words := map[string][]string{}
	for _, doc := range documents(t) {
		if doc == "ARCHITECTURE.md" || doc == "CONTRIBUTING.md" || filepath.Base(filepath.Dir(doc)) == "internals" {
			spans := strings.Join(code.FindAllString(readDoc(t, doc), -1), " ")
			words[doc] = strings.Fields(strings.ReplaceAll(spans, "`", " "))
		}
	}
	return words
}

// TestPathsInDocsExist checks paths from the repository's root. One with AREA must exist for each of the six.
func TestPathsInDocsExist(t *testing.T) {
	path, found := regexp.MustCompile(`^(\./)?(cmd|crdt|docs|internal|node|sync|testdata/releases|tools|ui)/`), 0
	for doc, words := range codeInEngineersDocs(t) {
		for _, word := range words {
			if !path.MatchString(word) {
				continue
			}
			found++
			for area := range strings.FieldsSeq("market orders decide books people computer") {
				pattern := filepath.Clean(strings.ReplaceAll(strings.TrimSuffix(word, "..."), "AREA", area))
				if files, _ := filepath.Glob(pattern); len(files) == 0 {
					t.Errorf("%s names %s, which does not exist", doc, pattern)
					break
				}
			}
		}
	}
	if found == 0 {
		t.Error("found no path")
	}
}

// TestGoNamesInDocsExist checks the names of Go files, and identifiers in mixed case, which include those of tests.
func TestGoNamesInDocsExist(t *testing.T) {
	known := map[string]bool{"WebKitWebDriver": true} // not Go
	for _, f := range parseAll(t) {
		known[filepath.Base(f.path)] = true
		for n := range ast.Preorder(f.ast) {
			if id, ok := n.(*ast.Ident); ok {
				known[id.Name], known[strings.TrimPrefix(id.Name, "Benchmark")] = true, true
			}
		}
	}
	all := strings.Join(slices.Collect(maps.Keys(known)), " ")
	name, found := regexp.MustCompile(`^(?:\w+\.)*([a-z]\w*\.go|\w*[a-z][A-Z]\w*)$`), 0
	for doc, words := range codeInEngineersDocs(t) {
		for i, word := range words {
			m := name.FindStringSubmatch(word)
			if m == nil {
				continue
			}
			found++
			isPattern := i > 0 && (words[i-1] == "-run" || words[i-1] == "-bench")
			if !known[m[1]] && !(isPattern && strings.Contains(all, word)) {
				t.Errorf("%s names %s, which is not in the source", doc, word)
			}
		}
	}
	if found == 0 {
		t.Error("found no name")
	}
}
