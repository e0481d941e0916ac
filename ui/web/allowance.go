package web

import (
	"cmp"
	"strings"

	"coop/crdt/menu"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

const costsPath = "/books/costs"

// allowanceSection has the page on which second signers review what buyers cost the co-op.
var allowanceSection = section{
	routes: []page{{costsPath, showCosts, actions{"approve": approveCosts,
		"decline": signForm[wish.DeclineCost](noID)}}},
	tab:   manageTab,
	parts: map[string]menu.Part{costsPath: menu.Orders},
	links: func(f frame) []menuLink { return []menuLink{{buyingMenu, costsPath, f.say("Buyers’ costs")}} },
	tasks: func(f frame) map[desk.TaskKind]taskStyle {
		style := taskStyle{
			tab: manageTab, heading: f.say("Buyers’ costs"), action: f.say("Review costs"),
			path: fixedPath(costsPath),
		}
		return map[desk.TaskKind]taskStyle{desk.TaskApproveCost: style, desk.TaskReviewCosts: style}
	},
}

// costsPage is the data of the page of costs.
type costsPage struct {
	Allowances              []api.SpendingAllowance
	Waiting, Spent, Earlier []api.Cost
	Approvable              string // the IDs of the spent costs that the user may approve, separated by spaces
	Next                    string
}

func showCosts(v *api.View, r *visit) (pageResult, error) {
	open, err := api.CostsR.Whole(v, api.CostsQ{Open: true})
	all, laterErr := api.CostsR.Answer(v, api.CostsQ{Page: api.Page{After: r.query("after")}})
	d := costsPage{Allowances: open.Allowances, Next: all.Next}
	for _, c := range open.Costs {
		if c.Status == "waiting" {
			d.Waiting = append(d.Waiting, c)
		} else if d.Spent = append(d.Spent, c); c.MayApprove {
			d.Approvable += c.ID.String() + " "
		}
	}
	for _, c := range all.Costs {
		if c.Reviewer != nil {
			d.Earlier = append(d.Earlier, c)
		}
	}
	return pageResult{file: "costs", title: "Buyers’ costs", data: d, live: "costs"}, cmp.Or(err, laterErr)
}

// approveCosts approves the costs that the page showed, so that a newer one is never approved unseen.
func approveCosts(v *visit) (string, error) {
	return v.sign(wish.ApproveCosts{Costs: strings.Fields(v.typed("costs"))})
}
