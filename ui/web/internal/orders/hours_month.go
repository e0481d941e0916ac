package orders

import (
	"cmp"
	"slices"
	"time"

	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// monthPage has a month's totals and, for one worker or client, its entries.
type monthPage struct {
	ordersapi.HoursMonthResponse
	Query          ordersapi.HoursMonthRequest
	Start          time.Time
	Previous, Next string
	Entries        []ordersapi.HoursEntry
}

func showMonth(pr *api.Presenter, r *kit.Request) (_ kit.Page, err error) {
	q := ordersapi.HoursMonthRequest{Month: r.Query("month"), Who: r.Query("who"), Client: r.Query("client")}
	d := monthPage{Query: q}
	if d.HoursMonthResponse, err = ordersapi.HoursMonthRoute.Answer(pr, q); err == nil && q.Who+q.Client != "" {
		var list ordersapi.HoursResponse
		list, err = ordersapi.HoursRoute.Whole(pr, ordersapi.HoursRequest{Month: d.Month, Who: q.Who, Client: q.Client})
		d.Entries = list.Entries
		slices.SortStableFunc(d.Entries, func(a, b ordersapi.HoursEntry) int { return cmp.Compare(a.Day, b.Day) })
	}
	d.Start = kit.Frame{}.EntryDay(d.Month + "-01")
	d.Previous, d.Next = d.Start.AddDate(0, -1, 0).Format("2006-01"), d.Start.AddDate(0, 1, 0).Format("2006-01")
	return kit.Page{Template: "hours-month", Title: "Hours by month", Data: d, Style: "hours"}, err
}
