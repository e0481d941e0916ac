package ordersapi

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/internal/parse"
	"coop/node/customer"
	"coop/node/service/debts"
	"coop/node/service/sales"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

type (
	// PublicJob has what a [PublicReceipt] gains if it is for a booked service.
	PublicJob struct {
		Title, Period string
		Addresses     []string // only until it is accepted, because the host cannot read a planner's corrections
		Steps         []JobStep
		Heading       string   // its status, or what to pay
		Notes         []string // sentences that explain the heading
		Transfer      []Fact   // how to pay, while something is due
		Invoice       *PublicInvoice
	}

	// JobStep is one of the steps from a request to its payment.
	JobStep struct {
		Label            string
		Reached, Current bool
	}

	// Fact is a value with its label.
	Fact struct{ Label, Value string }

	// PublicInvoice is the invoice of one job, worded for its customer.
	PublicInvoice struct {
		Title         string // with its number
		Seller, Buyer string // several lines; the buyer is empty unless the invoice names them
		Dates, Taxes  []Fact
		Lines         []ReceiptLine
		Total         string
		Footer        string
	}
)

// The steps of a job.
const (
	stepRequested = iota
	stepPlanned
	stepDone
	stepInvoiced
	stepPaid
)

// bookingReceipt is [Receipt] for a booking.
func (w replyWriter) bookingReceipt(r customer.Receipt) PublicReceipt {
	l, b := w.Language, r.Booking
	out := PublicReceipt{Status: "received", Name: r.Customer.Name, Reference: view.SaleReference(r.ID)}
	if job, accepted := sales.JobOf(w.State.Committed, r.ID); accepted && !r.Ended {
		w.addJob(&out, job)
		w.addCancelling(&out, job, r)
		return out
	}
	out.Lines = []ReceiptLine{w.chargeLine(b.Title, b.Charge, b.Unit)}
	out.Total = out.Lines[0].Charge
	out.Job = &PublicJob{
		Title: b.Title, Period: w.visitPeriod(b.Day, b.Start, b.Minutes), Addresses: b.Addresses,
		Steps: w.jobSteps(stepRequested),
	}
	switch {
	case r.Cancelled:
		out.Status = "cancelled"
		out.Job.Heading = l.Say("Booking cancelled")
	case r.Refused:
		out.Status = "declined"
		out.Job.Heading = l.Say("Sorry, we can't take this booking.")
		out.Job.Notes = nonEmpty(r.Reason)
	default:
		out.MayCancel = true
		out.Job.Heading = l.Say("Received, not yet confirmed")
		out.Job.Notes = []string{l.Say("Nothing is booked until we confirm it. You pay by invoice after the work.")}
	}
	return out
}

func nonEmpty(texts ...string) []string {
	return slices.DeleteFunc(texts, func(s string) bool { return s == "" })
}

// addJob describes a committed job.
func (w replyWriter) addJob(out *PublicReceipt, job client.BookedJob) {
	l, committed := w.Language, w.State.Committed
	visit := committed.Clients.OnlyVisit(job.ID)
	out.Status = "confirmed"
	out.Lines = []ReceiptLine{w.chargeLine(visit.Job.Title, job.Charge, job.Unit)}
	out.Total = out.Lines[0].Charge
	j := &PublicJob{Title: visit.Job.Title, Period: w.visitPeriod(visit.Day, visit.Start, visit.Minutes)}
	out.Job = j
	bill, _ := committed.Invoices.Bills.Get(job.Bill)
	step := stepPlanned
	switch in, invoiced := sales.OwnInvoice(committed, job); {
	case invoiced:
		step = w.addInvoice(j, in)
		if visit.Cancelled {
			j.Notes = slices.Insert(j.Notes, 0, l.Say("Your booking is cancelled."))
		}
	case job.IsBilled() && job.Client != record.ID{} && bill.Total() > 0:
		step = stepInvoiced
		j.Heading = l.Say("This is on your regular invoice")
	case visit.Cancelled:
		j.Heading = l.Say("Booking cancelled")
	case job.IsBilled() && bill.Total() == 0:
		step = stepDone
		j.Heading = l.Say("There is nothing to pay")
	case committed.Hours.IsDone(job.ID):
		step = stepDone
		j.Heading = l.Say("The work is done")
		j.Notes = []string{l.Say("Please don't pay until you have our invoice.")}
	default:
		j.Heading = l.Say("Booking confirmed")
		j.Notes = []string{l.Say("You pay by invoice after the work.")}
	}
	j.Steps = w.jobSteps(step)
	if visit.Cancelled {
		out.Status = "cancelled"
	} else if step > stepPlanned {
		out.Status = "completed"
	}
}

