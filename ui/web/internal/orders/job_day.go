package orders

import (
	"fmt"
	"slices"
	"time"

	"coop/crdt/rules/member"
	"coop/internal/parse"
	"coop/node/service/work"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// planPage is the plan of one day, below what waits for a planner.
type planPage struct {
	ordersapi.DayResponse
	Chart                 dayChart
	Previous, Next, Today string
	NewJob                string // the page that adds one
	MayBill               bool
}

func showPlan(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	plan, err := ordersapi.DayRoute.Answer(pr, ordersapi.DayRequest{Day: r.Query("day")})
	if err != nil {
		return kit.Page{}, err
	}
	day := kit.Frame{}.EntryDay(plan.Day)
	d := planPage{
		DayResponse: plan, Today: r.Today(), NewJob: newJobPath(pr), MayBill: pr.Me.Holds(member.Treasurer),
		Previous: day.AddDate(0, 0, -1).Format(time.DateOnly), Next: day.AddDate(0, 0, 1).Format(time.DateOnly),
	}
	d.Chart = newDayChart(plan)
	if plan.Day == d.Today {
		d.Chart.markTime(r.Now.Local())
	}
	return kit.Page{Template: "job-day", Title: "Jobs", Data: d, Style: "hours", Live: "plan"}, nil
}

// newJobPath leads to the booking of a service if the co-op offers one, and otherwise to a job for a client.
func newJobPath(pr *api.Presenter) string {
	if len(offeredServices(pr)) > 0 {
		return bookPath
	}
	return "/jobs/new"
}

// A dayChart lays a day's visits out as the cells of a table, with a column for each quarter of an hour. Spanning
// columns needs no inline styles, which the content security policy forbids.
type dayChart struct {
	first, end int // the columns that it shows, counted from midnight; both start an hour
	Rows       []chartRow
}

// chartRow has one worker's visits, or those without a worker if Who is zero.
type chartRow struct {
	ordersapi.WorkerDay
	Lanes [][]chartCell // at least one, and more if visits overlap
}

// chartCell is a visit, or free time within one hour.
type chartCell struct {
	Visit      *ordersapi.Visit
	From, Span int  // in columns
	IsNow      bool // whether the present time is marked at its start
}

const (
	columnMinutes  = 15
	columnsPerHour = 60 / columnMinutes
	maxIdleRows    = 12 // the largest team of which those without a visit have a row too
)

func newDayChart(plan ordersapi.DayResponse) dayChart {
	rows := slices.Clone(plan.Rows)
	if len(rows) > maxIdleRows {
		isIdle := func(row ordersapi.WorkerDay) bool { return len(row.Visits) == 0 && !row.Absent }
		rows = slices.DeleteFunc(rows, isIdle)
	}
	if len(plan.Unassigned) > 0 {
		rows = append(rows, ordersapi.WorkerDay{Visits: plan.Unassigned})
	}
	c := dayChart{first: 8 * columnsPerHour, end: 18 * columnsPerHour}
	for _, row := range rows {
		for _, x := range row.Visits {
			from, until := columnsOf(x)
			c.first = min(c.first, from/columnsPerHour*columnsPerHour)
			c.end = max(c.end, (until+columnsPerHour-1)/columnsPerHour*columnsPerHour)
		}
	}
	for _, row := range rows {
		c.Rows = append(c.Rows, chartRow{row, c.lanes(row.Visits)})
	}
	return c
}

// columnsOf returns the columns of a visit. It has at least one, and ends at midnight at the latest.
func columnsOf(x ordersapi.Visit) (from, until int) {
	clock, _ := parse.Clock(x.Start) // the API wrote it
	start := int(view.MinuteOfDay(clock))
	from = start / columnMinutes
	return from, min(max((start+int(x.Minutes))/columnMinutes, from+1), 24*columnsPerHour)
}

// lanes puts each of some visits, which are sorted by their start, into the first lane that has room.
func (c dayChart) lanes(visits []ordersapi.Visit) [][]chartCell {
	lanes := make([][]chartCell, 1)
	for i, x := range visits {
		from, until := columnsOf(x)
		n := slices.IndexFunc(lanes, func(lane []chartCell) bool { return c.endOf(lane) <= from })
		if n < 0 {
			n = len(lanes)
			lanes = append(lanes, nil)
		}
		lanes[n] = append(c.fill(lanes[n], from), chartCell{Visit: &visits[i], From: from, Span: until - from})
	}
	for n, lane := range lanes {
		lanes[n] = c.fill(lane, c.end)
	}
	return lanes
}

func (c dayChart) endOf(lane []chartCell) int {
	if len(lane) == 0 {
		return c.first
	}
	last := lane[len(lane)-1]
	return last.From + last.Span
}

// fill appends free time to a lane, up to a column.
func (c dayChart) fill(lane []chartCell, until int) []chartCell {
	for from := c.endOf(lane); from < until; from = c.endOf(lane) {
		nextHour := (from/columnsPerHour + 1) * columnsPerHour
		lane = append(lane, chartCell{From: from, Span: min(nextHour, until) - from})
	}
	return lane
}

// markTime marks a time of day in every lane that is free then.
func (c dayChart) markTime(now time.Time) {
	column := int(view.MinuteOfDay(now)) / columnMinutes
	isFreeThen := func(cell chartCell) bool {
		return cell.Visit == nil && cell.From <= column && column < cell.From+cell.Span
	}
	for _, row := range c.Rows {
		for n, lane := range row.Lanes {
			i := slices.IndexFunc(lane, isFreeThen)
			if i < 0 {
				continue
			}
			before := chartCell{From: lane[i].From, Span: column - lane[i].From}
			lane[i] = chartCell{From: column, Span: lane[i].Span - before.Span, IsNow: true}
			if before.Span > 0 {
				row.Lanes[n] = slices.Insert(lane, i, before)
			}
		}
	}
}

// Columns returns the number of columns, apart from that of the names.
func (c dayChart) Columns() int { return c.end - c.first }

// Widths returns the width of each column, in half rems. Those of a short visit are wider, so that it can be read.
func (c dayChart) Widths() []int {
	const usual, minVisit = 2, 12
	widths := slices.Repeat([]int{usual}, c.Columns())
	for _, row := range c.Rows {
		for _, x := range row.Visits {
			from, until := columnsOf(x)
			for column := from - c.first; column < until-c.first; column++ {
				widths[column] = max(widths[column], minVisit/(until-from))
			}
		}
	}
	return widths
}

// Hours returns the headings of the hours.
func (c dayChart) Hours() (all []string) {
	for column := c.first; column < c.end; column += columnsPerHour {
		all = append(all, fmt.Sprintf("%02d:00", column/columnsPerHour))
	}
	return all
}

// StartsHour reports whether a line for the hour precedes the cell.
func (cell chartCell) StartsHour() bool { return cell.From%columnsPerHour == 0 }

// vacancy is a visit that lacks a worker.
type vacancy struct {
	ordersapi.UnstaffedVisit
	Staying []api.Who // those who keep it when another is assigned
}

// Vacancy leaves a visit to those of its workers who are not absent.
func (planPage) Vacancy(x ordersapi.UnstaffedVisit) vacancy {
	isAbsent := func(who api.Who) bool {
		return slices.ContainsFunc(x.Candidates, func(c ordersapi.Candidate) bool { return c.ID == who.ID && c.Absent })
	}
	return vacancy{x, slices.DeleteFunc(slices.Clone(x.Workers), isAbsent)}
}

// assignVisit gives a visit the posted workers, and returns to the day that was open.
func assignVisit(r *kit.Request) (string, error) {
	cmd := work.ChangeVisit{JobVisit: postedVisit(r), Workers: new(r.PostForm["workers"])}
	return signAndWarn(r, cmd, r.Say("The visit is saved."), r.URL.RequestURI())
}
