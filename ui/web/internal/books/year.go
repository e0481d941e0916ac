package books

import (
	"cmp"
	"html/template"
	"net/url"

	"coop/crdt/rules/year"
	"coop/node/service/years"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// yearPage is the auditor's page: what a year's accounts lack, their totals, the signatures and the adoption.
type yearPage struct {
	booksapi.YearResponse
	booksapi.YearsResponse
	Auditors []api.Who
	Views    reportViews
}

func showYear(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	var d yearPage
	d.YearResponse, err = booksapi.YearRoute.Answer(pr,
		booksapi.YearRequest{Year: cmp.Or(r.PathValue("id"), r.Query("year"))})
	if err != nil {
		return out, err
	}
	if d.YearsResponse, err = booksapi.YearsRoute.Answer(pr, api.Nothing{}); err != nil {
		return out, err
	}
	periods, err := booksapi.PeriodsRoute.Answer(pr, api.Nothing{})
	d.Auditors = periods.Auditors
	d.Views = newReportViews(pr, yearsPath, d.Name, r.Query("unit"))
	// The page is not live, so that nobody signs figures that changed while they read.
	return kit.Page{Template: "year", Title: "Year end", Data: d, Style: "report"}, err
}

func signYear(r *kit.Request) (string, error) {
	return r.SignAndConfirm(years.SignYear{
		Year: r.PathValue("id"), Digest: r.Typed("digest"), Note: r.Typed("note"),
		Incomplete: r.Typed("incomplete") != "",
	}, r.Say("You have signed the books."), "")
}

// ReportPath returns the path of the year's report in a unit.
func (d yearPage) ReportPath(unit string) string {
	return annualPath + "?" + url.Values{"year": {d.Name}, "unit": {unit}}.Encode()
}

// GapPath returns the path of the page on which something that a year lacks can be put right.
func (f booksHelpers) GapPath(d yearPage, g booksapi.YearGap) string {
	switch {
	case g.Kind == years.GapPay:
		return wagesPath
	case g.Kind == years.GapTax:
		return taxPath + "?" + url.Values{"first": {d.First}, "last": {d.Last}}.Encode()
	case g.Kind == years.GapDues && g.About == nil:
		return "/books/leavers"
	case g.Kind == years.GapOwed:
		return "/owed"
	case g.Kind == years.GapCost:
		return costsPath
	case g.Kind == years.GapUnbilled && g.What.Code == "gap/unbilled-jobs":
		return billJobsPath
	case g.Kind == years.GapUnbilled && g.About == nil:
		return "/hours/month?month=" + d.Last[:len("2006-01")]
	case g.Kind == years.GapUnbilled:
		return billingPath + "?through=" + d.Last
	case g.Kind == years.GapEntry:
		return "/entries/" + g.ID.String()
	case g.About != nil:
		return f.PathOf(g.About)
	}
	return d.ReportPath(g.Unit)
}

// YearStatus words the status of a financial year.
func (f booksHelpers) YearStatus(y booksapi.FinancialYear) template.HTML {
	switch status := year.Status(y.Status); {
	case y.Decision != nil && y.Decision.Waits != nil:
		return f.Say("Pending confirmation")
	case status == year.Final:
		return f.Say("Adopted by the members")
	case status == year.Audited:
		return f.Say("Audited")
	case y.Ended:
		return f.Say("Awaiting audit")
	}
	return f.Say("In progress")
}
