package clock_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/clock"
	"coop/sync/replica"
)

// TestStrangersClockIsIgnored checks that a joining node considers the clocks of peers
// that have identified their device, and not of those that only sent a hello.
func TestStrangersClockIsIgnored(t *testing.T) {
	newcomer := coop.New(func(history.Ref) *record.Record { return nil })
	stranger := replica.Peer{Timed: true, Ahead: 3 * 3_600_000}
	if got := clock.Others([]replica.Peer{stranger}, newcomer); len(got) > 0 {
		t.Errorf("the clock of a stranger counts: %+v", got)
	}
	shown := stranger
	shown.Device = record.Key{1}
	if got := clock.Others([]replica.Peer{stranger, shown}, newcomer); len(got) != 1 {
		t.Errorf("%d clocks count, want that of who showed a device", len(got))
	}
}
