package desk

import (
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"testing"

	"coop/node/reminder"
)

// TestSubjectsDeclareKinds checks that each subject has a row for exactly the kinds that it identifies. It reads
// them from the source, because a test co-op would lack the things of a new subject.
func TestSubjectsDeclareKinds(t *testing.T) {
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	method := regexp.MustCompile(`(?ms)^func \((?:\w+ )?(\w+)\) identify\([^\n]*\{$(.*?)^\}`)
	literal := regexp.MustCompile(`Kind: +"([^"]+)"`)
	identified := map[string][]string{}
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range method.FindAllStringSubmatch(string(source), -1) {
			for _, kind := range literal.FindAllStringSubmatch(m[2], -1) {
				identified[m[1]] = append(identified[m[1]], kind[1])
			}
			if identified[m[1]] == nil {
				t.Errorf("%s.identify names no kind", m[1])
			}
		}
	}
	for _, x := range subjects {
		name := reflect.TypeOf(x).Name()
		var declared []string
		for _, kind := range x.kinds() {
			declared = append(declared, kind.name)
			if !slices.Contains(reminder.Topics, kind.reminders) {
				t.Errorf("%s: the reminders of %q have no topic", name, kind.name)
			}
		}
		slices.Sort(declared)
		if want := slices.Compact(slices.Sorted(slices.Values(identified[name]))); !slices.Equal(declared, want) {
			t.Errorf("%s identifies %q, but declares %q", name, want, declared)
		}
		delete(identified, name)
	}
	for name := range identified {
		t.Errorf("%s is missing from subjects", name)
	}
}
