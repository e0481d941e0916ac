package books

import (
	"cmp"
	"html/template"
	"net/url"
	"slices"

	"coop/crdt/record"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// annualPath is the page of a financial year's accounts. The year's other reports are below it.
const annualPath = "/books/report"

// annualPage shows one of the reports on a financial year, with the choices for another year.
type annualPage struct {
	booksapi.ReportScope
	Report any
	Years  []string
	Units  []string
	Views  reportViews // only in the annual accounts themselves
}

func newAnnualPage(pr *api.Presenter, scope booksapi.ReportScope, report any) annualPage {
	d := annualPage{ReportScope: scope, Report: report, Units: view.Units(pr.State)}
	for _, y := range pr.State.YearEnv().UpTo(pr.Today()) {
		d.Years = append(d.Years, y.Name())
	}
	if !slices.Contains(d.Years, scope.Year.Name) {
		d.Years = append(d.Years, scope.Year.Name)
	}
	return d
}

func yearReportQuery(r *kit.Request) booksapi.YearReportRequest {
	return booksapi.YearReportRequest{Year: r.Query("year"), Unit: r.Query("unit")}
}

func showAnnualAccounts(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	a, err := booksapi.YearReportRoute.Answer(pr, yearReportQuery(r))
	relabelAnnual(r.Translator, &a)
	d := newAnnualPage(pr, a.ReportScope, a)
	d.Views = newReportViews(pr, annualPath, a.Year.Name, a.Unit)
	return kit.Page{Template: "report-annual", Title: "Annual accounts", Data: d, Style: "report"}, err
}

func showReportEntries(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	q := booksapi.ReportEntriesRequest{YearReportRequest: yearReportQuery(r), Figure: r.Query("figure")}
	q.After = r.Query("after")
	a, err := booksapi.ReportEntriesRoute.Answer(pr, q)
	texts := map[record.ID]*string{}
	for i, e := range a.Entries {
		if e.Booked && !slices.ContainsFunc(e.Attached, func(x booksapi.Attached) bool { return x.Text() != "" }) {
			texts[e.ID] = &a.Entries[i].Description
		}
	}
	err = cmp.Or(err, useBankTexts(pr, r, texts))
	d := annualPage{ReportScope: a.ReportScope, Report: a}
	return kit.Page{Template: "report-entries", Title: "Entries behind a figure", Data: d, Style: "report"}, err
}

func showTaxSales(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	a, err := booksapi.TaxSalesRoute.Answer(pr, yearReportQuery(r))
	d := newAnnualPage(pr, a.ReportScope, a)
	return kit.Page{Template: "report-tax", Title: "Sales by tax rate", Data: d, Style: "report"}, err
}

func showUnusualPayments(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	q := booksapi.UnusualRequest{YearReportRequest: yearReportQuery(r), Page: api.Page{After: r.Query("after")}}
	a, err := booksapi.UnusualRoute.Answer(pr, q)
	d := newAnnualPage(pr, a.ReportScope, a)
	return kit.Page{Template: "report-unusual", Title: "Unusual payments", Data: d, Style: "report"}, err
}

// URL returns the address of a page below [annualPath], for the same year and currency.
func (d annualPage) URL(below string) string {
	return annualPath + below + "?" + url.Values{"year": {d.Year.Name}, "unit": {d.Unit}}.Encode()
}

// FigureURL returns the address of the entries behind a figure.
func (d annualPage) FigureURL(year, key string) string {
	d.Year.Name = year
	return d.URL("/entries") + "&figure=" + url.QueryEscape(key)
}

// annualTable is the data of the template that shows the balance sheet or the income statement.
type annualTable struct {
	annualPage
	Caption  template.HTML
	Sections []booksapi.ReportSection
}

// Table pairs sections with their caption.
func (d annualPage) Table(caption template.HTML, sections []booksapi.ReportSection) annualTable {
	return annualTable{d, caption, sections}
}

// annualCell is an amount, and the address of its entries or "".
type annualCell struct{ Amount, Unit, URL string }

// Cells returns a figure's amounts in the previous year and in this one.
func (d annualTable) Cells(f booksapi.ReportFigure) []annualCell {
	previous := annualCell{Amount: f.Previous, Unit: d.Unit}
	if kit.IsNonzero(f.Previous) { // otherwise that year's report may not have the line
		previous.URL = d.FigureURL(d.Report.(booksapi.YearReportResponse).PreviousYear, f.Key)
	}
	return []annualCell{previous, {f.Amount, d.Unit, d.FigureURL(d.Year.Name, f.Key)}}
}

// downloadAccounts streams a year's books to the browser.
func downloadAccounts(r *kit.Request) (string, error) {
	if err := r.ReadView(kit.CheckShowsEveryone); err != nil {
		return "", err
	}
	q := booksapi.AccountsFileRequest{Format: r.Typed("format"), Year: r.Typed("year"), Unit: r.Typed("unit")}
	to := &kit.DownloadWriter{Request: r, Name: q.FileName()}
	_, err := api.Fetch(r.Context(), r.Backend.Client, booksapi.AccountsFileRoute, q, to)
	return to.Finish(err)
}
