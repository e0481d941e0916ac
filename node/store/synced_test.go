package store

import (
	"testing"

	"github.com/dgraph-io/badger/v4"
)

// TestSynced checks that Badger is told to sync. TestKill cannot notice a
// missing sync, because the page cache outlives a killed process.
func TestSynced(t *testing.T) {
	if !desktopOptions(badger.DefaultOptions("")).SyncWrites {
		t.Error("Append returns before records are on the disk")
	}
}
