package peopleapi

import (
	"slices"

	"coop/ui/api"
)

func screenHelpers(pr *api.Presenter, a *HelpersResponse) bool {
	hideSpending(pr, slices.Concat(a.Helpers, a.Accounts))
	return pr.Sees(a.Who.ID)
}

// hideSpending clears what is left of the helpers' totals for accounts whose trades the bylaws hide.
func hideSpending(pr *api.Presenter, all []Authorization) {
	for _, a := range all {
		if pr.Discretion() != "" && !pr.SeesTrade(a.Owner.ID) {
			for i := range a.Totals {
				a.Totals[i].Left = ""
			}
		}
	}
}
