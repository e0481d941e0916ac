package main

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestRulesMatchSource checks that every row still applies, and that each test and script it names exists.
func TestRulesMatchSource(t *testing.T) {
	t.Chdir("../../..")
	all, err := readRules()
	if err != nil {
		t.Fatal(err)
	}
	seen, tests := map[string]bool{}, map[string][]string{}
	for _, m := range all {
		if seen[m.rule] {
			t.Errorf("duplicate rule %q", m.rule)
		}
		seen[m.rule] = true
		if _, _, err := m.apply(); err != nil {
			t.Error(err)
		}
		if tests[m.pkg] == nil {
			tests[m.pkg] = testNames(t, m.pkg)
		}
		for pattern := range strings.SplitSeq(m.tests, "|") {
			test, subtest, _ := strings.Cut(pattern, "/")
			if test == "" || !slices.ContainsFunc(tests[m.pkg], regexp.MustCompile(test).MatchString) {
				t.Errorf("%s: %s has no test %s", m.rule, m.pkg, test)
			}
			if folder, ok := scriptFolders[test]; ok && subtest != "" {
				area, script, _ := strings.Cut(subtest, "/")
				if _, err := os.Stat(filepath.Join(m.pkg, "internal", area, folder, strings.Trim(script, "^$")+".txtar")); err != nil {
					t.Errorf("%s: %v", m.rule, err)
				}
			}
		}
	}
}

// TestRulesAreGroupedByArea also finds a table outside the folders, which would never be read.
func TestRulesAreGroupedByArea(t *testing.T) {
	t.Chdir("rules")
	got, _ := filepath.Glob("[^.]*")
	if want := []string{"books", "computer", "core", "decide", "market", "orders", "people"}; !slices.Equal(got, want) {
		t.Errorf("rules holds %v, want %v", got, want)
	}
}

// scriptFolders maps each test whose subtests are scripts to their folder.
var scriptFolders = map[string]string{"TestScripts": "testdata/script", "TestScriptsLong": "testdata/script/long"}

func testNames(t *testing.T, pkg string) (names []string) {
	files, _ := filepath.Glob(filepath.Join(pkg, "*_test.go"))
	for _, file := range files {
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile(`(?m)^func ((?:Test|Fuzz)\w+)\(`).FindAllSubmatch(b, -1) {
			names = append(names, string(m[1]))
		}
	}
	return names
}
