package api

import (
	"cmp"
	"iter"
	"reflect"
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

// MaxPageSize is the largest page size.
const MaxPageSize = 1000

// DefaultPageSize is the page size of a request that sets no limit.
const DefaultPageSize = 100

// PageSize applies the default and the maximum to a requested page size.
func PageSize(limit int) int {
	if limit <= 0 {
		return DefaultPageSize
	}
	return min(limit, MaxPageSize)
}

// Rows returns the page size, or an error for a negative limit.
func (q Page) Rows() (int, error) {
	if q.Limit < 0 {
		return 0, reason.New("request/number", "limit", q.Limit)
	}
	return PageSize(q.Limit), nil
}

// Pager selects one page from rows that are offered in any order. It visits each row once and keeps at most two pages
// in memory.
type Pager[T any] struct {
	Size  int
	After *T // the last row of the previous page, or nil
	Cmp   func(a, b T) int
	Rows  []T
	full  bool // whether the first Size+1 rows are sorted, so that larger rows can be skipped
}

// NewPager returns a pager for q. The function find resolves the cursor to its row.
func NewPager[T any](q Page, order func(a, b T) int, find func(typed string) (T, error)) (*Pager[T], error) {
	most, err := q.Rows()
	p := &Pager[T]{Size: most, Cmp: order}
	if err != nil || q.After == "" {
		return p, err
	}
	last, err := find(q.After)
	p.After = &last
	return p, err
}

// FindIn binds a lookup to the state that pr shows, for [NewPager].
func FindIn[T any](pr *Presenter, find func(*coop.State, string) (T, error)) func(string) (T, error) {
	return func(typed string) (T, error) { return find(pr.State, typed) }
}

// Offer considers a row for the page.
func (p *Pager[T]) Offer(row T) {
	if p.After != nil && p.Cmp(row, *p.After) <= 0 {
		return
	}
	if p.full && p.Cmp(row, p.Rows[p.Size]) >= 0 {
		return
	}
	if p.Rows = append(p.Rows, row); len(p.Rows) > 2*(p.Size+1) {
		p.Trim()
	}
}

// OfferSorted offers rows that come in order, until the page is complete.
func (p *Pager[T]) OfferSorted(rows iter.Seq[T]) {
	for row := range rows {
		p.Offer(row)
		if len(p.Rows) > p.Size {
			break
		}
	}
}

// Trim sorts the rows and keeps one more than the page holds, to show that there is a next page.
func (p *Pager[T]) Trim() {
	slices.SortFunc(p.Rows, p.Cmp)
	p.Rows = p.Rows[:min(len(p.Rows), p.Size+1)]
	p.full = len(p.Rows) > p.Size
}

// Result returns the rows of the page and whether more follow.
func (p *Pager[T]) Result() (rows []T, more bool) {
	p.Trim()
	return p.Rows[:min(len(p.Rows), p.Size)], len(p.Rows) > p.Size
}

// ConvertPage converts the rows of a page, and returns the cursor of the next page or "".
func ConvertPage[T, A any](p *Pager[T], show func(T) A, id func(A) record.ID) (all []A, next string) {
	rows, more := p.Result()
	all = ConvertAll(rows, show)
	if more {
		next = id(all[len(all)-1]).String()
	}
	return all, next
}

// PageByRank converts one page of rows that come newest first, and returns the cursor of the next page or "".
func PageByRank[T, A any](
	pr *Presenter, q Page, all iter.Seq[T], find func(*coop.State, string) (T, error), key func(T) (int64, record.ID),
	show func(T) A,
) (shown []A, next string, err error) {
	page, err := NewPager(q, func(a, b T) int {
		rankA, idA := key(a)
		rankB, idB := key(b)
		return cmp.Or(cmp.Compare(rankB, rankA), idB.Compare(idA))
	}, FindIn(pr, find))
	if err != nil {
		return []A{}, "", err
	}
	page.OfferSorted(all)
	rows, more := page.Result()
	if more {
		_, last := key(rows[len(rows)-1])
		next = last.String()
	}
	return ConvertAll(rows, show), next, nil
}

// Whole requests all pages of a list and merges them into one response. Q must have the fields After and Limit, and A
// the field Next.
func Whole[Q, A any](q Q, ask func(Q) (A, error)) (all A, err error) {
	err = mergePages(&q, &all, func() (any, error) { return ask(q) })
	return all, err
}

// mergePages implements [Whole]. It is not generic, because the compiler would generate it for every route in every
// package that uses the route. q and all are pointers, and ask requests the page that q then selects.
func mergePages(q, all any, ask func() (any, error)) error {
	asked, out := reflect.ValueOf(q).Elem(), reflect.ValueOf(all).Elem()
	asked.FieldByName("Limit").SetInt(MaxPageSize)
	for {
		page, err := ask()
		if err != nil {
			return err
		}
		appendLists(out, reflect.ValueOf(page))
		next := reflect.ValueOf(page).FieldByName("Next")
		if next.IsZero() {
			return nil
		}
		asked.FieldByName("After").Set(next)
	}
}

// Whole returns all pages of a list, without HTTP. See [Whole], which it does not call, because that would be
// compiled again for every route.
//
//go:noinline
func (r Route[Q, A]) Whole(pr *Presenter, q Q) (all A, err error) {
	err = mergePages(&q, &all, func() (any, error) { return r.Answer(pr, q) })
	return all, err
}

// appendLists appends the slices of a page to those of to, and overwrites its other fields. An empty slice does not
// become nil.
func appendLists(to, page reflect.Value) {
	for i := range to.NumField() {
		if f := to.Field(i); f.Kind() == reflect.Slice && !f.IsNil() {
			f.Set(reflect.AppendSlice(f, page.Field(i)))
		} else {
			f.Set(page.Field(i))
		}
	}
}
