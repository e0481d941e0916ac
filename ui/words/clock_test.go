package words_test

import (
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/ui/words"
)

func TestClockWarningGivesTodaysDate(t *testing.T) {
	now := time.Date(1970, 1, 2, 10, 24, 0, 0, time.Local)
	got := words.Speaker{Language: words.English, Now: now}.Text(*reason.New("clock/before-coops", now))
	if !strings.Contains(got, "2 January 1970 at 10:24") {
		t.Errorf("the warning hides the date: %s", got)
	}
}
