package photos

import (
	"cmp"
	"log/slog"
	"maps"
	"slices"
	"time"

	"coop/crdt/blob"
	"coop/crdt/listing"
	"coop/crdt/record"
	"coop/node/album"
	"coop/node/picture"
	"coop/sync/replica"
)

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
