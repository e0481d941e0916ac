package service_test

import (
	"testing"

	"coop/crdt/reason"
	"coop/internal/lab/nodetest"
	"coop/node/service/computer"
	"coop/node/service/peers"
	"coop/node/view"
)

// TestBackupIsDueOnlyForRecordsAtRisk checks that a backup is advised only for records that could be lost and have had
// time to sync.
func TestBackupIsDueOnlyForRecordsAtRisk(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	due := func(h *nodetest.House, want string) {
		t.Helper()
		got := nodetest.Ask(h, func(v *view.View) *reason.Reason { return computer.BackupDue(v, peers.Unshared(v)) })
		if got == nil {
			got = &reason.Reason{}
		}
		if got.Code != want {
			t.Errorf("%s is told %q, want %q", h.Name, got.Code, want)
		}
	}
	bo.Sleep(2 * day)
	due(bo, "") // Ana has every record
	ana.Close()
	bo.Offers("Soup")
	due(bo, "")
	bo.Sleep(2 * day)
	due(bo, "backup/never")
	bo.Backup()
	due(bo, "")
	bo.Sleep(31 * day)
	due(bo, "") // the backup has every record
	bo.Offers("Bread")
	due(bo, "")
	bo.Sleep(day)
	due(bo, "backup/old")
	bo.Reopen()
	due(bo, "backup/old") // which was kept
	bo.Backup()
	bo.Offers("Salad")
	bo.Sleep(2 * day)
	due(bo, "") // the last backup is recent
	bo.Sleep(-99 * day)
	bo.Offers("Eggs")
	bo.Sleep(2 * day)
	due(bo, "backup/old") // the clock was ahead when it was made
}
