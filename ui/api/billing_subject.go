package api

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/member"
	"coop/node/service/billing"
	"coop/node/service/debts"
	"coop/ui/api/internal/ical"
)

func billingSubject() subject {
	return subject{
		kinds:   []string{"billing/"},
		schemas: []string{invoice.DetailsSchemaName},
		events:  []eventSource{{9, writeInvoiceEvents}},
		tables: []subjectTable{
			{name: "books/client-invoices", title: "Invoices to clients", like: ClientInvoice{},
				read: clientInvoiceRows, successor: countedWithParent},
			{name: "books/client-prices", title: "Fees and prices", like: BillingTerms{}, read: billingTermsRows,
				successor: func(p Predecessor) leftItems { return leftItems{count: p.Invoices.Terms.Len()} }},
			{name: "books/tax-returns", title: "Tax returns", like: TaxReturn{}, read: taxReturnRows,
				successor: func(p Predecessor) leftItems { return leftItems{count: p.Invoices.Returns.Len()} }},
		},
	}
}

// writeInvoiceEvents writes the due dates of unpaid invoices for a treasurer.
func writeInvoiceEvents(w *ical.Writer, pr *Presenter) {
	if !pr.Me.Holds(member.Treasurer) {
		return
	}
	for _, o := range billing.InvoicesDueBefore(pr.View, bank.MaxDay) {
		if number := debts.InvoiceNumber(pr.State, o.Invoice); number != "" && pr.State.Invoices.Bills.Has(o.ID) {
			summary := pr.label(reason.New("billing/event-due", number, o.Supplier))
			w.Event("invoice", o.ID, "DTSTART;VALUE=DATE:"+o.Due.Time().Format("20060102"), summary)
		}
	}
}

func clientInvoiceRows(pr *Presenter, p *rowPage) error {
	rank := func(in invoice.Invoice) int64 { return in.Rank }
	return eachInPage(p, pr.State.Invoices.Invoices, rank, func(id record.ID, in invoice.Invoice) error {
		if pr.State.Invoices.Bills.Has(id) && !in.Withdrawn {
			p.add(clientInvoice(pr, in))
		}
		return nil
	})
}

func (in ClientInvoice) cells() []cell {
	var lines, taxes []string
	for _, l := range in.Lines {
		lines = append(lines, l.Quantity+" × "+l.Price+" "+l.Text)
	}
	for _, t := range in.Taxes {
		taxes = append(taxes, t.Rate+"%: "+t.Tax)
	}
	return []cell{
		column{name: "number", title: "Invoice number"}.with(in.Number),
		column{name: "day", title: "Invoice date"}.with(in.Day),
		column{name: "client", title: "Client"}.with(in.Client),
		amountColumn.with(in.Total), unitColumn.with(in.Unit), itemsColumn.with(lines), forPrograms("kind", in.Kind),
		forPrograms("net", in.Net), forPrograms("tax", in.Tax), forPrograms("taxes", taxes),
		forPrograms("from", in.From), forPrograms("until", in.Until), forPrograms("due", in.Due), idColumn.with(in.ID),
	}
}

func billingTermsRows(pr *Presenter, p *rowPage) error {
	show := func(t invoice.Terms) BillingTerms { return billingTerms(pr, t) }
	return addRows(p, pr.State.Invoices.Terms, func(invoice.Terms) int64 { return 0 }, show)
}

func (t BillingTerms) cells() []cell {
	var prices []string
	for _, p := range t.Prices {
		prices = append(prices, p.Text+": "+p.Amount)
	}
	return []cell{
		column{name: "client", title: "Client"}.with(t.Client), itemsColumn.with(prices), unitColumn.with(t.Unit),
		forPrograms("tax", t.Tax), forPrograms("inclusive", t.Inclusive),
	}
}
