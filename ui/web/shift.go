package web

import (
	"cmp"
	"slices"
	"time"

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

func showShifts(v *api.View, r *visit) (pageResult, error) {
	all, err := api.ShiftsR.Answer(v, api.Nothing{})
	points, pointsErr := api.ParticipationR.Answer(v, api.ParticipationQ{Day: r.query("day")})
	return pageResult{file: "shifts", title: "Shifts", data: shiftsPage{all, points}, live: "shifts"},
		cmp.Or(err, pointsErr)
}

func showShiftForm(*api.View, *visit) (pageResult, error) {
	return pageResult{file: "shift-new", title: "New shift"}, nil
}

// shiftPage shows all dates of one shift.
type shiftPage struct {
	api.ShiftsA
	People []api.Who // those whom the organizer can add as attendees
	Points int       // for attending an open date
	Mine   bool      // whether the user organizes it
}

// Unconfirmed returns the people with a place on a date whose attendance the user can still confirm.
func (shiftPage) Unconfirmed(d api.ShiftDate, me *api.Who) []api.Who {
	return slices.DeleteFunc(slices.Clone(d.SignedUp), func(w api.Who) bool {
		return w.ID == me.ID || slices.Contains(d.Attended, w)
	})
}

func showShift(v *api.View, r *visit) (pageResult, error) {
	all, err := api.ShiftR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if err != nil {
		return pageResult{}, err
	}
	s, _ := v.State.Shifts.Shifts.Get(all.Dates[0].Shift)
	d := shiftPage{ShiftsA: all, Points: int(s.Points), Mine: s.MayOrganise(v.State.People, v.Me)}
	people, err := api.MembersR.Whole(v, api.MembersQ{})
	for _, m := range people.Members {
		if m.ID != v.Me.ID {
			d.People = append(d.People, api.Who{ID: m.ID, Name: m.Name})
		}
	}
	return pageResult{file: "shift", title: "{0}", titleArg: all.Dates[0].Title, data: d, live: "dates"}, err
}

func openShift(v *visit) (string, error) {
	w, err := decodeForm[wish.OpenShift](v, noID)
	if err != nil {
		return "", err
	}
	w.Start = v.typed("day") + " " + w.Start
	return v.signAndOpen("/shifts/", w)
}

func confirmShift(v *visit) (string, error) {
	w, err := decodeForm[wish.ConfirmShift](v, noID)
	if err != nil {
		return "", err
	}
	w.Attended = slices.DeleteFunc(slices.Clone(v.PostForm["who"]), func(who string) bool { return who == "" })
	return v.sign(w)
}
