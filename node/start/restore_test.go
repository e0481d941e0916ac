package start_test

import (
	"bytes"
	"errors"
	"image/color"
	"os"
	"path/filepath"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/backup"
	"coop/node/keys"
	"coop/node/service/payments"
	"coop/node/start"
	"coop/node/view"
)

// TestRestoredFolderIsNewDevice checks that a restored folder is a new device, and that it and the original can both
// sign without equivocation.
func TestRestoredFolderIsNewDevice(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	soup, photos := bo.Offers("Soup", nodetest.Picture(color.White))
	bread, _ := ana.Offers("Bread")
	nodetest.AwaitSame(ana, bo)
	if err := bo.Hide(t.Context(), bread.String(), true); err != nil {
		t.Fatal(err)
	}
	street.Part(bo)
	kept := bo.Backup()
	for _, secret := range []keys.Secret{bo.DataDir.Secrets().Device, bo.DataDir.Secrets().Transport} {
		if bytes.Contains(kept, secret[:]) {
			t.Error("a backup has a secret key in it")
		}
	}
	bo.Does(payments.Pay{Who: "Ana", Amount: "1", Unit: "hour"}) // not in the backup

	phone := nodetest.Restore(t, street, kept, bo.Phrase(), "phone")
	v := phone.Await("a computer of Bo's", nodetest.Joined)
	if v.Me.Name != "Bo" || v.Device == bo.See().Device {
		t.Errorf("%s came back, with the key %v", v.Me.Name, v.Device)
	}
	if len(v.Hidden) != 1 || v.Hidden[0] != bread || !v.HasPhoto(photos[0].Small) || !v.State.Listings.Has(soup) {
		t.Errorf("hidden %v, a photo %t", v.Hidden, v.HasPhoto(photos[0].Small))
	}
	phone.Does(payments.Pay{Who: "Ana", Amount: "2", Unit: "hour"})
	street.Meet(ana, bo, phone)
	nodetest.AwaitSame(ana, bo, phone)
	for _, h := range []*nodetest.House{bo, phone} {
		h.Does(payments.Pay{Who: "Ana", Amount: "0.50", Unit: "hour"})
	}
	nodetest.AwaitSame(ana, bo, phone)
	if all := nodetest.Ask(ana, func(v *view.View) int { _, of := v.Coop.Troubles(); return of }); all != 0 {
		t.Errorf("%d troubles", all)
	}
	if me := ana.See().State.People; len(bo.See().Me.Devices) != 2 || me.Members.Len() != 2 {
		t.Errorf("Bo has %d computers, and there are %d people", len(bo.See().Me.Devices), me.Members.Len())
	}
}

// TestFailedRestoreCanBeRetried checks that a failed restore leaves the folder ready for another attempt.
func TestFailedRestoreCanBeRetried(t *testing.T) {
	tier.Long(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	ana.Offers("Soup", nodetest.Picture(color.White))
	kept, words := ana.Backup(), ana.Phrase()
	dir := filepath.Join(t.TempDir(), "new")
	dataDir, err := keys.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { dataDir.Close() }()
	refused := func(b []byte, words, code string) {
		t.Helper()
		_, err := start.Restore(dataDir, bytes.NewReader(b), words, "")
		nodetest.Refuse(t, err, code)
		if files, _ := filepath.Glob(filepath.Join(dir, "[^l]*")); !dataDir.Empty() || len(files) > 0 {
			t.Errorf("%s leaves behind %v", code, files)
		}
	}
	refused(kept, "soup", "phrase/length")
	refused(kept, keys.NewPhrase().String(), backup.OtherWords)
	refused(kept[:len(kept)-1], words, backup.Damaged)
	refused([]byte("a letter"), words, backup.None)

	lost := filepath.Join(t.TempDir(), "lost") // the data directory as a power failure would leave it
	cut := errors.New("the power is gone")
	err = dataDir.Refill(func() (keys.Secrets, error) {
		return keys.Secrets{}, errors.Join(cut, os.CopyFS(lost, os.DirFS(dir)))
	})
	if !errors.Is(err, cut) {
		t.Fatal(err)
	}
	nodetest.Refuse(t, keys.Missing(lost), keys.Unfinished)

	if _, err := start.Restore(dataDir, bytes.NewReader(kept), words, ""); err != nil {
		t.Fatal(err)
	}
	_, err = start.Restore(dataDir, bytes.NewReader(kept), words, "")
	nodetest.Refuse(t, err, keys.HasCoop)
}
