package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestRulesMatchSource checks that every row still applies and names a test that exists.
func TestRulesMatchSource(t *testing.T) {
	t.Chdir("../..")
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
		top, _, _ := strings.Cut(m.tests, "/")
		if !regexp.MustCompile("(?m)" + top).MatchString(strings.Join(tests[m.pkg], "\n")) {
			t.Errorf("%s: %s has no test %s", m.rule, m.pkg, m.tests)
		}
	}
}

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
