package filesync

import (
	"context"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/photos"
	"coop/sync/wire"
)

// Photos and attachments travel with the records that name them, and again whenever a reader asks for them. A file
// asks in a lack message, and a note among its heads. Programs that expect only records there ignore the IDs of blobs,
// as they do those of records that they do not hold.

// maxWanted is the number of blobs that one file or note asks for. A note with as many still fits a command line.
const maxWanted = 512

// wanted returns the blobs to ask for. If there are too many it draws a sample, so that blobs which nobody has any
// more cannot crowd out the others.
func (s Syncer) wanted(ctx context.Context) (ids []record.ID, err error) {
	var names *photos.Names
	if err = s.Ask(ctx, func() { names = s.Names() }); err != nil || names == nil {
		return nil, err
	}
	ids = s.Photos.Missing(names)
	rand.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	ids = ids[:min(len(ids), maxWanted)]
	err = s.Ask(ctx, func() { ids = s.withoutRecords(ids) }) // a listing can name any ID as its photo
	return ids, err
}

// withoutRecords deletes the IDs of stored records from ids. It runs in the event loop.
func (s Syncer) withoutRecords(ids []record.ID) []record.ID {
	return slices.DeleteFunc(ids, func(id record.ID) bool {
		_, held := s.Replica.Coop().History().Find(id)
		return held
	})
}

// askForPhotos yields the list of wanted blobs, if there are any. It returns false if iteration must stop.
func (s Syncer) askForPhotos(ctx context.Context, yield func(wire.Message, error) bool) bool {
	ids, err := s.wanted(ctx)
	if err != nil {
		yield(nil, err)
		return false
	}
	return len(ids) == 0 || yield(wire.Lack{IDs: ids}, nil)
}

// photoLoad collects what determines the blobs of a sync file.
type photoLoad struct {
	documents map[record.ID]bool // those that the file's records create or change
	blobs     map[record.ID]bool // may include IDs that are not those of blobs

	only map[record.ID]bool  // the records that [Order.Readers] lack, or nil if those are all of the file's
	fits func(size int) bool // see [Order.Fits]
}

func newPhotoLoad(h *history.History, o Order) photoLoad {
	load := photoLoad{documents: map[record.ID]bool{}, blobs: map[record.ID]bool{}, fits: o.Fits}
	for _, id := range slices.Concat(o.Readers...) {
		load.blobs[id] = true
	}
	if !o.Photos || len(o.Distant) == 0 {
		return load
	}
	load.only = map[record.ID]bool{}
	for _, ids := range o.Readers {
		var held []history.Ref
		for _, id := range ids {
			if ref, known := h.Find(id); known {
				held = append(held, ref)
			}
		}
		for _, ref := range h.Beyond(held) {
			load.only[h.ID(ref)] = true
		}
	}
	return load
}

// photoName matches [coop/crdt/rules/listing.Photo.String] from its "x" on. Acts, such as expense claims, name their
// photos that way.
var photoName = regexp.MustCompile(`x[0-9]+ ([a-z2-7]{52}) ([a-z2-7]{52})`)

func (l photoLoad) addRecords(rs []*record.Record) {
	for _, r := range rs {
		if l.only != nil && !l.only[r.ID] {
			continue
		}
		if document.Erasable(r.Kind) {
			doc, _ := document.Of(r)
			l.documents[doc] = true
			continue
		}
		for _, match := range photoName.FindAllSubmatch(r.Body, -1) {
			for _, name := range match[1:] {
				if id, err := record.ParseID(string(name)); err == nil {
					l.blobs[id] = true
				}
			}
		}
	}
}

// photosOf yields the pieces of the blobs that are stored here. It returns false if iteration must stop.
func (s Syncer) photosOf(ctx context.Context, load photoLoad, yield func(wire.Message, error) bool) bool {
	var names *photos.Names
	if err := s.Ask(ctx, func() { names = s.Names() }); err != nil {
		yield(nil, err)
		return false
	}
	if names == nil {
		return true
	}
	for doc := range load.documents {
		set, _ := names.State.Attached.Get(doc)
		for _, f := range set.Files {
			for _, id := range f.Blobs {
				load.blobs[id] = true
			}
		}
		l, _ := names.State.Listings.Get(doc)
		for _, p := range l.Photos {
			load.blobs[p.Small], load.blobs[p.Large] = true, true
		}
	}
	s.Photos.FetchForOthers(names, load.blobs)
	for _, id := range slices.SortedFunc(maps.Keys(load.blobs), record.ID.Compare) {
		for at := uint64(0); ; at++ {
			piece := s.Photos.Give(wire.Want{Blobs: []record.ID{id}, At: at})
			if piece.None() {
				break
			}
			if at == 0 && load.fits != nil && !load.fits(len(piece.Of)*len(piece.Bytes)) {
				break
			}
			if !yield(piece, nil) {
				return false
			}
		}
	}
	return true
}
