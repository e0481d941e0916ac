package booksapi

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/invoice"
	"coop/crdt/rules/ledger"
	"coop/internal/parse"
	"coop/node/format/sheet"
	"coop/node/service/banking/reconcile"
	"coop/node/service/billing"
	"coop/node/service/debts"
	"coop/node/service/peers"
	"coop/node/service/tax"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/words"
)

// TaxFileResponse is the tax report as an Excel workbook.
type TaxFileResponse struct {
	ReportFileResponse
	// the command to run once the file is saved; present if a treasurer exports new figures for days that are over
	Record *tax.RecordTaxExport `json:"record,omitempty"`
}

// taxRow is an item of the tax report, or an invoice of its days that has none.
type taxRow struct {
	TaxItem
	in      invoice.Invoice // zero for any other entry
	outside string          // the total of an invoice that has no item
}

// registerWriter lays out a tax report for an accountant.
type registerWriter struct {
	reportTables
	pr         *api.Presenter // see [detachedView]
	report     TaxReportResponse
	heard      *api.Localized // see [peers.ActivitySummary]
	taxNumbers map[record.ID]string
	buyers     map[record.ID]invoice.Party // as printed, by invoice
	bankNotes  map[string]string
}

// getTaxFile returns a workbook with the tax report and the registers of sales and purchases. Their rows are the
// report's items, so they add up to it. An entry without a description gets the bank's text, if this computer has that.
//
// It works from a snapshot, and enters the event loop only for what the state lacks.
func getTaxFile(ctx context.Context, s *api.Server, q TaxReportRequest) (out TaxFileResponse, err error) {
	var w registerWriter
	var memory reconcile.Memory
	err = s.ReadKnown(ctx, func(v *view.View) (err error) {
		w.pr = detachedView(s, v)
		w.heard = s.PresenterOf(v).Localize(peers.ActivitySummary(v))
		w.taxNumbers = billing.TaxNumbers(v)
		memory, err = s.Node.BankMemory()
		return err
	})
	if err != nil {
		return out, err
	}
	w.speaker = w.pr.Speaker

	first, last, err := q.complete(w.pr)
	w.report = TaxReportResponse{TaxReportRequest: q, Due: "0"}
	if err == nil && w.pr.State.Invoices.Tax().From != 0 { // a co-op without tax has invoices too
		w.report, err = getTaxReport(w.pr, q)
	}
	if err != nil {
		return out, err
	}
	ids := api.ConvertAll(w.report.Items, func(item TaxItem) record.ID { return item.ID })
	w.bankNotes = BankNotesFor(w.pr, memory, ids...).Notes

	rows := w.rows(first, last)
	err = s.ReadKnown(ctx, func(v *view.View) error {
		w.buyers = w.printedBuyers(v, rows)
		return nil
	})
	if err != nil {
		return out, err
	}
	out.ReportFileResponse, err = w.workbook(rows).write()

	days := invoice.ReturnDays{Unit: q.Unit, First: first, Last: last, ByPayment: q.Basis == "payment"}
	if tax.NewBooks(w.pr.View, q.Unit).ExportRecords(days) {
		out.Record = &tax.RecordTaxExport{
			From: q.From, Until: q.Until, Basis: q.Basis, Unit: q.Unit, Amount: w.report.Total,
		}
	}
	return out, err
}

// printedBuyers reads the buyers of the rows' invoices from the history. v may be later than the snapshot, because what
// an invoice has printed never changes.
func (w registerWriter) printedBuyers(v *view.View, rows []taxRow) map[record.ID]invoice.Party {
	buyers := map[record.ID]invoice.Party{}
	for _, row := range rows {
		if b, ok := w.pr.State.Invoices.Bills.Get(row.ID); ok {
			buyers[row.ID] = billing.InvoiceDetails(v, b).Buyer
		}
	}
	return buyers
}

func (w registerWriter) workbook(rows []taxRow) workbook {
	issued := w.register(reason.New("tax/issued"))
	received := w.register(reason.New("tax/received"))
	for _, row := range rows {
		if row.Purchase {
			received.Rows = append(received.Rows, w.cells(row))
		} else {
			issued.Rows = append(issued.Rows, w.cells(row))
		}
	}
	name := "tax-" + w.report.From + "-" + w.report.Until + ".xlsx"
	return workbook{name, []sheet.Tab{w.totals(), issued, received, w.about()}}
}

