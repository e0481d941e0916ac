package listing

import (
	"cmp"
	"encoding/binary"
	"iter"
	"strings"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"

	"coop/crdt/record"
	"coop/crdt/table"
)

// Shelf identifies one sorted index of a [Catalog].
type Shelf uint8

// The indexes. Ties are ordered by ID.
const (
	ByTitle  Shelf = iota // all listings, collated: "Äpfel" next to "Apfel", 9 before 10
	ByTime                // all listings, newest first by their authors' clocks
	Pictured              // listings with photos
	Ending                // open listings with an expiry time
	copies                // listings that have a [CopyTag], by the ID of the original
	shelves
)

// Collation identifies the tables used to sort titles. A catalog built with different tables must
// be rebuilt.
const Collation = collate.CLDRVersion + " " + collate.UnicodeVersion

// maxSortKeyLen is the number of bytes kept of a title's sort key, about 60 letters.
const maxSortKeyLen = 128

// Place is the key of a listing's entry in a [Catalog].
type Place struct {
	_     struct{} `cbor:",toarray"`
	Shelf Shelf
	Key   record.Bytes
	ID    record.ID
}

// Compare orders places by index, then sort key, then ID.
func (p Place) Compare(o Place) int {
	if order := cmp.Or(int(p.Shelf)-int(o.Shelf), strings.Compare(string(p.Key), string(o.Key))); order != 0 {
		return order
	}
	return p.ID.Compare(o.ID)
}

// Catalog holds sorted indexes of listings, so that queries need not scan them all. It is derived
// data, and no rule of the state machine reads it.
type Catalog struct{ table.Table[Place, bool] }

// Sorter computes catalog keys. It is not safe for concurrent use.
type Sorter struct {
	titles *collate.Collator
	keys   collate.Buffer
}

// NewSorter returns a Sorter with a language-neutral collation.
func NewSorter() *Sorter {
	return &Sorter{titles: collate.New(language.Und, collate.Numeric, collate.Loose)}
}

// Place returns l's key in the index on, or false if l does not belong in it. made is the time of
// l's first record.
func (s *Sorter) Place(on Shelf, l *Listing, made int64) (p Place, ok bool) {
	p = Place{Shelf: on, ID: l.ID}
	switch on {
	case ByTitle:
		s.keys.Reset()
		key := s.titles.KeyFromString(&s.keys, l.Title)
		p.Key = record.Bytes(key[:min(len(key), maxSortKeyLen)])
	case ByTime:
		p.Key = MadeAt(made).Key
	case Pictured:
		return p, len(l.Photos) > 0
	case Ending:
		return p, l.Expires != 0 && l.Status == Open
	case copies:
		original, ok := l.CopyOf()
		if ok {
			p.Key = record.Bytes(original[:])
		}
		return p, ok
	}
	return p, true
}

// MadeAt returns the [ByTime] key that precedes all listings created at or before made.
func MadeAt(made int64) Place {
	return Place{Shelf: ByTime, Key: record.Bytes(binary.BigEndian.AppendUint64(nil, ^uint64(made)))}
}

// Places returns l's keys in all indexes that contain it.
func (s *Sorter) Places(l *Listing, made int64) (all []Place) {
	for on := range shelves {
		if p, ok := s.Place(on, l, made); ok {
			all = append(all, p)
		}
	}
	return all
}

// Behind iterates over the keys that follow after in the same index.
func (c Catalog) Behind(after Place) iter.Seq[Place] {
	return func(yield func(Place) bool) {
		for p := range c.From(after) {
			if p.Shelf != after.Shelf || (p != after && !yield(p)) {
				return
			}
		}
	}
}
