package store

import (
	"encoding/binary"
	"hash/crc32"
	"io"
	"path"

	"coop/node/store/kv"
)

// cachePartBytes is the size of the pieces in which a cache is gathered. One growing
// buffer would take several times the memory, which WebAssembly never returns.
const cachePartBytes = 256 << 10

// A partWriter gathers its input in pieces, and computes the checksum.
type partWriter struct {
	parts [][]byte
	sum   uint32
}

func (w *partWriter) Write(b []byte) (int, error) {
	for rest := b; len(rest) > 0; {
		if len(w.parts) == 0 || len(w.parts[len(w.parts)-1]) == cachePartBytes {
			w.parts = append(w.parts, make([]byte, 0, cachePartBytes))
		}
		last := &w.parts[len(w.parts)-1]
		n := min(len(rest), cachePartBytes-len(*last))
		*last = append(*last, rest[:n]...)
		rest = rest[n:]
	}
	w.sum = crc32.Update(w.sum, castagnoli, b)
	return len(b), nil
}

// PutCache never uses the reserve. If it fails, the previous cache remains.
func (s *kvStore) PutCache(name string, value func(io.Writer)) error {
	if err := s.Room(); err != nil {
		return err
	}
	var w partWriter
	value(&w)
	parts := append(w.parts, binary.BigEndian.AppendUint32(nil, w.sum))
	return s.classify(s.fs.Write(kv.Change{Key: s.path(path.Join(kvCacheDir, name)), Parts: parts}))
}

func (s *kvStore) Cache(name string) []byte {
	b, _ := s.readFile(path.Join(kvCacheDir, name)) // an unreadable cache counts as missing
	n := len(b) - crc32.Size
	if n < 0 || binary.BigEndian.Uint32(b[n:]) != crc32.Checksum(b[:n], castagnoli) {
		return nil
	}
	return b[:n]
}

func (s *kvStore) DeleteCache(name string) error {
	return s.classify(s.fs.Write(s.remove(path.Join(kvCacheDir, name))))
}
