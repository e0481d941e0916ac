package listing_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"coop/crdt/document"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
)

// photo returns one of many distinct photos.
func photo(n byte, of string) listing.Photo {
	id := func(what string) record.ID { return record.DomainBlob.Hash([]byte{n}, []byte(of+what)) }
	return listing.Photo{Small: id("small"), Large: id("large"), Width: listing.MaxPhotoSide, Height: 960}
}

func photos(numbers string) (all []listing.Photo) {
	for _, n := range numbers {
		all = append(all, photo(byte(n), ""))
	}
	return all
}

// TestPhotoReferenceHasOneSpelling checks that a photo reference has one spelling, and that malformed ones are not
// shown.
func TestPhotoReferenceHasOneSpelling(t *testing.T) {
	p := photo(1, "")
	name := p.String()
	if got, err := listing.ParsePhoto(name); err != nil || got != p {
		t.Errorf("%s is read as %+v, %v", name, got, err)
	}
	small, large := p.Small.String(), p.Large.String()
	for _, bad := range []string{
		"", "1280x960", name + " ", " " + name, name + " x", strings.ToUpper(name), strings.Replace(name, " ", "  ", 1), "0" + name, "+" + name,
		"1281x960 " + small + " " + large, "0x960 " + small + " " + large, "1280x-1 " + small + " " + large, "1280x960 " + small, "1280x960 " + small + " " + large[1:],
	} {
		if got, err := listing.ParsePhoto(bad); err == nil {
			t.Errorf("%q is read as %+v", bad, got)
		}
	}
	w := newWorld(t)
	id := w.newListing(rye())
	w.apply(id, []document.Op{
		document.ListInsert("photos", 0, "a cat"), document.ListInsert("photos", 1, name), document.ListInsert("photos", 2, name),
	}, nil)
	if got := w.show(id).Photos; !slices.Equal(got, []listing.Photo{p}) {
		t.Errorf("got %+v", got)
	}
}

// TestPhotoEditsReachWantedList adds, removes and reorders photos, starting from arbitrary stored lists.
func TestPhotoEditsReachWantedList(t *testing.T) {
	some := rapid.Custom(func(t *rapid.T) string {
		all := []rune("abcdefgh")
		return string(rapid.Permutation(all).Draw(t, "order")[:rapid.IntRange(0, len(all)).Draw(t, "how many")])
	})
	rapid.Check(t, func(rt *rapid.T) {
		w, d := newWorld(t), rye()
		d.Photos = photos(some.Draw(rt, "first"))
		id := w.newListing(d)
		for range 3 {
			d.Photos = photos(some.Draw(rt, "then"))
			ops, err := listing.Edit(w.value(id), d)
			if len(ops) > 0 {
				w.apply(id, ops, err)
			}
			if got := w.show(id).Draft(); !reflect.DeepEqual(got, d) {
				rt.Fatalf("got %+v, want %+v", got.Photos, d.Photos)
			}
		}
	})
}

// TestUnchangedPhotosAreNotRewritten checks that unchanged photos are not rewritten, so two devices can each add
// one concurrently.
func TestUnchangedPhotosAreNotRewritten(t *testing.T) {
	w, d := newWorld(t), rye()
	d.Photos = photos("abc")
	id := w.newListing(d)
	for _, tt := range []struct {
		to   string
		want []string // verbs and places
	}{
		{"abcd", []string{"insert 3"}}, {"ac", []string{"delete 1"}}, {"cab", []string{"delete 2", "insert 0"}}, {"abca", nil},
	} {
		d.Photos = photos(tt.to)
		ops, err := listing.Edit(w.value(id), d)
		var got []string
		for _, op := range ops {
			verb := "insert "
			if op.Text == "" {
				verb = "delete "
			}
			got = append(got, verb+string(rune('0'+op.At)))
		}
		if err != nil || !slices.Equal(got, tt.want) {
			t.Errorf("%s: %v, %v, want %v", tt.to, got, err, tt.want)
		}
	}
	d.Photos = photos("abcdefghi")
	if _, err := listing.Edit(w.value(id), d); err == nil || err.Error() != "field/wrong(photos, photos/many(9, 8))" {
		t.Errorf("nine photos: %v", err)
	}
}
