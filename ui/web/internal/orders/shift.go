package orders

import (
	"cmp"
	"slices"
	"time"

	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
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

func showShifts(v *api.View, r *kit.Visit) (kit.Page, error) {
	all, err := api.ShiftsR.Answer(v, api.Nothing{})
	points, pointsErr := api.ParticipationR.Answer(v, api.ParticipationQ{Day: r.Query("day")})
	return kit.Page{Template: "shifts", Title: "Shifts", Data: shiftsPage{all, points}, Live: "shifts"},
		cmp.Or(err, pointsErr)
}

func showShiftForm(*api.View, *kit.Visit) (kit.Page, error) {
	return kit.Page{Template: "shift-new", Title: "New shift"}, nil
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

func showShift(v *api.View, r *kit.Visit) (kit.Page, error) {
	all, err := api.ShiftR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	if err != nil {
		return kit.Page{}, err
	}
	s, _ := v.State.Shifts.Shifts.Get(all.Dates[0].Shift)
	d := shiftPage{ShiftsA: all, Points: int(s.Points), Mine: s.MayOrganise(v.State.People, v.Me)}
	people, err := api.MembersR.Whole(v, api.MembersQ{})
	for _, m := range people.Members {
		if m.ID != v.Me.ID {
			d.People = append(d.People, api.Who{ID: m.ID, Name: m.Name})
		}
	}
	return kit.Page{Template: "shift", Title: "{0}", TitleArg: all.Dates[0].Title, Data: d, Live: "dates"}, err
}

func openShift(v *kit.Visit) (string, error) {
	w, err := kit.DecodeForm[wish.OpenShift](v, kit.NoID)
	if err != nil {
		return "", err
	}
	w.Start = v.Typed("day") + " " + w.Start
	return v.SignAndOpen("/shifts/", w)
}

func confirmShift(v *kit.Visit) (string, error) {
	w, err := kit.DecodeForm[wish.ConfirmShift](v, kit.NoID)
	if err != nil {
		return "", err
	}
	w.Attended = slices.DeleteFunc(slices.Clone(v.PostForm["who"]), func(who string) bool { return who == "" })
	return v.Sign(w)
}
