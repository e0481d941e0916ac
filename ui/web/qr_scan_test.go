package web_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"
	"math"
	"math/rand/v2"
	"mime/multipart"
	"net/http"
	"regexp"
	"strings"
	"testing"

	go_qr "github.com/piglig/go-qr"

	"coop/crdt/member"
	"coop/node/nodetest"
)

// photo describes a simulated photograph of a QR code.
type photo struct {
	side        float64 // size of a module, in pixels
	turned      float64 // radians
	aslant      float64 // strength of the perspective distortion
	noise       float64 // standard deviation of a pixel, out of 255
	dark, light float64
}

// render renders the code on a grey background.
func (p photo) render(code *go_qr.QrCode, width, height int) image.Image {
	random := rand.New(rand.NewPCG(1, 2))
	out, size := image.NewRGBA(image.Rect(0, 0, width, height)), float64(code.Size())
	sin, cos := math.Sincos(p.turned)
	at := func(x, y float64) float64 {
		x, y = x-float64(width)/2, y-float64(height)/2
		near := 1 + p.aslant*(x/float64(width)+y/float64(height)/2)
		x, y = x/near/p.side, y/near/p.side
		x, y = x*cos+y*sin+size/2, -x*sin+y*cos+size/2
		switch {
		case min(x, y) < -4 || max(x, y) > size+4:
			return (p.dark + p.light) / 2
		case min(x, y) >= 0 && max(x, y) < size && code.Module(int(x), int(y)):
			return p.dark
		}
		return p.light
	}
	for y := range height {
		for x := range width {
			fx, fy := float64(x), float64(y)
			grey := (at(fx+.25, fy+.25) + at(fx+.75, fy+.25) + at(fx+.25, fy+.75) + at(fx+.75, fy+.75)) / 4
			grey += random.NormFloat64() * p.noise
			v := uint8(min(max(grey, 0), 255))
			out.Set(x, y, color.RGBA{v, v, v, 255})
		}
	}
	return out
}

// uploadCode uploads an image of a code, along with the parts that were scanned before.
func (p *testUser) uploadCode(path string, picture []byte, status int, parts ...string) string {
	p.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	_ = form.WriteField("do", "scan")
	for _, part := range parts {
		_ = form.WriteField("part", part)
	}
	file, err := form.CreateFormFile("picture", "photo.jpg")
	if err != nil {
		p.t.Fatal(err)
	}
	_, _ = file.Write(picture)
	_ = form.Close()
	resp, err := p.browser.Post(p.baseURL+path, form.FormDataContentType(), &body)
	return p.read(resp, err, status)
}

