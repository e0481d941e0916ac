package p2p_test

import (
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/tier"
	"coop/sync/replica"
)

func (n *node) SetSlow(id replica.SessionID, slow bool)      { n.do(func() { n.r.SetSlow(id, slow) }) }
func (n *node) Offered(id replica.SessionID, blob record.ID) { n.do(func() { n.r.Offered(id, blob) }) }
func (n *node) AwaitsTellers() (bool, int)                   { return n.stalled.Load(), 0 }

// shareLink starts two neighbours and a third node, whose link becomes slow once all are connected.
func shareLink(t *testing.T) (carrier, bystander, far *node, speedUp func()) {
	t.Parallel()
	far = start(t, "Chi")
	carrier = start(t, "Ana", func(o *options) { o.addrs = far.net.Addrs() })
	bystander = start(t, "Bo", func(o *options) { o.addrs = append(far.net.Addrs(), carrier.net.Addrs()...) })
	sessions := func() int { return len(carrier.live()) + len(bystander.live()) + len(far.live()) }
	until(t, "all meet", func() bool { return sessions() == 6 })
	speedUp = far.net.SeemDistant(t)
	until(t, "one session crosses the link", func() bool { return len(far.live()) == 1 && sessions() == 4 })
	if len(carrier.live()) == 1 {
		carrier, bystander = bystander, carrier
	}
	return carrier, bystander, far, speedUp
}

func TestCarrierPassesOnRecordsUntilItStops(t *testing.T) {
	tier.Long(t)
	carrier, bystander, far, _ := shareLink(t)
	r, began := bystander.write("note", nil), far.began.Load()
	until(t, "the record crosses", func() bool { return far.holds(r) })
	bystander.net.RedialAll()
	if time.Sleep(time.Second); far.began.Load() != began {
		t.Error("the bystander connected although the link has a carrier")
	}
	carrier.stop()
	r = far.write("note", nil)
	until(t, "the bystander takes over", func() bool { return bystander.holds(r) })
}

func TestWithholdingCarrierIsReplaced(t *testing.T) {
	tier.Long(t)
	carrier, bystander, far, _ := shareLink(t)
	carrier.withholds.Store(true)
	r := bystander.write("note", nil)
	if time.Sleep(2 * time.Second); far.holds(r) {
		t.Fatal("the record was not withheld")
	}
	bystander.stalled.Store(true)
	until(t, "the record crosses", func() bool { bystander.net.LosePatience(); return far.holds(r) })
	until(t, "only the new crossing is left", func() bool { return len(far.live()) == 1 && len(bystander.live()) == 2 })
}

func TestAllReconnectOnceLinkIsFast(t *testing.T) {
	tier.Long(t)
	_, _, far, speedUp := shareLink(t)
	speedUp()
	until(t, "both are connected again", func() bool { return len(far.live()) == 2 })
}
