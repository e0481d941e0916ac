package web

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

// shiftsPage lists the upcoming shifts and everyone's participation.
type shiftsPage struct {
	api.ShiftsA
	Participation api.ParticipationA
}

// LastDay returns the last day of the period that the page shows.
func (p shiftsPage) LastDay() time.Time { return p.Participation.Until.AddDate(0, 0, -1) }

// DayBefore returns a day in the previous period.
func (p shiftsPage) DayBefore() string {
	return p.Participation.From.AddDate(0, 0, -1).Format(time.DateOnly)
}

func shifts(v *api.View, r *visit) (shown, error) {
	all, err := api.ShiftsR.Answer(v, api.Nothing{})
	points, pointsErr := api.ParticipationR.Answer(v, api.ParticipationQ{Day: r.URL.Query().Get("day")})
	return shown{file: "shifts", title: "Shifts", data: shiftsPage{all, points}, live: "shifts"}, cmp.Or(err, pointsErr)
}

func newShift(*api.View, *visit) (shown, error) {
	return shown{file: "shift-new", title: "New shift"}, nil
}

// shiftPage shows all dates of one shift.
type shiftPage struct {
	api.ShiftsA
	People []api.Who // those whom the organizer can add as attendees
}

// Unconfirmed returns the people with a place on a date whose attendance the user can still confirm.
func (shiftPage) Unconfirmed(d api.ShiftDate, me *api.Who) []api.Who {
	return slices.DeleteFunc(slices.Clone(d.SignedUp), func(w api.Who) bool {
		return w.ID == me.ID || slices.Contains(d.Attended, w)
	})
}

func showShift(v *api.View, r *visit) (shown, error) {
	all, err := api.ShiftR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if err != nil {
		return shown{}, err
	}
	d := shiftPage{ShiftsA: all}
	people, err := api.MembersR.Answer(v, api.MembersQ{})
	for _, m := range people.Members {
		if m.ID != v.Me.ID {
			d.People = append(d.People, api.Who{ID: m.ID, Name: m.Name})
		}
	}
	return shown{file: "shift", title: "{0}", of: all.Dates[0].Title, data: d, live: "dates"}, err
}

// CanDo reports whether a list of actions has the given one.
func (frame) CanDo(actions []string, action string) bool { return slices.Contains(actions, action) }

// shiftNumbers parses the whole numbers in a form's fields. An empty field is 0.
func (v *visit) shiftNumbers(fields map[string]*uint32) error {
	for name, n := range fields {
		parsed, err := strconv.ParseUint(cmp.Or(v.typed(name), "0"), 10, 32)
		if err != nil {
			return reason.New("request/number", name, v.typed(name))
		}
		*n = uint32(parsed)
	}
	return nil
}

func openShift(v *visit) (string, error) {
	w := wish.OpenShift{Title: v.typed("title"), Start: v.typed("day") + " " + v.typed("start"), End: v.typed("end")}
	numbers := map[string]*uint32{"places": &w.Places, "points": &w.Points, "dates": &w.Dates, "every": &w.Every}
	if err := v.shiftNumbers(numbers); err != nil {
		return "", err
	}
	made, err := v.do(w)
	return "/shifts/" + made.ID.String(), err
}

// actOnShift signs the command that build makes for the date that the form names.
func (v *visit) actOnShift(build func(wish.ShiftDate) wish.Wish) (string, error) {
	date := wish.ShiftDate{Shift: v.typed("shift")}
	if err := v.shiftNumbers(map[string]*uint32{"date": &date.Date}); err != nil {
		return "", err
	}
	_, err := v.do(build(date))
	return "", err
}

func joinShift(v *visit) (string, error) {
	return v.actOnShift(func(d wish.ShiftDate) wish.Wish { return wish.JoinShift(d) })
}

func leaveShift(v *visit) (string, error) {
	return v.actOnShift(func(d wish.ShiftDate) wish.Wish { return wish.LeaveShift(d) })
}

func cancelShift(v *visit) (string, error) {
	return v.actOnShift(func(d wish.ShiftDate) wish.Wish { return wish.CancelShift(d) })
}

func confirmShift(v *visit) (string, error) {
	attended := slices.DeleteFunc(slices.Clone(v.PostForm["who"]), func(who string) bool { return who == "" })
	return v.actOnShift(func(d wish.ShiftDate) wish.Wish {
		return wish.ConfirmShift{Shift: d.Shift, Date: d.Date, Attended: attended}
	})
}