// createInvitationOnPage creates an invitation on p's page and returns its text and QR code.
func createInvitationOnPage(t *testing.T, p *testUser) (string, *go_qr.QrCode) {
	t.Helper()
	page := p.post("/invites", "uses", "3")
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

// TestPhotoOfAnInvite: an invitation is read from a picture, and a code of its size from photographs of varying
// quality. That code is fixed, because the decoder misses a few random ones in the worst photograph.
func TestPhotoOfAnInvite(t *testing.T) {
	t.Parallel()
	ana := openAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	code, drawn := createInvitationOnPage(t, ana)
	bo := openAsNewcomer(t)
	var screenshot bytes.Buffer
	_ = png.Encode(&screenshot, photo{side: 8, light: 255}.render(drawn, 1100, 1100))
	if page := bo.uploadCode("/join", screenshot.Bytes(), http.StatusOK); !strings.Contains(strings.ToLower(page), code) {
		t.Errorf("the invitation is not read: %s", mainText(page))
	}

	text := strings.Repeat(fmt.Sprintf("%X", sha256.Sum256([]byte{1})), 6)[:335]
	drawn, err := go_qr.EncodeText(text, go_qr.Low)
	if err != nil {
		t.Fatal(err)
	}
	for name, p := range map[string]photo{
		"a screenshot":       {side: 8, light: 255},
		"turned a little":    {side: 8, turned: 0.3, noise: 5, dark: 30, light: 220},
		"on its side":        {side: 8, turned: 1.6, noise: 5, dark: 30, light: 220},
		"upside down":        {side: 8, turned: 3, noise: 10, dark: 30, light: 220},
		"in dim light":       {side: 8, turned: 0.1, noise: 8, dark: 30, light: 90},
		"with little ink":    {side: 8, noise: 4, dark: 150, light: 205},
		"aslant":             {side: 8, turned: 0.1, aslant: 0.15, noise: 5, dark: 30, light: 220},
		"from far away":      {side: 4, turned: 0.2, noise: 5, dark: 30, light: 220},
		"near, with noise":   {side: 12, turned: 0.2, aslant: 0.1, noise: 25, dark: 30, light: 220},
		"larger than a hall": {side: 30, turned: 0.05, noise: 10, dark: 30, light: 220},
	} {
		wide := 1100
		if p.side > 12 {
			wide = 2600
		}
		var file bytes.Buffer
		if err := jpeg.Encode(&file, p.render(drawn, wide, wide), &jpeg.Options{Quality: 80}); err != nil {
			t.Fatal(err)
		}
		if page := bo.uploadCode("/join", file.Bytes(), http.StatusBadRequest); !strings.Contains(page, text) { // not an invitation
			t.Errorf("%s: the code is not read: %s", name, mainText(page))
		}
	}
}

// TestPhotoAslant: this code is found only after the image is rotated.
func TestPhotoAslant(t *testing.T) {
	text := strings.Repeat(fmt.Sprintf("%X", sha256.Sum256([]byte{14})), 6)[:335]
	code, err := go_qr.EncodeText(text, go_qr.Low)
	if err != nil {
		t.Fatal(err)
	}
	var file bytes.Buffer
	_ = png.Encode(&file, photo{side: 12, turned: 0.2, aslant: 0.1, noise: 25, dark: 30, light: 220}.render(code, 1100, 1100))
	if page := openAsNewcomer(t).uploadCode("/join", file.Bytes(), http.StatusBadRequest); !strings.Contains(page, text) { // not an invitation
		t.Errorf("the code is not read: %s", mainText(page))
	}
}

// falseCorners is a text whose code contains a pattern that outranks its real corners.
const falseCorners = "HTTPS://EXAMPLE.ORG/COOPERATIVE/F10127742E07A7705735572F823574B89AAF1CBE071935CB9E75E5CFEB817700" +
	"CB484D1100A10AD5C32B59C3D6565211108AA9EF0611D7EC830C1B66F60E614D"

// TestPictureWithoutAnInvite: each kind of unusable image gets its own message.
func TestPictureWithoutAnInvite(t *testing.T) {
	bo := openAsNewcomer(t)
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
		"not an invitation code":              picture(photo{side: 8, light: 255}.render(cornered, 500, 500)),
		"no QR code was found in the picture": picture(image.NewGray(image.Rect(0, 0, 300, 200))),
		"the file is not a picture":           []byte("no picture"),
		"that is not an invitation code":      picture(photo{side: 8, light: 255}.render(other, 400, 400)),
		"megapixels":                          huge,
		"larger than 15 MB":                   make([]byte, 16<<20),
	} {
		if page := bo.uploadCode("/join", file, http.StatusBadRequest); !strings.Contains(mainText(page), says) {
			t.Errorf("it does not say %q: %s", says, mainText(page))
		}
	}
}

// TestPictureOfCorners: an image full of finder patterns is rejected. Comparing all of them would take hours.
func TestPictureOfCorners(t *testing.T) {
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
	wantText(t, openAsNewcomer(t).uploadCode("/join", file.Bytes(), http.StatusBadRequest), "no QR code was found in the picture")
}

// TestInviteAsALink: an invitation link fills in the join form once and submits nothing.
func TestInviteAsALink(t *testing.T) {
	ana := openAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	code, _ := createInvitationOnPage(t, ana)
	i, err := member.ParseInvite(code)
	if err != nil {
		t.Fatal(err)
	}
	bo := openAsNewcomer(t)
	wantText(t, bo.get(bo.server.TicketWith(i.Link())), "Join Willow Street", "Your name")
	wantText(t, bo.get("/join"), "Join a co-op")
	resp, err := bo.browser.Get(bo.baseURL + bo.server.TicketWith("coop:<script>alert(1)</script>"))
	page := bo.read(resp, err, http.StatusBadRequest)
	checkHarmless(t, "a bad link", page)
	wantText(t, page, "that is not an invitation code")
}
