package checks

import (
	"go/ast"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// readMakefile returns the Makefile with the files that it includes, and without continuation lines.
func readMakefile(t *testing.T) string {
	t.Helper()
	var b []byte
	for _, file := range []string{"Makefile", "tools/check.mk", "tools/bench.mk"} {
		part, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		b = append(b, part...)
	}
	return strings.ReplaceAll(string(b), "\\\n", "")
}

// makefile returns the prerequisites and the recipe of each target.
func makefile(t *testing.T) (needs, runs map[string][]string) {
	t.Helper()
	needs, runs = map[string][]string{}, map[string][]string{}
	target := ""
	for line := range strings.Lines(readMakefile(t)) {
		if m := regexp.MustCompile(`^([a-z-]+):([^=#]*)`).FindStringSubmatch(line); m != nil {
			target = m[1]
			needs[target] = strings.Fields(m[2])
		} else if strings.HasPrefix(line, "\t") && target != "" {
			runs[target] = append(runs[target], strings.TrimSpace(line))
		}
	}
	return needs, runs
}

// makeVariable returns the words of a variable of the Makefile.
func makeVariable(t *testing.T, name string) []string {
	t.Helper()
	m := regexp.MustCompile(`(?m)^` + name + ` *= (.*)`).FindStringSubmatch(readMakefile(t))
	if m == nil {
		t.Fatalf("the Makefile has no variable %s", name)
	}
	return strings.Fields(m[1])
}

// TestFullRunsEveryTarget checks that "make full" runs every target, at least on a small
// workload, and that every target that the docs name exists.
func TestFullRunsEveryTarget(t *testing.T) {
	needs, runs := makefile(t)
	todo := []string{"full"}
	for _, part := range makeVariable(t, "PARTS") {
		todo = append(todo, "check-"+part)
	}
	// The target clean would delete the build, and check has the steps of full.
	ran := append([]string{"clean", "check"}, todo...)
	for ; len(todo) > 0; todo = todo[1:] {
		next := slices.Clone(needs[todo[0]])
		for _, line := range runs[todo[0]] {
			for _, m := range regexp.MustCompile(`\$\(MAKE\)((?: [a-z][a-z-]*)+)`).FindAllStringSubmatch(line, -1) {
				next = append(next, strings.Fields(m[1])...)
			}
		}
		ran, todo = append(ran, next...), append(todo, next...)
	}
	for target := range needs {
		if !slices.Contains(ran, target) {
			t.Errorf("`make full` does not run `make %s`", target)
		}
	}
	for _, line := range runs["check-small"] {
		if !strings.HasPrefix(line, "$(STEP) timeout ") {
			t.Errorf("%q has no timeout", line)
		}
	}
	for _, doc := range documents(t) {
		b, err := os.ReadFile(doc)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile("(?:`|\n    |\n)make ([a-z][a-z-]*)").FindAllStringSubmatch(string(b), -1) {
			if _, there := needs[m[1]]; !there {
				t.Errorf("%s names `make %s`, which does not exist", doc, m[1])
			}
		}
	}
}

// TestEveryPartHasItsTestsAndFiles fails for a mark that the check skips and that no part runs, and for a part that
// can no longer be chosen because its files have moved.
func TestEveryPartHasItsTestsAndFiles(t *testing.T) {
	_, runs := makefile(t)
	parts := makeVariable(t, "PARTS")
	skipped, _, _ := strings.Cut(strings.TrimPrefix(runs["check-tests"][0], "COOP_TEST_SKIP=Repetition,"), " ")
	for mark := range strings.SplitSeq(skipped, ",") {
		part := strings.ToLower(mark)
		recipe := strings.Join(runs["check-"+part], "\n")
		if !slices.Contains(parts, part) || !strings.Contains(recipe, "$(MARKED) "+mark+" ") {
			t.Errorf("no part runs the tests that are marked %s", mark)
		}
	}
	for _, part := range parts {
		for _, pattern := range makeVariable(t, part+"_FILES") {
			if strings.ContainsAny(pattern, "$*") {
				continue
			}
			if _, err := os.Stat(pattern); err != nil {
				t.Errorf("the part %s: %v", part, err)
			}
		}
	}
}

// TestFeltBenchmarksExist finds a renamed benchmark sooner than "make bench" does.
func TestFeltBenchmarksExist(t *testing.T) {
	exists := map[string]bool{}
	for _, f := range parseAll(t) {
		for _, decl := range f.ast.Decls {
			if fn, ok := decl.(*ast.FuncDecl); ok {
				exists["./"+f.dir+":"+strings.TrimPrefix(fn.Name.Name, "BenchmarkTarget")] = true
			}
		}
	}
	for _, felt := range makeVariable(t, "FELT") {
		folder, name, _ := strings.Cut(felt, ":")
		name, _, _ = strings.Cut(name, "/")
		if !exists[folder+":"+name] {
			t.Errorf("%s has no BenchmarkTarget%s", folder, name)
		}
	}
}

func documents(t *testing.T) []string {
	t.Helper()
	top, err := filepath.Glob("*.md")
	if err != nil {
		t.Fatal(err)
	}
	below, err := filepath.Glob("docs/*.md")
	if err != nil {
		t.Fatal(err)
	}
	inFolders, err := filepath.Glob("docs/*/*.md")
	if err != nil {
		t.Fatal(err)
	}
	return slices.Concat(top, below, inFolders)
}

var (
	link    = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	heading = regexp.MustCompile(`(?m)^#+ (.*)$`)
	code    = regexp.MustCompile("(?s)```.*?```|`[^`\n]*`")
)

// TestLinksResolve checks the relative links in the docs, including their anchors.
func TestLinksResolve(t *testing.T) {
	for _, doc := range documents(t) {
		b, err := os.ReadFile(doc)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range link.FindAllStringSubmatch(code.ReplaceAllString(string(b), ""), -1) {
			if strings.Contains(m[1], "://") {
				continue
			}
			file, anchor, _ := strings.Cut(m[1], "#")
			target := doc
			if file != "" {
				target = filepath.Join(filepath.Dir(doc), file)
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s links to %s, which does not exist", doc, m[1])
			} else if anchor != "" && !slices.Contains(anchors(target), anchor) {
				t.Errorf("%s links to %s, which has no such heading", doc, m[1])
			}
		}
	}
}

// anchors returns the anchors that GitHub gives to the headings of a Markdown file.
func anchors(file string) (all []string) {
	b, _ := os.ReadFile(file) // a folder has no headings
	punctuation := regexp.MustCompile(`[^\pL\pN _-]`)
	for _, m := range heading.FindAllStringSubmatch(string(b), -1) {
		all = append(all, strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-"))
	}
	return all
}
