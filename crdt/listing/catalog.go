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

// Shelf is some listings in some order.
type Shelf uint8

// The shelves. Where listings are equal on one, they stand by id.
const (
	ByTitle  Shelf = iota // all: "Äpfel" beside "Apfel", and what has number 9 before what has number 10
	ByTime                // all, the latest first, by their authors' clocks
	Pictured              // those with photos
	Ending                // those that are open and have a last day
	shelves
)

// Collation names the tables by which titles are sorted. A catalog that was made with others must be made anew.
const Collation = collate.CLDRVersion + " " + collate.UnicodeVersion

// sortedLen is how many bytes of a title's sort key count: some 60 letters.
const maxSortKeyLen = 128

// Place is where a listing stands in a Catalog.
type Place struct {
	_     struct{} `cbor:",toarray"`
	Shelf Shelf
	Key   record.Bytes
	ID    record.ID
}

// Compare orders places by shelf, and as they stand there.
func (p Place) Compare(o Place) int {
	if order := cmp.Or(int(p.Shelf)-int(o.Shelf), strings.Compare(string(p.Key), string(o.Key))); order != 0 {
		return order
	}
	return p.ID.Compare(o.ID)
}

// Catalog finds listings without a look at all of them. It follows from them, and no rule reads it.
type Catalog struct{ table.Table[Place, bool] }

// Sorter knows where listings stand. It serves one goroutine.
type Sorter struct {
	titles *collate.Collator
	keys   collate.Buffer
}

// NewSorter returns one.
func NewSorter() *Sorter {
	return &Sorter{titles: collate.New(language.Und, collate.Numeric, collate.Loose)}
}

// Place returns where a listing stands on a shelf; false if nowhere. Made is the time of its first record.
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
	}
	return p, true
}

// MadeAt returns the place on ByTime before all that was made at a time or earlier.
func MadeAt(made int64) Place {
	return Place{Shelf: ByTime, Key: record.Bytes(binary.BigEndian.AppendUint64(nil, ^uint64(made)))}
}

// Places returns all places of a listing.
func (s *Sorter) Places(l *Listing, made int64) (all []Place) {
	for on := range shelves {
		if p, ok := s.Place(on, l, made); ok {
			all = append(all, p)
		}
	}
	return all
}

// Behind walks a shelf from behind a place on.
func (c Catalog) Behind(after Place) iter.Seq[Place] {
	return func(yield func(Place) bool) {
		for p := range c.From(after) {
			if p.Shelf != after.Shelf || p != after && !yield(p) {
				return
			}
		}
	}
}
