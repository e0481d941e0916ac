package marketapi

import (
	"context"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/view"
	"coop/ui/api"
)

type (
	// AddPhotoRequest uploads a picture that a listing can then use as a photo.
	AddPhotoRequest struct {
		Picture []byte `json:"picture"` // a JPEG of up to 64 MB, or a PNG, GIF or WebP of up to 15 MB
	}

	// PhotoResponse holds one size of a photo.
	PhotoResponse struct {
		JPEG []byte `json:"jpeg"`
	}
)

// addPhoto stores a picture as a photo.
func addPhoto(ctx context.Context, s *api.Server, q AddPhotoRequest) (out api.Photo, err error) {
	p, err := s.Node.AddPhoto(q.Picture)
	if err != nil {
		return out, err
	}
	err = s.Node.Read(ctx, func(v *view.View) { out = s.PresenterOf(v).Photo(p) })
	return out, err
}

// getPhoto returns one size of a photo by the ID of that size.
func getPhoto(_ context.Context, s *api.Server, q api.IDRequest) (out PhotoResponse, err error) {
	id, err := record.ParseID(q.ID)
	if err != nil {
		return out, reason.New("photo/no-name", q.ID)
	}
	out.JPEG, err = s.Node.Photo(id)
	return out, err
}
