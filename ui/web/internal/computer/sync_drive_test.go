package computer_test

import (
	"bytes"
	"fmt"
	"image/color"
	"mime/multipart"
	"net/http"
	"testing"
	"time"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/filesync"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/ui/web/internal/webtest"
)

// uploadSyncFiles uploads sync files.
func uploadSyncFiles(p *webtest.User, status int, passphrase string, files ...string) string {
	p.TB.Helper()
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	form.WriteField("passphrase", passphrase)
	for i, file := range files {
		part, _ := form.CreateFormFile("bundle", fmt.Sprintf("%d.bundle", i)) // in memory
		fmt.Fprint(part, file)
	}
	form.Close()
	resp, err := p.Client.Post(p.BaseURL+"/sync/stick", form.FormDataContentType(), &b)
	return p.Read(resp, err, status)
}

// TestSyncFilesSufficeToJoinAndTrade checks that two people who never share a network can join and trade through sync files.
func TestSyncFilesSufficeToJoinAndTrade(t *testing.T) {
	tier.Long(t)
	tier.Race(t)
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	invite, err := ana.Invite(t.Context(), 1, 0, true)
	if err != nil {
		t.Fatal(err)
	}
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, nodetest.Join(t, nodetest.NewStreet(), invite.Code, "Bo"))
	webtest.WantText(t, b.Get("/sync/stick"), "take it to the person who invited you", "verification code")
	door := uploadSyncFiles(a, http.StatusOK, "", b.Post("/sync/stick", "do", "save"))
	webtest.WantText(t, door, "Bo wants to join")
	webtest.WantText(t, a.Post("/sync/stick", "do", "admit", "id", webtest.HiddenValue(door, "id")), "Bo has joined")
	webtest.WantText(t, uploadSyncFiles(b, http.StatusOK, "", a.Post("/sync/stick", "do", "save")), "Imported", "Import the other members’")

	b.PostPictures("/offers/new", http.StatusOK, [][]byte{nodetest.Picture(color.White)}, "kind", "offer", "title", "Cheese")
	file := b.Post("/sync/stick", "do", "save", "photos", "1")
	webtest.WantText(t, uploadSyncFiles(a, http.StatusOK, "", "a letter", file[:len(file)-1], file, file),
		"0.bundle This is not a sync file", "1.bundle Th", "2.bundle Imported", "photo", "3.bundle No new changes.")
	if page := a.Get("/offers"); len(webtest.Images(page)) != 1 {
		t.Errorf("the offer has not come with its photo: %s", webtest.MainText(page))
	}
	webtest.WantText(t, uploadSyncFiles(a, http.StatusBadRequest, ""), "not a sync file")

	if testing.Short() {
		return // scrypt is slow on purpose, and far slower under the race detector
	}
	var locked bytes.Buffer
	if err := b.FileSyncer().Write(t.Context(), &locked, filesync.Order{Passphrase: "goat"}, func(int) {}); err != nil {
		t.Fatal(err)
	}
	webtest.WantText(t, uploadSyncFiles(a, http.StatusOK, "", locked.String()), "Passphrase for the file")
	webtest.WantText(t, uploadSyncFiles(a, http.StatusOK, "goat", locked.String()), "No new changes.")
}

// TestJoinRequestInASyncFileCanBeRefused checks that a join request that arrived in a sync file can be refused on the same page.
func TestJoinRequestInASyncFileCanBeRefused(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	invite, err := ana.Invite(t.Context(), 1, 0, true)
	if err != nil {
		t.Fatal(err)
	}
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, nodetest.Join(t, nodetest.NewStreet(), invite.Code, "Bo"))
	page := uploadSyncFiles(a, http.StatusOK, "", b.Post("/sync/stick", "do", "save"))
	page = a.Post("/sync/stick", "do", "refuse", "id", webtest.HiddenValue(page, "id"))
	webtest.WantText(t, page, "You refused the request from Bo")
	webtest.WantNoText(t, page, "Bo wants to join")
}

// TestPagesExplainDelaysOfADrive follows Bo from an expired invitation to a vote that arrives too late.
func TestPagesExplainDelaysOfADrive(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	bo := nodetest.Join(t, nodetest.NewStreet(), ana.Code(time.Hour), "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo)
	save := func(u *webtest.User) string { return u.Post("/sync/stick", "do", "save") }
	early := save(a)
	ana.Sleep(2 * time.Hour)
	webtest.WantText(t, uploadSyncFiles(a, http.StatusOK, "", save(b)), "the invitation has expired")
	ana.Does(people.Admit{Who: "Bo"})
	nodetest.Decide([]string{"members:Bo"}, ana)
	webtest.WantText(t, a.Post("/decisions/new?what=poll", "do", "look", "title", "Mill"),
		"Some votes may arrive too late", "Propose a grace period")

	poll := ana.Does(decide.OpenProposal{Title: "Mill", Days: 7})
	page := uploadSyncFiles(b, http.StatusOK, "", early, early, save(a))
	webtest.WantText(t, page, "Imported", "Skipped 2 files")
	webtest.WantNoText(t, page, "cannot open")
	bo.Votes(poll, "no")
	bo.Sleep(2 * 24 * time.Hour)
	webtest.WantText(t, b.Get("/sync"), "once your sync file has reached the tellers")
	ana.Sleep(8 * 24 * time.Hour)
	if save(a); len(ana.See().OpenProposals()) != 1 {
		t.Error("the sole teller closed the vote before any drive had come")
	}
	ana.Sleep(7 * 24 * time.Hour)
	uploadSyncFiles(b, http.StatusOK, "", save(a))
	webtest.WantText(t, b.Get("/decisions/"+poll.String()), "so it was not counted")
}
