package checks

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

// compiledAgain lists the exceptions: for a package, those that its tests have compiled again. The tests of crdt/coop
// plant bugs in the state machine and apply acts out of order, which no exported name may allow. They also need sealed
// texts, whose package is small.
var compiledAgain = map[string][]string{"crdt/coop": {"node/seal"}}

// TestNoPackageIsCompiledAgainForTestsOfAnother guards the time that tests take to build. A test file inside a package
// makes a second version of it, so Go compiles again whatever its tests import that depends on it.
func TestNoPackageIsCompiledAgainForTestsOfAnother(t *testing.T) {
	uses, testsUse, inside := map[string][]string{}, map[string][]string{}, map[string][]string{}
	for _, f := range parseAll(t) {
		edges := uses
		if f.test {
			edges = testsUse
		}
		if f.test && !strings.HasSuffix(f.ast.Name.Name, "_test") {
			inside[f.dir] = append(inside[f.dir], f.path)
		}
		for _, path := range imports(f) {
			if own, ours := strings.CutPrefix(path, "coop/"); ours {
				edges[f.dir] = append(edges[f.dir], own)
			}
		}
	}
	for dir := range compiledAgain {
		if inside[dir] == nil {
			t.Errorf("%s has only external tests, so remove it from compiledAgain", dir)
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(inside)) {
		if again := dependents(uses, testsUse[dir], dir); !slices.Equal(again, compiledAgain[dir]) {
			t.Errorf("the tests of %s have %v compiled again, want %v. Make %v external tests (package x_test), "+
				"move what they test into an internal package, or move the tests that import those packages there",
				dir, again, compiledAgain[dir], inside[dir])
		}
	}
}

// dependents returns the packages that depend on target, among roots and all that those depend on. They are sorted.
func dependents(uses map[string][]string, roots []string, target string) (found []string) {
	reaches := map[string]bool{target: true}
	var visit func(dirs []string) bool
	visit = func(dirs []string) (some bool) {
		for _, dir := range dirs {
			if _, seen := reaches[dir]; !seen {
				reaches[dir] = false // files for different systems may form a cycle
				if visit(uses[dir]) {
					reaches[dir], found = true, append(found, dir)
				}
			}
			some = some || reaches[dir]
		}
		return some
	}
	visit(roots)
	slices.Sort(found)
	return found
}
