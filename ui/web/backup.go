package web

import (
	"time"

	"coop/crdt/reason"
	"coop/ui/api"
)

// keepBackup has the browser keep a backup, as it is made.
func keepBackup(v *visit) (string, error) {
	to := &download{visit: v, name: "coop-" + v.now.Format(time.DateOnly) + ".backup"}
	return to.ended(v.inside.node.Backups.Send(v.Context(), to))
}

func restore(*api.View, *visit) (shown, error) {
	return shown{file: "restore", title: "Put a backup back"}, nil
}

// putBack reads a backup as it is posted, behind the words that open it.
func putBack(v *visit) (string, error) {
	for file := range v.files.all {
		err := (*v.s.begin.Load()).Restore(v.Context(), file, v.typed("words"))
		if err == nil {
			v.did(v.say("Your backup is back. What happened after it comes from the others, once they are near."))
		}
		return "/", err
	}
	return "", reason.New("backup/none")
}
