package service_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestSubjectsDeclareKinds checks that each subject has a row for exactly the kinds that it identifies. It reads
// them from the source, because a test co-op would lack the things of a new subject.
func TestSubjectsDeclareKinds(t *testing.T) {
	var source string
	files, _ := filepath.Glob("*.go")
	for _, file := range append(files, "../reminder/choices.go") {
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.HasSuffix(file, "_test.go") {
			source += string(b)
		}
	}
	find := func(pattern, in string) [][]string { return regexp.MustCompile(pattern).FindAllStringSubmatch(in, -1) }

	identified := map[string][]string{}
	for _, m := range find(`(?ms)^func \((?:\w+ )?(\w+)\) identify\([^\n]*\{$(.*?)^\}`, source) {
		for _, kind := range find(`Kind: +"([^"]+)"`, m[2]) {
			identified[m[1]] = append(identified[m[1]], kind[1])
		}
		if identified[m[1]] == nil {
			t.Errorf("%s.identify names no kind", m[1])
		}
	}
	topics := strings.Split(find(`(?m)^var Topics = \[\]string\{(.*)\}`, source)[0][1], ", ")
	declared := map[string][]string{}
	for _, m := range find(`(?m)^func \((?:\w+ )?(\w+)\) kinds\(\) \[\]thingKind +\{((?:.*\n\t)*.*)`, source) {
		for _, row := range find(`\{(?:name: )?"([^"]+)"[^}]*?(?:reminder\.(\w+))?\}`, m[2]) {
			declared[m[1]] = append(declared[m[1]], row[1])
			if !slices.Contains(topics, row[2]) {
				t.Errorf("%s: the reminders of %q have no topic", m[1], row[1])
			}
		}
	}
	for _, m := range find(`(\w+)\{\}`, find(`(?ms)^var subjects = \[\]subject\{(.*?)^\}`, source)[0][1]) {
		name := m[1]
		got := slices.Sorted(slices.Values(declared[name]))
		if want := slices.Compact(slices.Sorted(slices.Values(identified[name]))); !slices.Equal(got, want) {
			t.Errorf("%s identifies %q, but declares %q", name, want, got)
		}
		delete(identified, name)
	}
	for name := range identified {
		t.Errorf("%s is missing from subjects", name)
	}
}
