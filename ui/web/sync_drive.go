package web

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/ui/api"
)

// drivePath is the page for syncing by USB drive.
const drivePath = "/sync/stick"

// importedFile is the result of importing one sync file.
type importedFile struct {
	File                         string
	Records, Photos, Attachments int        // how many were new
	Latest                       *time.Time // the time of the file's latest record, or nil if it has none
	Wrong                        *api.Said  // why the file could not be read to its end, or nil
}

// importedFiles holds the results of one upload.
type importedFiles []importedFile

// NeedsPassphrase reports whether a file failed because its passphrase was missing or wrong.
func (d importedFiles) NeedsPassphrase() bool {
	return slices.ContainsFunc(d, func(f importedFile) bool {
		return findReason(f.Wrong, "bundle/needs-passphrase") != nil ||
			findReason(f.Wrong, "bundle/other-passphrase") != nil
	})
}

func showDrive(_ *api.View, r *visit) (pageResult, error) {
	imported, _ := r.result.(importedFiles)
	return pageResult{file: "stick", title: "Sync by USB drive", data: imported, live: "door"}, nil
}

// downloadSyncFile streams a sync file to the browser. The file has all records, because a page cannot inspect the
// drive to see what its readers already have.
func downloadSyncFile(v *visit) (string, error) {
	have, err := ask(v, api.HaveR, api.Nothing{})
	if err != nil {
		return "", err
	}
	to := &download{visit: v, name: api.BundleName(have.Coop, have.Device)}
	_, err = api.Fetch(v.Context(), v.backend.client, api.BundleR, api.BundleQ{Photos: v.typed("photos") != ""}, to)
	return to.finish(err)
}

// importSyncFiles imports sync files while they are being uploaded. A file that fails does not stop the others.
func importSyncFiles(v *visit) (string, error) {
	var all importedFiles
	q := api.ReadBundleQ{Passphrase: v.PostForm.Get("passphrase")}
	for file := range v.files.all {
		came, err := api.Send(v.Context(), v.backend.client, api.ReadBundleR, q, file)
		if err != nil {
			came.Broken = &v.localizeError(err).Said
		}
		all = append(all, importedFile{
			file.FileName(), came.Records, came.Photos, came.Attachments, came.Latest, came.Broken,
		})
	}
	if all == nil {
		return "", reason.New("bundle/none")
	}
	v.result = all
	return showAgain, nil
}
