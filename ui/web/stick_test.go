package web_test

import (
	"bytes"
	"fmt"
	"image/color"
	"mime/multipart"
	"net/http"
	"testing"

	"coop/node/courier"
	"coop/node/nodetest"
)

// reads has somebody read the files of a stick.
func (p *person) reads(status int, passphrase string, files ...string) string {
	p.t.Helper()
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	form.WriteField("passphrase", passphrase)
	for i, file := range files {
		part, _ := form.CreateFormFile("bundle", fmt.Sprintf("%d.bundle", i)) // in memory
		fmt.Fprint(part, file)
	}
	form.Close()
	resp, err := p.browser.Post(p.at+"/sync/stick", form.FormDataContentType(), &b)
	return p.read(resp, err, status)
}

// TestStick: two people who never share a network join, and trade, by files that their pages save and read.
func TestStick(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	invite, err := ana.Invite(t.Context(), 1, 0, true)
	if err != nil {
		t.Fatal(err)
	}
	a, b := sit(t, ana), sit(t, nodetest.Join(t, nodetest.NewStreet(), invite.Code, "Bo"))
	says(t, b.get("/sync/stick"), "take it to who gave you the code", "which four words")
	door := a.reads(http.StatusOK, "", b.post("/sync/stick", "do", "save"))
	says(t, door, "Bo wants to join")
	says(t, a.post("/sync/stick", "do", "admit", "id", hidden(door, "id")), "Bo is in")
	says(t, b.reads(http.StatusOK, "", a.post("/sync/stick", "do", "save")), "It brought", "Read what the others left")

	b.choose("/offers/new", http.StatusOK, [][]byte{nodetest.Picture(color.White)}, "kind", "offer", "title", "Cheese")
	file := b.post("/sync/stick", "do", "save", "photos", "1")
	says(t, a.reads(http.StatusOK, "", "a letter", file[:len(file)-1], file, file),
		"0.bundle This is no bundle", "1.bundle Th", "2.bundle It brought", "came along", "3.bundle It has nothing new.")
	if page := a.get("/offers"); len(images(page)) != 1 {
		t.Errorf("the offer has not come with its photo: %s", seen(page))
	}
	says(t, a.reads(http.StatusBadRequest, ""), "no bundle")

	if testing.Short() {
		return // scrypt is slow on purpose, and far slower under the race detector
	}
	var locked bytes.Buffer
	if err := b.Courier().Write(t.Context(), &locked, courier.Order{Passphrase: "goat"}, func(int) {}); err != nil {
		t.Fatal(err)
	}
	says(t, a.reads(http.StatusOK, "", locked.String()), "opens with a passphrase", "Passphrase")
	says(t, a.reads(http.StatusOK, "goat", locked.String()), "It has nothing new.")
}
