package ordersapi

import (
	"coop/node/service/work"
	"coop/ui/api"
)

// shiftCommands lists the commands for work shifts.
var shiftCommands = []api.CommandSpec{
	api.DeclareCommand[work.OpenShift]("open-shift", "announce a work shift with one or more dates"),
	api.DeclareCommand[work.EditShift]("edit-shift", "change a shift, or move or add dates, as its organizer"),
	api.DeclareCommand[work.JoinShift]("join-shift", "sign up for a date of a shift, or join its waiting list"),
	api.DeclareCommand[work.LeaveShift]("leave-shift", "withdraw from a date of a shift"),
	api.DeclareCommand[work.CancelShift]("cancel-shift", "cancel a date of a shift, as its organizer"),
	api.DeclareCommand[work.ConfirmShift]("confirm-shift", "confirm who attended a shift"),
}

// The endpoints for work shifts, other than commands.
var (
	ShiftsRoute = api.DeclareQuery(listShifts, api.Route[api.Nothing, ShiftsResponse]{
		Path: "shifts", Guests: true,
		Does: "list the upcoming dates of all shifts",
	})
	ShiftRoute = api.DeclareQuery(listShiftDates, api.Route[api.IDRequest, ShiftsResponse]{
		Path: "shift", Guests: true,
		Does: "list all dates of one shift",
	})

	ParticipationRoute = api.DeclareQuery(getParticipation, api.Route[ParticipationRequest, ParticipationResponse]{
		Path: "participation", Guests: true,
		Does: "get each person's shift points in a period",
	})
)
