// Package idempotency makes commands safe to retry. A command that is repeated with the
// same idempotency key is not executed again and returns the same records, even
// if the node was killed in between.
//
// The caller attaches a key to a context with [With]. The node runs commands
// through [Store.Do], and stores the result of [Store.Take] atomically with
// their records.
package idempotency

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"slices"

	"coop/crdt/document"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/store"
)

// maxRemembered is the number of recent commands that are remembered. Repeating
// an older one executes it again.
const maxRemembered = 4096

// With returns a context that carries the idempotency key token. The argument
// cmd is a hash of the command, so that reusing a key for a different command
// is an error.
func With(ctx context.Context, token, cmd [32]byte) context.Context {
	return context.WithValue(ctx, key{}, &request{token: token, cmd: cmd})
}

// Redact gives the command in ctx a second hash, which leaves out its secrets. If
// it writes a record of the given kind, only that hash is remembered, because the
// secrets could be guessed from the first.
func Redact(ctx context.Context, kind string, cmd [32]byte) {
	if s, ok := ctx.Value(key{}).(*request); ok {
		s.secretKind, s.redacted = kind, cmd
	}
}

// Salt mixes a secret that is never stored into the remembered hash of the command in ctx, if it creates a document.
// A short text that is sealed or erased could otherwise be guessed from that hash.
func Salt(ctx context.Context, secret string) {
	if s, ok := ctx.Value(key{}).(*request); ok {
		s.salt = secret
	}
}

// Rewind makes the next step of the command in ctx reuse the key of the previous
// one. Call it before retrying a step that was rejected. Otherwise a repeat of
// the command that succeeds on its first attempt would be executed twice.
func Rewind(ctx context.Context) {
	if s, ok := ctx.Value(key{}).(*request); ok && s.steps > 0 {
		s.steps--
	}
}

type key struct{}

// A request is a command in progress. It may write in several steps, each with a
// key of its own.
type request struct {
	token, cmd [32]byte
	steps      byte

	secretKind string // see [Redact]
	redacted   [32]byte
	salt       string // see [Salt]
}

func (s *request) salted(hash [32]byte) [32]byte {
	if s.salt == "" {
		return hash
	}
	return sha256.Sum256(append(hash[:], s.salt...))
}

// nextKey returns the key of the next step.
func (s *request) nextKey() [32]byte {
	s.steps++
	return sha256.Sum256(append(s.token[:], s.steps))
}

// hashFor returns the hash that identifies the command, given its first record.
func (s *request) hashFor(h *history.History, first record.ID) [32]byte {
	if ref, ok := h.Find(first); ok && h.At(ref).Kind == s.secretKind {
		return s.redacted
	}
	return s.cmd
}

// An entry records an executed command. Its records are the Count consecutive
// ones that start at First.
type entry struct {
	_       struct{} `cbor:",toarray"`
	Number  uint64   // counts the commands of this data directory from 0
	Token   [32]byte
	Command [32]byte
	First   record.ID
	Count   int
}

// slot returns the name of the entry's small value. The slots form a ring, so a
// new entry replaces the oldest.
func (w entry) slot() string { return fmt.Sprintf("once-%04d", w.Number%maxRemembered) }

// Store holds the recently executed commands. It must be used from one
// goroutine.
type Store struct {
	next     uint64
	byKey    map[[32]byte]entry  // by key
	numbers  map[uint64][32]byte // keys by entry number
	unstored []store.Small       // entries that are not stored yet
}

// Read loads the remembered commands from s.
func Read(s *store.Store) (*Store, error) {
	all := &Store{byKey: map[[32]byte]entry{}, numbers: map[uint64][32]byte{}}
	for slot := range uint64(maxRemembered) {
		b, err := s.Small(entry{Number: slot}.slot())
		if b == nil || err != nil {
			return all, err
		}
		var w entry
		if err := record.Unmarshal(b, &w); err != nil {
			return nil, reason.New("once/unreadable", err)
		}
		all.add(w)
	}
	return all, nil
}

func (all *Store) add(w entry) {
	if w.Number >= maxRemembered {
		old := w.Number - maxRemembered
		delete(all.byKey, all.numbers[old])
		delete(all.numbers, old)
	}
	all.byKey[w.Token], all.numbers[w.Number] = w, w.Token
	all.next = max(all.next, w.Number+1)
}

// Do calls write, unless the command in ctx has already been executed. In both
// cases it returns the IDs of the command's records. Without a key in ctx it
// always calls write.
func (all *Store) Do(ctx context.Context, h *history.History, write func() ([]record.ID, error)) ([]record.ID, error) {
	s, ok := ctx.Value(key{}).(*request)
	if !ok {
		return write()
	}
	w := entry{Token: s.nextKey()}
	if done, ok := all.byKey[w.Token]; ok {
		if hash := s.hashFor(h, done.First); done.Command != s.salted(hash) && done.Command != hash {
			return nil, reason.New("once/said-before")
		}
		return done.recordIDs(h), nil
	}
	ids, err := write()
	if err != nil || len(ids) == 0 {
		return ids, err
	}
	w.Number, w.Command, w.First, w.Count = all.next, s.hashFor(h, ids[0]), ids[0], len(ids)
	createsDocument := func(id record.ID) bool {
		ref, ok := h.Find(id)
		return ok && h.At(ref).Kind == document.KindCreate
	}
	if slices.ContainsFunc(ids, createsDocument) {
		w.Command = s.salted(w.Command)
	}
	all.add(w)
	all.unstored = append(all.unstored, store.Small{Name: w.slot(), Value: record.Marshal(w)})
	return ids, nil
}

// Take returns and clears the entries that must be stored in the same
// transaction as their records.
func (all *Store) Take() (fresh []store.Small) {
	fresh, all.unstored = all.unstored, nil
	return fresh
}

// recordIDs returns the IDs of the command's records, which were admitted
// consecutively.
func (w entry) recordIDs(h *history.History) (ids []record.ID) {
	first, ok := h.Find(w.First)
	for i := 0; ok && i < w.Count; i++ {
		ids = append(ids, h.ID(first+history.Ref(i)))
	}
	return ids
}

// Seed returns the seed for an invitation. If ctx has an idempotency key, the
// seed is derived from it and from secret, so that a repeated command yields the
// same invitation. Otherwise it is random.
func Seed(ctx context.Context, secret [32]byte) (seed [32]byte) {
	if s, ok := ctx.Value(key{}).(*request); ok {
		return sha256.Sum256(append(append([]byte("coop/1 once\x00"), secret[:]...), s.token[:]...))
	}
	rand.Read(seed[:]) // never fails
	return seed
}
