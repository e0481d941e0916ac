package listing_test

import (
	"encoding/hex"
	"encoding/json"
	"os"
	"testing"

	"coop/crdt/blob"
	"coop/crdt/rules/listing"
)

// TestPhotosMatchVectors checks blob names and photo references against the test vectors.
func TestPhotosMatchVectors(t *testing.T) {
	b, err := os.ReadFile("../../../testdata/vectors/blobs.json")
	if err != nil {
		t.Fatal(err)
	}
	var vectors struct {
		Blobs []struct {
			Length int
			Pieces []string
			Name   string
		}
		Photos, None []string
	}
	if err := json.Unmarshal(b, &vectors); err != nil || len(vectors.Blobs) == 0 {
		t.Fatal(err)
	}
	for _, v := range vectors.Blobs {
		bytes := make([]byte, v.Length)
		for i := range bytes {
			bytes[i] = byte(i*i>>8 ^ i)
		}
		last, ok := blob.Cut(bytes, uint64(len(v.Pieces)-1))
		if !ok || len(last.Of) != len(v.Pieces) || blob.Name(bytes).String() != v.Name {
			t.Errorf("%d bytes are %d pieces with the name %s", v.Length, len(last.Of), blob.Name(bytes))
			continue
		}
		for i, want := range v.Pieces {
			if got := hex.EncodeToString(last.Of[i][:]); got != want {
				t.Errorf("%d bytes: piece %d is %s, want %s", v.Length, i, got, want)
			}
		}
	}
	for _, name := range vectors.Photos {
		if _, err := listing.ParsePhoto(name); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	for _, name := range vectors.None {
		if p, err := listing.ParsePhoto(name); err == nil {
			t.Errorf("%q is read as %v", name, p)
		}
	}
}
