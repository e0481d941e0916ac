package photos

import (
	"slices"
	"testing"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
	"coop/internal/sim/flood"
	"coop/sync/replica"
)

// owner returns the ID of one of the members of [withMembers].
func owner(name string) record.ID { return record.DomainID.Hash([]byte("member"), []byte(name)) }

// withMembers returns a node's photos, of which it has none, and a co-op that has these members among others.
func withMembers(t *testing.T, names ...string) (*Photos, *coop.State) {
	t.Helper()
	p, err := Open(t.TempDir(), 1<<30)
	if err != nil {
		t.Fatal(err)
	}
	state := flood.NewVillage(5, 0).State()
	for _, name := range names {
		state.People.Members.Put(owner(name), member.Member{ID: owner(name), Name: name, Status: member.StatusMember})
	}
	return p, state
}

// TestOneMembersPhotosCrowdOutNobody checks that only some of one member's thousands of photos are
// fetched, and that everyone else's first photos come before most of them.
func TestOneMembersPhotosCrowdOutNobody(t *testing.T) {
	p, state := withMembers(t, "Ana", "Bo", "Chiara")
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
	sought := p.choose((&Names{State: state, Me: owner("Ana")}).renditions(), true)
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
	p, state := withMembers(t, "Bo", "Mallory")
	large := record.DomainBlob.Hash([]byte("large"))
	names := func(who string, photo listing.Photo) {
		id := record.DomainID.Hash([]byte(who))
		state.Listings.Put(id, listing.Listing{ID: id, Owner: owner(who), Photos: []listing.Photo{photo}})
		state.Catalog.Put(listing.Place{Shelf: listing.Pictured, ID: id}, true)
	}
	names("Mallory", listing.Photo{Small: large})
	bo := &Names{State: state, Me: owner("Bo")} // on another of his computers
	p.choose(bo.renditions(), true)
	if p.keep(replica.Blob{ID: large}) == nil {
		t.Fatal("it is kept")
	}
	if len(p.choose(bo.renditions(), true)) != 0 {
		t.Error("what is no photo is fetched again")
	}
	names("Bo", listing.Photo{Large: large})
	sought := p.choose(bo.renditions(), true)
	if !slices.ContainsFunc(sought, func(s replica.Sought) bool { return s.ID == large }) {
		t.Errorf("Bo's large photo is fetched no more: %v", sought)
	}
}
