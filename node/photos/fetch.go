package photos

import (
	"cmp"
	"log/slog"
	"maps"
	"slices"
	"time"

	"coop/crdt/blob"
	"coop/crdt/record"
	"coop/crdt/rules/listing"
	"coop/node/format/picture"
	"coop/node/photostore"
	"coop/sync/replica"
)

// Loop connects [Photos] to the node's event loop.
type Loop struct {
	Ask     func(func())    // runs a function in the loop
	Records <-chan struct{} // signalled when records are added
	Stopped <-chan struct{} // closed when the node has stopped
	Room    func() error    // returns an error if nothing can be written now
	Log     *slog.Logger

	// The following functions are called only through Ask.
	Names func() *Names          // returns the current state, or nil if it is unknown
	Seek  func([]replica.Sought) // sets the renditions to fetch
	Kept  func()                 // reports that one received blob was stored or rejected
	Offer func(record.ID)        // reports that a received blob can be served; may be nil
}

// Start begins fetching, validating and evicting photos, until the node stops.
func (p *Photos) Start(n Loop) { p.running.Go(func() { p.run(n) }) }

// Wait waits for the goroutine of [Photos.Start] to end.
func (p *Photos) Wait() { p.running.Wait() }

func (p *Photos) run(n Loop) {
	next := time.NewTimer(0) // fires for the next scan of the listings
	defer next.Stop()
	looks, last := true, time.Now()
	for {
		select {
		case <-n.Stopped:
			return
		case <-next.C:
			looks, last = false, time.Now()
			p.scan(n)
			continue
		case <-n.Records:
		case <-p.changed:
			p.processArrivals(n)
		}
		if !looks {
			looks = true
			next.Reset(scanInterval - time.Since(last))
		}
	}
}

// processArrivals validates and stores the received blobs.
func (p *Photos) processArrivals(n Loop) {
	p.mu.Lock()
	came := p.arrived
	p.arrived = nil
	p.mu.Unlock()
	for _, b := range came {
		if err := cmp.Or(p.Attachments.keep(b), p.keep(b)); err != nil {
			n.Log.Info("photo not stored", "name", b.ID, "error", err) // not a warning: there can be thousands
		}
		stored := p.store.Has(b.ID) || p.Attachments.store.Has(b.ID)
		n.Ask(func() {
			n.Kept()
			if stored && n.Offer != nil {
				n.Offer(b.ID)
			}
		})
	}
}

// keep stores a blob from a peer if it is a valid photo. Each blob is validated
// once, before anyone sees it.
func (p *Photos) keep(b replica.Blob) error {
	side, sought := p.sides[b.ID]
	if !sought {
		return nil // no listing refers to it any more
	}
	if side == listing.MaxSmallSide && len(b.Bytes) > listing.MaxSmallLen { // it was also sought as a file
		b.Bytes = nil
	}
	if b.Bytes == nil { // too long for a thumbnail, but a listing may now call it large
		side = listing.MaxSmallSide
	}
	if err := picture.Check(b.Bytes, side); err != nil {
		p.rejected[b.ID] = side
		return err
	}
	return p.store.Keep(b.Bytes)
}

// scan evicts renditions that are no longer needed, and tells the replica which
// ones to fetch.
func (p *Photos) scan(n Loop) {
	var at *Names
	n.Ask(func() { at = n.Names() })
	if at == nil {
		return
	}
	all := at.renditions()
	room := p.evict(all) && n.Room() == nil
	asked := p.takePeersWant()
	p.carried = addCarried(slices.DeleteFunc(p.carried, p.store.Has), asked,
		func(id record.ID) priority { return all[id].priority })
	sought := alternate(p.choose(all, room), p.Attachments.scan(at, n.Room() == nil, asked...))
	n.Ask(func() { n.Seek(sought) })
}

// alternate merges two lists, so that neither waits for the other. A blob that is in both is sought as a file, which
// may have more pieces.
func alternate(photos, files []replica.Sought) (all []replica.Sought) {
	isFile := map[record.ID]bool{}
	for _, f := range files {
		isFile[f.ID] = true
	}
	for i := range max(len(photos), len(files)) {
		if i < len(photos) && !isFile[photos[i].ID] {
			all = append(all, photos[i])
		}
		if i < len(files) {
			all = append(all, files[i])
		}
	}
	return all
}

// evict deletes other members' renditions that no listing refers to. While the
// quota is exceeded, it also deletes those of low priority, oldest first. It
// reports whether there is room for more.
func (p *Photos) evict(all map[record.ID]rendition) (room bool) {
	return evict(p.store, p.store.Others(), p.quota-reservedBytes, func(id record.ID) priority {
		return all[id].priority
	})
}

// evict is [Photos.evict] for the cached blobs of any store, which may take up to most bytes.
func evict(
	from *photostore.Store, cached []photostore.Photo, most int64, priorityOf func(record.ID) priority,
) (room bool) {
	var used int64
	var little []photostore.Photo
	for _, photo := range cached {
		switch priorityOf(photo.ID) {
		case priorityNone:
			from.Drop(photo.ID)
			continue
		case priorityLow:
			little = append(little, photo)
		}
		used += photo.Len
	}
	if used > most {
		slices.SortFunc(little, func(a, b photostore.Photo) int { return a.Came.Compare(b.Came) })
	}
	for _, photo := range little {
		if used <= most {
			break
		}
		from.Drop(photo.ID)
		used -= photo.Len
	}
	return used <= most
}

// choose returns the missing renditions to fetch. Those that the user is viewing
// come first. The rest alternate between members, so that one member's thousands
// of photos do not delay another's first.
func (p *Photos) choose(all map[record.ID]rendition, room bool) (sought []replica.Sought) {
	maps.DeleteFunc(p.rejected, func(id record.ID, _ int) bool { return all[id].priority == priorityNone })
	p.mu.Lock()
	p.viewed = slices.DeleteFunc(p.viewed, func(id record.ID) bool {
		return p.store.Has(id) || all[id].priority == priorityNone
	})
	looked := map[record.ID]bool{}
	for _, id := range slices.Concat(p.viewed, p.carried) {
		looked[id] = all[id].priority != priorityNone
	}
	p.mu.Unlock()
	p.sides = map[record.ID]int{}
	for id, n := range all {
		wanted := n.priority == priorityOwn || (room && (n.priority == priorityHigh || looked[id]))
		if !wanted || p.rejected[id] >= n.side || p.store.Has(id) {
			continue
		}
		if looked[id] {
			n.rank = 0
		}
		all[id], p.sides[id] = n, n.side
		pieces := blob.MaxPieces
		if n.side == listing.MaxSmallSide {
			pieces = listing.MaxSmallLen / blob.PieceLen
		}
		sought = append(sought, replica.Sought{ID: id, Pieces: pieces})
	}
	slices.SortFunc(sought, func(a, b replica.Sought) int {
		return cmp.Or(cmp.Compare(all[a.ID].rank, all[b.ID].rank), a.ID.Compare(b.ID))
	})
	return sought
}
