package decide

import (
	"bytes"
	"testing"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api/decideapi"
)

// TestWaitingCountsWarnOnStandardError also checks that standard output stays free for the ID that "meeting sign"
// prints.
func TestWaitingCountsWarnOnStandardError(t *testing.T) {
	var out, errs bytes.Buffer
	warnOfWaitingCounts(&cli.Terminal{Out: &out, Err: &errs}, decideapi.Meeting{Polls: []decideapi.Proposal{
		{Title: "Roof"},
		{Title: "Hours", Item: &decideapi.AgendaItem{Count: &decideapi.RoomCount{}}},
		{Title: "Freezer", Item: &decideapi.AgendaItem{Count: &decideapi.RoomCount{}, CountsWaiting: []decideapi.RoomCount{{}}}},
	}})
	want := "! a count of \"Freezer\" needs a second signature before the minutes are final\n"
	if errs.String() != want || out.Len() > 0 {
		t.Errorf("got the warning %q and the output %q, want only the warning %q", &errs, &out, want)
	}
}
