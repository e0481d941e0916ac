package listing_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
)

// FuzzPlaces checks that any title yields a sort key that can be read back from a cache.
func FuzzPlaces(f *testing.F) {
	for _, title := range []string{"", "Äpfel 10", "0", "000000000000000000000000000001", "٣٤ ﷺ", "a\u0301\u0323\u0301", "\xff"} {
		f.Add(title)
	}
	sorter := listing.NewSorter()
	f.Fuzz(func(t *testing.T, title string) {
		l := &listing.Listing{Title: title}
		first, _ := listing.NewSorter().Place(listing.ByTitle, l, 0)
		var again listing.Place
		if err := record.Unmarshal(record.Marshal(sorter.Places(l, 0)[0]), &again); err != nil || again != first {
			t.Errorf("%q stands at %v, and then at %v: %v", title, first, again, err)
		}
	})
}

func TestSearchFindsCode(t *testing.T) {
	if !listing.NewQuery("a16", "").Match(listing.Listing{Title: "Rye", Code: "A16"}) {
		t.Error("an article is not found by its code")
	}
}
