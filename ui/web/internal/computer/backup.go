package computer

import (
	"io"
	"time"

	"coop/crdt/reason"
	"coop/node/backup"
	"coop/node/files"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

// downloadBackup streams a new backup to the browser.
func downloadBackup(r *kit.Request) (string, error) {
	to := &kit.DownloadWriter{Request: r, Name: "coop-" + r.Now.Format(time.DateOnly) + ".backup"}
	return to.Finish(r.Backend.Node.Backups.Send(r.Context(), to))
}

func showRestore(*api.Presenter, *kit.Request) (kit.Page, error) {
	return kit.Page{Template: "restore", Title: "Restore a backup"}, nil
}

// restoreBackup restores a backup while it is being uploaded, or else the one at the typed path. The other fields must
// precede the file in the form.
func restoreBackup(r *kit.Request) (string, error) {
	path := files.CleanPath(r.Typed("backup-path"))
	for upload := range r.Files.All {
		if path == "" { // otherwise the upload may be an automatic backup, without the files beside it
			return restoreFrom(r, upload)
		}
	}
	if path == "" {
		return "", reason.New("backup/not-chosen")
	}
	file, err := backup.Open(path)
	if err != nil {
		return "", err
	}
	defer file.Close()
	return restoreFrom(r, file)
}

func restoreFrom(r *kit.Request, from io.Reader) (string, error) {
	held, err := (*r.Server.Beginner.Load()).Restore(r.Context(), from, r.Typed("words"))
	if err != nil {
		return "", err
	}
	restored := computerapi.BackupOf(held)
	made := r.FormatDate("2 January 2006, 15:04", restored.Time.Local())
	done := r.Say("Your backup of {0} has been restored.", made)
	if days := restored.DaysOld(r.Now); days > 0 {
		done += " <b>" + r.SayCount("It is 1 day old.", "It is {0} days old.", days) + "</b>"
	}
	done += " " + r.Say("Later changes arrive only if another device has them.")
	if restored.Incomplete {
		done += " <b>" + r.Say("Some photos or attached files were missing from the backup folder.") + "</b>"
	}
	r.SetConfirmation(done)
	return seatMovePath + "?restored=1", nil
}

func chooseBackupFolder(r *kit.Request) (string, error) {
	_, err := kit.Call(r, computerapi.SetAutoBackupRoute, computerapi.SetAutoBackupRequest{Folder: r.Typed("folder")})
	return "#backup", err
}

func stopAutoBackups(r *kit.Request) (string, error) {
	_, err := kit.Call(r, computerapi.SetAutoBackupRoute, computerapi.SetAutoBackupRequest{Off: true})
	return "#backup", err
}

// UnsavedChanges returns the number of changes since the latest backup, or 0 if there is no backup.
func (d settingsPage) UnsavedChanges() int {
	if d.AutoBackup.Unsaved == nil {
		return 0
	}
	return *d.AutoBackup.Unsaved
}
