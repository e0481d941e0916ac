package node_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/node/service/computer"
	"coop/node/view"
)

// TestInvitationOfAnotherHistoryNeverJoins checks that a node does not join if its invitation pins
// another history, although it was admitted and holds all records.
func TestInvitationOfAnotherHistoryNeverJoins(t *testing.T) {
	for name, change := range map[string]func(*member.Invite){
		"another leader":  func(i *member.Invite) { i.Leader = record.ID{1} },
		"other anchors":   func(i *member.Invite) { i.Anchors = [32]byte{1} },
		"as it was given": func(*member.Invite) {},
	} {
		t.Run(name, func(t *testing.T) {
			street := nodetest.NewStreet()
			ana := nodetest.Found(t, street, "Ana")
			invite := must[member.Invite](t)(member.ParseInvite(ana.Code(0)))
			named := invite
			change(&invite)
			bo := nodetest.Join(t, street, invite.String(), "Bo")
			street.Meet(ana, bo)
			v := bo.Await("all is pulled", func(v *view.View) bool {
				return v.Me.ID != record.ID{} && len(v.Peers) == 1 && v.Peers[0].Equal && v.State.Records > 2
			})
			if invite.Leader == named.Leader && invite.Anchors == named.Anchors {
				bo.Await("joined", nodetest.Joined)
				return
			}
			if err := pears(t, ana); err != nil {
				t.Fatal(err)
			}
			before := v.State.Records
			more := func(v *view.View) bool { return v.State.Records > before && v.Peers[0].Equal }
			if v = bo.Await("more is pulled", more); v.Joined {
				t.Error("Bo joined")
			}
			bo.Refuses(offers("Pears"), "node/not-admitted")
		})
	}
}

// TestStaysJoinedWhenPinnedEntriesGo checks that a node stays joined even if the entries that its
// invitation pins leave the log.
func TestStaysJoinedWhenPinnedEntriesGo(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	code := ana.Code(0)
	bo := nodetest.Join(t, street, code, "Bo")
	street.Meet(ana, bo)
	bo.Await("joined", nodetest.Joined)

	other := must[member.Invite](t)(member.ParseInvite(code))
	other.Leader = record.ID{1}
	kept := bo.DataDir.Secrets()
	if err := bo.DataDir.TakeCode(other.String(), kept.Network, kept.JoinRequest); err != nil {
		t.Fatal(err)
	}
	bo.Reopen()
	if err := pears(t, bo); err != nil {
		t.Error(err)
	}
}

// pears writes a record and returns the error.
func pears(t *testing.T, h *nodetest.House) error {
	t.Helper()
	_, err := h.Do(t.Context(), offers("Pears"))
	return err
}