// addCancelling says whether the customer of a job can ask to cancel it, or what became of their request. The notice
// does not bind them if the co-op has changed the time or the price.
func (w replyWriter) addCancelling(out *PublicReceipt, job client.BookedJob, r customer.Receipt) {
	l, b := w.Language, r.Booking
	visit := w.State.Committed.Clients.OnlyVisit(job.ID)
	switch {
	case out.Status != "confirmed":
	case r.Kept:
		out.Job.Notes = nonEmpty(l.Say("Sorry, we can't cancel your booking."), r.Reason)
	case r.Cancelled:
		out.Status = "cancelling"
		out.Job.Heading = l.Say("You asked to cancel this booking")
		out.Job.Notes = []string{l.Say("It stays booked until we confirm that.")}
	default:
		out.CancelUntil = view.LocalTime(visit.Day, visit.Start, w.zone)
		sameTime := visit.Day == b.Day && visit.Start == b.Start && visit.Minutes == b.Minutes
		if sameTime && job.Charge.Total() == b.Charge.Total() {
			out.CancelUntil = out.CancelUntil.Add(-time.Duration(b.Notice) * time.Minute)
		}
		out.MayCancel = w.Now.Before(out.CancelUntil)
		if !out.MayCancel {
			out.Job.Notes = append(out.Job.Notes, l.Say("To change or cancel it now, please contact us."))
		}
	}
}

func (w replyWriter) jobSteps(current int) (all []JobStep) {
	l := w.Language
	labels := []string{l.Say("Requested"), l.Say("Planned"), l.Say("Done"), l.Say("Invoiced"), l.Say("Paid")}
	for step, label := range labels {
		all = append(all, JobStep{label, step <= current, step == current})
	}
	return all
}

// visitPeriod formats the local time of a visit.
func (w replyWriter) visitPeriod(day bank.Day, start, minutes int64) string {
	from := day.Time().Add(time.Duration(start) * time.Minute)
	until := from.Add(time.Duration(minutes) * time.Minute)
	l := w.Language
	period := l.Time("Monday 2 January", from) + ", " + l.Time("15:04", from) + "–" + l.Time("15:04", until)
	if w.zone == time.UTC {
		period += " UTC"
	}
	return period
}

func (w replyWriter) describeVisit(v client.Visit) string {
	return v.Job.Title + "\n" + w.visitPeriod(v.Day, v.Start, v.Minutes)
}

func (w replyWriter) chargeLine(title string, c client.Charge, unit string) ReceiptLine {
	quantity := strconv.FormatInt(c.Quantity, 10)
	if c.Hourly {
		quantity = w.Language.Say("{0} h", work.FormatMinutes(c.Quantity))
	}
	goods := title + ", " + quantity + " × " + w.money(c.Price, unit)
	return ReceiptLine{Goods: goods, Charge: w.money(c.Total(), unit)}
}

// addInvoice adds the invoice of a job and what is left to pay. It returns the job's step.
func (w replyWriter) addInvoice(j *PublicJob, in invoice.Invoice) (step int) {
	l := w.Language
	printed, _ := booksapi.ClientInvoiceRoute.Answer(w.Presenter, api.IDRequest{ID: in.ID.String()}) // it has a bill
	j.Invoice = w.publicInvoice(printed)
	debt, _ := debts.Debt(w.State, in.ID)
	left := debts.OwedCacheOf(w.View).Settlement(w.State, debt, in.ID).Left
	if left <= 0 {
		j.Heading = l.Say("Paid, thank you")
		if len(printed.Credits) > 0 {
			j.Heading = l.Say("There is nothing to pay")
		}
		account := ledger.AccountKey{Unit: in.Unit, Owner: in.Supplier}
		if credit := w.State.Committed.Ledger.Account(account).Balance; credit > 0 {
			j.Notes = []string{l.Say("We owe you a refund of {0}.", w.money(credit, in.Unit))}
		}
		return stepPaid
	}
	j.Heading = l.Say("Please pay {0}", w.money(left, in.Unit))
	j.Notes = []string{l.Say("Due by {0}.", w.spellDay(printed.Due))}
	if left < in.Direct.Total {
		j.Notes = append(j.Notes, l.Say("{0} is already paid or credited.", w.money(in.Direct.Total-left, in.Unit)))
	}
	if to := printed.PayTo; to != nil {
		j.Transfer = []Fact{{l.Say("Payee"), cmp.Or(to.Holder, printed.Seller.Name)}}
		if to.HasIBAN() {
			j.Transfer = append(j.Transfer, Fact{"IBAN", to.GroupedIBAN()}, Fact{"BIC", to.BIC})
		} else {
			j.Transfer = append(j.Transfer, Fact{l.Say("Account number"), to.IBAN}, Fact{l.Say("Bank code"), to.BIC})
		}
	} else {
		j.Notes = append(j.Notes, l.Say("Please contact us about how to pay."))
	}
	j.Transfer = withValues(append(j.Transfer, Fact{l.Say("Reference"), in.Number}))
	return stepInvoiced
}

