package api

import (
	"strconv"
	"strings"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/node/service/work"
	"coop/ui/api/internal/ical"
)

func clientSubject() subject {
	return subject{
		kinds:   []string{"client/", "job/"},
		schemas: []string{client.SchemaName},
		tables: []subjectTable{
			{name: "books/clients", title: "Clients", like: ClientAccount{}, read: clientRows,
				successor: func(p Predecessor) leftItems { return leftItems{count: p.Clients.Clients.Len()} }},
			{name: "jobs", title: "Jobs", like: Job{}, read: jobRows, successor: func(p Predecessor) leftItems {
				return countItems(p.Clients.Jobs.All(), func(j client.Job) bool { return j.End() == bank.MaxDay })
			}},
		},
		events: []eventSource{{2, writeVisitEvents}},
	}
}

func clientRows(pr *Presenter, p *rowPage) error {
	return addRows(p, pr.State.Clients.Clients, func(client.Client) int64 { return 0 }, pr.clientAccount)
}

func jobRows(pr *Presenter, p *rowPage) error {
	return addRows(p, pr.State.Clients.Jobs, func(j client.Job) int64 { return int64(j.Plans[0].First) }, pr.job)
}

func (c ClientAccount) cells() []cell {
	return []cell{
		nameColumn.with(c.Name), column{name: "rate", title: "Hourly rate"}.with(c.Rate), forPrograms("unit", c.Unit),
		column{name: "billing_name", title: "Name on invoices"}.with(c.BillingName),
		column{name: "address", title: "Billing address"}.with(c.Address), forPrograms("tax_number", c.TaxNumber),
		forPrograms("email", c.Email), forPrograms("reference", c.Reference), forPrograms("days", c.Days),
		forPrograms("language", c.Language), forPrograms("archived", c.Archived), idColumn.with(c.ID),
	}
}

func (j Job) cells() []cell {
	return []cell{
		column{name: "client", title: "Client"}.with(j.Client.Title), titleColumn.with(j.Title),
		dayColumn.with(j.First), forPrograms("last", j.Last), forPrograms("start", j.Start), forPrograms("end", j.End),
		forPrograms("every", j.Every), forPrograms("weekdays", strings.Join(j.Weekdays, " ")),
		column{name: "workers", title: "Assigned"}.with(j.Workers), idColumn.with(j.ID),
		forPrograms("monthly", j.Monthly),
	}
}

// writeVisitEvents writes the user's visits. A job has no end, so it stops after a quarter of a year.
func writeVisitEvents(w *ical.Writer, pr *Presenter) {
	const daysAhead = 92
	if !pr.Me.Full() {
		return
	}
	for _, x := range work.Visits(pr.View, pr.Me.ID, bank.DayOf(w.Oldest()), pr.Today()+daysAhead) {
		status := "CONFIRMED"
		if x.Cancelled {
			status = "CANCELLED"
		}
		from, until := work.VisitTimes(x)
		w.Event("visit-"+x.Date.String(), x.Job.ID, ical.Moment("DTSTART", from.UnixMilli()),
			work.JobTitle(pr.State, x.Job), ical.Moment("DTEND", until.UnixMilli()), "STATUS:"+status,
			"SEQUENCE:"+strconv.Itoa(int(x.Job.Edits)))
	}
}