// rows returns the rows of both registers by day.
func (w registerWriter) rows(first, last bank.Day) (all []taxRow) {
	s, listed := w.pr.State, map[record.ID]bool{}
	for _, item := range w.report.Items {
		in, _ := s.Invoices.Invoices.Get(item.ID)
		all, listed[item.ID] = append(all, taxRow{TaxItem: item, in: in}), true
	}
	for in := range s.Invoices.From(record.ID{}) {
		void := (in.Withdrawn && debts.HeldWithdrawal(s, in) == nil) || (in.Sum().Total == 0 && in.Number == "")
		if !void && !listed[in.ID] && in.Unit == w.report.Unit && first <= in.Day && in.Day <= last {
			item := TaxItem{ID: in.ID, Kind: "invoice", Day: in.Day.String(), Purchase: !in.Direct.Issued}
			all = append(all, taxRow{item, in, w.pr.FormatAmount(in.Sum().Total, in.Unit)})
		}
	}
	slices.SortStableFunc(all, func(a, b taxRow) int {
		return cmp.Or(cmp.Compare(a.Day, b.Day), cmp.Compare(a.in.Rank, b.in.Rank))
	})
	return all
}

func (w registerWriter) register(name *reason.Reason) sheet.Tab {
	return w.table(name, reason.New("report/day"), reason.New("tax/invoice-date"), reason.New("tax/invoice-number"),
		reason.New("report/name"), reason.New("tax/id"), reason.New("report/tax-rate"), reason.New("report/net"),
		reason.New("report/tax"), reason.New("report/gross"), reason.New("tax/outside"), reason.New("tax/corrects"),
		reason.New("tax/remark"))
}

func (w registerWriter) cells(row taxRow) []sheet.Cell {
	s, in := w.pr.State, row.in
	day, _ := parse.Day(row.Day)
	cells, party := []sheet.Cell{sheet.Date(day), {}}, w.party(row)
	if row.Kind == "invoice" {
		cells[1] = sheet.Date(in.Day.Time())
	}
	cells = append(cells, sheet.Texts(debts.InvoiceNumber(s, in), party.Name, party.TaxNumber)...)
	for _, n := range []string{row.Rate, row.Net, row.Tax, row.Gross, row.outside} {
		if n == "" {
			cells = append(cells, sheet.Cell{})
		} else {
			cells = append(cells, sheet.Number(n))
		}
	}
	var corrects, remark string
	if of, _ := s.Invoices.Invoices.Get(s.Invoices.DebtOf(in.ID)); of.ID != in.ID {
		corrects = debts.InvoiceNumber(s, of)
	}
	if why := w.remark(row); why != nil {
		remark = w.word(why)
	}
	return append(cells, sheet.Texts(corrects, remark)...)
}

// party returns the other party as the invoice printed it, or else as Coop knows it today.
func (w registerWriter) party(row taxRow) invoice.Party {
	if row.Kind != "invoice" {
		return w.partyOfEntry(row.TaxItem)
	}
	printed := w.buyers[row.ID]
	return invoice.Party{
		Name:      cmp.Or(printed.Name, view.NameOf(w.pr.State, row.in.Supplier)),
		TaxNumber: cmp.Or(printed.TaxNumber, w.taxNumbers[row.in.Supplier]),
	}
}

// partyOfEntry returns the payee and description of an entry without an invoice, or else its categories.
func (w registerWriter) partyOfEntry(item TaxItem) invoice.Party {
	s := w.pr.State
	if item.Kind == "goods" {
		return invoice.Party{}
	}
	p, _ := s.Ledger.Payments.Get(item.ID)
	booking, _ := s.Bank.Bookings.Get(item.ID)
	entry, _ := s.Bank.Entries.Get(item.ID)
	line, _ := s.Bank.LineOf(item.ID)
	parties := []record.ID{p.From, p.To}
	for _, version := range line.Versions {
		parties = append(parties, version.Other)
	}
	var who invoice.Party
	for _, id := range parties {
		if s.People.Members.Has(id) || s.Ledger.KindOf(id) == ledger.OwnerSupplier {
			who = invoice.Party{Name: view.NameOf(s, id), TaxNumber: w.taxNumbers[id]}
		}
	}
	var categories []string
	for _, part := range append(category.Split{{Category: entry.Debit}, {Category: entry.Credit}}, booking.Split...) {
		if part.Category != "" && !part.Category.IsTax() {
			categories = append(categories, presentCategory(w.pr, part.Category).Name)
		}
	}
	switch what := cmp.Or(item.Text, w.bankNotes[item.ID.String()], p.Note); {
	case who.Name == "":
		who.Name = cmp.Or(what, strings.Join(categories, ", "))
	case what != "":
		who.Name += ": " + what
	}
	return who
}

