package api

import (
	"context"

	"coop/crdt/listing"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
)

type (
	// Photo is a picture of a listing, in two sizes.
	Photo struct {
		Name      string    `json:"name"`       // by which a wish names it
		Small     record.ID `json:"small"`      // for lists: a JPEG of up to 480 pixels
		Large     record.ID `json:"large"`      // one of up to 1,280
		Width     int       `json:"width"`      // of the large one
		Height    int       `json:"height"`     // likewise
		SmallHere bool      `json:"small_here"` // it is on this computer; else it comes when one is there that has it
		LargeHere bool      `json:"large_here"`
	}

	// AddPhotoQ asks for a photo to be made of a picture, for a listing to name.
	AddPhotoQ struct {
		Picture []byte `json:"picture"` // JPEG, PNG, GIF or WebP, up to 15 MB
	}

	// PhotoA is a rendition of a photo.
	PhotoA struct {
		JPEG []byte `json:"jpeg"`
	}
)

func (v *View) photos(all []listing.Photo) (out []Photo) {
	for _, p := range all {
		out = append(out, v.Photo(p))
	}
	return out
}

// Photo shows a photo.
func (v *View) Photo(p listing.Photo) Photo {
	return Photo{Name: p.String(), Small: p.Small, Large: p.Large, Width: p.Width, Height: p.Height,
		SmallHere: v.HasPhoto(p.Small), LargeHere: v.HasPhoto(p.Large)}
}

// addPhoto makes a photo of a picture.
func (s *Server) addPhoto(ctx context.Context, q AddPhotoQ) (out Photo, err error) {
	p, err := s.node.AddPhoto(q.Picture)
	if err != nil {
		return out, err
	}
	err = s.node.Read(ctx, func(d *desk.Desk) { out = s.viewOf(d).Photo(p) })
	return out, err
}

// photo returns a rendition of a photo, by its own name.
func (s *Server) photo(_ context.Context, q IDQ) (out PhotoA, err error) {
	id, err := record.ParseID(q.ID)
	if err != nil {
		return out, reason.New("photo/no-name", q.ID)
	}
	out.JPEG, err = s.node.Photo(id)
	return out, err
}
