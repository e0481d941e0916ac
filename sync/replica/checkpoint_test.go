package replica_test

import (
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/sync/wire"
)

// afterAdmission returns a connected co-op in which the sole teller Ana has just confirmed a new member.
func afterAdmission(t *testing.T) (w *world, ana, bo *node) {
	w = newWorld(t, "Ana")
	w.gossip, ana = true, w.nodes[0]
	w.decide(ana, proposal.Effect{Kind: proposal.EffectRules, Amount: member.Rules}, ana)
	bo, chi := w.join(ana, "Bo"), w.join(ana, "Chi")
	w.dial(ana, bo)
	w.decide(ana, proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{bo.member()}}, ana)
	w.decide(ana, proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{chi.member()}}, bo, ana)
	bo.wantCheckpoints("at first", 0)
	return w, ana, bo
}

func (n *node) wantCheckpoints(when string, want int) {
	n.w.t.Helper()
	got := 0
	for _, r := range n.disk {
		if r.Device == n.device() && r.Kind == coop.KindAck && len(r.Body) > len(r.ID) {
			got++
		}
	}
	if got != want {
		n.w.t.Errorf("%s: %s has written %d checkpoints, want %d", when, n.name, got, want)
	}
}

func (n *node) payTreasury() {
	n.write(ledger.KindTransfer, record.Marshal(ledger.TransferBody{To: n.w.coop, Unit: "hour", Amount: 1}))
}

func TestIdleCoopIsSilentAfterOneCheckpoint(t *testing.T) {
	w, ana, bo := afterAdmission(t)
	before := len(ana.disk)
	w.pass(23 * time.Hour)
	bo.wantCheckpoints("before a day is over", 0)
	w.pass(62 * time.Minute)
	bo.wantCheckpoints("after a day", 1)
	if w.pass(50 * time.Hour); len(ana.disk) != before+1 {
		t.Errorf("%d records in three idle days, want only the checkpoint", len(ana.disk)-before)
	}
}

func TestCheckpointPrecedesTheNextRecord(t *testing.T) {
	_, _, bo := afterAdmission(t)
	bo.payTreasury()
	bo.wantCheckpoints("after a payment", 1)
	bo.start()
	bo.payTreasury()
	bo.wantCheckpoints("after a restart and another", 1)
}

func TestNoCheckpointDuringASync(t *testing.T) {
	w, ana, bo := afterAdmission(t)
	slow := w.call(bo, "Ana", true).enter(ana.key)
	slow.say(wire.Records{Records: ana.disk[:1], Left: 9})
	bo.payTreasury()
	bo.wantCheckpoints("during a pull", 0)
	slow.say(wire.End{})
	bo.start()
	bo.readFileOf(ana)
	bo.payTreasury()
	bo.wantCheckpoints("between two files", 0)
	bo.finish(true)
	bo.wantCheckpoints("before an export", 1)
}

func TestForcedChangeIsSupportedAtOnce(t *testing.T) {
	w, ana, bo := afterAdmission(t)
	r := member.ForcedChange{After: bo.coop.State().Last, Tellers: []record.Key{bo.device()}}
	bo.write(member.KindForcedChange, r.Signed(w.coop, ana.member(), ana.key).Signed(w.coop, bo.member(), bo.key).Encode())
	w.pass(3 * time.Second)
	ana.wantCheckpoints("after the replacement", 1)
}
