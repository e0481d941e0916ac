package nodetest

import (
	"bytes"
	"image"
	"image/color"
	"image/png"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/service/market"
	"coop/node/view"
)

// Picture returns a PNG of 640 × 480 pixels in one colour.
func Picture(of color.Color) []byte {
	p := image.NewPaletted(image.Rect(0, 0, 640, 480), color.Palette{of})
	var b bytes.Buffer
	if err := png.Encode(&b, p); err != nil {
		panic(err)
	}
	return b.Bytes()
}

// Offers posts an offer with the given images, and returns its ID and photos.
func (h *House) Offers(title string, pictures ...[]byte) (id record.ID, photos []listing.Photo) {
	h.t.Helper()
	var names []string
	for _, b := range pictures {
		p, err := h.AddPhoto(b)
		if err != nil {
			h.t.Fatal(err)
		}
		photos, names = append(photos, p), append(names, p.String())
	}
	offer := string(listing.Offer)
	return h.Does(market.AddListing{ListingFields: market.ListingFields{Kind: &offer, Title: &title, Photos: &names}}),
		photos
}

// AwaitPhotos waits until all renditions are stored if here is set, and
// otherwise until none is.
func (h *House) AwaitPhotos(here bool, ids ...record.ID) {
	h.t.Helper()
	h.Await(map[bool]string{true: "photos", false: "no photos any more"}[here], func(v *view.View) bool {
		for _, id := range ids {
			if v.HasPhoto(id) != here {
				return false
			}
		}
		return true
	})
}
