package market

import (
	"net/url"
	"time"

	"coop/internal/parse"
	"coop/ui/api"
	"coop/ui/api/marketapi"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// maxCalendarRows is how many bookings the calendar lists below its grid. Choosing a day shows the others.
const maxCalendarRows = 40

// calendarPage shows one month of a listing's bookings, or of the user's deals.
type calendarPage struct {
	Listing  *marketapi.Listing // nil for the user's own calendar
	Month    time.Time
	Weeks    [][]calendarDay // from Monday to Sunday
	Chosen   time.Time       // the day whose bookings are listed, or zero for the whole month
	Bookings []marketapi.Deal
	Sales    []ordersapi.SaleBooking
	More     int // number of bookings that are not listed
}

// calendarDay is a cell of the calendar.
type calendarDay struct {
	time.Time
	InMonth, Today bool
	Bookings       int
}

// PathTo returns the address of the calendar for a month that is offset from this one.
func (p calendarPage) PathTo(offset int) string {
	q := url.Values{"month": {p.Month.AddDate(0, offset, 0).Format(marketapi.MonthLayout)}}
	if p.Listing != nil {
		q.Set("listing", p.Listing.ID.String())
	}
	return "/calendar?" + q.Encode()
}

// PathOfDay returns the address that lists the bookings of one day.
func (p calendarPage) PathOfDay(day calendarDay) string {
	return p.PathTo(0) + "&day=" + day.Format(time.DateOnly) + "#bookings"
}

func showCalendar(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	q := marketapi.CalendarRequest{Listing: r.FormValue("listing"), Month: r.FormValue("month")}
	month, err := marketapi.CalendarRoute.Answer(pr, q)
	if err != nil {
		return out, err
	}
	p := calendarPage{Bookings: month.Bookings, Sales: month.Sales}
	if q.Listing != "" {
		l, err := marketapi.ListingRoute.Answer(pr, api.IDRequest{ID: q.Listing})
		if err != nil {
			return out, err
		}
		p.Listing = &l
	}
	p.Month, _ = parse.Month(month.Month)
	p.Weeks = weeksOf(p.Month, pr.Now, month)
	if day, err := parse.Day(r.FormValue("day")); err == nil {
		p.Chosen, p.Bookings, p.Sales = day, bookingsOn(day, month.Bookings), salesOn(day, month.Sales)
	}
	if p.More = max(0, len(p.Bookings)-maxCalendarRows); p.More > 0 {
		p.Bookings = p.Bookings[:maxCalendarRows]
	}
	if more := len(p.Sales) - maxCalendarRows; more > 0 {
		p.More, p.Sales = p.More+more, p.Sales[:maxCalendarRows]
	}
	return kit.Page{Template: "calendar", Title: "Calendar", Data: p, Live: "month bookings", Style: "calendar"}, nil
}

// weeksOf lays out the month that begins at first.
func weeksOf(first, now time.Time, month marketapi.CalendarResponse) (weeks [][]calendarDay) {
	offset := -(int(first.Weekday()) + 6) % 7 // from the first of the month back to a Monday
	for ; first.AddDate(0, 0, offset).Before(first.AddDate(0, 1, 0)); offset += 7 {
		var week []calendarDay
		for i := range 7 {
			day := first.AddDate(0, 0, offset+i)
			week = append(week, calendarDay{
				Time: day, InMonth: day.Month() == first.Month(),
				Bookings: len(bookingsOn(day, month.Bookings)) + len(salesOn(day, month.Sales)),
				Today:    day.Format(time.DateOnly) == now.Local().Format(time.DateOnly),
			})
		}
		weeks = append(weeks, week)
	}
	return weeks
}

func bookingsOn(day time.Time, all []marketapi.Deal) (found []marketapi.Deal) {
	for _, d := range all {
		if d.From.Before(day.AddDate(0, 0, 1)) && d.Until.After(day) {
			found = append(found, d)
		}
	}
	return found
}

func salesOn(day time.Time, all []ordersapi.SaleBooking) (found []ordersapi.SaleBooking) {
	for _, b := range all {
		if b.From.Before(day.AddDate(0, 0, 1)) && b.Until.After(day) {
			found = append(found, b)
		}
	}
	return found
}

// ShortWeekday returns the first two letters of the day's name, for a narrow column.
func (f dealHelpers) ShortWeekday(day calendarDay) string {
	return string([]rune(f.Term(day.Weekday()))[:2])
}
