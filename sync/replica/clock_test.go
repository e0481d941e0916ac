package replica_test

import (
	"testing"
	"time"

	"coop/sync/replica"
)

// TestPeersTrackClockOffset checks that peers know their clock offset from the start, and notice a correction
// within minutes.
func TestPeersTrackClockOffset(t *testing.T) {
	w := newWorld(t, "Ana", "Bo")
	ana, bo := w.nodes[0], w.nodes[1]
	bo.skew = 3 * time.Hour
	w.dial(ana, bo)
	w.run()
	ahead := func(n *node, want time.Duration) {
		t.Helper()
		if p := n.r.Peers()[0]; !p.Timed || p.Ahead != want.Milliseconds() {
			t.Errorf("%s holds that the other's clock is %d ms ahead (said: %t), want %s", n.name, p.Ahead, p.Timed, want)
		}
	}
	ahead(ana, 3*time.Hour)
	ahead(bo, -3*time.Hour)
	bo.skew = -48 * time.Hour
	w.pass(6 * time.Minute)
	ahead(ana, -48*time.Hour)
	ahead(bo, 48*time.Hour)
}

func TestJumpedClockIsComparedAtOnce(t *testing.T) {
	w := newWorld(t, "Ana", "Bo")
	ana := w.nodes[0]
	ana.startWith(func(cfg *replica.Config) { cfg.CatchUp = true })
	w.dial(ana, w.nodes[1])
	for _, ana.skew = range []time.Duration{72 * time.Hour, -72 * time.Hour, 0} {
		ana.commit()
		w.run()
		if p := ana.r.Peers()[0]; p.Ahead != -ana.skew.Milliseconds() || !p.TimedAt.Equal(ana.now()) {
			t.Errorf("with a clock %v ahead, the peer's is %d ms ahead as of %v", ana.skew, p.Ahead, p.TimedAt)
		}
	}
}
