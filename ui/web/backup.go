package web

import (
	"time"

	"coop/crdt/reason"
	"coop/ui/api"
)

// downloadBackup streams a new backup to the browser.
func downloadBackup(v *visit) (string, error) {
	to := &download{visit: v, name: "coop-" + v.now.Format(time.DateOnly) + ".backup"}
	return to.ended(v.inside.node.Backups.Send(v.Context(), to))
}

func restore(*api.View, *visit) (shown, error) {
	return shown{file: "restore", title: "Restore a backup"}, nil
}

// putBack restores a backup while it is being uploaded. The recovery phrase must precede the file in the form.
func putBack(v *visit) (string, error) {
	for file := range v.files.all {
		err := (*v.s.begin.Load()).Restore(v.Context(), file, v.typed("words"))
		if err == nil {
			v.did(v.say("Your backup has been restored. Later changes will arrive when another member is online."))
		}
		return "/", err
	}
	return "", reason.New("backup/none")
}
