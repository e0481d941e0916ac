// Package photos sees to the pictures that listings name, beside the node's loop: what it does with files and pictures
// takes long. Of others it fetches the small ones by itself, and the large ones that somebody looks at.
package photos

import (
	"cmp"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"coop/crdt/blob"
	"coop/crdt/coop"
	"coop/crdt/listing"
	"coop/crdt/member"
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

// Loop is what photos need of the loop of their node.
type Loop struct {
	Ask     func(func()) // runs something in the loop
	Records <-chan struct{}
	Stopped <-chan struct{}
	Room    func() error // why nothing can be written now
	Log     *slog.Logger

	// These are called in the loop.
	Names func() *Names
	Seek  func([]replica.Sought)
	Kept  func() // something was looked at, and is here now or is no photo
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

// Start fetches, checks and deletes from now on, until the node stops.
func (p *Photos) Start(n Loop) { p.running.Go(func() { p.run(n) }) }

// Wait returns when that has ended.
func (p *Photos) Wait() { p.running.Wait() }

func (p *Photos) run(n Loop) {
	next := time.NewTimer(0) // when what listings name is looked at
	defer next.Stop()
	looks, last := true, time.Now()
	for {
		select {
		case <-n.Stopped:
			return
		case <-next.C:
			looks, last = false, time.Now()
			p.seek(n)
			continue
		case <-n.Records:
		case <-p.news:
			p.take(n)
		}
		if !looks {
			looks = true
			next.Reset(seekEvery - time.Since(last))
		}
	}
}

// take looks at what came, and keeps what is a photo.
func (p *Photos) take(n Loop) {
	p.mu.Lock()
	came := p.came
	p.came = nil
	p.mu.Unlock()
	for _, b := range came {
		if err := p.keep(b); err != nil {
			n.Log.Info("a photo is not kept", "name", b.ID, "error", err) // a member can name thousands
		}
		n.Ask(n.Kept)
	}
}

// keep keeps what a peer gave, if it is a photo. That is looked at once, before anybody sees it.
func (p *Photos) keep(b replica.Blob) error {
	side, sought := p.sides[b.ID]
	if !sought {
		return nil // nobody names it any more
	}
	if b.Bytes == nil { // it has more pieces than a small one, and may be named as a large one since
		side = listing.MaxSmallSide
	}
	if err := picture.Check(b.Bytes, side); err != nil {
		p.bad[b.ID] = side
		return err
	}
	return p.album.Keep(b.Bytes)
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

// worth says what a photo of others is to this home. What is worth little goes where there is no room.
type worth int

const (
	worthNothing worth = iota // nothing that is shown here names it
	worthLittle               // it is a large one, or of something that is over
	worthMuch                 // it is a small one: a page of offers shows it; or this is an archive
	worthMost                 // this person's own: this may be the only computer that still has it
)

// named is a rendition that a listing names.
type named struct {
	worth
	side int // how large it may be, in pixels
	turn int // so many photos of the same person come before it
}

// seek looks at what listings name, deletes what nobody needs, and says what is to be fetched.
func (p *Photos) seek(n Loop) {
	var at *Names
	n.Ask(func() { at = n.Names() })
	if at == nil {
		return
	}
	all := at.named()
	room := p.tidy(all) && n.Room() == nil
	sought := p.choose(all, room)
	n.Ask(func() { n.Seek(sought) })
}

// Names is what decides which photos are wanted; nil where nothing is known of what listings name: what is here
// stays.
type Names struct {
	State  *coop.State
	Me     record.ID
	Hidden []record.ID // see desk.Here
	Now    int64       // unix milliseconds
}

// NamesFor returns the [Names] for the user of device, who has hidden the sorted
// IDs in hidden. It returns nil if c holds no records.
func NamesFor(c *coop.Coop, device record.Key, hidden []record.ID, now time.Time) *Names {
	if c.History().Len() == 0 {
		return nil
	}
	state := c.State()
	me, _ := state.People.Author(device)
	return &Names{State: state, Me: me.ID, Hidden: hidden, Now: now.UnixMilli()}
}

// named returns all renditions that are named by something that is shown here.
func (s *Names) named() map[record.ID]named {
	all, of := map[record.ID]named{}, map[record.ID]int{}
	note := func(id record.ID, n named) {
		if before, twice := all[id]; twice {
			n = named{max(n.worth, before.worth), max(n.side, before.side), min(n.turn, before.turn)}
		}
		all[id] = n
	}
	me, _ := s.State.People.Members.Get(s.Me)
	for l := range s.State.Shelf(listing.Pictured) {
		owner, _ := s.State.People.Person(l.Owner)
		_, here := slices.BinarySearchFunc(s.Hidden, l.ID, record.ID.Compare)
		small, large := worthMuch, worthLittle
		switch {
		case owner.ID == s.Me:
			small, large = worthMost, worthMost
		case here || s.State.Hidden.Has(l.ID):
			continue
		case l.Over(s.Now) || of[owner.ID] >= mostOfOne:
			small = worthLittle
		}
		if me.Status == member.StatusArchive && of[owner.ID] < mostOfOne {
			small, large = max(small, worthMuch), max(large, worthMuch)
		}
		for _, photo := range l.Photos {
			of[owner.ID]++
			note(photo.Small, named{small, listing.MaxSmallSide, of[owner.ID]})
			note(photo.Large, named{large, listing.MaxPhotoSide, of[owner.ID]})
		}
	}
	return all
}

// tidy deletes photos of others that nothing names, and where there are too many those that are worth little, the
// oldest first. It reports whether there is room for more.
func (p *Photos) tidy(all map[record.ID]named) (room bool) {
	var used int64
	var little []album.Photo
	for _, photo := range p.album.Others() {
		switch all[photo.ID].worth {
		case worthNothing:
			p.album.Drop(photo.ID)
			continue
		case worthLittle:
			little = append(little, photo)
		}
		used += photo.Len
	}
	most := p.most - spare
	if used > most {
		slices.SortFunc(little, func(a, b album.Photo) int { return a.Came.Compare(b.Came) })
	}
	for _, photo := range little {
		if used <= most {
			break
		}
		p.album.Drop(photo.ID)
		used -= photo.Len
	}
	return used <= most
}

// choose returns what is not here and is fetched: what somebody looks at, then small ones, of each person one
// after the other, so that nobody's thousands come before others' first.
func (p *Photos) choose(all map[record.ID]named, room bool) (sought []replica.Sought) {
	maps.DeleteFunc(p.bad, func(id record.ID, _ int) bool { return all[id].worth == worthNothing })
	p.mu.Lock()
	p.looked = slices.DeleteFunc(p.looked, func(id record.ID) bool {
		return p.album.Has(id) || all[id].worth == worthNothing
	})
	looked := map[record.ID]bool{}
	for _, id := range p.looked {
		looked[id] = true
	}
	p.mu.Unlock()
	p.sides = map[record.ID]int{}
	for id, n := range all {
		wanted := n.worth == worthMost || room && (n.worth == worthMuch || looked[id])
		if !wanted || p.bad[id] >= n.side || p.album.Has(id) {
			continue
		}
		if looked[id] {
			n.turn = 0
		}
		all[id], p.sides[id] = n, n.side
		pieces := blob.MaxPieces
		if n.side == listing.MaxSmallSide {
			pieces = listing.MaxSmallLen / blob.PieceLen
		}
		sought = append(sought, replica.Sought{ID: id, Pieces: pieces})
	}
	slices.SortFunc(sought, func(a, b replica.Sought) int {
		return cmp.Or(cmp.Compare(all[a.ID].turn, all[b.ID].turn), a.ID.Compare(b.ID))
	})
	return sought
}
