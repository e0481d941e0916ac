// Package photos adds, fetches, serves and evicts the photos of listings. Each
// photo has two renditions, a thumbnail and a large one. Other members'
// thumbnails are fetched automatically, and large renditions when the user views
// them. Receipts and invoices are fetched in both renditions, and kept.
// [Attachments] does the same work for attached files.
//
// Decoding images and writing files is slow, so this work runs on its own
// goroutine, which [Photos.Start] connects to the node's event loop. Package
// photostore stores the bytes, and package picture converts and validates them.
package photos

import (
	"slices"
	"sync"
	"time"

	"coop/crdt/blob"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/format/picture"
	"coop/node/photostore"
	"coop/sync/replica"
	"coop/sync/wire"
)

const (
	// reservedBytes is the part of the quota kept free for photos in transit.
	reservedBytes = 2 << 20

	// scanInterval is the least time between two scans of the listings.
	scanInterval = time.Second / 4

	// maxViewed is the number of recently viewed renditions that are fetched,
	// which covers the last few pages.
	maxViewed = 64

	// maxPerMember is the number of one member's photos that are fetched
	// automatically.
	maxPerMember = 1024
)

// Photos manages the photos of a data directory. It is safe for concurrent use.
type Photos struct {
	Attachments *Attachments

	store   *photostore.Store
	quota   int64         // the quota for other members' photos, in bytes
	changed chan struct{} // signalled when a photo arrives or is viewed

	mu        sync.Mutex
	arrived   []replica.Blob // received but not validated yet; guarded by mu
	viewed    []record.ID    // viewed but missing, the most recent last; guarded by mu
	peersWant []record.ID    // passed to Carry since the last scan; guarded by mu

	running  sync.WaitGroup
	carried  []record.ID       // the renditions that are fetched for peers
	sides    map[record.ID]int // for each requested rendition, its maximum side in pixels
	rejected map[record.ID]int // for each rejected rendition, the maximum side it was checked against
}

// Open opens the photos in dir. Other members' photos may take up to most bytes.
func Open(dir string, most int64) (*Photos, error) {
	s, err := photostore.Open(dir)
	if err != nil {
		return nil, err
	}
	files, err := photostore.OpenAttachments(dir)
	if err != nil {
		return nil, err
	}
	p := &Photos{store: s, quota: most, changed: make(chan struct{}, 1), rejected: map[record.ID]int{}}
	p.Attachments = &Attachments{
		store: files, cacheBytes: most / cacheShare, wake: p.wake, oversized: map[record.ID]int{},
	}
	return p, nil
}

// Store returns the underlying storage.
func (p *Photos) Store() *photostore.Store { return p.store }

// Has reports whether a rendition is stored here.
func (p *Photos) Has(id record.ID) bool { return p.store.Has(id) }

// Add converts an image file into a photo and stores it, so that a listing can
// refer to it. The error's reason says what is wrong with an unusable image.
func (p *Photos) Add(picked []byte) (photo listing.Photo, err error) {
	picture.One.Lock()
	defer picture.One.Unlock()
	made, err := picture.Make(picked)
	if err != nil {
		return photo, err
	}
	photo.Width, photo.Height = made.Width, made.Height
	if photo.Small, err = p.store.Add(made.Small); err == nil {
		photo.Large, err = p.store.Add(made.Large)
	}
	return photo, err
}

// Erase deletes the photos of an erased listing, unless another listing or an
// expense claim refers to them. Anyone can refer to any photo. So a photo that was
// added here is deleted only with a listing of the user's own, and only another
// listing or claim of theirs preserves it.
func (p *Photos) Erase(all []listing.Photo, own bool, isOwn func(owner record.ID) bool, s *coop.State) error {
	gone := map[record.ID]bool{}
	for _, photo := range all {
		gone[photo.Small], gone[photo.Large] = true, true
	}
	for l := range s.Shelf(listing.Pictured) {
		if own && !isOwn(l.Owner) {
			continue
		}
		for _, photo := range l.Photos {
			delete(gone, photo.Small)
			delete(gone, photo.Large)
		}
	}
	for by, photos := range receipts(s) {
		if own && !isOwn(by) {
			continue
		}
		for _, photo := range photos {
			delete(gone, photo.Small)
			delete(gone, photo.Large)
		}
	}
	for id := range gone {
		if err := p.store.Erase(id, own); err != nil {
			return err
		}
	}
	return nil
}

// Read returns a rendition as a JPEG. If it is missing, Read requests it and
// returns an error.
func (p *Photos) Read(id record.ID) ([]byte, error) {
	if b := p.store.Read(id); b != nil {
		return b, nil
	}
	p.LookAt(id)
	return nil, reason.New("photo/not-here")
}

// LookAt requests renditions that the user wants to see. They are fetched only
// if a listing refers to them.
func (p *Photos) LookAt(ids ...record.ID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, id := range ids {
		if !p.store.Has(id) && !slices.Contains(p.viewed, id) {
			p.viewed = append(p.viewed, id)
			p.wake()
		}
	}
	p.viewed = slices.Clone(p.viewed[max(0, len(p.viewed)-maxViewed):])
}

func (p *Photos) wake() {
	select {
	case p.changed <- struct{}{}:
	default:
	}
}

// Arrived queues blobs that the replica has received. It does not block.
func (p *Photos) Arrived(all []replica.Blob) {
	if len(all) == 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.arrived = append(p.arrived, all...)
	p.wake()
}

// Give answers a peer's request with a piece of the first wanted blob that
// is stored here.
func (p *Photos) Give(want wire.Want) wire.Piece {
	for _, id := range want.Blobs {
		b := p.store.Read(id)
		if b == nil {
			b = p.Attachments.store.Read(id)
		}
		if piece, ok := blob.Cut(b, want.At); ok {
			return wire.Piece{Piece: piece}
		}
	}
	return wire.Piece{}
}

// Taker returns a function that imports renditions from a source other than a
// peer, such as a bundle. That function keeps a rendition if a listing refers to
// it, it is missing, and there is room. It reports whether it kept it.
func (p *Photos) Taker(at *Names) func(photo []byte) (kept bool, err error) {
	all, room := at.renditions(), p.quota-reservedBytes
	for _, photo := range p.store.Others() {
		room -= photo.Len
	}
	return func(b []byte) (bool, error) {
		id := blob.Name(b)
		n := all[id]
		if n.priority == priorityNone || p.store.Has(id) || (int64(len(b)) > room && n.priority != priorityOwn) {
			return false, nil
		}
		if err := picture.Check(b, n.side); err != nil {
			return false, err
		}
		room -= int64(len(b))
		return true, p.store.Keep(b)
	}
}
