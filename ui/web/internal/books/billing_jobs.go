package books

import (
	"html/template"
	"strings"

	"coop/crdt/reason"
	"coop/node/service/billing"
	"coop/node/service/work"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

const billJobsPath = "/billing/jobs"

func showJobsToBill(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	d, err := booksapi.JobsToBillRoute.Answer(pr, billing.InvoiceJobs{})
	return kit.Page{Template: "billing-jobs", Title: "Confirm and invoice", Data: d, Style: billingStyle}, err
}

func invoiceJobs(r *kit.Request) (string, error) {
	jobs := r.PostForm["job"]
	if len(jobs) == 0 { // the command would take all
		return "", reason.New("billing/none-ticked")
	}
	return r.SignAndConfirm(billing.InvoiceJobs{Jobs: jobs}, r.Say("The selected jobs are confirmed."), invoicesPath)
}

// jobBillPage is the form that invoices or waives one booked job.
type jobBillPage struct {
	booksapi.JobDraft
	BillTo string
	Sheet  template.HTML
}

func showJobBill(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	id := r.PathValue("id")
	job, err := work.FindBookedJob(pr.View, id)
	if err != nil {
		return out, err
	}
	if job.IsBilled() {
		return kit.Page{Redirect: "/invoices/" + job.Bill.String()}, nil
	}
	var d jobBillPage
	if d.JobDraft, err = booksapi.JobDraftRoute.Answer(pr, billing.InvoiceJob{Job: id}); err != nil {
		return out, err
	}
	d.BillTo = strings.TrimSpace(d.Buyer.Name + "\n" + d.Buyer.Address)
	if len(d.Lines) > 0 {
		d.Sheet, err = renderInvoice(pr, r, d.ClientInvoice)
	}
	return kit.Page{Template: "billing-job", Title: "Bill a job", Data: d, Style: billingStyle}, err
}

func typedJobBill(r *kit.Request) billing.InvoiceJob {
	return billing.InvoiceJob{Job: r.PathValue("id") + "@" + r.Typed("version")}
}

func invoiceJob(r *kit.Request) (string, error) {
	cmd := typedJobBill(r)
	if r.PostForm.Has("address") {
		cmd.BillTo = new(r.Typed("address"))
	}
	return r.SignAndOpen("/invoices/", cmd)
}

func waiveJob(r *kit.Request) (string, error) {
	cmd := typedJobBill(r)
	cmd.Waive = true
	return r.SignAndOpen("/invoices/", cmd)
}
