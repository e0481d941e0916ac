package web

import (
	"cmp"
	"html/template"
	"net/url"

	"coop/crdt/year"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// yearPage is the auditor's page: what a year's accounts lack, their totals, the signatures and the adoption.
type yearPage struct {
	api.YearA
	api.YearsA
	Auditors []api.Who
}

func showYear(v *api.View, r *visit) (out pageResult, err error) {
	var d yearPage
	d.YearA, err = api.YearR.Answer(v, api.YearQ{Year: cmp.Or(r.PathValue("id"), r.query("year"))})
	if err != nil {
		return out, err
	}
	if d.YearsA, err = api.YearsR.Answer(v, api.Nothing{}); err != nil {
		return out, err
	}
	periods, err := api.PeriodsR.Answer(v, api.Nothing{})
	d.Auditors = periods.Auditors
	// The page is not live, so that nobody signs figures that changed while they read.
	return pageResult{file: "year", title: "Year end", data: d, style: "books"}, err
}

func signYear(v *visit) (string, error) {
	return v.signAndConfirm(wish.SignYear{
		Year: v.PathValue("id"), Digest: v.typed("digest"), Note: v.typed("note"),
		Incomplete: v.typed("incomplete") != "",
	}, v.say("You have signed the books."), "")
}

// ReportPath returns the path of the year's report in a unit.
func (d yearPage) ReportPath(unit string) string {
	return annualPath + "?" + url.Values{"year": {d.Name}, "unit": {unit}}.Encode()
}

// GapPath returns the path of the page on which something that a year lacks can be put right.
func (booksHelpers) GapPath(d yearPage, g api.YearGap) string {
	switch {
	case g.Kind == desk.GapCost:
		return costsPath
	case g.Kind == desk.GapEntry:
		return "/entries/" + g.ID.String()
	case g.About != nil:
		return pathOfThing(g.About)
	}
	return d.ReportPath(g.Unit)
}

// YearStatus words the status of a financial year.
func (f booksHelpers) YearStatus(y api.FinancialYear) template.HTML {
	switch status := year.Status(y.Status); {
	case y.Decision != nil && y.Decision.Waits != nil:
		return f.say("Pending confirmation")
	case status == year.Final:
		return f.say("Adopted by the members")
	case status == year.Audited:
		return f.say("Audited")
	case y.Ended:
		return f.say("Awaiting audit")
	}
	return f.say("In progress")
}
