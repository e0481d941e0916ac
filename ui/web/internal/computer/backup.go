package computer

import (
	"time"

	"coop/crdt/reason"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// downloadBackup streams a new backup to the browser.
func downloadBackup(v *kit.Request) (string, error) {
	to := &kit.DownloadWriter{Request: v, Name: "coop-" + v.Now.Format(time.DateOnly) + ".backup"}
	return to.Finish(v.Backend.Node.Backups.Send(v.Context(), to))
}

func showRestore(*api.Presenter, *kit.Request) (kit.Page, error) {
	return kit.Page{Template: "restore", Title: "Restore a backup"}, nil
}

// restoreBackup restores a backup while it is being uploaded. The recovery phrase must precede the file in the form.
func restoreBackup(v *kit.Request) (string, error) {
	for file := range v.Files.All {
		err := (*v.Server.Beginner.Load()).Restore(v.Context(), file, v.Typed("words"))
		if err == nil {
			v.SetConfirmation(
				v.Say("Your backup has been restored. Later changes will arrive when another member is online."))
		}
		return "/", err
	}
	return "", reason.New("backup/none")
}
