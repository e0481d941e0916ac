package computer_test

import (
	"strings"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/web/internal/webtest"
)

// chosenFolder is a letterbox that leaves it to the test to tell the node about the folder.
type chosenFolder struct{}

func (chosenFolder) Choose(string) error { return nil }
func (chosenFolder) Status() (api.FolderResponse, error) {
	return api.FolderResponse{Path: "/media/VALLES"}, nil
}

func TestPagesSayWhenADriveCanBePulled(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	poll := ana.Does(decide.OpenProposal{Title: "A second water tank"})
	nodetest.AwaitSame(ana, bo)
	street.Part(ana)
	bo.Await("no peers", func(v *view.View) bool { return len(v.Peers) == 0 })
	b := webtest.OpenAsMember(t, bo)
	b.Server.Attach(bo.Node, api.Process{SharedFolder: chosenFolder{}})
	folder := view.Folder{Path: "/media/VALLES", Drive: true, Saved: bo.Now()}
	written := func() {
		t.Helper()
		folder.Records = nodetest.Ask(bo, func(v *view.View) int { return v.Coop.History().Len() })
		if err := bo.SetFolder(t.Context(), folder); err != nil {
			t.Fatal(err)
		}
	}
	wantHeader := func(word string) {
		t.Helper()
		if page := b.Get("/decisions"); !strings.Contains(page, word) {
			t.Errorf("the header does not say %q", word)
		}
	}

	written()
	webtest.WantText(t, b.Get("/sync"), "Your changes are on the drive. You can pull it.", "VALLES")
	wantHeader("On the drive")
	bo.Votes(poll, proposal.No)
	webtest.WantText(t, b.Get("/sync"), "Writing to the drive. Leave it in.")
	webtest.WantNoText(t, b.Get("/sync"), "You can pull it")
	wantHeader("Writing to the drive")
	folder.Files = []view.FolderFile{{Name: "a.bundle", Device: ana.See().Device, Modified: bo.Now()}}
	written()
	webtest.WantText(t, b.Get("/sync"), "You can pull it.", "Get the drive to Ana by", "A second water tank", "By drive")

	folder.Drive = false
	written()
	webtest.WantText(t, b.Get("/sync"), "Your changes are in the shared folder")
	wantHeader("In the shared folder")
	webtest.WantNoText(t, b.Get("/"), "Show the shared folder")

	folder.Files = []view.FolderFile{
		{Name: "a.bundle", Device: ana.See().Device, Problem: reason.New("letterbox/placeholder"), Lasting: true},
	}
	written()
	webtest.WantText(t, b.Get("/sync"), "1 file from someone else could not be used.", "has not been downloaded")
	webtest.WantNoText(t, b.Get("/sync"), "No one else has a file")
	webtest.WantText(t, b.Get("/"), "Ana", "has not been downloaded", "Show the shared folder")

	folder.Drive = true
	folder.Failure = reason.New("letterbox/failed", folder.Path, reason.New("letterbox/full"))
	written()
	webtest.WantText(t, b.Get("/"), "not enough free space")
	wantHeader("The drive is full")

	folder = view.Folder{Path: folder.Path, Absent: true, Failure: reason.New("letterbox/absent", folder.Path)}
	written()
	webtest.WantText(t, b.Get("/sync"), "Not available now")
	webtest.WantNoText(t, b.Get("/"), "Show the shared folder")
}

func TestProposalFormSuggestsTimeForADrive(t *testing.T) {
	const day = 24 * time.Hour
	street, ana, _ := nodetest.Willow(t, true, "Bo")
	street.Part(ana)
	ana.Await("no peers", func(v *view.View) bool { return len(v.Peers) == 0 })
	ana.Sleep(8 * day)
	a := webtest.OpenAsMember(t, ana)
	webtest.WantNoText(t, a.Get("/decisions/new"), "too late")
	if err := ana.SetFolder(t.Context(), view.Folder{Path: "/media/VALLES"}); err != nil {
		t.Fatal(err)
	}
	webtest.WantText(t, a.Get("/decisions/new"), "Allow 15 days, or some votes may arrive too late.")
}
