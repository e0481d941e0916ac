package kv

import (
	"bytes"
	"maps"
	"slices"
	"strings"
	"sync"
)

// Memory is a [Host] in the heap. Like a browser, it has a quota and retains old
// values: private ones until their database is deleted, and others for good. The zero
// value is empty and unlimited. Change the exported fields only between calls.
type Memory struct {
	// Quota, if not zero, limits the total bytes of the current values.
	Quota int
	// Before, if not nil, is called before each commit and each deletion of a
	// database. If it returns an error, the operation fails with it.
	Before func() error

	mu     sync.Mutex
	dbs    map[string]*memoryDB
	public [][]byte // every value that was ever committed, except private ones
}

type memoryDB struct {
	host    *Memory
	values  map[string][]byte
	private [][]byte // every private value that was ever committed
}

// Open implements [Host].
func (m *Memory) Open(name string) (DB, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.dbs == nil {
		m.dbs = map[string]*memoryDB{}
	}
	if m.dbs[name] == nil {
		m.dbs[name] = &memoryDB{host: m, values: map[string][]byte{}}
	}
	return m.dbs[name], nil
}

// Delete implements [Host].
func (m *Memory) Delete(name string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.before(); err != nil {
		return err
	}
	delete(m.dbs, name)
	return nil
}

// Retains reports whether b occurs in a current or former value.
func (m *Memory) Retains(b []byte) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	all := slices.Clone(m.public)
	for _, db := range m.dbs {
		all = append(all, db.private...)
	}
	return slices.ContainsFunc(all, func(value []byte) bool { return bytes.Contains(value, b) })
}

// Used returns the total bytes of the current values.
func (m *Memory) Used() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.used()
}

func (m *Memory) used() (n int) {
	for _, db := range m.dbs {
		for _, value := range db.values {
			n += len(value)
		}
	}
	return n
}

func (m *Memory) before() error {
	if m.Before == nil {
		return nil
	}
	return m.Before()
}

func (db *memoryDB) Get(key string) ([]byte, error) {
	db.host.mu.Lock()
	defer db.host.mu.Unlock()
	return bytes.Clone(db.values[key]), nil
}

func (db *memoryDB) List(prefix string) (map[string][]byte, error) {
	db.host.mu.Lock()
	defer db.host.mu.Unlock()
	found := map[string][]byte{}
	for key, value := range db.values {
		if strings.HasPrefix(key, prefix) {
			found[key] = bytes.Clone(value)
		}
	}
	return found, nil
}

func (db *memoryDB) Commit(changes ...Change) error {
	m := db.host
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.before(); err != nil {
		return err
	}
	values, needs := maps.Clone(db.values), 0
	written := map[bool][][]byte{} // by whether they are private
	for _, c := range changes {
		delete(values, c.Key)
		if len(c.Parts) > 0 {
			values[c.Key] = append([]byte{}, bytes.Join(c.Parts, nil)...)
			written[c.Private], needs = append(written[c.Private], values[c.Key]), needs+c.Len()
		}
	}
	// A browser does not count what the same transaction frees.
	if m.Quota > 0 && needs > 0 && m.used()+needs > m.Quota {
		return ErrFull
	}
	db.values, db.private, m.public = values, append(db.private, written[true]...), append(m.public, written[false]...)
	return nil
}

func (db *memoryDB) Close() {}
