package node_test

import (
	"fmt"
	"io"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/filesync"
	"coop/node/service/market"
	"coop/node/store"
	"coop/node/view"
	"coop/sync/wire"
)

// slowDisk blocks each sync of a house's records until it is released.
type slowDisk struct{ reached, open chan struct{} }

func slow(h *nodetest.House) *slowDisk {
	d := &slowDisk{make(chan struct{}, 100), make(chan struct{})}
	h.See() // wait until the event loop is idle
	h.Store.Synced = func() { d.reached <- struct{}{}; <-d.open }
	return d
}

// stream returns Bo, who is about to receive Ana's listings, and one message for
// each of them.
func stream(t *testing.T, listings int) (bo *nodetest.House, all []wire.Records) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	bo = nodetest.Join(t, street, ana.Code(0), "Bo")
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	for i := range listings {
		ana.Does(offers(fmt.Sprint("Article ", i)))
	}
	syncUntilIdle(ana, bo, func(m wire.Message) wire.Message {
		if rs, ok := m.(wire.Records); ok {
			for _, r := range rs.Records {
				all = append(all, wire.Records{Records: []*record.Record{r}, Left: 1})
			}
		}
		if len(all) > 0 {
			return nil
		}
		return m
	})
	return bo, all
}

// TestRecordsAreAppliedDuringDiskWrites checks that the next records of a pull are applied while
// the previous ones are written. A query sees both, and returns when both are
// durable.
func TestRecordsAreAppliedDuringDiskWrites(t *testing.T) {
	bo, all := stream(t, 2)
	disk, stored := slow(bo), bo.Store.Count()
	bo.Message(hand, all[0])
	<-disk.reached
	var returned atomic.Int32
	var calls sync.WaitGroup
	calls.Go(func() { bo.Message(hand, all[1]); returned.Add(1) })
	for both := false; !both; {
		saw := make(chan bool, 1)
		calls.Go(func() {
			held := 0
			err := bo.Read(t.Context(), func(v *view.View) {
				if held = v.State.Records; v.Load(history.Ref(stored)) != all[0].Records[0] {
					t.Error("the record that is being synced is asked of the store, which need not have it yet")
				}
				saw <- v.State.Listings.Len() == 2
			})
			if returned.Add(1); err != nil || bo.Store.Count() < held {
				t.Errorf("%d records were shown, %d are stored: %v", held, bo.Store.Count(), err)
			}
		})
		select {
		case both = <-saw:
		case <-time.After(20 * time.Second):
			t.Error("the loop waits for the disk")
			both = true
		}
		queued()
	}
	if returned.Load() > 0 {
		t.Error("somebody did not wait for the disk")
	}
	close(disk.open)
	calls.Wait()
}

// TestOnlyDurableRecordsLeaveTheNode checks that neither a bundle nor a rejection depends
// on a record of this device that a crash could take back.
func TestOnlyDurableRecordsLeaveTheNode(t *testing.T) {
	bo, all := stream(t, 1)
	disk := slow(bo)
	bo.Message(hand, all[0])
	<-disk.reached
	var returned atomic.Int32
	var calls sync.WaitGroup
	calls.Go(func() { bo.Does(offers("Pears")) })
	queued()
	calls.Go(func() {
		err := bo.FileSyncer().Write(t.Context(), io.Discard, filesync.Order{}, func(int) { returned.Add(1) })
		if err != nil {
			t.Error(err)
		}
	})
	calls.Go(func() {
		if _, err := bo.Do(t.Context(), offers("")); err == nil {
			t.Error("a listing without a title is made")
		}
		returned.Add(1)
	})
	if queued(); returned.Load() > 0 {
		t.Error("somebody did not wait for the disk")
	}
	close(disk.open)
	calls.Wait()
}

// TestFailedBackgroundWriteStopsWrites checks that a failed write in the background stops the
// node from writing, like any other.
func TestFailedBackgroundWriteStopsWrites(t *testing.T) {
	bo, all := stream(t, 1)
	if err := bo.Store.Close(); err != nil {
		t.Fatal(err)
	}
	bo.Message(hand, all[0])
	bo.Await("it says so", func(v *view.View) bool { return v.Broken != nil && v.Broken.Code == "node/stopped-writing" })
	var begun sync.WaitGroup
	begun.Go(func() {
		err := bo.FileSyncer().Write(t.Context(), io.Discard, filesync.Order{}, func(int) {
			t.Error("what was never stored is handed on")
			runtime.Goexit() // a closed store must not be read
		})
		if !reason.Is(err, "node/stopped-writing") {
			t.Errorf("a bundle: %v", err)
		}
	})
	begun.Wait()
	if err := bo.Node.Close(); err == nil {
		t.Error("the node closes as if nothing had been wrong")
	}
	bo.Node = nil
	bo.DataDir.Close()
}

// TestIdleNodeMovesRecordsToCaches checks that a node that has received many records caches
// them when idle, frees them from the heap, and keeps the same state.
func TestIdleNodeMovesRecordsToCaches(t *testing.T) {
	tier.Long(t)
	if testing.Short() {
		t.Skip("it signs 20,000 records")
	}
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	graph := nodetest.Ask(ana, func(v *view.View) *history.History { return v.Coop.History() })
	for part := range 20 {
		many := make([]market.ListingFields, 1000)
		for i := range many {
			many[i] = offers(fmt.Sprint("Article ", part, i)).ListingFields
		}
		ana.Does(market.BringListings{Listings: many})
	}
	before := ana.See().State
	for end, same := time.Now().Add(time.Minute), true; same; time.Sleep(10 * time.Millisecond) {
		if err := ana.Read(t.Context(), func(v *view.View) { same = v.Coop.History() == graph }); err != nil || time.Now().After(end) {
			t.Fatalf("it does not go on from its caches: %v", err)
		}
	}
	if ana.Store.Cache(store.Fold) == nil || ana.See().State.Digest() != before.Digest() {
		t.Error("there is no cache, or another state")
	}
	ana.Does(offers("Pears"))
	want := ana.See().State.Digest()
	if ana.Reopen(); ana.See().State.Digest() != want {
		t.Error("a start finds another state")
	}
}
