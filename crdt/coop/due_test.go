package coop_test

import (
	"bytes"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
)

// TestTellerOwesOneCloseForEndedProposals checks that a teller owes one close for all proposals that have ended,
// from their deadline until it has written that close.
func TestTellerOwesOneCloseForEndedProposals(t *testing.T) {
	w, ds := found(t, "Ana", "Ben", "Cleo")
	ana, ben := ds[0], ds[1]
	first, second := ana.open(), ana.open()
	guest := ana.join("Dora")
	end := func(id record.ID) time.Time { return time.UnixMilli(ana.proposal(id).ClosesAt) }
	check := func(d *testDevice, now, wantNext time.Time, ids ...record.ID) {
		t.Helper()
		due, next := d.c.Due(d.device(), now)
		if !next.Equal(wantNext) || len(due) != min(len(ids), 1) {
			t.Fatalf("%s: %d records are due and the next at %v, want %v", d.name, len(due), next, wantNext)
		}
		want := record.Marshal(proposal.CloseBody{Proposals: record.SortIDs(ids)})
		if len(due) == 1 && (due[0].Kind != proposal.KindClose || !bytes.Equal(due[0].Body, want)) {
			t.Errorf("%s: got %+v", d.name, due[0])
		}
	}
	var never time.Time
	check(ana, end(first).Add(-time.Millisecond), end(first))
	check(ana, end(first), end(second), first)
	check(ana, end(second), never, first, second)
	check(guest, end(second), never)
	check(ben.pull(ana), end(second), never) // he has not acknowledged the proposals
	ben.ack()
	check(ben, end(second), never, first, second)

	due, _ := ana.c.Due(ana.device(), end(second))
	ana.act(due[0].Kind, due[0].Body)
	equal(t, "status after one close of three", ana.proposal(first).Status, proposal.StatusOpen)
	check(ana, end(second), never)

	if due, next := coop.New(nil).Due(ana.device(), time.UnixMilli(w.clock)); due != nil || !next.IsZero() {
		t.Error("something is due in an empty co-op")
	}
}
