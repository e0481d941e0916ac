package node_test

import (
	"errors"
	"path/filepath"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/sync/replica"
	"coop/sync/wire"
)

// hand is the ID of a session whose messages the test delivers itself.
const hand = replica.SessionID(1 << 60)

// syncUntilIdle connects two nodes and delivers their messages until both are silent. It
// drops a message for which pass returns nil.
func syncUntilIdle(a, b *nodetest.House, pass func(wire.Message) wire.Message) {
	ends := []*nodetest.House{a, b}
	for i, h := range ends {
		key := record.NewPrivate(ends[1-i].DataDir.Secrets().Transport)
		h.Connected(hand, wire.TransportIdentity(key.Public()), i == 0)
	}
	for silent := 0; silent < 2; {
		for i, h := range ends {
			m, ok := h.Next(hand)
			if silent++; ok {
				silent = 0
				if m = pass(m); m != nil {
					ends[1-i].Message(hand, m)
				}
			}
		}
	}
}

// gate is a network that blocks the node's loop in Publish.
type gate struct {
	node.Network
	reached, open chan struct{}
}

func (g *gate) Publish([]*record.Record)             { g.reached <- struct{}{}; <-g.open }
func (g *gate) Ready(replica.SessionID)              {}
func (g *gate) Close(replica.SessionID)              {}
func (g *gate) Addrs() []string                      { return nil }
func (g *gate) PeerAddrs(replica.SessionID) []string { return nil }
func (g *gate) Addr(replica.SessionID) string        { return "" }
func (g *gate) Relays() []string                     { return nil }
func (g *gate) LastRelays() []string                 { return nil }
func (g *gate) Probe()                               {}
func (g *gate) PassedOn([]wire.AddrTerms)            {}
func (g *gate) Forget([]string)                      {}

// TestApplicantLearnsOnlyOfDurableAdmission checks that an applicant does not learn of an admission
// whose record cannot be stored, even if its session asks for messages before
// the write has failed.
func TestApplicantLearnsOnlyOfDurableAdmission(t *testing.T) {
	for _, works := range []bool{true, false} {
		street := nodetest.NewStreet()
		ana := nodetest.Found(t, street, "Ana")
		bo := nodetest.Join(t, street, ana.Code(0), "Bo")
		var request wire.Message
		syncUntilIdle(ana, bo, func(m wire.Message) wire.Message {
			if _, ok := m.(wire.Vouch); ok {
				request = m
				return nil
			}
			return m
		})
		n, g := ana.Node, &gate{reached: make(chan struct{}, 8), open: make(chan struct{})}
		if err := errors.Join(n.Attach(g), pears(t, ana)); err != nil {
			t.Fatal(err)
		}
		<-g.reached
		if !works {
			if err := ana.Store.Close(); err != nil {
				t.Fatal(err)
			}
		}
		// These queue up while the loop is blocked, and then share one batch.
		var said atomic.Int64
		var queue sync.WaitGroup
		next := func() {
			if _, ok := n.Next(hand); ok {
				said.Add(1)
			}
		}
		shown := make(chan struct{})
		queue.Go(func() { n.Message(hand, request); close(shown) })
		queued()
		for range 4 {
			queue.Go(func() {
				for over := false; !over; {
					next()
					select {
					case <-shown:
						over = true
					default:
					}
				}
			})
		}
		queued()
		close(g.open)
		queue.Wait()
		next()
		if got := said.Load(); (got > 0) != works {
			t.Errorf("the store works: %v, and Bo hears %d messages", works, got)
		}
		if works {
			continue
		}
		if err := n.Close(); err == nil {
			t.Error("the node closes as if nothing had been wrong")
		}
		ana.Node = nil
		ana.DataDir.Close()
	}
}

// queued yields until other goroutines are blocked. If they are not, the only
// harm is that a bug may go unnoticed.
func queued() {
	for range 50_000 {
		runtime.Gosched()
	}
}

// TestJoinWaitsForDeviceAuthorization checks that an accepted node that holds everything its
// invitation pins has still not joined until it holds the record that authorizes
// its device.
func TestJoinWaitsForDeviceAuthorization(t *testing.T) {
	for _, admitted := range []bool{true, false} {
		street := nodetest.NewStreet()
		ana := nodetest.Found(t, street, "Ana")
		invite := must[member.Invite](t)(member.ParseInvite(ana.Code(0)))
		bo := nodetest.Join(t, street, invite.String(), "Bo")
		syncUntilIdle(ana, bo, func(m wire.Message) wire.Message {
			if rs, ok := m.(wire.Records); ok && !admitted {
				rs.Records = slices.DeleteFunc(rs.Records, func(r *record.Record) bool { return r.Kind == member.KindAdmit })
				return rs
			}
			return m
		})
		v := bo.See()
		if v.Joined != admitted {
			t.Errorf("holds what admits them: %v, joined: %v", admitted, v.Joined)
		}
		if v.State == nil || !held(bo, invite.Leader) {
			t.Error("Bo does not hold what the invite names")
		}
	}
}

// TestSuspendedTellerWritesNoAcks checks that a teller whose signing is suspended writes no
// acknowledgements either.
func TestSuspendedTellerWritesNoAcks(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	dir, backup := filepath.Dir(ana.DataDir.StoreDir()), filepath.Join(t.TempDir(), "backup")
	ana.Close()
	restoreDirectory(t, backup, dir)
	ana.Reopen()
	if err := pears(t, ana); err != nil {
		t.Fatal(err)
	}
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	ana.Close()
	restoreDirectory(t, dir, backup)
	ana.Reopen()
	street.Meet(ana, bo)
	ana.Await("it has noticed the other copy", broken("home/copy-signed"))
	paid := bo.Does(payments.Pay{Who: "Ana", Amount: "1"})
	ana.Await("the payment", func(*view.View) bool { return held(ana, paid) })
	// A sole teller waits for nobody, so an acknowledgement would be stored with
	// the payment.
	last := must[*record.Record](t)(ana.Store.Record(ana.Store.Count() - 1))
	if last.Kind == coop.KindAck || ana.See().State.InLog(paid) {
		t.Errorf("a device that may not sign wrote %s", last.Kind)
	}
}
