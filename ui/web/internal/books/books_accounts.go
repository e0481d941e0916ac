package books

import (
	"cmp"
	"net/url"
	"slices"

	"coop/crdt/rules/member"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// leviesPage shows the levies, and the accounts that are near a limit: all to a treasurer, and otherwise the user's.
type leviesPage struct {
	booksapi.LeviesResponse
	booksapi.LimitsResponse
}

func showLevies(pr *api.Presenter, _ *kit.Request) (out kit.Page, err error) {
	var d leviesPage
	if d.LeviesResponse, err = booksapi.LeviesRoute.Answer(pr, api.WhoRequest{}); err != nil {
		return out, err
	}
	d.LimitsResponse, err = booksapi.LimitsRoute.Answer(pr, api.Nothing{})
	d.Warnings = slices.DeleteFunc(d.Warnings, func(w booksapi.LimitWarning) bool {
		return w.Who.ID != pr.Me.ID && !pr.Me.Holds(member.Treasurer)
	})
	return kit.Page{Template: "levies", Title: "Dues and levies", Data: d, Live: "levies"}, err
}

// LevyFormURL returns the address of the proposal form, filled in with a levy's current terms.
func (f booksHelpers) LevyFormURL(l booksapi.Levy) string {
	q := url.Values{
		"what": {"levy"}, "name": {l.Name}, "kind": {l.Kind}, "unit": {l.Unit}, "fund": {l.To.ID.String()},
		"amount": {f.FormatInput(cmp.Or(l.Amount, l.Percent))},
	}
	if l.Class {
		q.Set("kind", "class")
	}
	if l.Floor != "" {
		q.Set("floor", f.FormatInput(l.Floor))
	}
	return "/decisions/new?" + q.Encode()
}

func showLeavers(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	d, err := booksapi.LeaversRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "leavers", Title: "Former members", Data: d, Live: "leavers"}, err
}

func showDividends(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	d, err := booksapi.DividendsRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "dividends", Title: "Dividends", Data: d, Live: "dividends"}, err
}

func showDividend(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d, err := booksapi.DividendRoute.Answer(pr, booksapi.DividendRequest{ID: r.PathValue("id"), Who: r.Query("who")})
	return kit.Page{Template: "dividend", Title: "Dividend", Data: d, Style: "books"}, err
}
