// Package courier writes what a node holds into bundles for a person to carry, and reads those of
// others, beside the node's loop: a gigabyte takes long, and the loop gives or takes a message of it at
// a time. Who can open a bundle is decided here.
package courier

import (
	"cmp"
	"context"
	"io"
	"iter"
	"maps"
	"slices"
	"time"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/keys"
	"coop/node/photos"
	"coop/sync/bundle"
	"coop/sync/replica"
	"coop/sync/wire"
)

// Courier is what bundles need of a node.
type Courier struct {
	Do      func(context.Context, func() error) error // runs something in the loop; what it did is durable then
	Ask     func(context.Context, func()) error       // the same for what only reads, also on a full disk
	Stored  func() int                                // how many records are
	Replica *replica.Replica
	Photos  *photos.Photos
	Names   func() *photos.Names // of the moment; it is called in the loop
	Home    *keys.Home
	Now     func() time.Time
}

// Order says what a bundle is to hold, and for whom it is.
type Order struct {
	brief bool // it goes into a parcel

	For        record.ID     // a member; zero: whoever is in the co-op
	Readers    [][]record.ID // what each reader holds, see replica.Export; nil: nothing is known
	Since      time.Time     // its readers hold what was written before; zero: nothing is known
	Photos     bool          // those of listings that are new or changed in it, as far as they are here
	Passphrase string        // "": it opens for the devices of those for whom it is
}

// look runs in the loop what only reads there.
func (c Courier) look(ctx context.Context, f func() error) (err error) {
	asked := c.Ask(ctx, func() { err = f() })
	return cmp.Or(asked, err)
}

// Write writes a bundle. Begin is told how many records will be in it, before anything is written.
func (c Courier) Write(ctx context.Context, to io.Writer, o Order, begin func(records int)) error {
	var e *replica.Export
	var devices []record.Key
	var held int
	err := c.look(ctx, func() (err error) {
		held = c.Replica.Coop().History().Len()
		if devices, err = c.devices(o.For); err != nil {
			return err
		}
		if o.Passphrase == "" {
			devices = c.fitting(devices)
		}
		switch {
		case !o.Since.IsZero():
			o.Readers = [][]record.ID{before(c.Replica.Coop().History(), o.Since)}
		case o.For != record.ID{} && o.Readers == nil:
			o.Readers = c.wrote(devices)
		}
		if e = c.Replica.Export(o.Readers...); o.brief {
			e.Brief()
		}
		return nil
	})
	if err != nil {
		return err
	}
	if stored := c.Stored(); stored < held { // an own record that is handed on, and lost here, forks the device
		return reason.New("node/stopped-writing", reason.New("store/lacks", stored, held))
	}
	begin(e.Left())
	sealed, err := c.seal(to, o.Passphrase, devices)
	if err != nil {
		return err
	}
	next, stop := iter.Pull2(c.messages(ctx, e, o.Photos))
	defer stop()
	_, err = bundle.Write(sealed, func() (wire.Message, error) {
		m, err, _ := next()
		return m, err
	})
	if err != nil {
		return err
	}
	return sealed.Close()
}

// messages are those of a bundle, with photos between the records and the end.
func (c Courier) messages(ctx context.Context, e *replica.Export, withPhotos bool) iter.Seq2[wire.Message, error] {
	return func(yield func(wire.Message, error) bool) {
		listings := map[record.ID]bool{}
		for {
			var m wire.Message
			err := c.look(ctx, func() (err error) {
				m, err = e.Next()
				return err
			})
			_, over := m.(wire.End)
			if over && withPhotos && !c.photosOf(ctx, listings, yield) || !yield(m, err) || over || err != nil {
				return
			}
			if rs, ok := m.(wire.Records); ok {
				noteListings(listings, rs.Records)
			}
		}
	}
}

// noteListings notes which documents records make or change.
func noteListings(all map[record.ID]bool, rs []*record.Record) {
	for _, r := range rs {
		if document.Erasable(r.Kind) {
			doc, _ := document.Of(r)
			all[doc] = true
		}
	}
}