// spellDay writes a day such as 2030-05-17 as people do, also in English.
func (w replyWriter) spellDay(iso string) string {
	day, _ := parse.Day(iso) // the API wrote it
	return w.Language.Time("2 January 2006", day)
}

func withValues(facts []Fact) []Fact {
	return slices.DeleteFunc(facts, func(f Fact) bool { return f.Value == "" })
}

func (w replyWriter) publicInvoice(in booksapi.ClientInvoice) *PublicInvoice {
	l := w.Language
	money := func(amount string) string { return l.FormatAmount(amount, in.Unit) }
	party := func(p booksapi.InvoiceParty) string {
		if p.TaxNumber != "" {
			p.TaxNumber = w.say(reason.New("reply/tax-number", p.TaxNumber))
		}
		return strings.Join(nonEmpty(p.Name, p.Address, p.TaxNumber), "\n")
	}
	out := &PublicInvoice{
		Title: l.Say("Invoice {0}", in.Number), Seller: party(in.Seller), Buyer: party(in.Buyer),
		Total: money(in.Total), Footer: strings.Join(nonEmpty(in.Note, in.Exemption, in.Footer), "\n"),
		Dates: []Fact{
			{l.Say("Invoice date"), w.spellDay(in.Day)}, {l.Say("Date of the work"), w.spellDay(in.From)},
			{l.Say("Due date"), w.spellDay(in.Due)},
		},
	}
	for _, line := range in.Lines {
		quantity := l.Number(line.Quantity)
		if line.IsTime {
			quantity = l.Say("{0} h", line.Quantity)
		}
		goods := line.Text + ", " + quantity + " × " + money(line.Price)
		out.Lines = append(out.Lines, ReceiptLine{Goods: goods, Charge: money(line.Amount)})
	}
	for _, t := range in.Taxes {
		label := l.Say("Includes {0}% {1} on {2}", l.Number(t.Rate), l.TaxName(in.TaxName), money(t.Net))
		out.Taxes = append(out.Taxes, Fact{label, money(t.Tax)})
	}
	return out
}

// jobLetter words the email that tells a customer the status of their job, and what has changed since an earlier stage.
// Like any reply, it repeats nothing that the customer typed.
func (w replyWriter) jobLetter(job client.BookedJob, earlier string) (subject, body string) {
	var r PublicReceipt
	w.addJob(&r, job)
	j := r.Job
	opening := w.jobOpening(sales.StageOfJob(w.State.Committed, job), earlier)
	what := j.Title + "\n" + j.Period
	price := r.Lines[0].Goods + ": " + r.Total
	switch {
	case j.Invoice != nil:
		payment := append([]string{j.Heading + "."}, j.Notes...)
		for _, f := range j.Transfer {
			payment = append(payment, f.Label+": "+f.Value)
		}
		return w.bookingLetter(opening, what, j.Invoice.Title+"\n"+price, strings.Join(payment, "\n"))
	case r.Status == "cancelled":
		return w.bookingLetter(opening, what)
	}
	return w.bookingLetter(opening, what, price, strings.Join(j.Notes, "\n"))
}

func (w replyWriter) jobOpening(stage sales.JobStage, earlier string) string {
	l, was := w.Language, sales.ParseJobStage(earlier)
	moved := stage.Day != was.Day || stage.Start != was.Start || stage.Minutes != was.Minutes
	repriced := stage.Total != was.Total
	switch {
	case stage.BringsInvoice(was):
		return l.Say("Here is your invoice.")
	case was.HasInvoice() && !stage.HasInvoice():
		return l.Say("We have cancelled our invoice. Please don't pay it.")
	case stage.Cancelled:
		return l.Say("Your booking is cancelled.")
	case earlier == "" || was.Cancelled:
		return l.Say("Thank you, your booking is confirmed. Please check its time and price.")
	case moved && repriced:
		return l.Say("The time and the price of your booking have changed.")
	case moved:
		return l.Say("The time of your booking has changed.")
	}
	return l.Say("The price of your booking has changed.")
}

// bookingLetter returns the email about a booking that has these paragraphs.
func (w replyWriter) bookingLetter(paragraphs ...string) (subject, body string) {
	l := w.Language
	return l.Say("Your booking with {0}", w.shopName()), w.letterBody(paragraphs, l.Say("See your booking:"))
}
