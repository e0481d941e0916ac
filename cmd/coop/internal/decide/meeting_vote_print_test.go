package decide

import (
	"bytes"
	"testing"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
)

// TestWaitingCountsWarnOnStandardError also checks that standard output stays free for the ID that "meeting sign"
// prints.
func TestWaitingCountsWarnOnStandardError(t *testing.T) {
	var out, errs bytes.Buffer
	warnOfWaitingCounts(&cli.Terminal{Out: &out, Err: &errs}, api.Meeting{Polls: []api.Proposal{
		{Title: "Roof"},
		{Title: "Hours", Item: &api.AgendaItem{Count: &api.RoomCount{}}},
		{Title: "Freezer", Item: &api.AgendaItem{Count: &api.RoomCount{}, CountsWaiting: []api.RoomCount{{}}}},
	}})
	want := "! a count of \"Freezer\" needs a second signature before the minutes are final\n"
	if errs.String() != want || out.Len() > 0 {
		t.Errorf("got the warning %q and the output %q, want only the warning %q", &errs, &out, want)
	}
}
