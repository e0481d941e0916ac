package kvfs

import (
	"errors"
	"fmt"
	"strconv"

	"coop/node/store/kv"
)

// The files are in one of a series of numbered databases, called generations. A
// separate database names the current one.
const (
	rootDatabase  = "coop"
	generationKey = "generation"

	maxCopyBytes = 1 << 20 // what Purge gathers before it commits
)

func databaseName(generation uint64) string { return fmt.Sprintf("%s-%d", rootDatabase, generation) }

// openCurrent opens the current generation, and deletes those that an interrupted
// purge may have left.
func (f *FS) openCurrent() error {
	root, err := f.host.Open(rootDatabase)
	if err != nil {
		return err
	}
	defer root.Close()
	b, err := root.Get(generationKey)
	if b != nil {
		f.generation, err = strconv.ParseUint(string(b), 10, 64)
	}
	if err != nil {
		return err
	}
	if f.db, err = f.host.Open(databaseName(f.generation)); err == nil {
		_ = f.deleteNeighbours() // the next purge tries again, and reports a failure
	}
	return err
}

// deleteNeighbours deletes the generations before and after the current one.
func (f *FS) deleteNeighbours() error {
	err := f.host.Delete(databaseName(f.generation + 1))
	if f.generation > 0 {
		err = errors.Join(err, f.host.Delete(databaseName(f.generation-1)))
	}
	return err
}

// Purge makes the contents of deleted and overwritten files unrecoverable. It copies
// the files to a new database and deletes the old one, so it needs room for a second
// copy. A crash or an error at any point loses nothing.
func (f *FS) Purge() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.unsure != nil {
		return f.unsure
	}
	if err := f.deleteNeighbours(); err != nil {
		return err
	}
	name := databaseName(f.generation + 1)
	next, err := f.host.Open(name)
	if err != nil {
		return err
	}
	if err = f.copyTo(next); err == nil {
		err = f.setGeneration(f.generation + 1)
		if err != nil && !errors.Is(err, kv.ErrFull) { // either generation may be the current one now
			next.Close()
			f.db, f.unsure = readOnlyDB{f.db, err}, err
			return err
		}
	}
	if err != nil {
		next.Close()
		return errors.Join(err, f.host.Delete(name))
	}
	f.db.Close()
	f.db = next
	f.generation++
	return f.host.Delete(databaseName(f.generation - 1))
}

// A readOnlyDB fails all commits with err.
type readOnlyDB struct {
	kv.DB
	err error
}

func (db readOnlyDB) Commit(...kv.Change) error { return db.err }

// copyTo copies what is stored, without the buffered writes of open files.
func (f *FS) copyTo(next kv.DB) error {
	names, err := f.db.List(namePrefix)
	if err != nil {
		return err
	}
	var changes []kv.Change
	gathered := 0
	for name, n := range f.inodes {
		entry, stored := names[namePrefix+name]
		if !stored {
			continue
		}
		changes = append(changes, kv.Set(namePrefix+name, entry))
		if n.IsDir {
			continue
		}
		data, err := f.db.Get(n.dataKey())
		if err != nil {
			return err
		}
		changes = append(changes, n.setData(data))
		if gathered += len(data); gathered >= maxCopyBytes {
			if err := next.Commit(changes...); err != nil {
				return err
			}
			changes, gathered = nil, 0
		}
	}
	return next.Commit(changes...)
}

func (f *FS) setGeneration(generation uint64) error {
	root, err := f.host.Open(rootDatabase)
	if err != nil {
		return err
	}
	defer root.Close()
	return root.Commit(kv.Set(generationKey, strconv.AppendUint(nil, generation, 10)))
}
