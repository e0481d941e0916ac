package webtest

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/parsetest"
	"coop/ui/api"
)

const fieldsFile = "internal/webtest/testdata/fields.txt"

// FieldKind returns the kind of value that an input takes, as fieldsFile has it. The test fails for an input that
// is missing there. route may be empty.
func FieldKind(t testing.TB, route, inputType, inputMode, name string) string {
	t.Helper()
	text, err := os.ReadFile(Sources(t, fieldsFile)[0])
	if err != nil {
		t.Fatal(err)
	}
	for _, key := range []string{route + "#" + name, "type=" + inputType, "inputmode=" + inputMode, name} {
		for line := range strings.Lines(string(text)) {
			kind, patterns, _ := strings.Cut(line, " ")
			for pattern := range strings.FieldsSeq(patterns) {
				if matches, _ := path.Match(pattern, key); matches && kind != "#" {
					return kind
				}
			}
		}
	}
	t.Errorf("the field %q is missing from %s", name, fieldsFile)
	return "plain"
}

// sampleValues returns values of a kind, of which each field should accept one. They differ from what forms start with,
// because some forms ignore a field that was not edited.
func sampleValues(kind string, now time.Time) []string {
	day := func(n int) string { return now.Local().AddDate(0, 0, n).Format(time.DateOnly) }
	return map[string][]string{
		"day": {day(23), day(-4)}, "time": {day(23) + "T09:40", day(1) + "T09:40"}, "clock": {"09:40", "23:40"},
		"count": {"9", "2", "1"}, "decimal": {"1.75", "1.5", "9", "1"}, "person": {"Ana", "treasury"},
		"price": {"1.75 euro"},
	}[kind]
}

var errorCode = regexp.MustCompile(`data-code="[^"]*"`)

// checkSpellings checks that each field of a form means the same in all spellings of a value. It signs nothing.
func (f FormTrial) checkSpellings(at, do string, fields []string) {
	f.T.Helper()
	page := f.Get(at)
	form, reviewed := f.fillReview(at, page, fields)
	if !reviewed {
		form, _ = FillForm(f.T, at, page, do, fields...)
	}
	dry := parsetest.NewDryRun(f.House)
	backend := Kit(f.Server).NewRequest(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/", nil)).Backend
	defer func(real *api.Client) { backend.Client = real }(backend.Client)
	backend.Client = api.Direct(dry)
	read := func(name, value, companion string) parsetest.Reading {
		changed := FilledForm{Action: form.Action, Values: maps.Clone(form.Values)}
		changed.Values.Set(name, value)
		if other, value, ok := strings.Cut(companion, "="); ok {
			changed.Values.Set(other, value)
		}
		changed.Values.Del("once")
		var answer string
		reading := dry.Record(func() {
			if answer = f.Submit(changed); reviewed && !errorCode.MatchString(answer) {
				if last, ok := FillForm(f.T, form.Action, answer, do); ok {
					answer = f.Submit(last)
				}
			}
		})
		if reading == (parsetest.Reading{}) {
			reading.Refusal = errorCode.FindString(answer)
		}
		return reading
	}
	route, _, _ := strings.Cut(at, "?")
	for _, field := range form.typed {
		name := Attribute(field, "name")
		key := PatternOf(route) + " " + do + " " + name
		if field.Data != "input" || form.ignores(key, name) {
			continue
		}
		kind := FieldKind(f.T, PatternOf(route), Attribute(field, "type"), Attribute(field, "inputmode"), name)
		if kind, companion, _ := strings.Cut(kind, "?"); kind != "plain" && kind != "dependent" {
			f.compareSpellings(key, kind, func(value string) parsetest.Reading { return read(name, value, companion) })
		}
	}
}

// compareSpellings uses the first sample that the form would sign, or else the first that gets past the field's reader.
func (f FormTrial) compareSpellings(field, kind string, read func(string) parsetest.Reading) {
	f.T.Helper()
	samples, unreadable := sampleValues(kind, f.Now()), read(parsetest.Unreadable)
	i := slices.IndexFunc(samples, func(value string) bool { return read(value).Records != "" })
	if i < 0 {
		i = slices.IndexFunc(samples, func(value string) bool { return read(value) != unreadable })
	}
	if i < 0 || (unreadable.Refusal == "" && kind != "price") {
		f.T.Errorf("%s does not tell %q from an unreadable %s: %v", field, samples, kind, unreadable)
		return
	}
	want := read(samples[i])
	for _, typed := range parsetest.Spellings(f.T, f.See().State, kind, samples[i]) {
		if got := read(typed); got != want {
			f.T.Errorf("%s reads %q as %v, but %q as %v", field, typed, got, samples[i], want)
		}
	}
}
