package books

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/menu"
	"coop/node/service/orders"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

const costsPath = "/books/costs"

// allowanceSubject has the page on which second signers review what buyers cost the co-op.
var allowanceSubject = kit.Subject{
	Name: "allowance",
	Routes: []kit.Route{{Path: costsPath, Show: showCosts, Actions: kit.Actions{"approve": approveCosts,
		"decline": kit.SignForm[orders.DeclineCost](kit.NoID)}}},
	Tab:   kit.ManageTab,
	Parts: map[string]menu.Part{costsPath: menu.Orders},
	Links: func(f kit.Frame) []kit.MenuLink {
		return []kit.MenuLink{{Menu: kit.ManageTab, Path: costsPath, Label: f.Say("Costs and credit notes")}}
	},
	Tasks: func(f kit.Frame) map[view.TaskKind]kit.TaskStyle {
		style := kit.TaskStyle{
			Tab: kit.ManageTab, Heading: f.Say("Costs and credit notes"), Action: f.Say("Review costs"),
			Path: kit.FixedPath(costsPath),
		}
		return map[view.TaskKind]kit.TaskStyle{orders.TaskApproveCost: style, orders.TaskReviewCosts: style}
	},
}

// costsPage is the data of the page of costs.
type costsPage struct {
	Allowances              []booksapi.SpendingAllowance
	Waiting, Spent, Earlier []costRow
	Approvable              string // the spent costs that the user may approve, separated by spaces
	HasTakenBack            bool   // whether Spent leaves out costs of which nothing remains
	Next                    string
	NextWaiting             string // the ID of the first waiting cost after those of this page
}

// maxShownWaiting limits the waiting costs on one page. Each has two forms.
const maxShownWaiting = 50

type costRow struct {
	booksapi.Cost
	Changed string // see changedInvoice

	// A waiting cost of an order's supplier has what explains its amount.
	Invoices []booksapi.Invoice
	Summary  *booksapi.InvoiceSummary
}

func waitingCostRow(pr *api.Presenter, c booksapi.Cost) costRow {
	row := costRow{Cost: c}
	stored, _ := pr.State.Allowances.Costs.Get(c.ID)
	if o, ok := pr.State.Orders.Orders.Get(stored.Cause); ok && stored.To == o.Supplier {
		row.Invoices = booksapi.InvoicesOf(pr, o.ID)
		row.Summary = new(booksapi.PresentInvoiceSummary(pr, o.ID))
		row.Summary.Held = nil // that is the cost itself
	}
	return row
}

// changedInvoice returns the ID of the [orders.ChangedInvoice] of a cost, or "".
func changedInvoice(pr *api.Presenter, c booksapi.Cost) string {
	stored, _ := pr.State.Allowances.Costs.Get(c.ID)
	if in, changed := orders.ChangedInvoice(pr.State, stored); changed {
		return in.ID.String()
	}
	return ""
}

func showCosts(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	open, err := booksapi.CostsRoute.Whole(pr, booksapi.CostsRequest{Open: true})
	all, laterErr := booksapi.CostsRoute.Answer(pr, booksapi.CostsRequest{Page: api.Page{After: r.Query("after")}})
	d, shown := costsPage{Allowances: open.Allowances, Next: all.Next}, map[record.ID]string{}
	var waiting []booksapi.Cost
	for _, c := range open.Costs {
		switch {
		case c.Status == "waiting":
			waiting = append(waiting, c)
			continue
		case c.Remaining != "" && !kit.IsNonzero(c.Remaining):
			d.HasTakenBack = true
		default:
			d.Spent = append(d.Spent, costRow{Cost: c, Changed: changedInvoice(pr, c)})
		}
		if c.MayApprove {
			d.Approvable += kit.Shown(pr, c.ID) + " "
		}
	}
	d.listWaiting(pr, waiting, r.Query("waiting"))
	for _, c := range all.Costs {
		if c.Reviewer != nil {
			d.Earlier = append(d.Earlier, costRow{Cost: c})
		}
	}
	for _, c := range slices.Concat(d.Waiting, d.Earlier) {
		shown[c.ID] = kit.Shown(pr, c.ID)
	}
	out := kit.Page{Template: "costs", Title: "Costs and credit notes", Data: d, Live: "costs", Related: shown}
	return out, cmp.Or(err, laterErr)
}

// listWaiting lists one page of the waiting costs. It starts with the cost first, or else with the newest.
func (d *costsPage) listWaiting(pr *api.Presenter, all []booksapi.Cost, first string) {
	if i := slices.IndexFunc(all, func(c booksapi.Cost) bool { return c.ID.String() == first }); i > 0 {
		all = all[i:]
	}
	if len(all) > maxShownWaiting {
		d.NextWaiting = all[maxShownWaiting].ID.String()
		all = all[:maxShownWaiting]
	}
	for _, c := range all {
		d.Waiting = append(d.Waiting, waitingCostRow(pr, c))
	}
}

// approveCosts approves the costs that the page showed, so that a newer one is never approved unseen.
func approveCosts(r *kit.Request) (string, error) {
	ids, err := r.CheckShown(strings.Fields(r.Typed("costs")))
	if err != nil {
		return "", err
	}
	return r.Sign(orders.ApproveCosts{Costs: ids})
}
