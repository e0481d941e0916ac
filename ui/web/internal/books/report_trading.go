package books

import (
	"cmp"
	"net/url"
	"time"

	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

const tradingPath = "/books/trading"

// maxTraderRows limits each list of people, unless the user asks for all.
const maxTraderRows = 50

// tradingPage shows who has traded in a range of days, and who has not.
type tradingPage struct {
	booksapi.TradingResponse
	Units               []string
	Title               string
	URL, ReportURL      string
	TradedCount, People int
	Partial             bool // whether rows are left out
}

func daysQuery(unit, first, last string) string {
	return "?" + url.Values{"unit": {unit}, "first": {first}, "last": {last}}.Encode()
}

func showTrading(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	q := booksapi.TradingRequest{
		Unit: cmp.Or(r.Query("unit"), booksapi.FirstUnitInUse(pr)), FirstDay: r.Query("first"),
		LastDay: r.Query("last"),
	}
	if !r.URL.Query().Has("first") && q.LastDay == "" {
		q.FirstDay, q.LastDay = shared.StartOfMonth(pr.Now.Local()).AddDate(0, -1, 0).Format(time.DateOnly), r.Today()
	}
	d := tradingPage{Units: view.Units(pr.State)}
	if d.TradingResponse, err = booksapi.TradingRoute.Answer(pr, q); err != nil {
		return out, err
	}
	query := daysQuery(d.Unit, d.FirstDay, d.LastDay)
	d.Title = d.TradingResponse.Title(r.Language)
	d.URL = tradingPath + query
	d.ReportURL = "/books" + query
	d.TradedCount, d.People = len(d.Traded), len(d.Traded)+len(d.Idle)
	if r.Query("all") == "" {
		d.Traded, d.Idle = d.Traded[:min(len(d.Traded), maxTraderRows)], d.Idle[:min(len(d.Idle), maxTraderRows)]
		d.Partial = len(d.Traded)+len(d.Idle) < d.People
	}
	return kit.Page{Template: "report-trading", Title: "Who has traded", Data: d, Style: "report"}, nil
}
