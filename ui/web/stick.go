package web

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/ui/api"
)

// stickPath is the page on which news go into a file that somebody carries, and come out of those of others.
const stickPath = "/sync/stick"

// brought is what came of one file.
type brought struct {
	File            string
	Records, Photos int
	Latest          *time.Time
	Wrong           *api.Said // why it was not read, or not to its end; nil: it was
}

// stickD is what came of the files that were just read.
type stickD []brought

// Locked reports whether one of them wants a passphrase, or another one.
func (d stickD) Locked() bool {
	return slices.ContainsFunc(d, func(b brought) bool {
		return within(b.Wrong, "bundle/needs-passphrase") != nil || within(b.Wrong, "bundle/other-passphrase") != nil
	})
}

func stick(_ *api.View, r *visit) (shown, error) {
	came, _ := r.made.(stickD)
	return shown{file: "stick", title: "Share by a USB stick", data: came, live: "door"}, nil
}

// saveNews has the browser keep a bundle of all that is here. A page cannot look at the stick, so it knows nothing of
// what the readers have.
func saveNews(v *visit) (string, error) {
	have, err := api.Ask(v.Context(), v.inside.client, api.HaveR, api.Nothing{})
	if err != nil {
		return "", err
	}
	to := &download{visit: v, name: api.BundleName(have.Coop, have.Device)}
	_, err = api.Fetch(v.Context(), v.inside.client, api.BundleR, api.BundleQ{Photos: v.typed("photos") != ""}, to)
	return to.ended(err)
}

// readNews reads bundles as they are posted. One that cannot be read keeps no other from it.
func readNews(v *visit) (string, error) {
	var all stickD
	q := api.ReadBundleQ{Passphrase: v.PostForm.Get("passphrase")}
	for file := range v.files.all {
		came, err := api.Send(v.Context(), v.inside.client, api.ReadBundleR, q, file)
		if err != nil {
			came.Broken = &v.wrong(err).Said
		}
		all = append(all, brought{file.FileName(), came.Records, came.Photos, came.Latest, came.Broken})
	}
	if all == nil {
		return "", reason.New("bundle/none")
	}
	v.made = all
	return again, nil
}
