package api

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Page selects a part of a list.
type Page struct {
	After string `json:"after,omitempty"` // the next field of the previous page; empty for the first page
	Limit int    `json:"limit,omitempty"` // the most rows to return, up to 1,000; 0 means 100
}

// PageMost is the largest page size.
const PageMost = 1000

const defaultPageSize = 100

// pageSize applies the default and the maximum to a requested page size.
func pageSize(limit int) int {
	if limit <= 0 {
		return defaultPageSize
	}
	return min(limit, PageMost)
}

// rows returns the page size, or an error for a negative limit.
func (q Page) rows() (int, error) {
	if q.Limit < 0 {
		return 0, reason.New("request/number", "limit", q.Limit)
	}
	return pageSize(q.Limit), nil
}

// pager selects one page from rows that are offered in any order. It visits each row once and keeps at most two pages
// in memory.
type pager[T any] struct {
	size  int
	after *T // the last row of the previous page, or nil
	cmp   func(a, b T) int
	rows  []T
	full  bool // whether the first size+1 rows are sorted, so that larger rows can be skipped
}

// newPager returns a pager for q. The function find resolves the cursor to its row.
func newPager[T any](q Page, order func(a, b T) int, find func(typed string) (T, error)) (*pager[T], error) {
	most, err := q.rows()
	p := &pager[T]{size: most, cmp: order}
	if err != nil || q.After == "" {
		return p, err
	}
	last, err := find(q.After)
	p.after = &last
	return p, err
}

// findIn binds a lookup to the state of a view, for [newPager].
func findIn[T any](pr *Presenter, find func(*coop.State, string) (T, error)) func(string) (T, error) {
	return func(typed string) (T, error) { return find(pr.State, typed) }
}

func (p *pager[T]) offer(row T) {
	if p.after != nil && p.cmp(row, *p.after) <= 0 {
		return
	}
	if p.full && p.cmp(row, p.rows[p.size]) >= 0 {
		return
	}
	if p.rows = append(p.rows, row); len(p.rows) > 2*(p.size+1) {
		p.trim()
	}
}

// offerSorted offers rows that come in order, until the page is complete.
func (p *pager[T]) offerSorted(rows iter.Seq[T]) {
	for row := range rows {
		p.offer(row)
		if len(p.rows) > p.size {
			break
		}
	}
}

// trim sorts the rows and keeps one more than the page holds, to show that there is a next page.
func (p *pager[T]) trim() {
	slices.SortFunc(p.rows, p.cmp)
	p.rows = p.rows[:min(len(p.rows), p.size+1)]
	p.full = len(p.rows) > p.size
}

// result returns the rows of the page and whether more follow.
func (p *pager[T]) result() (rows []T, more bool) {
	p.trim()
	return p.rows[:min(len(p.rows), p.size)], len(p.rows) > p.size
}

// convertPage converts the rows of a page, and returns the cursor of the next page or "".
func convertPage[T, A any](p *pager[T], show func(T) A, id func(A) record.ID) (all []A, next string) {
	rows, more := p.result()
	all = convertAll(rows, show)
	if more {
		next = id(all[len(all)-1]).String()
	}
	return all, next
}

// pageByRank converts one page of rows that come newest first, and returns the cursor of the next page or "".
func pageByRank[T, A any](
	pr *Presenter, q Page, all iter.Seq[T], find func(*coop.State, string) (T, error), key func(T) (int64, record.ID),
	show func(T) A,
) (shown []A, next string, err error) {
	page, err := newPager(q, func(a, b T) int {
		rankA, idA := key(a)
		rankB, idB := key(b)
		return cmp.Or(cmp.Compare(rankB, rankA), idB.Compare(idA))
	}, findIn(pr, find))
	if err != nil {
		return []A{}, "", err
	}
	page.offerSorted(all)
	rows, more := page.result()
	if more {
		_, last := key(rows[len(rows)-1])
		next = last.String()
	}
	return convertAll(rows, show), next, nil
}
