package storefront

import (
	"slices"

	"coop/ui/api/ordersapi"
)

// jobPart is the receipt of a booked service, as its template needs it.
type jobPart struct {
	ordersapi.PublicReceipt
	Link  string // of the page
	Alone bool   // whether the page has nothing else
}

// JobPart returns a receipt of p that has a job.
func (p page) JobPart(r ordersapi.PublicReceipt) jobPart { return jobPart{r, p.File, p.IsOneJob()} }

// IsOneJob reports whether the only receipt of p is that of a booked service.
func (p page) IsOneJob() bool { return len(p.Receipts) == 1 && p.HasJobs() }

// HasJobs reports whether any receipt of p is for a booked service.
func (p page) HasJobs() bool {
	return slices.ContainsFunc(p.Receipts, func(r ordersapi.PublicReceipt) bool { return r.Job != nil })
}

// invoicePage returns p with only the part that has a reference. The result is false unless that has an invoice.
func (p page) invoicePage(reference string) (page, bool) {
	for _, r := range p.Receipts {
		if r.Reference == reference && r.Job != nil && r.Job.Invoice != nil {
			p.Title = r.Job.Invoice.Title
			p.Receipts = []ordersapi.PublicReceipt{r}
			return p, true
		}
	}
	return p, false
}
