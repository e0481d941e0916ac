package ordersapi

import (
	"coop/crdt/record"
	"coop/crdt/rules/shift"
	"coop/ui/api"
)

// ShiftSubject returns the [api.Subject] for work shifts.
func ShiftSubject() api.Subject {
	return api.Subject{
		Kinds: []string{"shift/"},
		Tables: []api.SubjectTable{
			{Name: "shifts", Title: "Shifts", Like: ShiftDate{}, Read: shiftRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.CountItems(p.Shifts.Slots.All(), shift.Slot.Open)
				}},
		},
		Events: []api.EventSource{{Place: 2, Write: writeShiftEvents}},
	}
}

func shiftRows(pr *api.Presenter, p *api.RowPage) error {
	firstDate := func(s shift.Shift) int64 {
		_, slot, _ := pr.State.Shifts.Find(s.ID, 1)
		return slot.From
	}
	return api.EachInPage(p, pr.State.Shifts.Shifts, firstDate, func(id record.ID, _ shift.Shift) error {
		out, err := listShiftDates(pr, api.IDRequest{ID: id.String()})
		for _, date := range out.Dates {
			p.Add(date)
		}
		return err
	})
}

func (d ShiftDate) Cells() []api.Cell {
	return []api.Cell{
		api.TitleColumn.With(d.Title), api.StartColumn.With(d.From), api.UntilColumn.With(d.Until),
		api.StatusColumn.With(d.Status),
		api.ByColumn.With(d.Organizer),
		api.ColumnSpec{Name: "points", Title: "Points", Kind: api.ColumnNumber}.With(d.Points),
		api.ForPrograms("places", d.Places), api.ColumnSpec{Name: "signed_up", Title: "Signed up"}.With(d.SignedUp),
		api.ColumnSpec{Name: "waiting", Title: "Waiting list"}.With(d.Waiting), api.AttendanceColumn.With(d.Attended),
		api.ForPrograms("shift_id", d.Shift), api.NoteColumn.With(d.Note),
	}
}
