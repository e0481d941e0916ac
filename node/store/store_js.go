package store

import (
	"errors"
	"io"
	"slices"

	"coop/crdt/record"
	"coop/node/store/kv"
	"coop/node/store/kvfs"
	"coop/node/store/pagefile"
)

// A Store is an open store. One goroutine may append while any number read.
type Store struct{ *kvStore }

// Open opens the store in dir, which need not exist. [kvfs.Mount] must have
// succeeded.
func Open(dir string) (*Store, error) {
	if kvfs.Mounted() == nil {
		return nil, errors.New("store: the file system is not mounted")
	}
	return openOn(kvfs.Mounted(), pagefile.Browser{}, dir)
}

// OpenMemory returns an empty store for tests.
func OpenMemory() (*Store, error) {
	files, err := kvfs.Open(&kv.Memory{})
	if err != nil {
		return nil, err
	}
	return openOn(files, nil, "/")
}

func openOn(files *kvfs.FS, disk pagefile.Disk, dir string) (*Store, error) {
	s, err := openKV(files, disk, dir)
	if err != nil {
		return nil, err
	}
	return &Store{s}, nil
}

// Replace overwrites the records at positions, whose bodies have arrived or were erased.
func (s *Store) Replace(positions []int, rs []*record.Record) error {
	if slices.ContainsFunc(rs, func(r *record.Record) bool { return r.HeaderOnly }) {
		kvfs.BeforeErasing()
	}
	return s.kvStore.Replace(positions, rs)
}

// OpenFixed returns why. A browser needs no read-only view, because [Open] works
// when the quota is used up.
func OpenFixed(_ string, why error) (*Store, error) { return nil, why }

// Fixed returns nil; see [OpenFixed].
func (s *Store) Fixed() error { return nil }

// A Sealed is a cache that is in use.
type Sealed = kvCache

// Staging is memory for records that cannot be accepted yet.
type Staging struct{ b []byte }

// Stage returns a new, empty [Staging].
func (s *Store) Stage() (*Staging, error) { return &Staging{}, nil }

// WriteAt implements [io.WriterAt].
func (s *Staging) WriteAt(b []byte, at int64) (int, error) {
	s.b = append(s.b, make([]byte, max(0, int(at)+len(b)-len(s.b)))...)
	return copy(s.b[at:], b), nil
}

// ReadAt implements [io.ReaderAt].
func (s *Staging) ReadAt(b []byte, at int64) (int, error) {
	n := copy(b, s.b[min(int(at), len(s.b)):])
	if n < len(b) {
		return n, io.EOF
	}
	return n, nil
}

// Close discards the contents.
func (s *Staging) Close() error {
	s.b = nil
	return nil
}
