package api

import "coop/node/wish"

// shiftCommands lists the commands for work shifts.
var shiftCommands = []Wish{
	want[wish.OpenShift]("open-shift", "announce a work shift with one or more dates"),
	want[wish.JoinShift]("join-shift", "sign up for a date of a shift, or join its waiting list"),
	want[wish.LeaveShift]("leave-shift", "withdraw from a date of a shift"),
	want[wish.CancelShift]("cancel-shift", "cancel a date of a shift, as its organizer"),
	want[wish.ConfirmShift]("confirm-shift", "confirm who attended a shift"),
}

// The endpoints for work shifts, other than commands.
var (
	ShiftsR = Route[Nothing, ShiftsA]{Path: "shifts", Does: "list the upcoming dates of all shifts",
		read: (*View).shifts}
	ShiftR = Route[IDQ, ShiftsA]{Path: "shift", Does: "list all dates of one shift", read: (*View).shiftOf}

	ParticipationR = Route[ParticipationQ, ParticipationA]{Path: "participation",
		Does: "get each person's shift points in a period", read: (*View).participation}
)

// shiftRoutes pairs the endpoints for work shifts with their handlers.
func (s *Server) shiftRoutes() []served {
	return []served{reads(s, ShiftsR), reads(s, ShiftR), reads(s, ParticipationR)}
}
