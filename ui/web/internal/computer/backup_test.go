package computer_test

import (
	"context"
	"image/color"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/node/service/billing"
	"coop/ui/web/internal/webtest"
)

func TestSoleVoterGoesOnAfterARestore(t *testing.T) {
	street := nodetest.NewStreet()
	laptop := nodetest.Found(t, street, "Ana", "euro")
	laptop.Does(billing.SetUpBilling{Address: new("12 Willow Street"), Next: new("A-0041")})
	desk := restoreOnNewComputer(t, street, laptop)
	a := webtest.OpenAsMember(t, desk)
	for _, path := range []string{"/computer/teller?restored=1", "/sync/others"} {
		webtest.WantText(t, a.Get(path), "Is your old computer gone for good?", "Last invoice number you sent")
	}
	page := a.PostExpecting("/computer/teller", http.StatusBadRequest, "do", "take-over", "number", "43")
	webtest.WantText(t, page, "does not look like your invoice numbers")

	home := a.Post("/computer/teller", "do", "take-over", "number", "A-0043")
	webtest.WantText(t, home, "your old one has been removed", "Your next invoice gets the number A-0044")
	awaitTellers(desk, desk)
	awaitConfirmed(desk)
	webtest.WantNoText(t, a.Get("/"), "Move teller role", "Lost a device?", "did not count")
}

func TestBackupFolderIsChosenAfterThePhraseIsWrittenDown(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	a, folder := webtest.OpenAsMember(t, ana), t.TempDir()
	webtest.WantText(t, a.Get("/"), "Choose a folder for automatic backups")
	webtest.WantNoText(t, a.Get("/settings"), "Back up to this folder")
	page := a.PostExpecting("/settings", http.StatusConflict, "do", "backup-folder", "folder", folder)
	webtest.WantText(t, page, "write it down first")

	if err := ana.ForgetWords(t.Context(), ""); err != nil {
		t.Fatal(err)
	}
	page = a.Post("/settings", "do", "backup-folder", "folder", ` "`+folder+`" `)
	webtest.WantText(t, page, "Latest backup", "on the same disk")
	if written, _ := filepath.Glob(filepath.Join(folder, "*", "*.backup")); len(written) != 1 {
		t.Errorf("the folder has %q", written)
	}
	webtest.WantNoText(t, a.Get("/"), "automatic backup")
	webtest.WantNoText(t, a.Post("/settings", "do", "backup-off"), "Latest backup", "Don’t ask again")
	webtest.WantNoText(t, a.Get("/"), "automatic backup")
}

func TestSettingsSayWhatIsInNoBackup(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	a := webtest.OpenAsMember(t, ana)
	webtest.WantNoText(t, a.Get("/settings"), "in a backup yet", "All changes are backed up")
	ana.Backup()
	webtest.WantText(t, a.Get("/settings"), "All changes are backed up.")
	ana.Offers("Soup")
	ana.Offers("Bread")
	webtest.WantText(t, a.Get("/settings"), "2 changes are not in a backup yet.")
}

// backedUpDaysAgo returns a founder whose automatic backup in folder has a photo, and is three days old.
func backedUpDaysAgo(t *testing.T) (ana *nodetest.House, folder string) {
	street := nodetest.NewStreet()
	street.ClockOffset = -80 * time.Hour
	ana, folder = nodetest.Found(t, street, "Ana"), t.TempDir()
	ana.Offers("Jam", nodetest.Picture(color.White))
	if err := ana.Backups.ChooseFolder(t.Context(), folder); err != nil {
		t.Fatal(err)
	}
	return ana, folder
}

func TestRestoreFromAFolderSaysHowOldItsBackupIs(t *testing.T) {
	ana, folder := backedUpDaysAgo(t)
	p := webtest.NewBeginner(t, nodetest.NewStreet(), nil)
	page := p.PostExpecting("/restore", http.StatusBadRequest, "words", ana.Phrase(), "backup-path", t.TempDir())
	webtest.WantText(t, page, "there is no automatic backup in")

	page = p.Post("/restore", "words", ana.Phrase(), "backup-path", folder)
	webtest.WantText(t, page, "has been restored. It is 3 days old.")
	webtest.WantNoText(t, page, "were missing")

	blobs, _ := filepath.Glob(filepath.Join(folder, "*", "files", "*", "*"))
	if err := os.Remove(blobs[0]); err != nil {
		t.Fatal(err)
	}
	p = webtest.NewBeginner(t, nodetest.NewStreet(), nil)
	page = p.Post("/restore", "words", ana.Phrase(), "backup-path", folder)
	webtest.WantText(t, page, "Some photos or attached files were missing")
}

// backupPages visits the settings of automatic backups.
func backupPages(t *testing.T, ctx context.Context) {
	ana, _ := backedUpDaysAgo(t)
	ana.Offers("Soup")
	webtest.CheckPages(t, ctx, webtest.SignIn(t, ctx, ana), map[string]string{"settings-backup": "/settings#backup"})
}
