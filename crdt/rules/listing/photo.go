package listing

import (
	"fmt"
	"slices"

	"coop/crdt/blob"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Limits of photos. They are protocol constants.
const (
	MaxPhotos    = 8
	MaxPhotoSide = 1280 // pixels, for the large rendition
	MaxSmallSide = 480  // pixels, for the small rendition

	MaxSmallLen = blob.PieceLen // bytes
	MaxLargeLen = blob.MaxLen   // bytes

	maxPhotoLen = 120 // characters in a photo reference, with room for extensions
)

// Photo refers to the two renditions of a picture by their blob names (see [blob.Name]). It
// includes the dimensions, so that a page can reserve space before the picture arrives.
type Photo struct {
	_             struct{} `cbor:",toarray"`
	Small, Large  record.ID
	Width, Height int // of the large rendition, in pixels
}

// String returns the reference that a listing stores: "1280x960 SMALL LARGE".
func (p Photo) String() string {
	return fmt.Sprintf("%dx%d %s %s", p.Width, p.Height, p.Small, p.Large)
}

// ParsePhoto parses the output of [Photo.String] and rejects any other spelling.
func ParsePhoto(s string) (p Photo, err error) {
	var small, large string
	if _, err = fmt.Sscanf(s, "%dx%d %s %s", &p.Width, &p.Height, &small, &large); err == nil {
		p.Small, err = record.ParseID(small)
	}
	if err == nil {
		p.Large, err = record.ParseID(large)
	}
	inside := func(side int) bool { return 0 < side && side <= MaxPhotoSide }
	if err != nil || !inside(p.Width) || !inside(p.Height) || p.String() != s {
		return Photo{}, reason.New("photo/no-name", s)
	}
	return p, nil
}

// readPhotos parses stored references, skipping duplicates and malformed ones.
func readPhotos(names []string) (all []Photo) {
	for _, name := range names {
		if p, err := ParsePhoto(name); err == nil && !slices.Contains(all, p) {
			all = append(all, p)
		}
	}
	return all
}

// checkPhotos removes duplicates and enforces [MaxPhotos].
func checkPhotos(photos []Photo) (all []Photo, err error) {
	for _, p := range photos {
		if !slices.Contains(all, p) {
			all = append(all, p)
		}
	}
	if len(all) > MaxPhotos {
		err = reason.New("photos/many", len(all), MaxPhotos)
	}
	return all, err
}

// photoOps returns the ops that change the stored references to photos. It does not touch a photo
// that keeps its position, so photos added concurrently survive the merge.
func photoOps(stored []string, photos []Photo) (ops []document.Op) {
	want := make([]string, len(photos))
	for i, p := range photos {
		want[i] = p.String()
	}
	is := slices.Clone(stored)
	drop := func(at int) {
		ops = append(ops, document.ListDelete("photos", at))
		is = slices.Delete(is, at, at+1)
	}
	for at, name := range slices.Backward(stored) {
		if !slices.Contains(want, name) || slices.Index(stored, name) < at {
			drop(at)
		}
	}
	for at, name := range want {
		if at < len(is) && is[at] == name {
			continue
		}
		if before := slices.Index(is, name); before >= 0 {
			drop(before)
		}
		ops = append(ops, document.ListInsert("photos", at, name))
		is = slices.Insert(is, at, name)
	}
	return ops
}

// PhotosIn returns the photos that ops add to a listing.
func PhotosIn(ops []document.Op) []Photo {
	var names []string
	for _, op := range ops {
		if op.Field == "photos" {
			names = append(names, op.Text)
		}
	}
	return readPhotos(names)
}
