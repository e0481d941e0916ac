package billing

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/invoice"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/tellers"
	"coop/node/service/work"
	"coop/node/view"
)

// maxBillToLen limits the name and address of a customer who is no client.
const maxBillToLen = 600

// InvoiceJobs confirms the hours of booked jobs that are done, and invoices the jobs at their prices. Hours that the
// user may not confirm delay no invoice. A client's jobs of one month share an invoice, once that month has ended.
type InvoiceJobs struct {
	// each an ID prefix, optionally followed by "@" and the version that was shown; defaults to all that are done
	Jobs []string `json:"jobs,omitempty"`
	Day  string   `json:"day,omitempty"` // the invoice date; defaults to today
}

// PreparedJobs is all that an [InvoiceJobs] signs.
type PreparedJobs struct {
	Jobs     []JobToBill
	Invoices []PreparedInvoice
	Problem  *reason.Reason // why they cannot be issued yet, or nil
}

// Prepare returns what cmd would sign. It fails only for what the user typed.
func (cmd InvoiceJobs) Prepare(v *view.View) (out PreparedJobs, err error) {
	a := &command.Author{View: v}
	day, doubt, wrongDay := readDraftDay(a, cmd.Day)
	out.Jobs, err = cmd.find(v)
	if err := cmp.Or(err, wrongDay); err != nil {
		return out, err
	}
	out.Problem = doubt
	due := slices.DeleteFunc(slices.Clone(out.Jobs), func(j JobToBill) bool { return j.Later })
	for _, group := range groupJobs(v, due) {
		p := prepareJobs(a, group, day, false)
		if group[0].Client == (record.ID{}) {
			p.nameCustomer(askedName(v, group[0]))
		}
		out.Invoices = append(out.Invoices, p)
		out.Problem = cmp.Or(out.Problem, p.Problem)
	}
	return out, nil
}

func (cmd InvoiceJobs) find(v *view.View) (all []JobToBill, err error) {
	if len(cmd.Jobs) == 0 {
		return JobsToBill(v), nil
	}
	found := map[record.ID]bool{}
	for _, typed := range cmd.Jobs {
		j, err := findJobToBill(v, typed)
		switch {
		case err != nil:
			return nil, err
		case len(j.Hours) == 0 || j.Visit.Cancelled:
			return nil, reason.New("billing/job-not-done", j.ID)
		case !found[j.ID]:
			found[j.ID] = true
			all = append(all, j)
		}
	}
	return all, nil
}

// findJobToBill returns the unbilled job with an ID prefix. It fails if "@" and another [JobToBill.Version] follow.
func findJobToBill(v *view.View, typed string) (JobToBill, error) {
	id, version, stated := strings.Cut(typed, "@")
	b, err := work.FindBookedJob(v, id)
	if err != nil {
		return JobToBill{}, err
	}
	j := jobToBill(v, hours.ConfirmersOf(v.State.People), b)
	switch {
	case b.IsBilled():
		return j, reason.New("job/billed")
	case stated && version != j.Version():
		return j, reason.New("billing/job-changed", j.ID)
	}
	return j, nil
}

func (cmd InvoiceJobs) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := cmd.Prepare(a.View)
	switch err := cmp.Or(checkBiller(a), err); {
	case err != nil:
		return nil, err
	case p.Problem != nil:
		return nil, p.Problem
	case len(p.Invoices) > 0 && tellers.AwaitsTakeOver(a.View):
		return nil, reason.New("last-invoice/unknown")
	}
	all := append(confirmHours(p.Jobs), invoiceRecords(p.Invoices...)...)
	if len(all) == 0 {
		return nil, reason.New("billing/no-jobs")
	}
	return all, nil
}

// confirmHours returns the records that confirm the hours of jobs, as far as the user may.
func confirmHours(jobs []JobToBill) (all []command.Unsigned) {
	var entries []hours.Seen
	for _, j := range jobs {
		entries = append(entries, j.Confirms...)
	}
	for part := range slices.Chunk(entries, hours.MaxLines) {
		all = append(all, command.FieldRecord(hours.KindReview, hours.ReviewBody{Entries: part})...)
	}
	return all
}

// InvoiceJob invoices or waives one booked job now, even if it is not done, was cancelled, or would be on its client's
// monthly invoice. It leaves the job's hours as they are.
type InvoiceJob struct {
	Job   string `json:"job"`             // an ID prefix, optionally followed by "@" and the version that was shown
	Waive bool   `json:"waive,omitempty"` // settles it without charging anything
	Day   string `json:"day,omitempty"`   // the invoice date; defaults to today
	// the name to print and, on further lines, the address, which every member keeps; by default a customer who is no
	// client is named only if they asked for that
	BillTo *string `json:"bill_to,omitempty"`
}

// Prepare returns the invoice that cmd would issue, and its job.
func (cmd InvoiceJob) Prepare(v *view.View) (p PreparedInvoice, j JobToBill, err error) {
	a := &command.Author{View: v}
	day, doubt, wrongDay := readDraftDay(a, cmd.Day)
	j, err = findJobToBill(v, cmd.Job)
	if err := cmp.Or(err, wrongDay); err != nil {
		return p, j, err
	}
	p = prepareJobs(a, []JobToBill{j}, day, cmd.Waive)
	p.Problem = cmp.Or(doubt, p.Problem)
	switch hasClient := j.Client != (record.ID{}); {
	case hasClient && cmd.BillTo != nil:
		return p, j, reason.New("billing/job-has-client", j.Client)
	case cmd.BillTo != nil && len(*cmd.BillTo) > maxBillToLen:
		return p, j, reason.New("billing/long-text", text.Begin(text.Line(*cmd.BillTo), 30), maxBillToLen)
	case cmd.BillTo != nil:
		p.nameCustomer(*cmd.BillTo)
	case !hasClient:
		p.nameCustomer(askedName(v, j))
	}
	switch {
	case cmd.Waive:
	case j.Visit.Cancelled:
		p.Draft.doubt(reason.New("billing/job-cancelled"))
	case len(j.Hours) == 0:
		p.Draft.doubt(reason.New("billing/job-open"))
	}
	return p, j, nil
}

func (cmd InvoiceJob) Records(a *command.Author) ([]command.Unsigned, error) {
	p, _, err := cmd.Prepare(a.View)
	return issue(a, p, err)
}

// askedName returns the name and address that a job's customer wants on the invoice. It is "" if they want none, or if
// the user cannot read their details.
func askedName(v *view.View, j JobToBill) string {
	details, _ := work.JobCustomer(v, j.ID)
	return text.Begin(details.BillTo, maxBillToLen) // one long address must not hold up a day's invoices
}

// nameCustomer addresses p to the name in the first line of a text. A waiver is for nobody, and so stays nameless.
func (p *PreparedInvoice) nameCustomer(billTo string) {
	if len(p.Body.Bill.Lines) == 0 {
		return
	}
	name, address, _ := strings.Cut(strings.TrimSpace(billTo), "\n")
	p.Details.Buyer = invoice.Party{Name: text.Line(name)}
	setBlockIfGiven(&p.Details.Buyer.Address, &address)
}
