// Package attention keeps what a node's person hides, has seen, and wants to hear of. It lies beside the records, and
// nobody else is told.
package attention

import (
	"context"
	"errors"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/store"
)

const (
	hiddenName  = "hidden"
	seenName    = "seen"
	threadsName = "threads"

	// How many things a person can hide, and hear more or less of than others do: all are written with each.
	hiddenMost  = 4096
	threadsMost = 4096
)

// Names are those of the small values that a backup has of it.
var Names = []string{hiddenName, seenName, threadsName}

// Loop runs a function in the loop of a node that shows its co-op, and returns when what it did is durable.
type Loop func(context.Context, func(*desk.Desk) error) error

// Attention is that of one person. Its lists are replaced, never changed.
type Attention struct {
	store *store.Store
	do    Loop
	news  func()

	hidden  []record.ID
	seen    desk.Seen
	threads []desk.Thread
}

// Read returns what a store keeps. News is called when pages should be shown anew.
func Read(s *store.Store, do Loop, news func()) (*Attention, error) {
	a := &Attention{store: s, do: do, news: news}
	_, noHidden := s.ReadSmall(hiddenName, &a.hidden)
	_, noSeen := s.ReadSmall(seenName, &a.seen)
	_, noThreads := s.ReadSmall(threadsName, &a.threads)
	return a, errors.Join(noHidden, noSeen, noThreads)
}

// Hidden returns what is hidden, sorted. It belongs to the loop.
func (a *Attention) Hidden() []record.ID { return a.hidden }

// Lay puts it on a desk. It belongs to the loop.
func (a *Attention) Lay(h *desk.Here) { h.Hidden, h.Seen, h.Threads = a.hidden, a.seen, a.threads }

// Hide hides a listing or a comment on this computer, or shows it again. Nobody else hears of it.
func (a *Attention) Hide(ctx context.Context, typed string, hide bool) error {
	return a.do(ctx, func(d *desk.Desk) error {
		id, err := desk.FindContent(d.State, typed)
		if err != nil {
			return err
		}
		at, hidden := slices.BinarySearchFunc(a.hidden, id, record.ID.Compare)
		ids := slices.Clone(a.hidden)
		switch {
		case hide && hidden:
			return reason.New("hide/hidden-here")
		case !hide && !hidden:
			return reason.New("hide/not-hidden-here")
		case hide && len(ids) >= hiddenMost:
			return reason.New("hide/many", hiddenMost)
		case hide:
			ids = slices.Insert(ids, at, id)
		default:
			ids = slices.Delete(ids, at, at+1)
		}
		if err := a.store.SetSmall(hiddenName, record.Marshal(ids)); err != nil {
			return err
		}
		a.hidden = ids
		return nil
	})
}

// Saw notes that this node's person has seen what happened up to a place in this node's order of admission; 0:
// all. Nobody else hears of it.
func (a *Attention) Saw(ctx context.Context, place int) error {
	return a.do(ctx, func(d *desk.Desk) error {
		held := a.store.Count() // after a crash other records may take the places behind those
		if place <= 0 || place > held {
			place = held
		}
		seen := desk.Seen{Place: max(place, a.seen.Place), Time: d.Now.UnixMilli()}
		if err := a.store.SetSmall(seenName, record.Marshal(seen)); err != nil {
			return err
		}
		a.seen = seen
		a.news() // pages say how much is new
		return nil
	})
}

// Hear has this node's person hear all that is said about a listing or a proposal ("loud"), nothing of it
// ("quiet"), or what concerns them, as of any other ("normal"). Nobody else hears of it.
func (a *Attention) Hear(ctx context.Context, typed, how string) error {
	return a.do(ctx, func(d *desk.Desk) error {
		id, err := desk.FindAbout(d.State, typed)
		if err != nil {
			return err
		}
		threads := slices.DeleteFunc(slices.Clone(a.threads), func(t desk.Thread) bool { return t.ID == id })
		switch {
		case !slices.Contains(desk.Loudness, how):
			return reason.New("hear/how", how, desk.Loudness)
		case how == desk.Normal:
		case len(threads) >= threadsMost:
			return reason.New("hear/many", threadsMost)
		default:
			threads = append(threads, desk.Thread{ID: id, Loud: how == desk.Loud})
			slices.SortFunc(threads, func(a, b desk.Thread) int { return a.ID.Compare(b.ID) })
		}
		if err := a.store.SetSmall(threadsName, record.Marshal(threads)); err != nil {
			return err
		}
		a.threads = threads
		a.news()
		return nil
	})
}
