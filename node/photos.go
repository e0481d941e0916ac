package node

import (
	"context"

	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/format/picture"
	"coop/node/photos"
)

const (
	// PhotosMost is the default limit, in bytes, for other members' photos. It
	// holds about 50,000 thumbnails.
	PhotosMost = 1 << 30

	// PictureMost is the size, in bytes, of the largest image that
	// [Node.AddPhoto] accepts in every format.
	PictureMost = picture.MaxLen

	// MaxPictureBytes is the size of the largest JPEG that it accepts.
	MaxPictureBytes = picture.MaxJPEGLen
)

// AddPhoto converts an image file into a photo for a listing and stores it; see
// [photos.Photos.Add].
func (n *Node) AddPhoto(picked []byte) (listing.Photo, error) {
	if err := n.cfg.Store.Room(); err != nil {
		return listing.Photo{}, err
	}
	return n.photos.Add(picked)
}

// Photo returns a rendition of a photo as a JPEG. If it is not stored here,
// Photo returns an error and starts fetching it.
func (n *Node) Photo(id record.ID) ([]byte, error) { return n.photos.Read(id) }

// LookAt requests photos that the user wants to see. They are fetched only if a
// listing refers to them. LookAt may also be called from the event loop.
func (n *Node) LookAt(ids ...record.ID) { n.photos.LookAt(ids...) }

// startPhotos starts the goroutine that fetches, checks and evicts photos.
func (n *Node) startPhotos() error {
	records, err := n.Follow(context.Background())
	if err != nil {
		return err
	}
	n.photos.Start(photos.Loop{
		Ask:     func(f func()) { _ = n.read(context.Background(), f) }, // fails only once the node has stopped
		Records: records, Stopped: n.stopped, Room: n.cfg.Store.Room, Log: n.cfg.Log,
		Names: n.photoNames, Seek: n.replica.Seek, Offer: n.offerBlob,
		Kept: func() {
			n.replica.Kept()
			n.followers.wake()
		},
	})
	return nil
}

// photoNames returns the state that determines which photos are wanted, or nil
// until the node has joined.
func (n *Node) photoNames() *photos.Names {
	n.photosAwaitJoin = !n.replica.Joined()
	if n.photosAwaitJoin {
		return nil
	}
	names := photos.NamesFor(n.coop, n.cfg.DataDir.Device().Public(), n.Prefs.Hidden(), n.cfg.Now())
	if names != nil {
		names.Phone = n.cfg.Phone
	}
	return names
}
