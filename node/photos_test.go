package node_test

import (
	"bytes"
	"context"
	"image/color"
	"os"
	"path/filepath"
	"testing"

	"coop/crdt/blob"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/internal/lab/nodetest"
	"coop/node/service/market"
	"coop/node/view"
)

var (
	red  = nodetest.Picture(color.RGBA{200, 0, 0, 255})
	blue = nodetest.Picture(color.RGBA{0, 0, 200, 255})
)

// TestPhotosAreFetchedFromAnyPeer checks that thumbnails are fetched automatically and large
// renditions when viewed, from any peer that has them.
func TestPhotosAreFetchedFromAnyPeer(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo", "Chiara")
	bo, chiara := others[0], others[1]
	street.Part(chiara)
	_, photos := ana.Offers("Bread", red, blue)
	bo.AwaitPhotos(true, photos[0].Small, photos[1].Small)
	if _, err := bo.Photo(photos[0].Large); !reason.Is(err, "photo/not-here") {
		t.Errorf("a large one that nobody looked at: %v", err)
	}
	bo.AwaitPhotos(true, photos[0].Large) // now somebody did
	bo.AwaitPhotos(false, photos[1].Large)
	here, _ := ana.Photo(photos[0].Large)
	there, err := bo.Photo(photos[0].Large)
	if err != nil || len(there) == 0 || !bytes.Equal(here, there) {
		t.Errorf("Bo sees %d bytes of %d, %v", len(there), len(here), err)
	}

	// Ana is offline, so Chiara gets them from Bo.
	ana.Close()
	street.Meet(bo, chiara)
	chiara.AwaitPhotos(true, photos[0].Small, photos[1].Small)
	chiara.LookAt(photos[0].Large)
	chiara.AwaitPhotos(true, photos[0].Large)
	chiara.Reopen()
	chiara.AwaitPhotos(true, photos[0].Large, photos[1].Small)
}

// TestUnreferencedPhotosAreDeleted checks that unreferenced photos are deleted, except the
// user's own.
func TestUnreferencedPhotosAreDeleted(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	id, photos := ana.Offers("Bread", red, blue)
	_, hidden := ana.Offers("Ugly", nodetest.Picture(color.Black))
	_, own := bo.Offers("Eggs", nodetest.Picture(color.White))
	bo.AwaitPhotos(true, photos[0].Small, photos[1].Small, hidden[0].Small)
	bo.Refuses(market.EditListing{ID: id.String(), ListingFields: market.ListingFields{}}, "document/nothing-changed")
	ana.Does(market.EditListing{ID: id.String(), ListingFields: market.ListingFields{Photos: &[]string{photos[1].String()}}})
	bo.AwaitPhotos(false, photos[0].Small)
	ugly := nodetest.Ask(bo, func(v *view.View) (id record.ID) {
		for _, l := range v.State.Listings.All() {
			if l.Title == "Ugly" {
				id = l.ID
			}
		}
		return id
	})
	if err := bo.Hide(context.Background(), ugly.String(), true); err != nil {
		t.Fatal(err)
	}
	ana.Offers("Jam") // makes Bo's node check again
	bo.AwaitPhotos(false, hidden[0].Small)
	bo.AwaitPhotos(true, photos[1].Small, own[0].Small, own[0].Large)
	ana.AwaitPhotos(true, photos[0].Small, photos[0].Large)
}

// TestPhotosStayWithinQuota checks that other members' photos stay within the quota, and
// that the oldest large renditions are evicted first.
func TestPhotosStayWithinQuota(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	_, photos := ana.Offers("Bread", red, blue)
	bo.AwaitPhotos(true, photos[0].Small, photos[1].Small)
	bo.PhotosMost = 2<<20 + 1 // of which 2 MiB are kept free
	for _, id := range []record.ID{photos[0].Small, photos[1].Small, photos[0].Large} {
		b, err := ana.Photo(id)
		if err != nil {
			t.Fatal(err)
		}
		bo.PhotosMost += int64(len(b))
	}
	bo.Reopen()
	street.Meet(ana, bo)
	_, own := bo.Offers("Eggs", nodetest.Picture(color.White))
	bo.LookAt(photos[0].Large)
	bo.AwaitPhotos(true, photos[0].Large)
	bo.LookAt(photos[1].Large)
	bo.AwaitPhotos(true, photos[1].Large)
	bo.AwaitPhotos(false, photos[0].Large)
	bo.AwaitPhotos(true, photos[0].Small, photos[1].Small, photos[1].Large, own[0].Small, own[0].Large)
}

// TestInvalidPhotoIsNeverShown checks that a blob that is not a bare photo is never shown, and
// is requested only once.
func TestInvalidPhotoIsNeverShown(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	_, good := ana.Offers("Bread", red)
	jpeg, _ := ana.Photo(good[0].Small)
	var names []string
	var ids []record.ID
	own := filepath.Join(ana.DataDir.PhotosDir(), "own")
	for _, b := range [][]byte{
		[]byte("<script>alert(1)</script>"), append(bytes.Clone(jpeg), "GPS"...), bytes.Repeat([]byte{7}, blob.PieceLen+1),
	} {
		id := blob.Name(b)
		if err := os.WriteFile(filepath.Join(own, id.String()), b, 0o600); err != nil {
			t.Fatal(err)
		}
		p := listing.Photo{Small: id, Large: good[0].Large, Width: 640, Height: 480}
		names, ids = append(names, p.String()), append(ids, id)
	}
	ana.Reopen()
	street.Meet(ana, bo)
	offer, title := "offer", "A trap"
	ana.Does(market.AddListing{ListingFields: market.ListingFields{Kind: &offer, Title: &title, Photos: &names}})
	_, last := ana.Offers("Eggs", blue)
	bo.AwaitPhotos(true, good[0].Small, last[0].Small)
	// Eggs can overtake the trap; this is fetched one pass later.
	_, later := ana.Offers("Leeks", nodetest.Picture(color.White))
	bo.AwaitPhotos(true, later[0].Small)
	bo.AwaitPhotos(false, ids...)
}

// TestListingCannotNameUnknownPhoto checks that a listing cannot refer to a photo that its
// author's device lacks, since nobody could fetch it.
func TestListingCannotNameUnknownPhoto(t *testing.T) {
	ana := nodetest.Found(t, nodetest.NewStreet(), "Ana")
	offer, title := "offer", "Bread"
	p := listing.Photo{Small: record.ID{1}, Large: record.ID{2}, Width: 4, Height: 3}
	for name, want := range map[string]string{p.String(): "photo/not-added", "a cat": "photo/no-name"} {
		ana.Refuses(market.AddListing{ListingFields: market.ListingFields{Kind: &offer, Title: &title, Photos: &[]string{name}}}, "field/wrong", want)
	}
	id, photos := ana.Offers("Bread", red)
	ana.Refuses(market.EditListing{ID: id.String(), ListingFields: market.ListingFields{Photos: &[]string{photos[0].String(), p.String()}}},
		"field/wrong", "photo/not-added")
}

// TestPhotosReachOwnersOtherDevices checks that a member's other devices fetch all of
// that member's photos, including the large renditions.
func TestPhotosReachOwnersOtherDevices(t *testing.T) {
	street := nodetest.NewStreet()
	ana := nodetest.Found(t, street, "Ana")
	_, photos := ana.Offers("Bread", red)
	phone := nodetest.Join(t, street, ana.DeviceCode(0), "phone")
	street.Meet(ana, phone)
	phone.AwaitPhotos(true, photos[0].Small, photos[0].Large)
}
