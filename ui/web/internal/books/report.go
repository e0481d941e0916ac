package books

import (
	"cmp"
	"html/template"
	"net/url"
	"slices"

	"coop/crdt/rules/member"
	"coop/node/desk"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

const reportsPath = "/books"

// maxDebtRows limits each list of debts on the report page, unless the user asks for all.
const maxDebtRows = 20

// financialReportPage shows a report, with the choices for another one.
type financialReportPage struct {
	api.ReportA
	Query   api.ReportQ
	URL     string // of this report
	Title   string
	Units   []string
	Periods []api.Period
	Views   reportViews
}

func showFinancialReport(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	asked := r.URL.Query()
	q := api.ReportQ{Unit: cmp.Or(asked.Get("unit"), v.FirstUnitInUse()),
		From: asked.Get("from"), To: asked.Get("to"), FirstDay: asked.Get("first"), LastDay: asked.Get("last")}
	if q.To != "" && kit.ToFloat(q.From) > kit.ToFloat(q.To) { // the form cannot prevent this
		q.From, q.To = q.To, q.From
	}
	isDefault := !slices.ContainsFunc([]string{"from", "to", "first", "last", "save"}, asked.Has) &&
		v.State.People.Has(member.FinancialYears) // under older rules, auditors sign the report by period
	if isDefault {
		q.FirstDay = v.State.YearEnv().Of(v.Today()).FirstDay().String()
	}
	if asked.Get("save") != "" {
		file, err := api.ReportFileR.Answer(v, q)
		if err := cmp.Or(kit.CheckShowsEveryone(v), err); err != nil {
			return out, err
		}
		return kit.Page{Download: &kit.Download{Name: file.Name, Body: file.File}}, nil
	}
	if asked.Get("all") == "" {
		q.Limit = maxDebtRows
	}
	d := financialReportPage{Query: q, Units: desk.Units(v.State)}
	if d.ReportA, err = api.ReportR.Answer(v, q); err != nil {
		return out, err
	}
	relabelReport(v, r.Translator, &d.ReportA)
	d.Views = financialReportViews(v, d.ReportA, isDefault)
	periods, err := api.PeriodsR.Answer(v, api.Nothing{})
	d.Periods, d.Title = periods.Periods, d.ReportA.Title(r.Language)
	d.URL = reportsPath + "?" + url.Values{"unit": {d.Unit}, "from": {q.From}, "to": {q.To}}.Encode()
	if d.FirstDay != "" || d.LastDay != "" {
		d.URL = reportsPath + daysQuery(d.Unit, d.FirstDay, d.LastDay)
	}
	return kit.Page{Template: "report", Title: "Financial report", Data: d, Style: "report"}, err
}

// TradingURL returns the address of the list of who has traded in the report's days.
func (d financialReportPage) TradingURL() string {
	first, last := cmp.Or(d.From, &api.Period{From: d.FirstDay}), cmp.Or(d.To, &api.Period{To: d.LastDay})
	return tradingPath + daysQuery(d.Unit, first.From, last.To)
}

// downloadLedger streams the whole ledger to the browser.
func downloadLedger(v *kit.Visit) (string, error) {
	if err := v.ReadView(kit.CheckShowsEveryone); err != nil {
		return "", err
	}
	q := api.LedgerFileQ{Format: v.Typed("format")}
	to := &kit.DownloadWriter{Visit: v, Name: q.FileName()}
	_, err := api.Fetch(v.Context(), v.Backend.Client, api.LedgerFileR, q, to)
	return to.Finish(err)
}

// reportPart is the data of a template that shows one part of a report.
type reportPart struct {
	Heading template.HTML
	Unit    string
	Part    any
}

// Titled pairs a part of the report with its heading and the currency.
func (d financialReportPage) Titled(heading template.HTML, part any) reportPart {
	return reportPart{heading, d.Unit, part}
}
