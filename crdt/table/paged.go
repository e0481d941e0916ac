package table

import (
	"errors"
	"sync"

	"coop/crdt/column"
	"coop/crdt/record"
)

// Paged is the owner to pass to [Table.Read] for a cache with a bulk. It also bounds the decoded rows that all tables
// of that cache retain, so that reading a whole table does not move it into the heap.
type Paged struct {
	Pages column.Pages
	Owner any // keeps Pages open

	mu       sync.Mutex
	retained []*part // the parts that have decoded rows
	bytes    int     // their estimated size
}

// maxRetainedBytes limits [Paged.bytes]. A decoded row takes about three times its encoding.
const maxRetainedBytes, decodedPerEncodedByte = 12 << 20, 3

// retain accounts for bytes that were added to the decoded rows of a part. At the limit, it drops all such rows.
func (c *Paged) retain(p *part, bytes int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.retained) == 0 || c.retained[len(c.retained)-1] != p {
		c.retained = append(c.retained, p)
	}
	c.bytes += bytes
	if c.bytes > maxRetainedBytes {
		for _, p := range c.retained {
			p.rows.Store(nil)
		}
		c.retained = nil
		c.bytes = 0
	}
}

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
