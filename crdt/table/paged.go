package table

import (
	"errors"

	"coop/crdt/column"
	"coop/crdt/record"
)

// pagedMark takes the place of the row count of a table that is in the bulk. A [pagedPlace] follows.
const pagedMark = -1

// A pagedPlace locates a table in the bulk: the ends of its rows, followed by the rows.
type pagedPlace struct {
	_              struct{} `cbor:",toarray"`
	Rows           uint32
	Offset, Length uint64
}

// readPaged installs the rows whose [pagedPlace] is at the start of b.
func (t *tree) readPaged(b []byte, owner any, decode codec) (rest []byte, err error) {
	var place pagedPlace
	if rest, err = record.UnmarshalFirst(b, &place); err != nil {
		return nil, err
	}
	cache, ok := owner.(*Paged)
	if !ok {
		return nil, errors.New("its pages are missing")
	}
	region, ok := column.InPages(cache.Pages, place.Offset, place.Length)
	if !ok {
		return nil, errors.New("its pages are cut off")
	}
	if _, err = t.adoptRows(region, int(place.Rows), owner, decode); err != nil {
		return nil, err
	}
	t.cached.paged = cache
	return rest, nil
}
