package market_test

import (
	"bytes"
	"context"
	"image/color"
	"io"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/view"
	"coop/ui/web/internal/webtest"
)

var photoField = regexp.MustCompile(`name="photo" value="([^"]*)"`)

func names(page string) (all []string) {
	for _, m := range photoField.FindAllStringSubmatch(page, -1) {
		all = append(all, m[1])
	}
	return all
}

// TestPhotosAreAddedReorderedAndRemoved checks adding, reordering and removing photos, and that others receive them.
func TestPhotosAreAddedReorderedAndRemoved(t *testing.T) {
	tier.Long(t)
	_, ana, others := nodetest.Willow(t, true, "Bo")
	a, b := webtest.OpenAsMember(t, ana), webtest.OpenAsMember(t, others[0])
	red, blue := nodetest.Picture(color.RGBA{200, 0, 0, 255}), nodetest.Picture(color.RGBA{0, 0, 200, 255})
	page := a.PostPictures("/offers/new", http.StatusOK, [][]byte{red, blue}, "kind", "offer", "title", "Bread", "text", "Every Friday.")
	webtest.WantText(t, page, "Bread", "Every Friday.")
	shown := webtest.Images(page)
	if len(shown) != 3 || !strings.Contains(page, `alt="Bread" width="640" height="480"`) {
		t.Fatalf("the page shows %v:\n%s", shown, page)
	}
	at := webtest.PagePath(page)

	resp, err := a.Client.Get(a.BaseURL + shown[0])
	if err != nil {
		t.Fatal(err)
	}
	body, _ := io.ReadAll(resp.Body)
	resp.Body.Close()
	for header, want := range map[string]string{
		"Content-Type": "image/jpeg", "X-Content-Type-Options": "nosniff", "Cache-Control": "private, max-age=31536000, immutable",
	} {
		if got := resp.Header.Get(header); got != want {
			t.Errorf("a photo has %s: %s", header, got)
		}
	}
	if !bytes.HasPrefix(body, []byte{0xff, 0xd8}) {
		t.Errorf("a photo begins with %x", body[:min(len(body), 8)])
	}

	// Bo gets the thumbnail at once, and the large photo after opening the listing.
	nodetest.AwaitSame(ana, others[0])
	small := webtest.Images(a.Get("/offers"))
	id := func(address string) string { return strings.TrimPrefix(address, "/photos/") }
	awaitPhoto(b, id(small[0]))
	if got := webtest.Images(b.Get("/offers")); !slices.Equal(got, small) {
		t.Errorf("Bo sees %v, Ana %v", got, small)
	}
	if got := webtest.Images(b.Get(at)); got[0] != small[0] {
		t.Errorf("before the large one is there Bo sees %v", got)
	}
	awaitPhoto(b, id(shown[0]))
	if got := webtest.Images(b.Get(at)); !slices.Equal(got, shown) {
		t.Errorf("then Bo sees %v, Ana %v", got, shown)
	}

	// Make the second photo the main one, then remove the first.
	were := names(a.Get(at + "/edit"))
	form := []string{"kind", "offer", "title", "Bread", "photo", were[0], "photo", were[1]}
	a.PostPictures(at+"/edit", http.StatusOK, nil, append(form, "first", were[1])...)
	if got := names(a.Get(at + "/edit")); !slices.Equal(got, []string{were[1], were[0]}) {
		t.Errorf("the photos are %v, and were %v", got, were)
	}
	a.PostPictures(at+"/edit", http.StatusOK, nil, append(form, "first", were[1], "out", were[0])...)
	if got := names(a.Get(at + "/edit")); !slices.Equal(got, were[1:]) {
		t.Errorf("the photos are %v, and were %v", got, were)
	}
}

func awaitPhoto(p *webtest.User, name string) {
	p.TB.Helper()
	p.Await("the photo "+name, func(*view.View) bool {
		resp, err := p.Client.Get(p.BaseURL + "/photos/" + name)
		if err != nil {
			return false
		}
		resp.Body.Close()
		return resp.StatusCode == http.StatusOK
	})
}

// TestUnreadablePictureKeepsTheForm checks that an unreadable picture is refused with advice, and that the rest of the form is kept.
func TestUnreadablePictureKeepsTheForm(t *testing.T) {
	a := webtest.OpenAsMember(t, nodetest.Found(t, nodetest.NewStreet(), "Ana"))
	good, heic := nodetest.Picture(color.White), []byte("\x00\x00\x00\x18ftypheic")
	page := a.PostPictures("/offers/new", http.StatusBadRequest, [][]byte{good, heic}, "kind", "offer", "title", "Bread")
	webtest.WantText(t, page, "unsupported format", "export it as JPEG")
	if got := names(page); len(got) != 1 || len(webtest.Images(page)) != 1 || !strings.Contains(page, `value="Bread"`) {
		t.Errorf("of what was typed and chosen stays %v:\n%s", got, page)
	}
	page = a.PostPictures("/offers/new", http.StatusBadRequest, nil, "kind", "offer", "title", "", "photo", names(page)[0])
	if len(webtest.Images(page)) != 1 {
		t.Errorf("the photo is gone with the wrong title:\n%s", page)
	}
	webtest.WantText(t, a.PostPictures("/offers/new", http.StatusOK, nil, "kind", "offer", "title", "Bread", "photo", names(page)[0]), "Bread")
}

// TestMissingPhotoGetsAPlaceholder checks the placeholder for a photo that has not arrived.
func TestMissingPhotoGetsAPlaceholder(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	b := webtest.OpenAsMember(t, others[0])
	street.Part(others[0])
	id, photos := ana.Offers("Bread", nodetest.Picture(color.White))
	nodetest.AwaitSame(ana, others[1])
	others[1].AwaitPhotos(true, photos[0].Small)
	others[1].Close()
	if err := os.RemoveAll(others[1].DataDir.PhotosDir()); err != nil {
		t.Fatal(err)
	}
	ana.Close()
	others[1].Reopen()
	street.Meet(others...)
	others[0].Await("the offer", func(v *view.View) bool { return v.State.Listings.Has(id) })
	for _, at := range []string{"/offers", "/offers/" + id.String()} {
		page := b.Get(at)
		webtest.WantText(t, page, "This photo will appear when Ana is online.")
		if got := webtest.Images(page); len(got) > 0 {
			t.Errorf("%s shows %v", at, got)
		}
	}
}

// photoPages visits listings whose photos are present or missing.
func photoPages(t *testing.T, ctx context.Context) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bread, _ := ana.Offers("Stone-oven bread, baked on Fridays", nodetest.Picture(color.RGBA{150, 100, 50, 255}), nodetest.Picture(color.RGBA{90, 120, 60, 255}))
	nodetest.AwaitSame(ana, others[0])
	street.Part(others[0])
	eggs, _ := others[0].Offers("Eggs from six hens", nodetest.Picture(color.White))
	others[0].Close()
	if err := os.RemoveAll(others[0].DataDir.PhotosDir()); err != nil {
		t.Fatal(err)
	}
	others[0].Reopen()
	street.Meet(ana, others[0])
	nodetest.AwaitSame(ana, others[0])
	a := webtest.OpenAsMember(t, ana)
	webtest.Run(t, ctx, webtest.Navigate(a.BaseURL+a.Server.Ticket()))
	webtest.CheckPages(t, ctx, a, map[string]string{
		"offers-photos": "/offers", "offer-photos": "/offers/" + bread.String(), "offer-photo-2": "/offers/" + bread.String() + "?photo=2",
		"offer-photos-edit": "/offers/" + bread.String() + "/edit", "offer-photo-away": "/offers/" + eggs.String(),
	})
}
