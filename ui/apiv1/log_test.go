package apiv1

import (
	"slices"
	"testing"

	"coop/ui/api"
)

// TestFollowerGetsEachRecordOnce checks that a follower gets each record once, although the
// current stream repeats records when they are confirmed.
func TestFollowerGetsEachRecordOnce(t *testing.T) {
	cursor, got := LogCursor(2), []int{}
	for _, place := range []int{1, 3, 4, 3, 4, 5} {
		if cursor.Advance(api.LogEntry{Place: place}) {
			got = append(got, place)
		}
	}
	if want := []int{3, 4, 5}; !slices.Equal(got, want) {
		t.Errorf("got places %v, want %v", got, want)
	}
}
