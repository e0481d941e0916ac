package ordersapi

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/node/service/billing"
	"coop/node/service/work"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

// InvoiceDraftsResponse has the drafts of all clients who have anything to be billed for, by name.
type InvoiceDraftsResponse struct {
	Through string                  `json:"through"`
	Drafts  []booksapi.InvoiceDraft `json:"drafts"`
	Ready   int                     `json:"ready"`             // how many have no problem
	Digest  record.ID               `json:"digest"`            // for issue-invoices
	Problem *api.Localized          `json:"problem,omitempty"` // what keeps all of them from being issued
	Notes   []*api.Localized        `json:"notes,omitempty"`   // about work that the drafts leave out
}

func listInvoiceDrafts(pr *api.Presenter, q booksapi.InvoiceDraftsRequest) (out InvoiceDraftsResponse, err error) {
	drafts, err := billing.IssueInvoices{Through: q.Through, Day: q.Day}.Prepare(pr.View)
	if err != nil {
		return out, err
	}
	out = InvoiceDraftsResponse{
		Through: drafts.Through.String(), Drafts: []booksapi.InvoiceDraft{}, Digest: drafts.Digest,
		Problem: pr.Localize(drafts.Problem),
	}
	waiting := booksapi.UnconfirmedWork(pr, drafts.Through)
	for _, p := range drafts.All {
		out.Drafts = append(out.Drafts, booksapi.PresentInvoiceDraft(pr, p, waiting))
		if p.Problem == nil {
			out.Ready++
		}
		delete(waiting, p.Body.Client)
	}
	var later int64
	for _, c := range work.Clients(pr.View) {
		if n := waiting[c.ID]; n > 0 {
			out.Notes = append(out.Notes,
				pr.Localize(reason.New("billing/unconfirmed", booksapi.FormatBilledTime(n), c.ID)))
		}
		for item := range pr.State.Hours.Unbilled.Between(c.ID, drafts.Through+1, bank.MaxDay) {
			later += item.Minutes
		}
	}
	if later > 0 {
		out.Notes = append(out.Notes,
			pr.Localize(reason.New("billing/later", booksapi.FormatBilledTime(later), out.Through)))
	}
	month, err := sumMonth(pr, HoursMonthRequest{Month: drafts.Through.Time().Format("2006-01")})
	if len(month.Missing) > 0 && month.Missing[0].Day <= out.Through {
		out.Notes = append(out.Notes, pr.Localize(reason.New("billing/missing", month.Missing[0].Day)))
	}
	return out, err
}
