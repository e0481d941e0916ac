package node_test

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"coop/crdt/coop"
	"coop/internal/lab/nodetest"
	"coop/node"
	"coop/node/keys"
	"coop/node/service/computer"
	"coop/node/store"
	"coop/node/view"
)

// homeDir returns a house's data directory.
func homeDir(h *nodetest.House) string { return filepath.Dir(h.DataDir.StoreDir()) }

// rollBack restores the contents of a closed house's files from a backup in
// place, as a rollback of the disk does.
func rollBack(t *testing.T, h *nodetest.House, backup string) {
	t.Helper()
	restoreDirectory(t, h.DataDir.StoreDir(), filepath.Join(backup, "store"))
	for _, name := range []string{"marker", "secrets", "peers"} {
		b := must[[]byte](t)(os.ReadFile(filepath.Join(backup, name)))
		if err := os.WriteFile(filepath.Join(homeDir(h), name), b, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// simulateReboot simulates a reboot by discarding the marker witnesses.
func simulateReboot(t *testing.T) {
	t.Helper()
	if err := os.RemoveAll(filepath.Join(os.Getenv("XDG_RUNTIME_DIR"), "coop")); err != nil {
		t.Fatal(err)
	}
}

// TestLostStoreIsRefilledFromPeers checks that a lost store is refilled from peers, even the
// founder's. A node with saved anchors waits for them and signs nothing before.
func TestLostStoreIsRefilledFromPeers(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chi")
	bo, chi := others[0], others[1]
	nodetest.Decide([]string{"tellers:Ana,Bo"}, ana, bo) // two of three pass it: a third vote could come too late
	nodetest.AwaitSame(ana, bo, chi)
	ana.Code(0) // gives the new tellers something to commit
	nodetest.AwaitSame(ana, bo, chi)

	for _, h := range []*nodetest.House{bo, ana} {
		kept := h.DataDir.Secrets().Kept
		if !kept.Joined || len(kept.Anchors) != 1 {
			t.Fatalf("%s's home keeps %v", h.Name, kept)
		}
		h.Close()
		if err := os.RemoveAll(h.DataDir.StoreDir()); err != nil {
			t.Fatal(err)
		}
		h.Reopen()
		if v := h.See(); !broken("home/records-gone")(v) || v.Joined {
			t.Errorf("%s without a store: %v, joined %v", h.Name, v.Broken, v.Joined)
		}
		h.Refuses(offers("Pears"), "home/records-gone")
		nodetest.Refuse(t, h.TrustHome(t.Context()), "home/nothing-to-trust")
		h.Reopen() // also after a restart
		street.Meet(ana, bo, chi)
		h.Await("it signs again", func(v *view.View) bool { return v.Joined && v.Broken == nil && v.State.Records > 5 })
		if err := pears(t, h); err != nil {
			t.Errorf("%s, whose store was lost: %v", h.Name, err)
		}
		nodetest.AwaitSame(ana, bo, chi)
	}
	found := misbehaviourReports(chi) // a vote may come late
	if slices.ContainsFunc(found, func(f computer.Trouble) bool { return f.Kind == coop.TroubleFork }) {
		t.Errorf("troubles: %v", found)
	}
}

// TestDiskRollbackIsDetected checks that a rollback of the whole disk is detected at once
// without a reboot, and after a reboot when a peer has been asked.
func TestDiskRollbackIsDetected(t *testing.T) {
	for _, anew := range []bool{false, true} {
		street, ana, others := nodetest.Willow(t, false, "Bo")
		bo := others[0]
		backup := filepath.Join(t.TempDir(), "backup")
		signsBehind(t, street, bo, ana, homeDir(bo), backup)
		rollBack(t, bo, backup)
		if anew {
			simulateReboot(t)
		}
		bo.Reopen()
		bo.Refuses(offers("Pears"), map[bool]string{false: "home/put-back", true: "home/unasked"}[anew])
		street.Meet(ana, bo)
		if anew { // only the other node reports more records, so it may be another copy
			bo.Await("it has noticed", broken("home/copy-signed"))
			if err := bo.TrustHome(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		bo.Await("it signs again", func(v *view.View) bool { return v.Broken == nil })
		if err := pears(t, bo); err != nil {
			t.Error(err)
		}
		nodetest.AwaitSame(ana, bo)
		if found := misbehaviourReports(ana); len(found) > 0 {
			t.Errorf("anew %v: troubles: %v", anew, found)
		}
	}
}

// TestRebootedDeviceSeeksPeerBeforeSigning checks that after a reboot a device signs once a peer has
// been asked or none can be reached, and remembers that at its next start.
func TestRebootedDeviceSeeksPeerBeforeSigning(t *testing.T) {
	street, ana, others := nodetest.Willow(t, false, "Bo")
	bo := others[0]
	bo.Close()
	simulateReboot(t)
	ana.Reopen()
	if v := ana.See(); v.Broken == nil {
		t.Fatal("it signs at once")
	}
	bo.Reopen()
	street.Meet(ana, bo)
	for _, h := range []*nodetest.House{ana, bo} {
		h.Await("it has asked", func(v *view.View) bool { return v.Broken == nil })
	}
	bo.Close()
	simulateReboot(t)
	bo.Reopen()
	bo.Refuses(offers("Pears"), "home/unasked") // before it has searched for peers
	bo.Sleep(16e9)
	bo.See() // the next input makes the node notice the time
	bo.Await("it has looked for somebody", func(v *view.View) bool { return v.Broken == nil })
	bo.Reopen()
	if err := pears(t, bo); err != nil {
		t.Errorf("at the next start: %v", err)
	}
}

// TestUnwritableMarkerIsRetriedAtIntervals checks that a device that cannot write its marker retries at
// intervals, without a busy loop.
func TestUnwritableMarkerIsRetriedAtIntervals(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Close()
	simulateReboot(t)
	dataDir := must[*keys.DataDir](t)(keys.Open(homeDir(ana)))
	defer dataDir.Close()
	s := must[*store.Store](t)(store.Open(dataDir.StoreDir()))
	defer s.Close()
	var asked, ahead atomic.Int64
	now := func() time.Time {
		asked.Add(1)
		return time.Now().Add(time.Duration(ahead.Load()))
	}
	n := must[*node.Node](t)(node.Open(node.Config{DataDir: dataDir, Store: s, Now: now, Log: slog.New(slog.DiscardHandler)}))
	defer n.Close()
	marker := filepath.Join(homeDir(ana), "marker")
	if err := errors.Join(os.Remove(marker), os.Mkdir(marker, 0o700), n.Attach(&gate{})); err != nil {
		t.Fatal(err)
	}
	ahead.Store(int64(time.Minute)) // no peer is reachable
	var v *view.View
	look := func() {
		t.Helper()
		if err := n.Read(t.Context(), func(seen *view.View) { v = seen }); err != nil {
			t.Fatal(err)
		}
	}
	look()
	before := asked.Load()
	time.Sleep(500 * time.Millisecond)
	if look(); v.Broken == nil {
		t.Fatal("it signs, and has noted nothing")
	}
	if times := asked.Load() - before; times > 100 {
		t.Errorf("in half a second the loop asked for the time %d times", times)
	}
}

// TestOnlyUserCanTrustCopiedDirectory checks that only the user, and not a peer with nothing newer, can
// make a copied data directory trusted. Of two copies in use, the one that
// learns of the other stops signing.
func TestOnlyUserCanTrustCopiedDirectory(t *testing.T) {
	street, ana, others := nodetest.Willow(t, false, "Bo")
	bo := others[0]
	bo.Close()
	copied := filepath.Join(t.TempDir(), "copy")
	restoreDirectory(t, copied, homeDir(bo))
	original := bo.At(copied)
	bo.Reopen()
	street.Meet(ana, bo)
	bo.Await("a peer was asked", broken("home/asked"))
	bo.Refuses(offers("Pears"), "home/asked", "home/moved") // a peer that has nothing newer clears nothing
	if err := errors.Join(bo.TrustHome(t.Context()), pears(t, bo)); err != nil {
		t.Fatal(err)
	}
	nodetest.AwaitSame(ana, bo)

	// The original, on another machine, knows nothing of the copy.
	bo.Close()
	simulateReboot(t)
	bo.At(original)
	bo.Reopen()
	if err := bo.TrustHome(t.Context()); err != nil {
		t.Fatal(err)
	}
	street.Meet(ana, bo)
	bo.Await("it hears of the copy", broken("home/copy-signed"))
	bo.Refuses(offers("Pears"), "home/copy-signed")
	bo.Reopen()
	bo.Refuses(offers("Pears"), "home/copy-signed")
	if found := misbehaviourReports(ana); len(found) > 0 {
		t.Errorf("troubles: %v", found)
	}
}

// TestStaleCopyOnSameMachineIsDistrusted checks that of two copies on one machine, the one that did not
// sign last is distrusted.
func TestStaleCopyOnSameMachineIsDistrusted(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Close()
	copied := filepath.Join(t.TempDir(), "copy")
	restoreDirectory(t, copied, homeDir(ana))
	original := ana.At(copied)
	ana.Reopen()
	if err := errors.Join(ana.TrustHome(t.Context()), pears(t, ana)); err != nil {
		t.Fatal(err)
	}
	ana.Close()
	ana.At(original)
	ana.Reopen()
	ana.Refuses(offers("Pears"), "home/moved") // no peer can clear that
}

// TestStoreOfAnotherCoopIsRefused checks that secrets and records of different co-ops are reported.
func TestStoreOfAnotherCoopIsRefused(t *testing.T) {
	street := nodetest.NewStreet()
	ana, bo := nodetest.Found(t, street, "Ana"), nodetest.Found(t, street, "Bo")
	ana.Close()
	bo.Close()
	restoreDirectory(t, ana.DataDir.StoreDir(), bo.DataDir.StoreDir())
	nodetest.Refuse(t, ana.Start(), "home/two-coops")
}
