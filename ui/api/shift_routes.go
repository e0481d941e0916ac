package api

import "coop/node/service/work"

// shiftCommands lists the commands for work shifts.
var shiftCommands = []CommandSpec{
	declareCommand[work.OpenShift]("open-shift", "announce a work shift with one or more dates"),
	declareCommand[work.EditShift]("edit-shift", "change a shift, or move or add dates, as its organizer"),
	declareCommand[work.JoinShift]("join-shift", "sign up for a date of a shift, or join its waiting list"),
	declareCommand[work.LeaveShift]("leave-shift", "withdraw from a date of a shift"),
	declareCommand[work.CancelShift]("cancel-shift", "cancel a date of a shift, as its organizer"),
	declareCommand[work.ConfirmShift]("confirm-shift", "confirm who attended a shift"),
}

// The endpoints for work shifts, other than commands.
var (
	ShiftsRoute = query(listShifts, Route[Nothing, ShiftsResponse]{
		Path: "shifts", Guests: true,
		Does: "list the upcoming dates of all shifts",
	})
	ShiftRoute = query(listShiftDates, Route[IDRequest, ShiftsResponse]{
		Path: "shift", Guests: true,
		Does: "list all dates of one shift",
	})

	ParticipationRoute = query(getParticipation, Route[ParticipationRequest, ParticipationResponse]{
		Path: "participation", Guests: true,
		Does: "get each person's shift points in a period",
	})
)
