package service_test

import (
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/node/reminder"
	"coop/node/service"
	"coop/node/view"
)

// TestSubjectsDeclareKinds checks that each subject is listed, and has a row for exactly the kinds that it identifies.
// It reads those from the source, because a test co-op would lack the items of a new subject.
func TestSubjectsDeclareKinds(t *testing.T) {
	var source string
	files, _ := filepath.Glob("*/*.go")
	for _, file := range append(files, "menu.go", "edits.go") {
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		source += string(b)
	}
	find := func(pattern, in string) [][]string { return regexp.MustCompile(pattern).FindAllStringSubmatch(in, -1) }
	declared := find(`(?m)^(var \w+ =|\treturn) view\.Subject\{`, source)
	if len(declared) != len(service.Subjects) {
		t.Errorf("the source has %d subjects, and the list %d", len(declared), len(service.Subjects))
	}
	for _, s := range service.Subjects {
		var declared []string
		for _, kind := range s.Kinds {
			declared = append(declared, kind.Name)
			if !slices.Contains(reminder.Topics, kind.Reminders) {
				t.Errorf("the reminders of %q have no topic", kind.Name)
			}
		}
		if s.Identify == nil {
			if s.Searchable != nil {
				t.Errorf("%s lists items that its subject does not identify", nameOfFunc(s.Searchable))
			}
			if s.Search != nil {
				t.Errorf("%s finds items that its subject does not identify", nameOfFunc(s.Search))
			}
			continue
		}
		name := nameOfFunc(s.Identify)
		var identified []string
		for _, body := range find(`(?ms)^func `+name+`\([^\n]*\{$(.*?)^\}`, source) {
			for _, kind := range find(`Kind: +"([^"]+)"`, body[1]) {
				identified = append(identified, kind[1])
			}
		}
		slices.Sort(declared)
		slices.Sort(identified)
		if identified == nil || !slices.Equal(slices.Compact(identified), declared) {
			t.Errorf("%s identifies %q, but its subject declares %q", name, identified, declared)
		}
	}
}

func nameOfFunc(f any) string {
	return strings.TrimPrefix(filepath.Ext(runtime.FuncForPC(reflect.ValueOf(f).Pointer()).Name()), ".")
}

// TestAcknowledgementIsDescribed covers the one kind of record whose name has no prefix.
func TestAcknowledgementIsDescribed(t *testing.T) {
	v := &view.View{Subjects: service.Subjects}
	if got := v.Says(&record.Record{Header: record.Header{Kind: coop.KindAck}}); got.Code != "record/ack" {
		t.Errorf("got %s, want record/ack", got.Code)
	}
}
