// Package kv is the small key-value interface behind which a browser's IndexedDB
// is used. Everything above it is portable, and is tested on [Memory].
package kv

import "errors"

var (
	// ErrFull reports that a transaction was refused for lack of space.
	ErrFull = errors.New("the storage quota is used up")
	// ErrNewer reports a database that a later version of the program created.
	ErrNewer = errors.New("the database has a later version")
)

// A Host holds named databases.
type Host interface {
	// Open opens a database, creating it if necessary.
	Open(name string) (DB, error)
	// Delete deletes a database that is not open, if it exists. Afterwards, none of
	// its private values can be recovered from the host's files. A value that was
	// merely overwritten or deleted may linger there.
	Delete(name string) error
}

// A DB maps ASCII keys to values. It is safe for concurrent use.
type DB interface {
	// Get returns the value of key, or nil if there is none. The caller owns it.
	Get(key string) ([]byte, error)
	// List returns all entries whose keys start with prefix.
	List(prefix string) (map[string][]byte, error)
	// Commit applies changes atomically and in order, and returns when they are
	// durable. After [ErrFull], none of them has been applied.
	Commit(changes ...Change) error
	// Close releases the database.
	Close()
}

// A Change sets or deletes one key.
type Change struct {
	Key string
	// Parts are concatenated to form the value, so that a large one need not be
	// assembled in the heap. Without parts, the key is deleted.
	Parts [][]byte
	// Private marks a value that must not outlive its database; see [Host].
	Private bool
}

// Set returns the change that stores value under key.
func Set(key string, value []byte) Change { return Change{Key: key, Parts: [][]byte{value}} }

// Len returns the length of the value in bytes.
func (c Change) Len() (n int) {
	for _, p := range c.Parts {
		n += len(p)
	}
	return n
}
