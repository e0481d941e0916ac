package api

import (
	"cmp"
	"fmt"
	"sort"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/table"
)

// A Row is one item of a [SubjectTable]. Its JSON form has the item in full.
type Row interface {
	// Cells returns the item for a spreadsheet, or nil if a spreadsheet omits it. It must accept a zero row.
	Cells() []Cell
}

// RowWithFiles is a row that has attachments.
type RowWithFiles interface{ RowFiles() Attachments }

// RowPage is a page of a table while it is being read.
type RowPage struct {
	Page
	Rows []Row
	Next string // the cursor of the following page, or empty
}

// MaxLongItems is the page size for items that may have thousands of parts, such as orders. It bounds how long one
// page holds up the node.
const MaxLongItems = 10

// Add appends a row to the page.
func (p *RowPage) Add(r Row) { p.Rows = append(p.Rows, r) }

// LimitSize lowers the page size to n.
func (p *RowPage) LimitSize(n int) *RowPage {
	if p.Limit == 0 || p.Limit > n {
		p.Limit = n
	}
	return p
}

// AddPage adds the result of a query that does its own paging.
func AddPage[T Row](p *RowPage, rows []T, next string, err error) error {
	for _, r := range rows {
		p.Add(r)
	}
	p.Next = next
	return err
}

// RankedID is a position in the order of [EachInPage].
type RankedID struct {
	Rank int64
	ID   record.ID
}

// Compare orders positions by descending rank, and then by ID.
func (a RankedID) Compare(b RankedID) int {
	return cmp.Or(cmp.Compare(b.Rank, a.Rank), a.ID.Compare(b.ID))
}

// String returns the cursor that [ParseRankedID] reads.
func (a RankedID) String() string { return fmt.Sprintf("%d.%s", a.Rank, a.ID) }

// ParseRankedID parses a cursor from [RankedID.String].
func ParseRankedID(cursor string) (RankedID, error) {
	number, name, _ := strings.Cut(cursor, ".")
	rank, badRank := strconv.ParseInt(number, 10, 64)
	id, badID := record.ParseID(name)
	if badRank != nil || badID != nil {
		return RankedID{}, reason.New("export/cursor", cursor)
	}
	return RankedID{rank, id}, nil
}

// OfferRanked offers the wanted rows of a sorted list, from the cursor on, until they would fill the page.
func OfferRanked(page *Pager[RankedID], sorted []RankedID, wanted func(record.ID) bool) {
	if page.After != nil {
		sorted = sorted[sort.Search(len(sorted), func(i int) bool { return sorted[i].Compare(*page.After) > 0 }):]
	}
	for i, offered := 0, 0; i < len(sorted) && offered <= page.Size; i++ {
		if wanted(sorted[i].ID) {
			page.Offer(sorted[i])
			offered++
		}
	}
}

// ConvertRanked is like [ConvertPage] for a page whose cursor is a [RankedID].
func ConvertRanked[A any](page *Pager[RankedID], show func(record.ID) A) (all []A, next string) {
	chosen, more := page.Result()
	if more {
		next = chosen[len(chosen)-1].String()
	}
	return ConvertAll(chosen, func(at RankedID) A { return show(at.ID) }), next
}

// EachInPage calls add for one page of the items in t, highest rank first. A nil rank sorts by ID alone. The cursor
// holds a position, so it stays valid if its item is removed between pages.
func EachInPage[V any](
	p *RowPage, t table.Table[record.ID, V], rank func(V) int64, add func(record.ID, V) error,
) error {
	page, err := NewPager(p.Page, RankedID.Compare, ParseRankedID)
	if err != nil {
		return err
	}
	for id, item := range t.All() {
		at := RankedID{ID: id}
		if rank != nil {
			at.Rank = rank(item)
		}
		page.Offer(at)
	}
	chosen, more := page.Result()
	for _, at := range chosen {
		item, _ := t.Get(at.ID)
		if err := add(at.ID, item); err != nil {
			return err
		}
		if more {
			p.Next = at.String()
		}
	}
	return nil
}

// AddRows is like [EachInPage] for items that have one row each.
func AddRows[V any, R Row](p *RowPage, t table.Table[record.ID, V], rank func(V) int64, show func(V) R) error {
	return EachInPage(p, t, rank, func(_ record.ID, item V) error {
		p.Add(show(item))
		return nil
	})
}
