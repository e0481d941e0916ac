package booksapi

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/node/service/billing"
	"coop/node/service/work"
	"coop/ui/api"
)

type (
	// JobsToBillResponse says what invoice-jobs would do.
	JobsToBillResponse struct {
		Jobs     []JobToBill      `json:"jobs"`              // by day
		Invoices int              `json:"invoices"`          // how many it would issue
		Problem  *api.Localized   `json:"problem,omitempty"` // what keeps them from being issued
		Warnings []*api.Localized `json:"warnings,omitempty"`
	}

	// JobToBill is a booked job that is neither invoiced nor waived.
	JobToBill struct {
		ID      record.ID  `json:"id"`
		Version string     `json:"version"` // for invoice-jobs and invoice-job
		Title   string     `json:"title"`
		Day     string     `json:"day"`
		Client  *api.Who   `json:"client,omitempty"`
		Total   string     `json:"total"`
		Unit    string     `json:"unit"`
		Hours   []JobHours `json:"hours"`           // empty unless it is done
		Later   bool       `json:"later,omitempty"` // whether it waits for its client's invoice at the end of the month
		Named   bool       `json:"named,omitempty"` // whether its invoice names a customer who is no client

		Customer   string `json:"customer,omitempty"`    // their name, if the user can read it
		NotEmailed bool   `json:"not_emailed,omitempty"` // whether the treasurer has to send its invoice
	}

	// JobCustomer is the one-off customer of a booked job, whose account has no name. Only planners and its workers
	// can read the name and the contact, and only until they are erased. No export has them.
	JobCustomer struct {
		Job        record.ID `json:"job"`
		Name       string    `json:"name,omitempty"`
		Contact    string    `json:"contact,omitempty"`
		NotEmailed bool      `json:"not_emailed,omitempty"` // whether a treasurer has to send their unpaid invoice
	}

	// JobHours is the time that one worker recorded for a job.
	JobHours struct {
		Who   api.Who `json:"who"`
		Hours string  `json:"hours"`           // such as 6:20
		Waits bool    `json:"waits,omitempty"` // whether it is not confirmed, and the user may not confirm it

		Unassigned bool `json:"unassigned,omitempty"` // whether the job is not theirs in the plan
	}

	// JobDraft is the invoice for one booked job before it is issued.
	JobDraft struct {
		InvoiceDraft
		Of JobToBill `json:"of"`
	}
)

func listJobsToBill(pr *api.Presenter, cmd billing.InvoiceJobs) (JobsToBillResponse, error) {
	p, err := cmd.Prepare(pr.View)
	out := JobsToBillResponse{Jobs: []JobToBill{}, Problem: pr.Localize(p.Problem)}
	named := map[record.ID]bool{}
	for _, in := range p.Invoices {
		named[in.Body.Client] = in.Details.Buyer.Name != ""
		if len(in.Body.Bill.Lines) > 0 {
			out.Invoices++
		}
	}
	for _, j := range p.Jobs {
		out.Jobs = append(out.Jobs, presentJobToBill(pr, j, named[j.ID]))
	}
	if out.Invoices > 0 {
		out.Warnings = jobInvoiceWarnings(pr, p.Invoices[0])
	}
	return out, err
}

func getJobDraft(pr *api.Presenter, cmd billing.InvoiceJob) (JobDraft, error) {
	p, j, err := cmd.Prepare(pr.View)
	if err != nil {
		return JobDraft{}, err
	}
	in := invoice.Invoice{Supplier: j.Account(), Unit: j.Unit, Day: p.Body.Day}
	out := JobDraft{
		InvoiceDraft: InvoiceDraft{
			ClientInvoice: describeBill(pr, in, p.Body.Bill, p.Details, nil), Problem: pr.Localize(p.Problem),
		},
		Of: presentJobToBill(pr, j, j.Client == record.ID{} && p.Details.Buyer.Name != ""),
	}
	for _, doubt := range p.Draft.Doubts {
		out.Warnings = append(out.Warnings, pr.Localize(doubt))
	}
	if out.Of.Named {
		out.Warnings = append(out.Warnings, pr.Localize(reason.New("billing/names-customer")))
	}
	if len(p.Body.Bill.Lines) > 0 {
		out.Warnings = append(out.Warnings, jobInvoiceWarnings(pr, p)...)
	}
	return out, nil
}

// jobInvoiceWarnings returns the warnings that an invoice for jobs shares with the others of its day.
func jobInvoiceWarnings(pr *api.Presenter, p billing.PreparedInvoice) (all []*api.Localized) {
	if why := dateOrderWarning(pr, p.Body.Bill.Series, p.Body.Day); why != nil {
		all = append(all, pr.Localize(why))
	}
	if p.Body.Account == (record.ID{}) {
		all = append(all, pr.Localize(reason.New("billing/no-account")))
	}
	return all
}

func presentJobToBill(pr *api.Presenter, j billing.JobToBill, named bool) JobToBill {
	customer, _ := work.JobCustomer(pr.View, j.ID) // only planners can read it
	out := JobToBill{
		ID: j.ID, Version: j.Version(), Title: j.Visit.Job.Title, Day: j.Visit.Day.String(),
		Client: pr.OptionalWho(j.Client), Total: pr.FormatAmount(j.Charge.Total(), j.Unit), Unit: j.Unit,
		Hours: []JobHours{}, Later: j.Later, Named: named, Customer: customer.Name,
		NotEmailed: j.Client != record.ID{} || !billing.IsBookedOnline(pr.View, j.BookedJob),
	}
	for _, e := range j.Hours {
		waits := e.Status == hours.Waiting && !slices.Contains(j.Confirms, e.Seen())
		unassigned := !slices.Contains(j.Visit.Workers, e.Worker)
		out.Hours = append(out.Hours, JobHours{pr.Who(e.Worker), FormatBilledTime(e.Minutes), waits, unassigned})
	}
	return out
}

// JobCustomerOf returns the customer behind an account, or nil if that is not a job's.
func JobCustomerOf(pr *api.Presenter, account record.ID) *JobCustomer {
	if !pr.State.Ledger.IsJobAccount(account) {
		return nil
	}
	job, _ := pr.State.Clients.BookedJobs.Get(account)
	details, _ := work.JobCustomer(pr.View, account) // without them, the job stands for its customer
	return &JobCustomer{account, details.Name, details.Contact, billing.MustSendInvoice(pr.View, job)}
}
