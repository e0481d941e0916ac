package api

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// Page is a part of a list.
type Page struct {
	After string `json:"after,omitempty"` // the id of the last row of the page before; "": from the beginning
	Limit int    `json:"limit,omitempty"` // rows at most, up to 1,000; 0: 100
}

// PageMost is how many rows a page has at most.
const PageMost = 1000

const defaultPageSize = 100

// rowsOf is how many rows a page has that somebody asks for.
func pageSize(limit int) int {
	if limit <= 0 {
		return defaultPageSize
	}
	return min(limit, PageMost)
}

// rows is rowsOf, where the limit can be one.
func (q Page) rows() (int, error) {
	if q.Limit < 0 {
		return 0, reason.New("request/number", "limit", q.Limit)
	}
	return pageSize(q.Limit), nil
}

// pager keeps, of all rows that are offered, those of one page. It costs a look at each row, and
// no more memory than two pages.
type pager[T any] struct {
	size  int
	after *T // the last row of the page before; nil: from the beginning
	cmp   func(a, b T) int
	rows  []T
	full  bool // the first most+1 rows are sorted: what comes after their last is on a later page
}

// pageOf begins a page. Find returns the row that an id means.
func pageOf[T any](q Page, order func(a, b T) int, find func(typed string) (T, error)) (*pager[T], error) {
	most, err := q.rows()
	p := &pager[T]{size: most, cmp: order}
	if err != nil || q.After == "" {
		return p, err
	}
	last, err := find(q.After)
	p.after = &last
	return p, err
}

func (p *pager[T]) offer(row T) {
	if p.after != nil && p.cmp(row, *p.after) <= 0 {
		return
	}
	if p.full && p.cmp(row, p.rows[p.size]) >= 0 {
		return
	}
	if p.rows = append(p.rows, row); len(p.rows) > 2*(p.size+1) {
		p.cut()
	}
}

// enough reports whether rows that are offered in their order fill the page.
func (p *pager[T]) enough() bool { return len(p.rows) > p.size }

// cut sorts what is kept, and leaves one row more than the page has, if there is one.
func (p *pager[T]) cut() {
	slices.SortFunc(p.rows, p.cmp)
	p.rows = p.rows[:min(len(p.rows), p.size+1)]
	p.full = len(p.rows) > p.size
}

// done returns the rows, and whether more follow.
func (p *pager[T]) done() (rows []T, more bool) {
	p.cut()
	return p.rows[:min(len(p.rows), p.size)], len(p.rows) > p.size
}

// shown returns the rows of a page as an answer has them, and the id behind which the next page
// begins; "" if this is the last.
func shown[T, A any](p *pager[T], show func(T) A, id func(A) record.ID) (all []A, next string) {
	rows, more := p.done()
	all = make([]A, len(rows))
	for i, row := range rows {
		all[i] = show(row)
	}
	if more {
		next = id(all[len(all)-1]).String()
	}
	return all, next
}
