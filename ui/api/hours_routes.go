package api

import "coop/node/service/work"

// hoursCommands lists the commands for hours worked.
var hoursCommands = []CommandSpec{
	declareCommand[work.AddHours]("add-hours", "record hours worked"),
	declareCommand[work.AddShiftHours]("add-shift-hours", "record the shifts that were attended as hours worked"),
	declareCommand[work.CorrectHours]("correct-hours", "correct an entry of hours worked"),
	declareCommand[work.ReviewHours]("review-hours", "confirm, decline or withdraw hours worked"),
}

// The endpoints for hours worked.
var (
	HoursRoute = query(listHours, Route[HoursRequest, HoursResponse]{
		Path: "hours", Guests: true,
		Does: "list entries of hours worked, the one added last first",
	})
	HoursEntryRoute = query(getHoursEntry, Route[IDRequest, HoursEntryResponse]{
		Path: "hours-entry", Guests: true,
		Does: "get an entry of hours worked with its history",
	})
	HoursMonthRoute = query(sumMonth, Route[HoursMonthRequest, HoursMonthResponse]{
		Path: "hours-month",
		Does: "total a month's hours by worker and by client",
	})
	HoursTotalsRoute = query(totalHours, Route[HoursTotalsRequest, HoursTotalsResponse]{
		Path: "hours-totals", Guests: true,
		Does: "total each member's hours worked",
	})
)
