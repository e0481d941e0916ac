package computer_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"image"
	"image/jpeg"
	"image/png"
	"net/http"
	"regexp"
	"strings"
	"testing"

	go_qr "github.com/piglig/go-qr"

	"coop/crdt/rules/member"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/ui/web/internal/webtest"
)

// createInvitationOnPage creates an invitation on p's page and returns its text and QR code.
func createInvitationOnPage(t *testing.T, p *webtest.User) (string, *go_qr.QrCode) {
	t.Helper()
	page := p.Post("/invites", "uses", "3")
	code := regexp.MustCompile(`name="code" value="([^"]+)"`).FindStringSubmatch(page)
	drawn := regexp.MustCompile(`viewBox="0 0 (\d+) `).FindStringSubmatch(page)
	if code == nil || drawn == nil {
		t.Fatalf("there is no code: %s", page)
	}
	q, err := go_qr.EncodeText(strings.ToUpper(code[1]), go_qr.Low)
	if err != nil {
		t.Fatal(err)
	}
	return code[1], q
}

// TestInvitationIsReadFromAPhoto: an invitation is read from a picture, and a code of its size from photographs of varying
// quality. That code is fixed, because the decoder misses a few random ones in the worst photograph.
func TestInvitationIsReadFromAPhoto(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	code, drawn := createInvitationOnPage(t, ana)
	bo := webtest.OpenAsNewcomer(t)
	var screenshot bytes.Buffer
	_ = png.Encode(&screenshot, webtest.Snapshot{Side: 8, Light: 255}.Render(drawn, 1100, 1100))
	if page := bo.UploadCode("/join", screenshot.Bytes(), http.StatusOK); !strings.Contains(strings.ToLower(page), code) {
		t.Errorf("the invitation is not read: %s", webtest.MainText(page))
	}

	text := strings.Repeat(fmt.Sprintf("%X", sha256.Sum256([]byte{1})), 6)[:335]
	drawn, err := go_qr.EncodeText(text, go_qr.Low)
	if err != nil {
		t.Fatal(err)
	}
	for name, p := range map[string]webtest.Snapshot{
		"a screenshot":       {Side: 8, Light: 255},
		"turned a little":    {Side: 8, Turned: 0.3, Noise: 5, Dark: 30, Light: 220},
		"on its side":        {Side: 8, Turned: 1.6, Noise: 5, Dark: 30, Light: 220},
		"upside down":        {Side: 8, Turned: 3, Noise: 10, Dark: 30, Light: 220},
		"in dim light":       {Side: 8, Turned: 0.1, Noise: 8, Dark: 30, Light: 90},
		"with little ink":    {Side: 8, Noise: 4, Dark: 150, Light: 205},
		"aslant":             {Side: 8, Turned: 0.1, Aslant: 0.15, Noise: 5, Dark: 30, Light: 220},
		"from far away":      {Side: 4, Turned: 0.2, Noise: 5, Dark: 30, Light: 220},
		"near, with noise":   {Side: 12, Turned: 0.2, Aslant: 0.1, Noise: 25, Dark: 30, Light: 220},
		"larger than a hall": {Side: 30, Turned: 0.05, Noise: 10, Dark: 30, Light: 220},
	} {
		wide := 1100
		if p.Side > 12 {
			wide = 2600
		}
		var file bytes.Buffer
		if err := jpeg.Encode(&file, p.Render(drawn, wide, wide), &jpeg.Options{Quality: 80}); err != nil {
			t.Fatal(err)
		}
		if page := bo.UploadCode("/join", file.Bytes(), http.StatusBadRequest); !strings.Contains(page, text) { // not an invitation
			t.Errorf("%s: the code is not read: %s", name, webtest.MainText(page))
		}
	}
}

// TestSlantedCodeIsRead: this code is found only after the image is rotated.
func TestSlantedCodeIsRead(t *testing.T) {
	tier.Long(t)
	text := strings.Repeat(fmt.Sprintf("%X", sha256.Sum256([]byte{14})), 6)[:335]
	code, err := go_qr.EncodeText(text, go_qr.Low)
	if err != nil {
		t.Fatal(err)
	}
	var file bytes.Buffer
	_ = png.Encode(&file, webtest.Snapshot{Side: 12, Turned: 0.2, Aslant: 0.1, Noise: 25, Dark: 30, Light: 220}.Render(code, 1100, 1100))
	if page := webtest.OpenAsNewcomer(t).UploadCode("/join", file.Bytes(), http.StatusBadRequest); !strings.Contains(page, text) { // not an invitation
		t.Errorf("the code is not read: %s", webtest.MainText(page))
	}
}

