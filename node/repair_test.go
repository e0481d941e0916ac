package node_test

import (
	"bytes"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node"
	"coop/node/filesync"
	"coop/node/service/market"
	"coop/node/view"
)

// postMany posts n listings whose texts have about size bytes each.
func postMany(h *nodetest.House, title string, n, size int) {
	many := make([]market.ListingFields, n)
	for i := range many {
		many[i] = offers(fmt.Sprint(title, " ", i)).ListingFields
		many[i].Text = new(fmt.Sprintf("%s keeps %d days. %s", title, i, strings.Repeat("x", size)))
	}
	h.Does(market.BringListings{Listings: many})
}

// flipBitAt changes, in place, one bit of the first occurrence of text in the
// files that match a pattern within the store.
func flipBitAt(t *testing.T, h *nodetest.House, pattern, text string) {
	t.Helper()
	for _, path := range must[[]string](t)(filepath.Glob(filepath.Join(h.DataDir.StoreDir(), pattern))) {
		if at := bytes.Index(must[[]byte](t)(os.ReadFile(path)), []byte(text)); at >= 0 {
			f := must[*os.File](t)(os.OpenFile(path, os.O_WRONLY, 0))
			defer f.Close()
			must[int](t)(f.WriteAt([]byte{text[0] ^ 1}, int64(at)))
			return
		}
	}
	t.Fatalf("%s does not contain %q", pattern, text)
}

// damagedAna returns a co-op in which Bo has all records, and some of Ana's copies
// are damaged without her node knowing. They are not connected.
func damagedAna(t *testing.T) (street *nodetest.Street, ana, bo *nodetest.House) {
	street, ana, others := nodetest.Willow(t, false, "Bo")
	postMany(ana, "Bread", 130, 4000)
	nodetest.AwaitSame(ana, others[0])
	ana.Close()
	flipBitAt(t, ana, "records/*.sst", "Bread keeps 40 days") // not among those that a start reads
	ana.Reopen()
	return street, ana, others[0]
}

func isDamaged(v *view.View) bool { return v.Damage != nil && v.Damage.Code == "damage/records" }

func hasEvent(code string) func(*view.View) bool {
	return func(v *view.View) bool {
		return slices.ContainsFunc(v.Events, func(e view.Event) bool { return e.What.Code == code })
	}
}

func wantIntact(t *testing.T, h *nodetest.House) {
	t.Helper()
	h.Reopen()
	must[int](t)(h.Verify(t.Context()))
	if v := h.See(); v.Damage != nil || v.Broken != nil {
		t.Errorf("damage: %v, broken: %v", v.Damage, v.Broken)
	}
}

