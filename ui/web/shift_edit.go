package web

import (
	"strconv"

	"coop/crdt/reason"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
)

// shiftEditPage has the form that edits a shift, or the one that moves one of its dates.
type shiftEditPage struct {
	Shift          api.ShiftDate  // its first date
	Places, Points string         // those of its open dates
	Date           *api.ShiftDate // the date that the address selects
}

func showShiftEdit(v *api.View, r *visit) (pageResult, error) {
	s, err := desk.FindShift(v.State, r.PathValue("id"))
	if err != nil {
		return pageResult{}, err
	}
	all, err := api.ShiftR.Answer(v, api.IDQ{ID: s.ID.String()})
	d := shiftEditPage{Shift: all.Dates[0], Places: strconv.Itoa(int(s.Places)), Points: strconv.Itoa(int(s.Points))}
	if typed := r.query("date"); typed != "" {
		n, _ := strconv.Atoi(typed)
		if n < 1 || n > len(all.Dates) {
			return pageResult{}, reason.New("shift/no-slot", n, len(all.Dates))
		}
		d.Date = &all.Dates[n-1]
	}
	return pageResult{file: "shift-edit", title: "Edit shift", data: d}, err
}

func editShift(v *visit) (string, error) {
	w := wish.EditShift{Title: v.edited("title"), Note: v.edited("note")}
	numbers := map[string]*uint32{}
	for _, field := range []string{"places", "points", "add", "every"} {
		n, err := v.optionalNumber(field)
		if err != nil {
			return "", err
		}
		numbers[field] = new(uint32(n))
	}
	if v.edited("places") != nil {
		w.Places = numbers["places"]
	}
	if v.edited("points") != nil {
		w.Points = numbers["points"]
	}
	w.Add, w.Every = *numbers["add"], *numbers["every"]
	return v.signShiftEdit(w)
}

func moveShiftDate(v *visit) (string, error) {
	date, err := v.optionalNumber("date")
	if err != nil {
		return "", err
	}
	return v.signShiftEdit(wish.EditShift{
		Date: uint32(date), Start: v.typed("day") + " " + v.typed("start"), End: v.typed("end"),
		Later: v.typed("later") != "",
	})
}

func (v *visit) signShiftEdit(w wish.EditShift) (string, error) {
	w.Shift = v.PathValue("id")
	next, err := v.signAndConfirm(w, v.say("Shift saved. Everyone who signed up is notified."), "/shifts/"+w.Shift)
	return next, ignoreUnchanged(err)
}
