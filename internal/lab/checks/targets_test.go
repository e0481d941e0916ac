package checks

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// makefile returns the prerequisites and the recipe of each target.
func makefile(t *testing.T) (needs, runs map[string][]string) {
	t.Helper()
	var b []byte
	for _, file := range []string{"Makefile", "tools/check.mk"} {
		part, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		b = append(b, part...)
	}
	needs, runs = map[string][]string{}, map[string][]string{}
	target := ""
	for line := range strings.Lines(strings.ReplaceAll(string(b), "\\\n", "")) {
		if m := regexp.MustCompile(`^([a-z]+):([^=#]*)`).FindStringSubmatch(line); m != nil {
			target = m[1]
			needs[target] = strings.Fields(m[2])
		} else if strings.HasPrefix(line, "\t") && target != "" {
			runs[target] = append(runs[target], strings.TrimSpace(line))
		}
	}
	return needs, runs
}

// TestCheckRunsEveryTarget checks that "make check" runs every target, at least on a small
// workload, and that every target that the docs name exists.
func TestCheckRunsEveryTarget(t *testing.T) {
	needs, runs := makefile(t)
	ran := []string{"clean", "check"} // clean would delete the build
	for todo := []string{"check"}; len(todo) > 0; todo = todo[1:] {
		next := slices.Clone(needs[todo[0]])
		for _, line := range runs[todo[0]] {
			for _, m := range regexp.MustCompile(`\$\(MAKE\)((?: [a-z]+)+)`).FindAllStringSubmatch(line, -1) {
				next = append(next, strings.Fields(m[1])...)
			}
		}
		ran, todo = append(ran, next...), append(todo, next...)
	}
	for target := range needs {
		if !slices.Contains(ran, target) {
			t.Errorf("`make check` does not run `make %s`", target)
		}
	}
	for _, line := range runs["small"] {
		if !strings.HasPrefix(line, "$(STEP) timeout ") {
			t.Errorf("%q has no timeout", line)
		}
	}
	for _, doc := range documents(t) {
		b, err := os.ReadFile(doc)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile("(?:`|\n    |\n)make ([a-z]+)").FindAllStringSubmatch(string(b), -1) {
			if _, there := needs[m[1]]; !there {
				t.Errorf("%s names `make %s`, which does not exist", doc, m[1])
			}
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
