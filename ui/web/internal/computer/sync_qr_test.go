package computer_test

import (
	"bytes"
	"crypto/rand"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/ui/web/internal/webtest"
)

const pictures = "/sync/pictures"

// cameraImages returns the QR codes on a page as camera images.
func cameraImages(page string) (all [][]byte) {
	// Chromium's fake camera garbles JPEGs of pure black and white.
	dark, light := image.NewUniform(color.Gray{70}), image.NewUniform(color.Gray{180})
	for _, m := range regexp.MustCompile(`crispEdges"><path d="([^"]+)z"`).FindAllStringSubmatch(page, -1) {
		screen := image.NewRGBA(image.Rect(0, 0, 640, 480))
		draw.Draw(screen, screen.Rect, light, image.Point{}, draw.Src)
		for stroke := range strings.SplitSeq(m[1], "z") {
			var x, y, long int
			fmt.Sscanf(stroke, "M%d %dh%d", &x, &y, &long)
			at := image.Rect(4*x, 4*y, 4*(x+long), 4*y+4).Add(image.Pt(90, 40))
			draw.Draw(screen, at, dark, image.Point{}, draw.Src)
		}
		var file bytes.Buffer
		_ = jpeg.Encode(&file, screen, nil)
		all = append(all, file.Bytes())
	}
	return all
}

// scanImages scans the images one by one and then imports the result.
func scanImages(p *webtest.User, status int, film [][]byte) string {
	p.TB.Helper()
	var parts, form []string
	for _, picture := range film {
		page := p.UploadCode(pictures, picture, http.StatusOK, parts...)
		parts, form = nil, nil
		for _, m := range regexp.MustCompile(`name="part" value="([^"]+)"`).FindAllStringSubmatch(page, -1) {
			parts, form = append(parts, m[1]), append(form, "part", m[1])
		}
	}
	return p.PostExpecting(pictures, status, append(form, "do", "take")...)
}

// noise returns about the given number of bytes of text that hardly compresses.
func noise(bytes int) (text string) {
	for range bytes / 26 {
		text += rand.Text()
	}
	return text
}

// TestQRCodesCarryNewChanges checks that two computers exchange their new changes by QR code, even if their whole history would not
// fit.
func TestQRCodesCarryNewChanges(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	ana.Does(decide.DraftProposal{Title: "Handbook", Text: noise(20_000)})
	for range 4 {
		ana.Offers("Bread")
	}
	roof := ana.Does(decide.OpenProposal{Title: "Roof"})
	nodetest.AwaitSame(ana, bo)
	street.Part(bo)
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, bo)
	old := cameraImages(b.Post(pictures))
	ana.Does(decide.DraftProposal{Title: "Rota", Text: noise(7_000)})
	bo.Does(decide.Vote{Proposal: roof.String(), Option: "no", Reason: "Too dear"})
	paid := bo.Does(payments.Pay{Who: "Ana", Amount: "1", Unit: "hour", Note: "Cheese"})

	film := cameraImages(scanImages(b, http.StatusOK, cameraImages(a.Post(pictures))))
	webtest.WantText(t, scanImages(a, http.StatusBadRequest, film[1:]), "does not contain changes from a co-op")
	slices.Reverse(film)
	page := scanImages(a, http.StatusOK, slices.Concat(old, film[:1], film))
	webtest.WantText(t, a.Get("/decisions/"+roof.String())+a.Get("/payments/"+paid.String()), "Too dear", "Cheese")
	webtest.WantText(t, scanImages(b, http.StatusOK, cameraImages(page)), "Imported", "You’re done")
	webtest.WantText(t, b.Get("/decisions"), "Rota")

	chi := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Chi"))
	webtest.WantText(t, scanImages(chi, http.StatusBadRequest, film), "another co-op")
	webtest.WantText(t, a.UploadCode(pictures, cameraImages(a.Post("/invites"))[0], http.StatusBadRequest), "does not contain changes from a co-op")
	ana.Does(decide.DraftProposal{Title: "More", Text: noise(20_000)})
	webtest.WantText(t, scanImages(a, http.StatusOK, cameraImages(b.Post(pictures))), "too many changes to sync by QR code")
}

// TestCameraReadsASequenceOfCodes checks that a browser scans a sequence of QR codes with its camera and shows its reply as another.
func TestCameraReadsASequenceOfCodes(t *testing.T) {
	tier.Long(t)
	street, ana, others := nodetest.Willow(t, true, "Bo")
	street.Part(others[0])
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	ana.Offers("Bread")
	others[0].Offers("Eggs")
	var film []byte
	for _, picture := range cameraImages(scanImages(b, http.StatusOK, cameraImages(a.Post(pictures)))) {
		film = append(film, bytes.Repeat(picture, 10)...) // the camera runs at 30 frames per second
	}
	webtest.Run(t, camera(t, film), webtest.Navigate(a.BaseURL+a.Server.Ticket()), webtest.Navigate(a.BaseURL+pictures),
		chromedp.WaitVisible(chromedp.CSS("#camera")), chromedp.Focus(chromedp.CSS("#camera")), chromedp.KeyEvent(" "),
		chromedp.WaitVisible(chromedp.CSS("#film:has(> :first-child[hidden])")))
	webtest.WantText(t, a.Get("/offers"), "Eggs")
}
