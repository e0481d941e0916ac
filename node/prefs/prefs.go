// Package prefs stores the user's private preferences: what they have
// hidden, what they have seen, and which discussions they follow. These are
// small values in the store. They are never sent to peers.
package prefs

import (
	"context"
	"errors"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service"
	"coop/node/store"
	"coop/node/view"
)

const (
	hiddenName    = "hidden"
	seenName      = "seen"
	threadsName   = "threads"
	dismissedName = "dismissed"

	// Limits on hidden items and on followed or muted discussions. Each change
	// rewrites the whole list.
	maxHidden    = 4096
	maxThreads   = 4096
	maxReadMarks = 1024
)

// Names lists the small values of this package that a backup includes.
var Names = []string{hiddenName, seenName, threadsName, searchesName, readMarksName}

// A Loop runs a function with a view in the node's event loop, and returns when
// its effects are durable. It fails if the node has no co-op to show.
type Loop func(context.Context, func(*view.View) error) error

// Prefs holds the preferences of one user. Its methods are safe for
// concurrent use unless they say otherwise. Its slices are replaced, never
// modified, so views can share them.
type Prefs struct {
	store   *store.Store
	do      Loop
	changed func()

	hidden    []record.ID
	seen      view.Seen
	threads   []view.Thread
	dismissed []record.ID
	searches  []view.Search
	readMarks []view.ReadMark
}

// Read loads the preferences from s. It calls changed when pages
// should refresh.
func Read(s *store.Store, do Loop, changed func()) (*Prefs, error) {
	p := &Prefs{store: s, do: do, changed: changed}
	_, noHidden := s.ReadSmall(hiddenName, &p.hidden)
	_, noSeen := s.ReadSmall(seenName, &p.seen)
	_, noThreads := s.ReadSmall(threadsName, &p.threads)
	_, noDismissed := s.ReadSmall(dismissedName, &p.dismissed)
	_, noSearches := s.ReadSmall(searchesName, &p.searches)
	_, noMarks := s.ReadSmall(readMarksName, &p.readMarks)
	return p, errors.Join(noHidden, noSeen, noThreads, noDismissed, noSearches, noMarks)
}

// Hidden returns the sorted IDs of the hidden items. It may only be called from
// the event loop.
func (p *Prefs) Hidden() []record.ID { return p.hidden }

// Lay copies the preferences into a view. It may only be called from the event
// loop.
func (p *Prefs) Lay(h *view.Local) {
	h.Hidden = p.hidden
	h.Seen = p.seen
	h.Threads = p.threads
	h.Dismissed = p.dismissed
	h.ReadMarks = p.readMarks
}

// Hide hides the listing or comment named by typed on this device, or shows it
// again if hide is false.
func (p *Prefs) Hide(ctx context.Context, typed string, hide bool) error {
	return p.do(ctx, func(v *view.View) error {
		id, err := view.FindContent(v.State, typed)
		if err != nil {
			return err
		}
		at, hidden := slices.BinarySearchFunc(p.hidden, id, record.ID.Compare)
		ids := slices.Clone(p.hidden)
		switch {
		case hide && hidden:
			return reason.New("hide/hidden-here")
		case !hide && !hidden:
			return reason.New("hide/not-hidden-here")
		case hide && len(ids) >= maxHidden:
			return reason.New("hide/many", maxHidden)
		case hide:
			ids = slices.Insert(ids, at, id)
		default:
			ids = slices.Delete(ids, at, at+1)
		}
		if err := p.store.SetSmall(hiddenName, record.Marshal(ids)); err != nil {
			return err
		}
		p.hidden = ids
		p.changed()
		return nil
	})
}

// Saw marks the first place records, in this node's order of admission, as seen.
// Zero marks all of them.
func (p *Prefs) Saw(ctx context.Context, place int) error {
	return p.do(ctx, func(v *view.View) error {
		held := p.store.Count() // later positions may hold other records after a crash
		if place <= 0 || place > held {
			place = held
		}
		seen := view.Seen{Place: max(place, p.seen.Place), Time: v.Now.UnixMilli()}
		if err := p.store.SetSmall(seenName, record.Marshal(seen)); err != nil {
			return err
		}
		p.seen = seen
		p.changed() // pages show the number of unseen items
		return nil
	})
}

// Hear sets the notifications for the listing or proposal named by typed: "loud"
// for every comment, "quiet" for none, or "normal" for those that concern the
// user.
func (p *Prefs) Hear(ctx context.Context, typed, how string) error {
	return p.hear(ctx, how, func(v *view.View) (record.ID, error) { return view.FindAbout(v.State, typed) })
}

func (p *Prefs) hear(ctx context.Context, how string, find func(*view.View) (record.ID, error)) error {
	return p.do(ctx, func(v *view.View) error {
		id, err := find(v)
		if err != nil {
			return err
		}
		threads := slices.DeleteFunc(slices.Clone(p.threads), func(t view.Thread) bool { return t.ID == id })
		switch {
		case !slices.Contains(view.Loudness, how):
			return reason.New("hear/how", how, view.Loudness)
		case how == view.Normal:
		case len(threads) >= maxThreads:
			return reason.New("hear/many", maxThreads)
		default:
			threads = append(threads, view.Thread{ID: id, Loud: how == view.Loud})
			slices.SortFunc(threads, func(a, b view.Thread) int { return a.ID.Compare(b.ID) })
		}
		if err := p.store.SetSmall(threadsName, record.Marshal(threads)); err != nil {
			return err
		}
		p.threads = threads
		p.changed()
		return nil
	})
}

// Dismiss removes the task named by typed from the user's list on this device.
func (p *Prefs) Dismiss(ctx context.Context, typed string) error {
	return p.do(ctx, func(v *view.View) error {
		ids, err := service.WithDismissed(v, typed)
		if err != nil {
			return err
		}
		if err := p.store.SetSmall(dismissedName, record.Marshal(ids)); err != nil {
			return err
		}
		p.dismissed = ids
		p.changed()
		return nil
	})
}