// restoreDirectory replaces the contents of a closed house's directory.
func restoreDirectory(t *testing.T, dir, backup string) {
	t.Helper()
	if err := errors.Join(os.RemoveAll(dir), os.CopyFS(dir, os.DirFS(backup))); err != nil {
		t.Fatal(err)
	}
	err := filepath.WalkDir(dir, func(path string, d os.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			err = os.Chmod(path, 0o600)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// signsBehind backs up a house's directory, makes the house sign a record that
// another one receives, and closes it.
func signsBehind(t *testing.T, street *nodetest.Street, h, other *nodetest.House, dir, backup string) {
	t.Helper()
	h.Close()
	restoreDirectory(t, backup, dir)
	h.Reopen()
	if err := pears(t, h); err != nil {
		t.Fatal(err)
	}
	street.Meet(other, h)
	nodetest.AwaitSame(other, h)
	h.Close()
}

// TestRestoredStoreSignsNothingUntilCaughtUp checks that a restored store signs nothing until a peer has
// returned the device's later records. A restored data directory whose marker is
// also behind needs the user's confirmation.
func TestRestoredStoreSignsNothingUntilCaughtUp(t *testing.T) {
	for _, whole := range []bool{false, true} {
		street, ana, others := nodetest.Willow(t, false, "Bo")
		bo := others[0]
		dir, backup := bo.DataDir.StoreDir(), filepath.Join(t.TempDir(), "backup")
		if whole {
			dir = filepath.Dir(dir)
		}
		signsBehind(t, street, bo, ana, dir, backup)
		restoreDirectory(t, dir, backup)
		bo.Reopen()

		bo.Refuses(offers("Pears"), map[bool]string{false: "home/put-back", true: "home/moved"}[whole])
		street.Meet(ana, bo)
		if !whole {
			bo.Await("it signs again", func(v *view.View) bool { return v.Broken == nil })
			if err := pears(t, bo); err != nil {
				t.Error(err)
			}
			nodetest.AwaitSame(ana, bo)
			continue
		}
		bo.Await("it has noticed the other", broken("home/copy-signed"))
		bo.Refuses(offers("Pears"), "home/copy-signed")
		bo.Reopen()
		street.Meet(ana, bo)
		for range 2 { // the second comes after the end of the first pull
			if err := pears(t, ana); err != nil {
				t.Fatal(err)
			}
			nodetest.AwaitSame(ana, bo)
		}
		bo.Refuses(offers("Pears"), "home/copy-signed")
		if err := errors.Join(bo.TrustHome(t.Context()), pears(t, bo)); err != nil {
			t.Errorf("what it says to do: %v", err)
		}
		nodetest.AwaitSame(ana, bo)
		bo.Reopen()
		if err := pears(t, bo); err != nil {
			t.Errorf("after it was trusted and started again: %v", err)
		}
	}
}

// TestLaggingMarkerCatchesUpAtStart checks that a marker that lags after a power failure catches up
// at the next start, so that a later rollback of the store is detected.
func TestLaggingMarkerCatchesUpAtStart(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	path := filepath.Join(filepath.Dir(ana.DataDir.StoreDir()), "marker")
	if err := pears(t, ana); err != nil {
		t.Fatal(err)
	}
	before := must[[]byte](t)(os.ReadFile(path))
	if err := pears(t, ana); err != nil {
		t.Fatal(err)
	}
	last, _ := ana.DataDir.Marked()
	ana.Close()
	if err := os.WriteFile(path, before, 0o600); err != nil {
		t.Fatal(err)
	}
	ana.Reopen()
	if m, ok := ana.DataDir.Marked(); !ok || m.ID != last.ID {
		t.Errorf("the marker names seq %d, the store ends with %d", m.Seq, last.Seq)
	}
}

// TestAnchorIsSavedWithFirstBatch checks that an epoch's anchor is saved with its first batch.
func TestAnchorIsSavedWithFirstBatch(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	nodetest.Decide([]string{"tellers:Ana,Bo"}, ana, others[0])
	ana.Code(0) // gives the new tellers something to commit
	nodetest.AwaitSame(ana, others[0])
	stored := ana.DataDir.Secrets().Kept.Anchors
	if epochs := ana.See().State.Epochs; len(epochs) != 2 || len(stored) != 1 || stored[0] != epochs[1] {
		t.Errorf("stored are the anchors %v, of the epochs %v", stored, epochs)
	}
}

// TestGossipOfAStrangerIsIgnored checks that gossip from a peer that has not been
// accepted is ignored, whoever wrote the records.
func TestGossipOfAStrangerIsIgnored(t *testing.T) {
	street, ana, others := nodetest.Willow(t, false, "Bo")
	bo := others[0]
	street.Part(bo)
	if err := pears(t, bo); err != nil {
		t.Fatal(err)
	}
	r := must[*record.Record](t)(bo.Store.Record(bo.Store.Count() - 1))
	before := ana.See().State.Records
	pass, err := ana.Gossip(1<<40, []*record.Record{r})
	if after := ana.See().State.Records; pass || err != nil || after != before {
		t.Errorf("passed on: %v, %v; %d records were taken", pass, err, after-before)
	}
}

// TestProofOfOwnEquivocationStopsSigning checks that a copy used beside another learns from a rejection
// that its device equivocated, reports that, stops signing, and remembers it
// after a restart.
func TestProofOfOwnEquivocationStopsSigning(t *testing.T) {
	street, ana, others := nodetest.Willow(t, false, "Bo")
	bo := others[0]
	dir, backups := filepath.Dir(bo.DataDir.StoreDir()), t.TempDir()
	before, after := filepath.Join(backups, "before"), filepath.Join(backups, "after")
	signsBehind(t, street, bo, ana, dir, before)
	restoreDirectory(t, after, dir)

	restoreDirectory(t, dir, before)
	bo.Reopen()
	if err := errors.Join(bo.TrustHome(t.Context()), pears(t, bo)); err != nil {
		t.Fatal(err)
	}
	street.Meet(ana, bo)
	ana.Await("Ana holds the fork", func(*view.View) bool { return len(misbehaviourReports(ana)) == 1 })
	bo.Close()

	restoreDirectory(t, dir, after)
	bo.Reopen()
	if found := misbehaviourReports(bo); len(found) > 0 {
		t.Fatalf("before it meets anybody the first copy shows %v", found)
	}
	street.Meet(ana, bo)
	for _, when := range []string{"told", "started again"} {
		bo.Await("it knows that its device forked", func(v *view.View) bool {
			return nodetest.Says(v.Broken, "device/forked")
		})
		bo.Refuses(offers("Pears"), "device/out", "device/forked")
		nodetest.Refuse(t, bo.TrustHome(t.Context()), "device/out", "device/forked")
		found := misbehaviourReports(bo)
		if len(found) != 1 || found[0].Kind != coop.TroubleFork {
			t.Fatalf("%s: the trouble shown is %v", when, found)
		}
		signed := nodetest.Ask(bo, func(v *view.View) []computer.Signed {
			shown, err := computer.FindTrouble(v, found[0].ID.String())
			if err != nil {
				t.Errorf("%s: %v", when, err)
			}
			return computer.SignedRecords(v, shown.Evidence)
		})
		if len(signed) != 2 || signed[0].Seq != signed[1].Seq || signed[0].ID == signed[1].ID {
			t.Errorf("%s: the records shown are no fork", when)
		}
		if signed[1].Held || !signed[1].HeaderOnly {
			t.Errorf("%s: the record that is not here is shown as if it were", when)
		}
		bo.Reopen()
	}

	// The proof is in the data directory, so it survives without the store.
	bo.Close()
	if err := os.RemoveAll(bo.DataDir.StoreDir()); err != nil {
		t.Fatal(err)
	}
	bo.Reopen()
	if found := misbehaviourReports(bo); len(found) > 0 || !nodetest.Says(bo.See().Broken, "device/forked") {
		t.Errorf("without a store it shows %v, and says %v", found, bo.See().Broken)
	}
}

// misbehaviourReports returns the misbehaviour reports of a house's node.
func misbehaviourReports(h *nodetest.House) []computer.Trouble {
	return nodetest.Ask(h, func(v *view.View) []computer.Trouble {
		found, _ := computer.Troubles(v)
		return found
	})
}

// broken returns a condition that holds when a node cannot write for the given
// reason.
func broken(code string) func(*view.View) bool {
	return func(v *view.View) bool { return v.Broken != nil && v.Broken.Code == code }
}

// TestDeviceInvitationOutlastsSuspension checks that a device invitation is not used up while signing is
// suspended, and works once the data directory is trusted.
func TestDeviceInvitationOutlastsSuspension(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	code := ana.DeviceCode(0)
	if err := pears(t, ana); err != nil {
		t.Fatal(err)
	}
	dir, moved := filepath.Dir(ana.DataDir.StoreDir()), filepath.Join(t.TempDir(), "moved")
	ana.Close()
	restoreDirectory(t, moved, dir)
	restoreDirectory(t, dir, moved)
	ana.Reopen()
	phone := nodetest.Join(t, street, code, "phone")
	street.Meet(ana, phone)
	phone.Await("a reason to wait", isWaitingToJoin)
	street.Part(phone)
	if err := ana.TrustHome(t.Context()); err != nil {
		t.Fatal(err)
	}
	street.Meet(ana, phone)
	phone.Await("joined", nodetest.Joined)
}