// syncByFile takes a sync file from one node to another, written for what that one says
// it has.
func syncByFile(t *testing.T, from, to *node.Node) {
	t.Helper()
	_, note, err := to.FileSyncer().Have(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	held, err := from.FileSyncer().ReadNote(note)
	var file bytes.Buffer
	if err == nil {
		o := filesync.Order{}
		o.Readers = append(o.Readers, held)
		err = from.FileSyncer().Write(t.Context(), &file, o, func(int) {})
	}
	if err != nil {
		t.Fatal(err)
	}
	must[*filesync.Came](t)(to.FileSyncer().Read(t.Context(), &file, "", false))
}

// TestDamageIsFoundAndRepaired checks that a node finds damage without reading the
// records, keeps saying so, and repairs it as soon as it meets a peer.
func TestDamageIsFoundAndRepaired(t *testing.T) {
	t.Parallel()
	street, ana, bo := damagedAna(t)
	ana.Await("the background check finds the damage", isDamaged)
	if ana.Reopen(); !isDamaged(ana.See()) {
		t.Error("a restart forgets the damage")
	}
	ana.Does(offers("Apples"))
	street.Meet(ana, bo)
	ana.Await("it is repaired", hasEvent("damage/repaired"))
	nodetest.AwaitSame(ana, bo)
	bo.Await("Ana is in sync", func(v *view.View) bool { return len(v.Peers) == 1 && v.Peers[0].Equal })
	wantIntact(t, ana)
}

// TestDamageIsRepairedByFile also checks that a read which meets a damaged record
// fails alone, and leaves the node working.
func TestDamageIsRepairedByFile(t *testing.T) {
	_, ana, bo := damagedAna(t)
	before := ana.See().State.Digest()
	if ana.Read(t.Context(), func(v *view.View) {
		for _, ref := range v.Coop.History().Beyond(nil) {
			v.Load(ref)
		}
	}) == nil {
		t.Error("a damaged record was read")
	}
	if v := ana.Await("it says so", isDamaged); v.Broken != nil || v.State.Digest() != before {
		t.Errorf("after the failed read: broken: %v, state %v, want %v", v.Broken, v.State.Digest(), before)
	}
	syncByFile(t, bo.Node, ana.Node)
	ana.Await("it is repaired", hasEvent("damage/repaired"))
	wantIntact(t, ana)
}

// TestDamagedCacheIsRebuiltFromRecords damages a mapped cache under a running node. The node must end
// up with the state that the records give.
func TestDamagedCacheIsRebuiltFromRecords(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	postMany(ana, "Bread", 130, 9000) // enough for the cache to be mapped
	for what, harm := range map[string]func(){
		"a flipped bit before a save": func() {
			flipBitAt(t, ana, "cache/fold", "Bread keeps 7 days")
			ana.Does(offers("Apples"))
			ana.Reopen()
		},
		"a flipped bit and a check": func() {
			flipBitAt(t, ana, "cache/fold", "Bread keeps 7 days")
			must[int](t)(ana.Verify(t.Context()))
			ana.Await("it says so", hasEvent("damage/cache-rebuilt"))
		},
		"truncation": func() {
			// In the event loop, so that it cannot interrupt the node's first commit. That would stop the node.
			var err error
			truncate := func(*view.View) { err = os.Truncate(filepath.Join(ana.DataDir.StoreDir(), "cache", "fold"), 0) }
			if unread := ana.Read(t.Context(), truncate); unread != nil || err != nil {
				t.Fatal(unread, err)
			}
			if err := ana.Read(t.Context(), func(v *view.View) { v.State.Digest() }); err != nil {
				t.Errorf("the first read after a truncation: %v", err)
			}
			ana.Does(offers("Pears"))
		},
		"truncation between the reads of one batch": func() {
			second := make(chan error)
			first := ana.Read(t.Context(), func(*view.View) {
				go func() { second <- ana.Read(t.Context(), func(v *view.View) { v.State.Digest() }) }()
				time.Sleep(50 * time.Millisecond) // lets it join this batch; it must succeed either way
				_ = os.Truncate(filepath.Join(ana.DataDir.StoreDir(), "cache", "fold"), 0)
			})
			if err := <-second; first != nil || err != nil {
				t.Errorf("the reads before and after a truncation: %v, %v", first, err)
			}
		},
		"truncation during a read": func() {
			err := ana.Read(t.Context(), func(v *view.View) {
				_ = os.Truncate(filepath.Join(ana.DataDir.StoreDir(), "cache", "fold"), 0)
				v.State.Digest()
			})
			nodetest.Refuse(t, err, "damage/cache")
		},
	} {
		ana.Reopen()
		harm()
		got := ana.See().State.Digest()
		ana.Close()
		if err := os.RemoveAll(filepath.Join(ana.DataDir.StoreDir(), "cache")); err != nil {
			t.Fatal(err)
		}
		if ana.Reopen(); ana.See().State.Digest() != got {
			t.Errorf("after %s, the state is not that of the records", what)
		}
	}
}

// offline runs do with a node that has no network, as a command does.
func offline(t *testing.T, h *nodetest.House, do func(*node.Node)) {
	t.Helper()
	h.Reopen()
	if err := h.Node.Close(); err != nil {
		t.Fatal(err)
	}
	defer h.Close()
	cfg := node.Config{DataDir: h.DataDir, Store: h.Store, Now: time.Now, Log: slog.New(slog.DiscardHandler)}
	n := must[*node.Node](t)(node.Open(cfg))
	defer n.Close()
	do(n)
}

// TestOnlyFileSyncerSignsAtOnceAfterReboot checks that only a device whose last sync was by
// file signs after a reboot without looking for a peer.
func TestOnlyFileSyncerSignsAtOnceAfterReboot(t *testing.T) {
	_, ana, others := nodetest.Willow(t, false, "Bo")
	bo := others[0]
	bo.Close()
	simulateReboot(t)
	offline(t, bo, func(n *node.Node) {
		_, err := n.Do(t.Context(), offers("Pears"))
		nodetest.Refuse(t, err, "home/unasked")
		syncByFile(t, ana.Node, n)
		if _, err := n.Do(t.Context(), offers("Pears")); err != nil {
			t.Errorf("after reading a file: %v", err)
		}
	})
	simulateReboot(t)
	offline(t, bo, func(n *node.Node) {
		if _, err := n.Do(t.Context(), offers("Plums")); err != nil {
			t.Errorf("after another reboot: %v", err)
		}
	})
}

// TestFileRevealsRollback checks that a device does not sign after a reboot if a
// sync file brings records that it signed and has forgotten.
func TestFileRevealsRollback(t *testing.T) {
	street, ana, others := nodetest.Willow(t, false, "Bo")
	bo, backup := others[0], filepath.Join(t.TempDir(), "backup")
	signsBehind(t, street, bo, ana, homeDir(bo), backup)
	rollBack(t, bo, backup)
	simulateReboot(t)
	offline(t, bo, func(n *node.Node) {
		syncByFile(t, ana.Node, n)
		_, err := n.Do(t.Context(), offers("Pears"))
		nodetest.Refuse(t, err, "home/copy-signed")
	})
}
