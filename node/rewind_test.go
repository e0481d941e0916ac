package node_test

import (
	"bytes"
	"cmp"
	"fmt"
	"runtime/debug"
	"sync/atomic"
	"testing"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/idempotency"
	"coop/node/live"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/store"
	"coop/node/view"
)

// A fillingDisk is the disk of a house's store. It has room until it is told otherwise.
type fillingDisk struct {
	full          atomic.Bool
	fillsInAppend atomic.Bool // whether it fills up when the next records are stored, after the node has applied them
}

func newFillingDisk(t *testing.T, h *nodetest.House) *fillingDisk {
	d := &fillingDisk{}
	var asked atomic.Bool
	nodetest.Ask(h, func(*view.View) bool { // the event loop reads the field
		h.Store.Free = func(string) (uint64, error) {
			asked.Store(true)
			if bytes.Contains(debug.Stack(), []byte("(*Store).Append")) && d.fillsInAppend.Swap(false) {
				d.full.Store(true)
			}
			if d.full.Load() {
				return 50 << 20, nil
			}
			return 1 << 30, nil // too little for the store to stop asking
		}
		return true
	})
	for !asked.Load() { // the store still trusts what the real disk has said
		if err := h.Store.Room(); err != nil {
			t.Fatal(err)
		}
	}
	return d
}

func countPayments(h *nodetest.House) int { return h.See().State.Ledger.Payments.Len() }

func TestNodeGoesOnAfterTheDiskFillsDuringAWrite(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	disk := newFillingDisk(t, ana)
	before := countPayments(ana)
	pay := payments.Pay{Who: "Bo", Amount: "1"}
	payOnce := func() ([]record.ID, error) {
		return ana.Do(idempotency.With(t.Context(), [32]byte{1}, [32]byte{2}), pay)
	}

	disk.fillsInAppend.Store(true)
	_, err := payOnce()
	nodetest.Refuse(t, err, store.Full)
	if n := countPayments(ana) - before; n != 0 {
		t.Errorf("%d payments are shown that were refused", n)
	}
	if why := ana.See().Broken; why == nil || why.Code != store.Full {
		t.Errorf("the warning is %v", why)
	}
	_, err = payOnce()
	nodetest.Refuse(t, err, store.Full)
	bo.Offers("Soup")

	disk.full.Store(false)
	if ids, err := payOnce(); err != nil || len(ids) == 0 {
		t.Fatalf("with room again, paying gives %v, %v", ids, err)
	}
	street.Part(ana)
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	ana.Reopen()
	for _, h := range []*nodetest.House{ana, bo} {
		if n := countPayments(h) - before; n != 1 || h.See().Broken != nil {
			t.Errorf("%s has %d new payments and the warning %v, want 1 and none", h.Name, n, h.See().Broken)
		}
	}
}

func TestPeersRecordsAreFetchedAgainAfterTheDiskFills(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	street.Part(bo)
	for i := range 20 {
		ana.Offers(fmt.Sprint("Article ", i))
	}
	disk := newFillingDisk(t, bo)
	disk.fillsInAppend.Store(true)
	street.Meet(ana, bo)
	bo.Await("the full disk", func(v *view.View) bool { return v.Broken != nil })
	if n := bo.See().State.Listings.Len(); n != 0 {
		t.Errorf("%d listings are shown that are not stored", n)
	}

	disk.full.Store(false)
	street.Part(bo)
	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
}

func TestTypingIsSentAgainAfterTheDiskFills(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	draft := ana.Does(decide.DraftProposal{Title: "Handbook", Text: "flour"})
	disk := newFillingDisk(t, ana)
	editor := live.NewClient()
	must[live.Update](t)(editor.Open(t.Context(), ana.Writing, draft))

	disk.fillsInAppend.Store(true)
	if err := editor.Type(live.Splice{At: 0, Text: "rye"}); err != nil {
		t.Fatal(err)
	}
	_, pushErr := editor.Sync(t.Context(), ana.Writing) // it fails if the typing is signed at once
	_, flushErr := ana.Writing.Flush(t.Context(), draft)
	nodetest.Refuse(t, cmp.Or(pushErr, flushErr), store.Full)

	disk.full.Store(false)
	must[live.Update](t)(editor.Open(t.Context(), ana.Writing, draft))
	must[[]record.ID](t)(ana.Writing.Flush(t.Context(), draft))
	ana.Reopen()
	reader := live.NewClient()
	must[live.Update](t)(reader.Open(t.Context(), ana.Writing, draft))
	if text := reader.Text(); text != "ryeflour" {
		t.Errorf("the stored text is %q", text)
	}
}