// photosOf yields the photos of listings that are here, piece by piece; false: no more is wanted.
func (c Courier) photosOf(ctx context.Context, listings map[record.ID]bool, yield func(wire.Message, error) bool) bool {
	var photos []record.ID
	err := c.look(ctx, func() error {
		if len(listings) == 0 {
			return nil
		}
		all := c.Names().State.Listings
		for _, id := range slices.SortedFunc(maps.Keys(listings), record.ID.Compare) {
			l, _ := all.Get(id)
			for _, p := range l.Photos {
				photos = append(photos, p.Small, p.Large)
			}
		}
		return nil
	})
	if err != nil {
		yield(nil, err)
		return false
	}
	for _, id := range photos {
		for at := uint64(0); ; at++ {
			piece := c.Photos.Give(wire.Want{Blobs: []record.ID{id}, At: at})
			if piece.None() {
				break
			}
			if !yield(piece, nil) {
				return false
			}
		}
	}
	return true
}

func (c Courier) seal(to io.Writer, passphrase string, devices []record.Key) (io.WriteCloser, error) {
	if passphrase != "" {
		return bundle.SealWith(to, passphrase)
	}
	return bundle.Seal(to, append(devices, c.Home.Device().Public()))
}

// doorKey opens the card of a newcomer for the co-op: all who were ever in it have it. What
// it opens is what a newcomer says at any door.
func (c Courier) doorKey() *record.Private {
	network := c.Home.Secrets().Network
	return record.NewPrivate(record.DomainBundle.Hash(network[:]))
}

// devices returns the devices of a member that may read what is written now, this one left out; with zero
// those of all. Who is put out by what is not in the minutes yet is left out already. A newcomer knows no
// device, but the key of the door.
func (c Courier) devices(of record.ID) (all []record.Key, err error) {
	if !c.Replica.Joined() {
		return []record.Key{c.doorKey().Public()}, nil
	}
	co, own := c.Replica.Coop(), c.Home.Device().Public()
	for key, d := range co.People().Devices.All() {
		if key != own && (of == record.ID{} || d.Member == of) && co.People().Stands(key) && co.Stands(key) {
			all = append(all, key)
		}
	}
	if of != (record.ID{}) && len(all) == 0 {
		return nil, reason.New("bundle/no-device", of)
	}
	return all, nil
}

// fitting returns as many devices as a bundle can be for, beside this one. Where there are more, members come before
// guests, the first computer of each before the second of anybody, and who was admitted first before the others: so
// nobody ends the bundles of all by adding computers or guests.
func (c Courier) fitting(devices []record.Key) []record.Key {
	const most = bundle.ReadersMost - 1
	if len(devices) <= most {
		return devices
	}
	type place struct {
		guest, turn int
		since       int64
	}
	places, turns := map[record.Key]place{}, map[record.ID]int{}
	for _, key := range devices {
		m, _ := c.Replica.Coop().People().Author(key)
		turns[m.ID]++
		p := place{turn: turns[m.ID], since: m.Since}
		if m.Status == member.StatusAssociate {
			p.guest = 1
		}
		places[key] = p
	}
	slices.SortStableFunc(devices, func(x, y record.Key) int {
		a, b := places[x], places[y]
		return cmp.Or(cmp.Compare(a.guest, b.guest), cmp.Compare(a.turn, b.turn), cmp.Compare(a.since, b.since))
	})
	return devices[:most]
}

// wrote returns for each device its last record: it holds what that has in its past.
func (c Courier) wrote(devices []record.Key) (held [][]record.ID) {
	h := c.Replica.Coop().History()
	for _, device := range devices {
		ids := []record.ID{}
		for _, tip := range h.TipsOf(device) {
			ids = append(ids, h.ID(tip))
		}
		held = append(held, ids)
	}
	return held
}

// before returns the tips of all that was written before a time, and goes on from nothing later: a computer
// whose clock is years behind says nothing of what it had seen.
func before(h *history.History, at time.Time) []record.ID {
	early, tips := make([]bool, h.Len()), map[int32]history.Ref{}
	for ref := range history.Ref(h.Len()) {
		v := h.At(ref)
		early[ref] = v.Time < at.UnixMilli() && (v.Prev == history.None || early[v.Prev])
		for _, p := range v.Parents {
			early[ref] = early[ref] && early[p]
		}
		if early[ref] {
			tips[h.Branch(ref)] = ref
		}
	}
	ids := []record.ID{}
	for _, ref := range tips {
		ids = append(ids, h.ID(ref))
	}
	return ids
}
