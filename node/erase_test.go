package node_test

import (
	"image/color"
	"testing"
	"time"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/internal/lab/nodetest"
	"coop/node/service/market"
	"coop/node/view"
)

const marker = "Quince-Lane-17"

// awaitErased waits until no file of a running node contains the marker text.
func awaitErased(t *testing.T, h *nodetest.House) {
	t.Helper()
	for end := time.Now().Add(20 * time.Second); h.FilesWith([]byte(marker)) != nil; time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("%s still has it in %v", h.Name, h.FilesWith([]byte(marker)))
		}
	}
}

// TestErasedContentRemainsInNoFile checks that erased content remains in no file: not on the author's
// node, on a node that was offline, or on one restored from a later backup.
func TestErasedContentRemainsInNoFile(t *testing.T) {
	street, ana, others := nodetest.Willow(t, true, "Bo")
	bo, white := others[0], nodetest.Picture(color.White)
	id, photos := ana.Offers(marker, red, blue, white)
	ana.Offers("Bread", white)
	nodetest.AwaitSame(ana, bo)
	bo.AwaitPhotos(true, photos[0].Small)
	street.Part(bo)
	ana.Reopen() // it is now in a store table and the cache; the edit will be in a log
	ana.Does(market.EditListing{ID: id.String(),
		ListingFields: market.ListingFields{Text: new(marker), Photos: &[]string{photos[0].String()}}})
	if in := ana.FilesWith([]byte(marker)); len(in) < 3 {
		t.Fatalf("the search finds it only in %v", in)
	}
	bo.Refuses(market.Erase{ID: id.String()}, "erase/of-another")
	ana.Does(market.Erase{ID: id.String()})
	awaitErased(t, ana)
	ana.Refuses(market.Erase{ID: id.String()}, "erase/gone")

	street.Meet(ana, bo)
	nodetest.AwaitSame(ana, bo)
	restored := nodetest.Restore(t, nodetest.NewStreet(), ana.Backup(), ana.Phrase(), "new")
	for _, h := range []*nodetest.House{ana, bo, restored} {
		awaitErased(t, h)
		h.Reopen()
		h.AwaitPhotos(false, photos[0].Small, photos[0].Large, photos[1].Small, photos[1].Large)
		h.Await("the other listing", func(v *view.View) bool { return v.State.Listings.Len() == 1 })
	}
	ana.AwaitPhotos(true, photos[2].Small, photos[2].Large)
}

// TestEditNamesBaseWhileBodyIsMissing checks that an edit names its base version while a body
// by the same author may still arrive.
func TestEditNamesBaseWhileBodyIsMissing(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	gone, _ := ana.Offers("Bread")
	id, _ := ana.Offers("Eggs")
	ana.Does(market.Erase{ID: gone.String()})
	ana.Await("the minutes", func(v *view.View) bool { return v.State.Erased.Has(gone) })
	edit := ana.Does(market.CloseListing{ID: id.String()})
	e, _ := document.DecodeEdit(nodetest.Ask(ana, func(v *view.View) []byte {
		ref, _ := v.Coop.History().Find(edit)
		return v.Load(ref).Body
	}))
	if len(e.Base) != 1 || e.Base[0] != id {
		t.Errorf("it was made on %v", e.Base)
	}
}

// TestListingCannotBeProposalText checks that a proposal that refers to an erasable document
// has no text.
func TestListingCannotBeProposalText(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true)
	id, _ := ana.Offers("Bread")
	nodetest.Refuse(t, nodetest.Ask(ana, func(v *view.View) error {
		_, err := view.TextOf(v.Coop, proposal.Proposal{Doc: id, Version: []record.ID{id}})
		return err
	}), "document/unknown")
}

// TestErasingSparesOthersPhotos checks that a member cannot delete another's photo by
// referring to it in a listing and erasing that, even if only an earlier version
// uses the photo.
func TestErasingSparesOthersPhotos(t *testing.T) {
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0]
	id, photos := ana.Offers("Bread", red)
	ana.Does(market.EditListing{ID: id.String(), ListingFields: market.ListingFields{Photos: &[]string{}}})
	copied, _ := bo.Offers(marker, red)
	nodetest.AwaitSame(ana, bo)
	bo.Does(market.Erase{ID: copied.String()})
	ana.Await("the minutes", func(v *view.View) bool { return v.State.Erased.Has(copied) })
	ana.Reopen()
	ana.AwaitPhotos(true, photos[0].Small, photos[0].Large)
}
