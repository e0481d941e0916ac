package replica_test

import (
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/sync/replica"
)

// TestRecordFromCopiedKeyStopsSigning has a peer deliver a record that a copy of this device's key signed. The node
// then signs nothing, not even acks, reports that once, and still accepts others' records.
func TestRecordFromCopiedKeyStopsSigning(t *testing.T) {
	w := newWorld(t, "Ana", "Bo")
	ana, bo := w.nodes[0], w.nodes[1]
	copied := ana.chain().next(document.KindCreate, offer())
	if len(ana.eventReasons(replica.EventCopied)) > 0 {
		t.Fatal("before anything came")
	}
	bo.receiveRecords(copied)
	note := bo.writeAny("note", nil)
	ana.receiveRecords(copied, note)
	if got := ana.eventReasons(replica.EventCopied); len(got) != 1 {
		t.Errorf("said %d times, want once", len(got))
	}
	if _, err := ana.r.Write(ana.now(), "note", nil); !reason.Is(err, replica.Locked) {
		t.Errorf("Ana signs, or says %v", err)
	}
	own := ana.count(coop.KindAck)
	w.dial(ana, bo)
	w.pass(5 * time.Minute)
	if !ana.holds(copied) || !ana.holds(note) || ana.count(coop.KindAck) != own {
		t.Errorf("Ana holds both: %t, %t; she wrote %d acks after", ana.holds(copied), ana.holds(note), ana.count(coop.KindAck)-own)
	}
}
