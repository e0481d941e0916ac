package api

import (
	"context"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/view"
)

type (
	// Photo is a picture in a listing, in two sizes.
	Photo struct {
		Name      string    `json:"name"`       // the name to use in commands
		Small     record.ID `json:"small"`      // a JPEG of up to 480 pixels, for lists
		Large     record.ID `json:"large"`      // a JPEG of up to 1,280 pixels
		Width     int       `json:"width"`      // of the large size, in pixels
		Height    int       `json:"height"`     // of the large size, in pixels
		SmallHere bool      `json:"small_here"` // whether the small size is on this computer yet
		LargeHere bool      `json:"large_here"` // whether the large size is on this computer yet
	}

	// AddPhotoRequest uploads a picture that a listing can then use as a photo.
	AddPhotoRequest struct {
		Picture []byte `json:"picture"` // a JPEG of up to 64 MB, or a PNG, GIF or WebP of up to 15 MB
	}

	// PhotoResponse holds one size of a photo.
	PhotoResponse struct {
		JPEG []byte `json:"jpeg"`
	}
)

func (pr *Presenter) photos(all []listing.Photo) []Photo {
	return appendEach(nil, all, pr.Photo)
}

// Photo converts a photo for a response.
func (pr *Presenter) Photo(p listing.Photo) Photo {
	return Photo{Name: p.String(), Small: p.Small, Large: p.Large, Width: p.Width, Height: p.Height,
		SmallHere: pr.HasPhoto(p.Small), LargeHere: pr.HasPhoto(p.Large)}
}

// addPhoto stores a picture as a photo.
func (s *Server) addPhoto(ctx context.Context, q AddPhotoRequest) (out Photo, err error) {
	p, err := s.node.AddPhoto(q.Picture)
	if err != nil {
		return out, err
	}
	err = s.node.Read(ctx, func(v *view.View) { out = s.presenterOf(v).Photo(p) })
	return out, err
}

// photo returns one size of a photo by the ID of that size.
func (s *Server) photo(_ context.Context, q IDRequest) (out PhotoResponse, err error) {
	id, err := record.ParseID(q.ID)
	if err != nil {
		return out, reason.New("photo/no-name", q.ID)
	}
	out.JPEG, err = s.node.Photo(id)
	return out, err
}
