// Package outbox keeps baskets, open votes and the hours of visits that the user sends while the node may not sign
// yet, because it is still asking its peers whether its data was rolled back. A phone does that at every start, and is
// often closed before it has the answer.
//
// [Box.Keep] stores a command with the terms on which the user gave it. Once the node may sign, it calls [Box.Sign],
// and stores the result of [Box.Take] atomically with the new records. Each command is therefore signed at most once,
// and none is lost, whenever the process ends. One whose terms no longer hold stays in the box with the reason.
package outbox

import (
	"context"
	"encoding/json"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/node/service/orders"
	"coop/node/service/work"
	"coop/node/store"
	"coop/node/view"
)

// smallName is the small value that holds the entries, as JSON.
const smallName = "outbox"

// startCheck is the code of [view.Local.Broken] while commands are kept.
const startCheck = "home/unasked"

// A Loop runs a function with a view in the node's event loop, and returns when it has ended.
type Loop func(context.Context, func(*view.View) error) error

// A Box holds at most one [Entry] for each proposal, each visit, and each order and account. Methods without a
// context must be called from the node's event loop.
type Box struct {
	store   *store.Store
	do      Loop
	changed func()

	entries  []Entry // oldest first; replaced, never modified
	unstored bool    // whether entries must be stored with the next records
}

// Open loads the box from s. It calls changed when pages should refresh. If there is an error, the box is
// empty and can still be used.
func Open(s *store.Store, do Loop, changed func()) (*Box, error) {
	b := &Box{store: s, do: do, changed: changed}
	return b, b.Load()
}

// Load replaces the entries with the stored ones.
func (b *Box) Load() error {
	stored, err := b.store.Small(smallName)
	if len(stored) == 0 || err != nil {
		return err
	}
	var entries []Entry
	if err := json.Unmarshal(stored, &entries); err != nil {
		return err
	}
	b.entries = entries
	return nil
}

// Entries returns the entries, which the caller must not modify.
func (b *Box) Entries() []Entry { return b.entries }

// Find returns the entry for a topic and an account.
func (b *Box) Find(about Topic, account record.ID) (Entry, bool) {
	for _, e := range b.entries {
		if e.concerns(about, account) {
			return e, true
		}
	}
	return Entry{}, false
}

// Keep stores a command for the account of owner, which is empty for the user's own, and reports whether it did. It
// takes only baskets and open votes that are in time, and the user's own hours for a visit, and only during the node's
// check. It fails if the rules would reject the command now. The argument form becomes [Entry.Form].
//
// A vote or a visit replaces a waiting one. The lines of a basket are added to those that wait, and if that undoes them
// all, nothing is left to send.
func (b *Box) Keep(ctx context.Context, owner string, cmd command.Command, form string) (kept bool, err error) {
	err = b.do(ctx, func(own *view.View) error {
		if own.Broken == nil || own.Broken.Code != startCheck {
			return nil
		}
		v, err := own.OnBehalfOf(owner)
		if err != nil {
			return err
		}
		switch cmd := cmd.(type) {
		case orders.FillBasket:
			kept, err = b.keepBasket(v, cmd)
		case decide.CastBallot:
			kept, err = b.keepVote(v, cmd, form)
		case work.RecordVisit:
			kept, err = b.keepVisit(v, cmd, form)
		}
		return err
	})
	return kept && err == nil, err
}

// add stores an entry in place of an earlier one, if the rules allow its command.
func (b *Box) add(v *view.View, e Entry) error {
	author := service.NewAuthor(v.Own()) // these commands need no key until they are signed
	if _, err := author.Permitted(e.command()); err != nil {
		return err
	}
	return b.save(append(b.without(e), e))
}

// Discard removes the entry for a topic if it was refused. The argument owner is as for [Box.Keep].
func (b *Box) Discard(ctx context.Context, owner string, about Topic) error {
	return b.do(ctx, func(v *view.View) error {
		account, err := v.FindPerson(owner) // the user may no longer be their helper
		if err != nil {
			return err
		}
		if e, ok := b.Find(about, account.ID); ok && !e.Waits() {
			return b.save(b.without(e))
		}
		return nil
	})
}

// Waits reports whether [Box.Sign] has anything to do.
func (b *Box) Waits() bool { return slices.ContainsFunc(b.entries, Entry.Waits) }

// Sign passes the waiting commands to execute. Each first checks that its terms still hold. The caller must then
// commit the new records before it handles another input.
func (b *Box) Sign(execute func(command.Command) ([]record.ID, error)) error {
	var refused []Entry
	for _, e := range b.entries {
		if e.Waits() {
			ids, err := execute(e.whileUnchanged())
			b.unstored = b.unstored || len(ids) > 0
			if err == nil {
				continue
			}
			e.Refusal = reason.Of(err)
		}
		refused = append(refused, e)
	}
	b.entries = refused
	if b.unstored {
		return nil
	}
	return b.save(refused)
}

// Take returns what must be stored in the same transaction as the records of [Box.Sign].
func (b *Box) Take() []store.Small {
	if !b.unstored {
		return nil
	}
	b.unstored = false
	return []store.Small{{Name: smallName, Value: encode(b.entries)}}
}

// without returns a copy of the entries, without the one that has the place of e.
func (b *Box) without(e Entry) []Entry {
	return slices.DeleteFunc(slices.Clone(b.entries), func(other Entry) bool {
		return other.concerns(e.Topic, e.Account)
	})
}

func (b *Box) save(entries []Entry) error {
	if err := b.store.SetSmall(smallName, encode(entries)); err != nil {
		return err
	}
	b.entries = entries
	b.changed()
	return nil
}

func encode(entries []Entry) []byte {
	encoded, _ := json.Marshal(entries) // plain data cannot fail
	return encoded
}
