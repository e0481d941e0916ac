package photos_test

import (
	"slices"
	"testing"

	"coop/crdt/listing"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/nodetest"
	"coop/node/photos"
	"coop/sync/replica"
)

// TestOneMembersPhotosCrowdOutNobody checks that only some of one member's thousands of photos are
// fetched, and that everyone else's first photos come before most of them.
func TestOneMembersPhotosCrowdOutNobody(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true, "Bo", "Chiara")
	state := ana.See().State
	owner := func(name string) record.ID {
		m, err := desk.FindMember(state, name)
		if err != nil {
			t.Fatal(err)
		}
		return m.ID
	}
	of := map[record.ID]string{} // who named a small photo
	names := func(who string, listings int) {
		for i := range listings {
			l := listing.Listing{ID: record.DomainID.Hash([]byte(who), []byte{byte(i), byte(i >> 8)}), Owner: owner(who)}
			for j := range listing.MaxPhotos {
				p := listing.Photo{Small: record.DomainBlob.Hash(l.ID[:], []byte{byte(j)}), Large: record.DomainBlob.Hash(l.ID[:], []byte{byte(j), 1})}
				l.Photos, of[p.Small] = append(l.Photos, p), who
			}
			state.Listings.Put(l.ID, l)
			state.Catalog.Put(listing.Place{Shelf: listing.Pictured, ID: l.ID}, true)
		}
	}
	names("Bo", 500)
	names("Chiara", 1)
	sought := photos.Sought(t, state, owner("Ana"))
	if n := len(sought); n < 1024 || n > 1024+2*listing.MaxPhotos {
		t.Errorf("%d are fetched", n)
	}
	for i, s := range sought[:2*listing.MaxPhotos] {
		if of[s.ID] == "" || s.Pieces != 1 {
			t.Errorf("photo %d is no small one, and may have %d pieces", i, s.Pieces)
		}
		delete(of, s.ID)
	}
	for _, who := range of {
		if who == "Chiara" {
			t.Error("some photos of Chiara come behind Bo's thousands")
		}
	}
}

// TestFalseThumbnailBlocksNoPhoto checks that a member cannot block another's large rendition
// by referring to it as a thumbnail before the real listing arrives.
func TestFalseThumbnailBlocksNoPhoto(t *testing.T) {
	_, ana, _ := nodetest.Willow(t, true, "Bo", "Mallory")
	state := ana.See().State
	large := record.DomainBlob.Hash([]byte("large"))
	names := func(who string, p listing.Photo) {
		m, err := desk.FindMember(state, who)
		if err != nil {
			t.Fatal(err)
		}
		id := record.DomainID.Hash([]byte(who))
		state.Listings.Put(id, listing.Listing{ID: id, Owner: m.ID, Photos: []listing.Photo{p}})
		state.Catalog.Put(listing.Place{Shelf: listing.Pictured, ID: id}, true)
	}
	names("Mallory", listing.Photo{Small: large})
	bo, _ := desk.FindMember(state, "Bo") // from another of his computers
	sought := photos.SoughtAfter(t, state, bo.ID, replica.Blob{ID: large}, func() {
		names("Bo", listing.Photo{Large: large})
	})
	if !slices.ContainsFunc(sought, func(s replica.Sought) bool { return s.ID == large }) {
		t.Errorf("Bo's large photo is fetched no more: %v", sought)
	}
}
