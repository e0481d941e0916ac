package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/shift"
)

func shiftSubject() subject {
	return subject{
		kinds: []string{"shift/"},
		tables: []subjectTable{
			{name: "shifts", title: "Shifts", like: ShiftDate{}, read: shiftRows,
				successor: func(p Predecessor) leftItems { return countItems(p.Shifts.Slots.All(), shift.Slot.Open) }},
		},
		events: []eventSource{{2, writeShiftEvents}},
	}
}

func shiftRows(pr *Presenter, p *rowPage) error {
	firstDate := func(s shift.Shift) int64 {
		_, slot, _ := pr.State.Shifts.Find(s.ID, 1)
		return slot.From
	}
	return eachInPage(p, pr.State.Shifts.Shifts, firstDate, func(id record.ID, _ shift.Shift) error {
		out, err := listShiftDates(pr, IDRequest{ID: id.String()})
		for _, date := range out.Dates {
			p.add(date)
		}
		return err
	})
}

func (d ShiftDate) cells() []cell {
	return []cell{
		titleColumn.with(d.Title), startColumn.with(d.From), untilColumn.with(d.Until), statusColumn.with(d.Status),
		byColumn.with(d.Organizer), column{name: "points", title: "Points", kind: ColumnNumber}.with(d.Points),
		forPrograms("places", d.Places), column{name: "signed_up", title: "Signed up"}.with(d.SignedUp),
		column{name: "waiting", title: "Waiting list"}.with(d.Waiting), attendanceColumn.with(d.Attended),
		forPrograms("shift_id", d.Shift), noteColumn.with(d.Note),
	}
}