// remark says why a row is not an ordinary invoice, or returns nil.
func (w registerWriter) remark(row taxRow) *reason.Reason {
	s, in := w.pr.State, row.in
	switch b, isBill := s.Invoices.Bills.Get(in.ID); {
	case row.Kind == "goods":
		return reason.New("tax/row-goods")
	case row.Kind == "entry":
		return reason.New("tax/row-entry")
	case s.Allowances.Held(in.ID, in.Supplier) != 0:
		return cmp.Or(debts.HeldWithdrawal(s, in), reason.New("tax/row-held"))
	case isBill && b.WritesOff():
		return reason.New("report/write-offs")
	case row.Assumed:
		return reason.New("tax/row-assumed")
	case row.outside != "" && len(s.Invoices.TaxesOf(in)) == 0:
		return reason.New("tax/row-untaxed")
	}
	return nil
}

func describeTaxBasis(basis string) *reason.Reason {
	if basis == "payment" {
		return reason.New("tax/by-payment")
	}
	return reason.New("tax/by-invoice")
}

func (w registerWriter) totals() sheet.Tab {
	tab := w.table(reason.New("report/tax"), describeTaxBasis(w.report.Basis), reason.New("report/tax-rate"),
		reason.New("report/net"), reason.New("report/tax"), reason.New("report/gross"))
	add := func(name *reason.Reason, all []TaxedAmount) {
		for _, t := range all {
			tab.Rows = append(tab.Rows, reportRow([]string{w.word(name)}, t.Rate, t.Net, t.Tax, t.Gross))
		}
	}
	addSum := func(name *reason.Reason, tax string) {
		tab.Rows = append(tab.Rows, reportRow([]string{w.word(name), "", ""}, tax))
	}
	add(reason.New("tax/issued"), w.report.Sales)
	add(reason.New("tax/received"), w.report.Purchases)
	addSum(reason.New("tax/due"), w.report.Due)
	for _, c := range w.report.Corrections {
		add(reason.New("tax/corrected-sales", c.From, c.Until), c.Sales)
		add(reason.New("tax/corrected-purchases", c.From, c.Until), c.Purchases)
		addSum(reason.New("tax/correction", c.From, c.Until), c.Due)
	}
	if len(w.report.Corrections) > 0 {
		addSum(reason.New("tax/total"), w.report.Total)
	}
	for _, r := range w.report.Filed {
		addSum(reason.New("tax/filed", r.From, r.Until), r.Total)
		addSum(reason.New("tax/paid", r.From, r.Until), r.Paid)
	}
	if r := w.report.Exported; r != nil && r.Change != "" {
		addSum(reason.New("tax/exported", r.From, r.Until), r.Total)
	}
	addWaitingRows(&tab, w.report.Waiting)
	for _, u := range w.report.Unrated {
		name := w.word(reason.New("tax/row-unrated", u.Category.Title.Text))
		tab.Rows = append(tab.Rows, reportRow([]string{name, "", "", ""}, u.Amount))
	}
	for _, l := range w.report.Exempt {
		name := w.word(reason.New("tax/row-exempt", l.Text))
		tab.Rows = append(tab.Rows, reportRow([]string{name, "", "", ""}, l.Amount))
	}
	return tab
}

func (w registerWriter) about() sheet.Tab {
	r, setup := w.report, w.pr.State.Invoices.Setup()
	basis := w.word(describeTaxBasis(r.Basis))
	tab := sheet.Tab{Name: w.word(reason.New("report/about")), Rows: [][]sheet.Cell{
		sheet.Texts(cmp.Or(setup.Name, w.pr.State.People.Name), setup.TaxNumber),
		sheet.Texts(w.word(daysTitle(w.speaker.Language.Units(r.Unit), r.From, r.Until)), basis),
		{sheet.Date(w.pr.Now.Local())},
	}}
	for _, said := range append(r.Warnings, w.heard) {
		if said != nil {
			tab.Rows = append(tab.Rows, sheet.Texts(words.Capitalize(said.Text)))
		}
	}
	return tab
}
