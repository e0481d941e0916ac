package coop_test

import (
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/shelf"
)

// TestOverspendingAfterADerivedPaymentIsReported checks the report on a rejected payment from an account that was last
// debited by a payment without a record of its own.
func TestOverspendingAfterADerivedPaymentIsReported(t *testing.T) {
	_, all := foundUpgraded(t, "Ana", "Ben")
	ana, ben := all[0], all[1]
	ana.act(shelf.KindStock, riceAt(250, 1000, false))
	ben.pull(ana).act(shelf.KindTake, takeRice(1000, 250))
	much := ben.write("ledger/transfer", transfer(ana.id(), 100_000))
	want := []trouble{{kind: coop.TroubleVoid, device: ben.device(), id: much, evidence: []record.ID{much}}}
	wantTrouble(t, want, ben, ana.pull(ben))
}
