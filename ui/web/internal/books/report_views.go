package books

import (
	"net/url"

	"coop/crdt/rules/year"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

// reportViews is the heading of the page Reports. Its views are the financial report, the annual accounts and the
// year's end. Each has its own address, and they share the choice of a year.
type reportViews struct {
	Open  string // the path of the view that is shown
	Year  string // the name of the year that is shown, or "" for other days
	Years []year.Year

	unit    string
	current year.Year
	chosen  year.Year // the year that the other views open; if it is zero, each opens its usual one
}

func newReportViews(pr *api.Presenter, open, yearName, unit string) reportViews {
	years := pr.State.YearEnv()
	d := reportViews{
		Open: open, Year: yearName, Years: years.UpTo(pr.Today()), unit: unit, current: years.Of(pr.Today()),
	}
	if y, err := years.Find(yearName); err == nil {
		d.chosen = y
	}
	return d
}

// ViewURL returns the address of a view, for the chosen year.
func (d reportViews) ViewURL(path string) string { return d.address(path, d.chosen) }

// YearURL returns the address of the open view for another year.
func (d reportViews) YearURL(y year.Year) string { return d.address(d.Open, y) }

func (d reportViews) address(path string, y year.Year) string {
	query := url.Values{}
	if d.unit != "" {
		query.Set("unit", d.unit)
	}
	switch {
	case y == year.Year{}:
	case path == reportsPath:
		first, last := d.daysOf(y)
		query.Set("first", first)
		query.Set("last", last)
	default:
		query.Set("year", y.Name())
	}
	return (&url.URL{Path: path, RawQuery: query.Encode()}).String()
}

// daysOf returns the days that the financial report covers for a year. The current year has no last day.
func (d reportViews) daysOf(y year.Year) (first, last string) {
	if y == d.current {
		return y.FirstDay().String(), ""
	}
	return y.FirstDay().String(), y.LastDay().String()
}

// financialReportViews returns the heading of a financial report. The default report is on the current year, but lets
// the other views open the year that awaits its audit.
func financialReportViews(pr *api.Presenter, report booksapi.ReportResponse, isDefault bool) reportViews {
	d := newReportViews(pr, reportsPath, "", report.Unit)
	for _, y := range d.Years {
		if first, last := d.daysOf(y); first != report.FirstDay || last != report.LastDay {
			continue
		}
		d.Year = y.Name()
		if !isDefault {
			d.chosen = y
		}
	}
	return d
}
