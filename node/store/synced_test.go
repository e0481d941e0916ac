package store

import (
	"testing"

	"github.com/dgraph-io/badger/v4"
)

// TestBadgerIsToldToSync checks that Badger is told to sync. TestKillLosesNoAcknowledgedRecord cannot notice a
// missing sync, because the page cache outlives a killed process.
func TestBadgerIsToldToSync(t *testing.T) {
	if !desktopOptions(badger.DefaultOptions("")).SyncWrites {
		t.Error("Append returns before records are on the disk")
	}
}
