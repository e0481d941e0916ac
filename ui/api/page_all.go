package api

import "reflect"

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
	asked.FieldByName("Limit").SetInt(PageMost)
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

// Whole returns all pages of a list from a view. See [Whole], which it does not call, because that would be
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
