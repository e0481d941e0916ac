package store

import (
	"slices"

	"coop/crdt/record"
	"coop/node/store/kv"
)

func (s *kvStore) Replace(positions []int, rs []*record.Record) error {
	return s.overwrite(positions, rs, s.remove(cacheFile(Graph)))
}

// overwrite writes rs at positions, in as many transactions as needed. Each of them
// also applies changes.
func (s *kvStore) overwrite(positions []int, rs []*record.Record, changes ...kv.Change) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer s.replaced.Add(1)
	if slices.ContainsFunc(rs, func(r *record.Record) bool { return r.HeaderOnly }) {
		changes = append(changes, s.set(kvUnscrubbedFile, nil))
	}
	const maxRecords = 16 // each may rewrite a whole block
	for len(rs) > 0 {
		n := min(len(rs), maxRecords)
		if err := s.put(positions[:n], rs[:n], slices.Clone(changes)); err != nil {
			return err
		}
		positions, rs = positions[n:], rs[n:]
	}
	return nil
}

func (s *kvStore) Unscrubbed() bool { return s.exists(kvUnscrubbedFile) }

// Scrub deletes the caches and has the file system drop all former contents,
// including those of erased photos. A bulk that is still in use stays on the disk, but its key does not.
func (s *kvStore) Scrub() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.Unscrubbed() {
		return nil
	}
	caches, _ := s.fs.ReadDir(s.path(kvCacheDir)) // it may not exist
	var changes []kv.Change
	for _, name := range caches {
		changes = append(changes, s.remove(cacheFile(name)))
	}
	if err := s.commit(changes...); err != nil {
		return err
	}
	for _, name := range caches {
		s.setBulk(name, nil)
	}
	if err := s.fs.Purge(); err != nil {
		return s.classify(err)
	}
	return s.commit(s.remove(kvUnscrubbedFile))
}
