// Package once makes a wish count once: said again with the same token it is not done again, and
// answered with the same records, also by a node that was killed meanwhile.
package once

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/store"
)

// most is how many wishes a home remembers: the last ones. An older one that is said again is
// done again.
const most = 4096

// With returns a context in which what is written is a wish of its own. Wish tells wishes apart:
// one token cannot mean two of them.
func With(ctx context.Context, token, wish [32]byte) context.Context {
	return context.WithValue(ctx, key{}, &said{token: token, wish: wish})
}

type key struct{}

// said is a wish that is being done. What it takes may be written in steps, each with a token of
// its own.
type said struct {
	token, wish [32]byte
	steps       byte
}

// step returns the token of the next step.
func (s *said) step() [32]byte {
	s.steps++
	return sha256.Sum256(append(s.token[:], s.steps))
}

// wish is one that was done, and the records that came of it: so many from the first on.
type wish struct {
	_      struct{} `cbor:",toarray"`
	Number uint64   // of all wishes of this home: 0, 1, 2 …
	Token  [32]byte
	Wish   [32]byte
	First  record.ID
	Count  int
}

// slot is where it lies in the store: in the place of the oldest.
func (w wish) slot() string { return fmt.Sprintf("once-%04d", w.Number%most) }

// Wishes are those that a home remembers. One goroutine uses them.
type Wishes struct {
	next    uint64
	by      map[[32]byte]wish // by token
	numbers map[uint64][32]byte
	fresh   []store.Small
}

// Read reads the wishes that a store has.
func Read(s *store.Store) (*Wishes, error) {
	all := &Wishes{by: map[[32]byte]wish{}, numbers: map[uint64][32]byte{}}
	for slot := range uint64(most) {
		b, err := s.Small(wish{Number: slot}.slot())
		if b == nil || err != nil {
			return all, err
		}
		var w wish
		if err := record.Unmarshal(b, &w); err != nil {
			return nil, reason.New("once/unreadable", err)
		}
		all.add(w)
	}
	return all, nil
}

func (all *Wishes) add(w wish) {
	if w.Number >= most {
		old := w.Number - most
		delete(all.by, all.numbers[old])
		delete(all.numbers, old)
	}
	all.by[w.Token], all.numbers[w.Number] = w, w.Token
	all.next = max(all.next, w.Number+1)
}

// Do writes, unless the wish of the context was done before. Either way it returns the records
// that came of it.
func (all *Wishes) Do(ctx context.Context, h *history.History, write func() ([]record.ID, error)) ([]record.ID, error) {
	s, ok := ctx.Value(key{}).(*said)
	if !ok {
		return write()
	}
	w := wish{Token: s.step(), Wish: s.wish}
	if done, ok := all.by[w.Token]; ok {
		if done.Wish != w.Wish {
			return nil, reason.New("once/said-before")
		}
		return done.came(h), nil
	}
	ids, err := write()
	if err != nil || len(ids) == 0 {
		return ids, err
	}
	w.Number, w.First, w.Count = all.next, ids[0], len(ids)
	all.add(w)
	all.fresh = append(all.fresh, store.Small{Name: w.slot(), Value: record.Marshal(w)})
	return ids, nil
}

// Take returns, once, what is to be stored with the records that came of wishes, in one batch.
func (all *Wishes) Take() (fresh []store.Small) {
	fresh, all.fresh = all.fresh, nil
	return fresh
}

// came returns the records that came of a wish. They were admitted one behind the other.
func (w wish) came(h *history.History) (ids []record.ID) {
	first, ok := h.Find(w.First)
	for i := 0; ok && i < w.Count; i++ {
		ids = append(ids, h.ID(first+history.Ref(i)))
	}
	return ids
}

// Seed is the secret of an invite code: the same for a wish that is said again, made of a secret
// of the home.
func Seed(ctx context.Context, secret [32]byte) (seed [32]byte) {
	if s, ok := ctx.Value(key{}).(*said); ok {
		return sha256.Sum256(append(append([]byte("coop/1 once\x00"), secret[:]...), s.token[:]...))
	}
	rand.Read(seed[:]) // never fails
	return seed
}
