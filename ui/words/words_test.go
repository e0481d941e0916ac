package words_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/ui/words"
)

// TestPlaceholdersTakeEveryKindOfArgument fills sentences with every kind of argument, in every way.
func TestPlaceholdersTakeEveryKindOfArgument(t *testing.T) {
	id, key := record.ID{1}, record.Key{2}
	now := time.Date(2026, 3, 4, 15, 0, 0, 0, time.Local)
	s := words.Speaker{
		Name: func(record.ID) string { return "Ana" }, Device: func(record.Key) string { return "Bo's desk" },
		Typed:  func(a reason.Arg) string { return "typed-" + a.String() },
		Own:    func(record.Key) string { return "desk" },
		Amount: func(a reason.Amount) string { return "12.50 " + a.Unit }, Now: now,
	}
	for text, want := range map[string]struct {
		says string
		args []any
	}{
		"{0} and {1}":         {"x and 7", []any{"x", 7}},
		"until {0d}":          {"until 5 March 2031", []any{time.Date(2031, 3, 5, 12, 0, 0, 0, time.Local)}},
		"until {0m}":          {"until 5 March 2031, 12:00", []any{time.Date(2031, 3, 5, 12, 0, 0, 0, time.Local)}},
		"{0q}":                {`"a b"`, []any{"a b"}},
		"{0 day days}":        {"1 day", []any{1}},
		"{0 day days} ":       {"3 days ", []any{3}},
		"{0} {0#}":            {"Ana " + id.Short(), []any{id}},
		"{0} {0#} {0!} {0.}":  {"Bo's desk " + key.Short() + " typed-" + key.Short() + " desk", []any{key}},
		"{0}: {1}":            {"12.50 euro: today at 14:00", []any{reason.Amount{N: 1, Unit: "euro"}, now.Add(-time.Hour)}},
		"{0}|{0,}|{0_}":       {"a, b and c|a,b,c|a b c", []any{[]string{"a", "b", "c"}}},
		"why: {0}":            {"why: other(x)", []any{reason.New("other", "x")}},
		"{3} is not there":    {"{3} is not there", []any{1}},
		"a brace { stays {0}": {"a brace { stays {0}", []any{1}},
	} {
		s.Language = &words.Language{Says: words.Table{"a/b": {Text: text}}}
		if got := s.Text(*reason.New("a/b", want.args...)); got != want.says {
			t.Errorf("%q says %q, want %q", text, got, want.says)
		}
	}
}

// TestHintFallsBackToInnerReason: what to do is what the reason says, or else the one in it.
func TestHintFallsBackToInnerReason(t *testing.T) {
	s := words.Speaker{Language: &words.Language{Says: words.Table{
		"a/in": {Text: "{0} is empty", Hint: "write {0}"}, "a/open": {Text: "row 1: {0}"}, "a/own": {Text: "{0}", Hint: "mend it"},
	}}}
	in := reason.New("a/in", "x")
	for _, c := range []struct {
		why        *reason.Reason
		text, hint string
	}{
		{in, "x is empty", "write x"},
		{reason.New("a/open", in), "row 1: x is empty", "write x"},
		{reason.New("a/open", reason.New("a/open", in)), "row 1: row 1: x is empty", "write x"},
		{reason.New("a/own", in), "x is empty", "mend it"},
	} {
		if got := s.Say(*c.why); got.Text != c.text || got.Hint != c.hint || got.Status != words.Refused {
			t.Errorf("%v says %+v, want %q, %q", c.why, got, c.text, c.hint)
		}
	}
}

// TestTechnicalTextIsSetApart: what has no code is a system's or a library's text. Whoever reads it in a sentence of
// their own language sees that it is none of its words.
func TestTechnicalTextIsSetApart(t *testing.T) {
	why := reason.New("store/failed", "/home/ana", errors.New("input/output error"))
	for _, l := range append(words.Languages(), words.English) {
		said := words.Speaker{Language: l}.Text(*why)
		before, _, found := strings.Cut(said, l.Quote("input/output error"))
		if !found || strings.HasSuffix(before, ": ") {
			t.Errorf("%s says %s", l.Name, said)
		}
	}
}

// TestUnknownCodeIsShownAsItIs: what a peer of another version says is shown as it is.
func TestUnknownCodeIsShownAsItIs(t *testing.T) {
	s := words.Speaker{Language: words.English}
	if got := s.Text(*reason.New("future/thing", "{0}", 5)); got != "future/thing((0}, 5)" {
		t.Errorf("got %q", got)
	}
	if got := s.Text(reason.Reason{}); got != "" {
		t.Errorf("nothing says %q", got)
	}
}

// TestWeekdayIsNamedOnlyWithinAWeek: a time is said as people say it, with the day of the week for a week and no
// longer.
func TestWeekdayIsNamedOnlyWithinAWeek(t *testing.T) {
	at := time.Date(2026, 3, 4, 15, 7, 0, 0, time.Local) // a Wednesday
	for later, want := range map[time.Duration]string{
		0: "today at 15:07", 8 * time.Hour: "today at 15:07", 9 * time.Hour: "on Wednesday 15:07",
		6 * 24 * time.Hour: "on Wednesday 15:07", 7 * 24 * time.Hour: "on 4 March 2026",
		-24 * time.Hour: "on 4 March 2026 at 15:07",
	} {
		if got := words.English.Day(at, at.Add(later)); got != want {
			t.Errorf("%s later: got %q, want %q", later, got, want)
		}
	}
	if got := words.English.Day(at, time.Time{}); got != "on 4 March 2026" {
		t.Errorf("without a now: got %q", got)
	}
}

// TestProgramsKeepReleasedTerms checks that a terminal gets the on-screen words, and programs the released ones.
func TestProgramsKeepReleasedTerms(t *testing.T) {
	if got := words.English.ForPeople().Sentence("associate"); got != "guest" {
		t.Errorf("people see %q", got)
	}
	if got := words.English.Sentence("associate"); got != "associate" {
		t.Errorf("programs see %q", got)
	}
}
