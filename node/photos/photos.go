// Package photos sees to the pictures that listings name, beside the node's loop: what it does with files and pictures
// takes long. Of others it fetches the small ones by itself, and the large ones that somebody looks at.
package photos

import (
	"slices"
	"sync"
	"time"

	"coop/crdt/blob"
	"coop/crdt/coop"
	"coop/crdt/listing"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/album"
	"coop/node/picture"
	"coop/sync/replica"
	"coop/sync/wire"
)

const (
	// spare is what is kept free, of what the photos of others may take, for what is on its way.
	spare = 2 << 20

	// seekEvery is the least time between two looks at what listings name.
	seekEvery = time.Second / 4

	// lookedMost is how many large photos are fetched because somebody looked at them: those of the last pages.
	lookedMost = 64

	// mostOfOne is how many photos of one person others fetch unasked.
	mostOfOne = 1024
)

// Photos are those that a home keeps. Its methods may be called by any goroutine.
type Photos struct {
	album *album.Album
	most  int64
	news  chan struct{} // holds one: something came, or is looked at

	mu     sync.Mutex
	came   []replica.Blob // not looked at yet; guarded by mu
	looked []record.ID    // that somebody wants to see, the latest last; likewise

	running sync.WaitGroup
	sides   map[record.ID]int // how large those may be that are sought, in pixels
	bad     map[record.ID]int // those that are no photos, or larger than this side, in pixels
}

// Open opens the photos in a folder. Those of others take up to most bytes.
func Open(dir string, most int64) (*Photos, error) {
	a, err := album.Open(dir)
	if err != nil {
		return nil, err
	}
	return &Photos{album: a, most: most, news: make(chan struct{}, 1), bad: map[record.ID]int{}}, nil
}

// Album is where their bytes are.
func (p *Photos) Album() *album.Album { return p.album }

// Has reports whether a rendition is here.
func (p *Photos) Has(id record.ID) bool { return p.album.Has(id) }

// Add makes a photo of a picture and keeps it, for a listing to name. Reasons say what is wrong with the
// picture.
func (p *Photos) Add(picked []byte) (photo listing.Photo, err error) {
	picture.One.Lock()
	defer picture.One.Unlock()
	made, err := picture.Make(picked)
	if err != nil {
		return photo, err
	}
	photo.Width, photo.Height = made.Width, made.Height
	if photo.Small, err = p.album.Add(made.Small); err == nil {
		photo.Large, err = p.album.Add(made.Large)
	}
	return photo, err
}

// Erase deletes photos of a listing that was erased, unless another listing names them. Anybody can name a photo: so
// those that were added here go only with an own listing, and only another own one keeps them.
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
	for id := range gone {
		if err := p.album.Erase(id, own); err != nil {
			return err
		}
	}
	return nil
}

// Read returns the bytes of a rendition, a JPEG. One that is not here is sought from now on.
func (p *Photos) Read(id record.ID) ([]byte, error) {
	if b := p.album.Read(id); b != nil {
		return b, nil
	}
	p.LookAt(id)
	return nil, reason.New("photo/not-here")
}

// LookAt has photos fetched that somebody wants to see, if listings name them.
func (p *Photos) LookAt(ids ...record.ID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, id := range ids {
		if !p.album.Has(id) && !slices.Contains(p.looked, id) {
			p.looked = append(p.looked, id)
			p.wake()
		}
	}
	p.looked = slices.Clone(p.looked[max(0, len(p.looked)-lookedMost):])
}

func (p *Photos) wake() {
	select {
	case p.news <- struct{}{}:
	default:
	}
}

// Arrived takes what the replica brings; the loop does not wait.
func (p *Photos) Arrived(all []replica.Blob) {
	if len(all) == 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.came = append(p.came, all...)
	p.wake()
}

// Give answers a peer that wants a piece of the first photo that is here.
func (p *Photos) Give(want wire.Want) wire.Piece {
	for _, id := range want.Blobs {
		if piece, ok := blob.Cut(p.album.Read(id), want.At); ok {
			return wire.Piece{Piece: piece}
		}
	}
	return wire.Piece{}
}

// Taker returns what keeps photos that came by another way than from a peer: those that listings name, that are
// not here, and for which there is room. It reports whether one is kept.
func (p *Photos) Taker(at *Names) func(photo []byte) (kept bool, err error) {
	all, room := at.named(), p.most-spare
	for _, photo := range p.album.Others() {
		room -= photo.Len
	}
	return func(b []byte) (bool, error) {
		id := blob.Name(b)
		n := all[id]
		if n.worth == worthNothing || p.album.Has(id) || int64(len(b)) > room && n.worth != worthMost {
			return false, nil
		}
		if err := picture.Check(b, n.side); err != nil {
			return false, err
		}
		room -= int64(len(b))
		return true, p.album.Keep(b)
	}
}
