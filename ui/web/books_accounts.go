package web

import (
	"cmp"
	"net/url"
	"slices"

	"coop/crdt/member"
	"coop/ui/api"
)

// leviesPage shows the levies, and the accounts that are near a limit: all to a treasurer, and otherwise the user's.
type leviesPage struct {
	api.LeviesA
	api.LimitsA
}

func showLevies(v *api.View, _ *visit) (out pageResult, err error) {
	var d leviesPage
	if d.LeviesA, err = api.LeviesR.Answer(v, api.WhoQ{}); err != nil {
		return out, err
	}
	d.LimitsA, err = api.LimitsR.Answer(v, api.Nothing{})
	d.Warnings = slices.DeleteFunc(d.Warnings, func(w api.LimitWarning) bool {
		return w.Who.ID != v.Me.ID && !v.Me.Holds(member.Treasurer)
	})
	return pageResult{file: "levies", title: "Dues and levies", data: d, live: "levies"}, err
}

// LevyFormURL returns the address of the proposal form, filled in with a levy's current terms.
func (f booksHelpers) LevyFormURL(l api.Levy) string {
	q := url.Values{
		"what": {"levy"}, "name": {l.Name}, "kind": {l.Kind}, "unit": {l.Unit}, "fund": {l.To.ID.String()},
		"amount": {f.input(cmp.Or(l.Amount, l.Percent))},
	}
	if l.Floor != "" {
		q.Set("floor", f.input(l.Floor))
	}
	return "/decisions/new?" + q.Encode()
}

func showLeavers(v *api.View, _ *visit) (pageResult, error) {
	d, err := api.LeaversR.Answer(v, api.Nothing{})
	return pageResult{file: "leavers", title: "Former members", data: d, live: "leavers"}, err
}

func showDividends(v *api.View, _ *visit) (pageResult, error) {
	d, err := api.DividendsR.Answer(v, api.Nothing{})
	return pageResult{file: "dividends", title: "Dividends", data: d, live: "dividends"}, err
}

func showDividend(v *api.View, r *visit) (pageResult, error) {
	d, err := api.DividendR.Answer(v, api.DividendQ{ID: r.PathValue("id"), Who: r.query("who")})
	return pageResult{file: "dividend", title: "Dividend", data: d, style: "books"}, err
}
