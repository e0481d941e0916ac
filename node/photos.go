package node

import (
	"context"

	"coop/crdt/listing"
	"coop/crdt/record"
	"coop/node/photos"
	"coop/node/picture"
)

const (
	// PhotosMost is how much of the photos of others a home keeps, in bytes: some 50,000 small ones.
	PhotosMost = 1 << 30

	// PictureMost is how large a picture may be of which a photo is made, in bytes.
	PictureMost = picture.MaxLen
)

// AddPhoto makes a photo of a picture, see photos.Photos.
func (n *Node) AddPhoto(picked []byte) (listing.Photo, error) {
	if err := n.cfg.Store.Room(); err != nil {
		return listing.Photo{}, err
	}
	return n.photos.Add(picked)
}

// Photo returns the bytes of a rendition, a JPEG. One that is not here is sought from now on.
func (n *Node) Photo(id record.ID) ([]byte, error) { return n.photos.Read(id) }

// LookAt has photos fetched that somebody wants to see, if listings name them. It may be called in the loop.
func (n *Node) LookAt(ids ...record.ID) { n.photos.LookAt(ids...) }

// startPhotos has photos fetched, checked and deleted from now on.
func (n *Node) startPhotos() error {
	records, err := n.Follow(context.Background())
	if err != nil {
		return err
	}
	n.photos.Start(photos.Loop{
		Ask:     func(f func()) { _ = n.ask(context.Background(), f) }, // which fails once the node stops
		Records: records, Stopped: n.stopped, Room: n.cfg.Store.Room, Log: n.cfg.Log,
		Names: n.photosNamed, Seek: n.replica.Seek,
		Kept: func() {
			n.replica.Kept()
			n.followers.wake()
		},
	})
	return nil
}

// photosNamed is what decides which photos are wanted.
func (n *Node) photosNamed() *photos.Names {
	if !n.replica.Joined() {
		return nil
	}
	return photos.NamesFor(n.coop, n.cfg.Home.Device().Public(), n.Attention.Hidden(), n.cfg.Now())
}