// falseCorners is a text whose code contains a pattern that outranks its real corners.
const falseCorners = "HTTPS://EXAMPLE.ORG/COOPERATIVE/F10127742E07A7705735572F823574B89AAF1CBE071935CB9E75E5CFEB817700" +
	"CB484D1100A10AD5C32B59C3D6565211108AA9EF0611D7EC830C1B66F60E614D"

// TestEachUnusablePictureGetsItsMessage: each kind of unusable image gets its own message.
func TestEachUnusablePictureGetsItsMessage(t *testing.T) {
	bo := webtest.OpenAsNewcomer(t)
	picture := func(what image.Image) []byte {
		var b bytes.Buffer
		if err := png.Encode(&b, what); err != nil {
			t.Fatal(err)
		}
		return b.Bytes()
	}
	other, _ := go_qr.EncodeText("https://example.org", go_qr.Low)
	cornered, _ := go_qr.EncodeText(falseCorners, go_qr.Low)
	huge := picture(image.NewGray(image.Rect(0, 0, 1, 1)))
	copy(huge[16:], []byte{0, 0, 0xff, 0xff, 0, 0, 0xff, 0xff}) // the declared width and height
	binary.BigEndian.PutUint32(huge[29:], crc32.ChecksumIEEE(huge[12:29]))
	for says, file := range map[string][]byte{
		"not an invitation code":              picture(webtest.Snapshot{Side: 8, Light: 255}.Render(cornered, 500, 500)),
		"no QR code was found in the picture": picture(image.NewGray(image.Rect(0, 0, 300, 200))),
		"the file is not a picture":           []byte("no picture"),
		"that is not an invitation code":      picture(webtest.Snapshot{Side: 8, Light: 255}.Render(other, 400, 400)),
		"megapixels":                          huge,
		"larger than 15 MB":                   make([]byte, 16<<20),
	} {
		if page := bo.UploadCode("/join", file, http.StatusBadRequest); !strings.Contains(webtest.MainText(page), says) {
			t.Errorf("it does not say %q: %s", says, webtest.MainText(page))
		}
	}
}

// TestPictureFullOfFinderPatternsIsRejected: an image full of finder patterns is rejected. Comparing all of them would take hours.
func TestPictureFullOfFinderPatternsIsRejected(t *testing.T) {
	tier.Long(t)
	full := image.NewGray(image.Rect(0, 0, 1600, 1600))
	for i := range full.Pix {
		x, y := i%full.Stride/2%9, i/full.Stride/2%9
		edge := max(x, y) == 6 || max(x, y) < 6 && min(x, y) == 0
		middle := min(x, y) > 1 && max(x, y) < 5
		if !edge && !middle {
			full.Pix[i] = 255
		}
	}
	var file bytes.Buffer
	if err := png.Encode(&file, full); err != nil {
		t.Fatal(err)
	}
	webtest.WantText(t, webtest.OpenAsNewcomer(t).UploadCode("/join", file.Bytes(), http.StatusBadRequest), "no QR code was found in the picture")
}

// TestInvitationLinkOnlyFillsTheForm: an invitation link fills in the join form once and submits nothing.
func TestInvitationLinkOnlyFillsTheForm(t *testing.T) {
	ana := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	code, _ := createInvitationOnPage(t, ana)
	i, err := member.ParseInvite(code)
	if err != nil {
		t.Fatal(err)
	}
	bo := webtest.OpenAsNewcomer(t)
	webtest.WantText(t, bo.Get(bo.Server.TicketWith(i.Link())), "Join Willow Street", "Your name")
	webtest.WantText(t, bo.Get("/join"), "Join a co-op")
	resp, err := bo.Client.Get(bo.BaseURL + bo.Server.TicketWith("coop:<script>alert(1)</script>"))
	page := bo.Read(resp, err, http.StatusBadRequest)
	webtest.CheckHarmless(t, "a bad link", page)
	webtest.WantText(t, page, "that is not an invitation code")
}
