package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/listing"
)

// Photo is a picture in a listing, in two sizes.
type Photo struct {
	Name      string    `json:"name"`       // the name to use in commands
	Small     record.ID `json:"small"`      // a JPEG of up to 480 pixels, for lists
	Large     record.ID `json:"large"`      // a JPEG of up to 1,280 pixels
	Width     int       `json:"width"`      // of the large size, in pixels
	Height    int       `json:"height"`     // of the large size, in pixels
	SmallHere bool      `json:"small_here"` // whether the small size is on this computer yet
	LargeHere bool      `json:"large_here"` // whether the large size is on this computer yet
}

// Photo converts a photo for a response.
func (pr *Presenter) Photo(p listing.Photo) Photo {
	return Photo{Name: p.String(), Small: p.Small, Large: p.Large, Width: p.Width, Height: p.Height,
		SmallHere: pr.HasPhoto(p.Small), LargeHere: pr.HasPhoto(p.Large)}
}

// Photos converts photos for a response. It returns nil if there are none.
func (pr *Presenter) Photos(all []listing.Photo) []Photo {
	return AppendEach(nil, all, pr.Photo)
}

// PhotoIDs returns the IDs of both sizes of each photo.
func PhotoIDs(photos []Photo) (ids []record.ID) {
	for _, p := range photos {
		ids = append(ids, p.Small, p.Large)
	}
	return ids
}
