package booksapi

import (
	"slices"

	"coop/ui/api"
)

// WholeStatement joins all pages of a statement, oldest first. It reads them [api.InSteps].
func WholeStatement(pr *api.Presenter, q StatementRequest) (out StatementResponse, err error) {
	q.Limit = api.MaxPageSize
	q.ByDay = true
	_, err = api.InSteps(pr, q, func(earlier *[]api.Movement) (done bool, err error) {
		if len(*earlier) > 0 && !isStillListed(pr, q, (*earlier)[len(*earlier)-1]) {
			*earlier = nil
		}
		page := q
		if len(*earlier) > 0 {
			page.After = (*earlier)[len(*earlier)-1].Number
			page.ByDay = false // a statement of several pages is not sorted
		}
		if out, err = StatementRoute.Answer(pr, page); err != nil {
			return false, err
		}
		if out.Next != 0 {
			*earlier = append(*earlier, out.Movements...)
			return false, nil
		}
		if len(*earlier) == 0 {
			return true, nil
		}
		out.Movements = slices.Concat(*earlier, out.Movements)
		first, err := statementFrom(pr, q, 0)
		out.Pending = first.Pending // only the first page has them
		return true, err
	})
	return out, err
}

// isStillListed reports whether a row from an earlier view has the same place and balance now. An entry that is dated
// before the period changes every balance, and a pending one can move.
func isStillListed(pr *api.Presenter, q StatementRequest, row api.Movement) bool {
	now, err := statementFrom(pr, q, row.Number-1)
	if err != nil || len(now.Movements) == 0 {
		return false
	}
	found := now.Movements[0]
	return found.ID == row.ID && found.Number == row.Number && found.Balance == row.Balance
}

// statementFrom returns the page with only the first row after a cursor.
func statementFrom(pr *api.Presenter, q StatementRequest, after int) (StatementResponse, error) {
	q.After = after
	q.Limit = 1
	q.ByDay = false
	return StatementRoute.Answer(pr, q)
}
