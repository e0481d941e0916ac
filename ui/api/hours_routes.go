package api

import "coop/node/wish"

// hoursCommands lists the commands for hours worked.
var hoursCommands = []Wish{
	declareCommand[wish.AddHours]("add-hours", "record hours worked"),
	declareCommand[wish.AddShiftHours]("add-shift-hours", "record the shifts that were attended as hours worked"),
	declareCommand[wish.CorrectHours]("correct-hours", "correct an entry of hours worked"),
	declareCommand[wish.ReviewHours]("review-hours", "confirm, decline or withdraw hours worked"),
}

// The endpoints for hours worked.
var (
	HoursR = query(listHours, Route[HoursQ, HoursA]{Path: "hours",
		Does: "list entries of hours worked, the one added last first"})
	HoursEntryR = query(getHoursEntry, Route[IDQ, HoursEntryA]{Path: "hours-entry",
		Does: "get an entry of hours worked with its history"})
	HoursMonthR = query(sumMonth, Route[HoursMonthQ, HoursMonthA]{Path: "hours-month",
		Does: "total a month's hours by worker and by client"})
	HoursTotalsR = query(totalHours, Route[HoursTotalsQ, HoursTotalsA]{Path: "hours-totals",
		Does: "total each member's hours worked"})
)
