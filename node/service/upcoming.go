package service

import (
	"cmp"
	"slices"

	"coop/node/view"
)

// tieOrder sorts dates at the same time by their What. Those that it leaves out come first.
var tieOrder = []string{"shift", "booking", "meeting", "vote"}

// maxUpcomingPerKind keeps many orders from crowding out the next meeting.
const maxUpcomingPerKind = 2

// Upcoming returns the user's next dates of each kind, earliest first.
func Upcoming(v *view.View) (next []view.UpcomingDate) {
	var all []view.UpcomingDate
	for _, subject := range v.Subjects {
		if subject.ComingDates != nil {
			all = append(all, subject.ComingDates(v)...)
		}
	}
	slices.SortStableFunc(all, func(a, b view.UpcomingDate) int {
		return cmp.Or(a.At.Compare(b.At), slices.Index(tieOrder, a.What)-slices.Index(tieOrder, b.What))
	})
	listed := map[string]int{}
	for _, date := range all {
		listed[date.What]++
		if listed[date.What] <= maxUpcomingPerKind {
			next = append(next, date)
		}
	}
	return next
}
