package replica_test

import (
	"testing"
	"time"
)

// waitingForLeader returns two of three tellers, who have missed seven leaders in a row and now wait for the third.
func waitingForLeader(t *testing.T) (w *world, waiting, other *node) {
	w = newWorld(t, "Ana", "Bo", "Chi")
	w.nodes[1].payTreasury()
	for _, n := range w.nodes {
		n.r.Unlock(nil) // so that only the test writes
	}
	const failedRounds = 2 * 7
	for round := range failedRounds + 1 {
		wave := round / 2
		leader, waiting, other := w.nodes[wave%3], w.nodes[(wave+1)%3], w.nodes[(wave+2)%3]
		waiting.readFileOf(leader)
		waiting.readFileOf(other)
		other.readFileOf(waiting)
		for _, n := range []*node{waiting, other} {
			if n.r.Unlock(n.key); round < failedRounds {
				must(n.r.Write(n.now(), "ack", nil))
				n.r.Unlock(nil)
				n.commit()
			}
		}
	}
	return w, w.nodes[2], w.nodes[0]
}

func TestOnlyExportsEndALongWaitForTheLeader(t *testing.T) {
	w, waiting, other := waitingForLeader(t)
	before := waiting.count("ack")
	if failed, _ := waiting.coop.Log().FailedWaves(); failed != 7 {
		t.Fatalf("%d waves have failed", failed)
	}
	if err := other.r.Ping(other.now()); err != nil {
		t.Fatal(err)
	}
	other.commit()
	waiting.readFileOf(other)
	w.pass(25 * time.Hour)
	for export, want := range []bool{false, false, true} {
		if waiting.finish(true); (waiting.count("ack") > before) != want {
			t.Errorf("export %d acknowledges: %t", export+1, !want)
		}
	}
}

func TestConnectedQuorumWaitsByTheClockAgain(t *testing.T) {
	w, waiting, other := waitingForLeader(t)
	waiting.finish(true)
	other.finish(true)
	w.dial(waiting, other)
	if w.pass(25 * time.Hour); waiting.coop.Provisional() > 0 {
		t.Error("the payment is still pending")
	}
}
