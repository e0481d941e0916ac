package service_test

import (
	"testing"
	"time"

	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/internal/input"
	"coop/node/service/decide"
)

func TestSlotReadsBackAsShown(t *testing.T) {
	local := func(day, hour int) int64 { return time.Date(2027, 1, day, hour, 0, 0, 0, time.Local).UnixMilli() }
	utc := time.Date(2027, 1, 14, 23, 0, 0, 0, time.UTC).UnixMilli()
	for typed, want := range map[string][2]int64{
		"2027-01-14": {local(14, 0)}, " 14.1.2027 18:00 ": {local(14, 18)}, "2027-01-14T18:00": {local(14, 18)},
		"2027-01-14 9:00 – 11:00":              {local(14, 9), local(14, 11)},
		"2027-01-14 22:00 .. 2027-01-15 02:00": {local(14, 22), local(15, 2)},
		"2027-01-14T18:00-05:00":               {utc}, "2027-01-14T23:00:00Z": {utc},
		"2027-01-14 22:00-02:00": {local(14, 22), local(15, 2)},
		"14 Jan 2027 9:00-11:00": {local(14, 9), local(14, 11)},
		"2027-01-14 -11:00":      {local(14, 0), local(14, 11)},
		// refused
		"": {}, "Monday": {}, "2027-02-30": {}, "1/2/2027": {}, "2027-01-14 25:00": {}, "2027-01-14 20:00-18:00": {},
		"2027-01-14 18:00-": {}, "1960-01-01": {},
	} {
		from, until, err := input.Slot(typed)
		if got := [2]int64{from, until}; got != want || (err != nil) != (want[0] == 0) {
			t.Errorf("%q: got %v, %v; want %v", typed, got, err, want)
		}
		if err != nil {
			continue
		}
		if f, u, _ := input.Slot(decide.FormatSlot(from, until)); f != from || u != until {
			t.Errorf("%q is shown as %q, which is another time", typed, decide.FormatSlot(from, until))
		}
	}
}

// FuzzChoices checks that whatever a voter types gives an error or a mark for options that exist.
func FuzzChoices(f *testing.F) {
	f.Add("#1=2", "2027-01-14 18:00-20:00")
	f.Add("B", "=")
	f.Fuzz(func(t *testing.T, first, second string) {
		if from, until, err := input.Slot(first); err == nil && (from < 1 || until != 0 && until <= from) {
			t.Errorf("%q: %d to %d", first, from, until)
		}
		for _, kind := range []tally.Type{tally.TypeApprove, tally.TypeScore, tally.TypeElect, tally.TypeTime} {
			poll := proposal.Poll{Type: kind, Top: 5, Choices: []proposal.Choice{{Text: "A"}, {Text: "B"}}}
			marks, err := input.BallotReader{Poll: poll, Names: []string{"A", "B"}}.Marks([]string{first, second})
			if err == nil && poll.CheckBallot(marks, "") != nil {
				t.Errorf("%s %q %q: invalid marks %v", kind, first, second, marks)
			}
		}
	})
}
