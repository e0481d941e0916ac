package work

import (
	"math"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/member"
	"coop/crdt/rules/shift"
	"coop/node/view"
)

// ShiftHours returns the entries that the user can add for shifts that were attended, by member and time. If who is
// not empty, it names the only member. It leaves out the shifts that someone has typed as hours.
func ShiftHours(v *view.View, who string) ([]hours.Line, error) {
	lines, err := allShiftHours(v, who)
	return withoutTyped(v, lines), err
}

// allShiftHours is like [ShiftHours], and includes the shifts that seem to have been typed.
func allShiftHours(v *view.View, who string) (lines []hours.Line, err error) {
	var only member.Member
	if who != "" {
		if only, err = view.FindMember(v.State, who); err != nil {
			return nil, err
		}
	}
	for _, id := range recordableWorkers(v) {
		if who == "" || id == only.ID {
			lines = append(lines, shiftHoursOf(v, id, attendedSlots(v, id))...)
		}
	}
	return lines, nil
}

// recordableWorkers returns the members whose shifts the user may record as hours.
func recordableWorkers(v *view.View) (ids []record.ID) {
	confirmers := hours.ConfirmersOf(v.State.People)
	for id, m := range v.State.People.Members.All() {
		if m.Full() && (id == v.Me.ID || confirmers.May(v.Me.ID, id)) {
			ids = append(ids, id)
		}
	}
	return ids
}

func attendedSlots(v *view.View, worker record.ID) []shift.Slot {
	return slices.Collect(v.State.Shifts.AttendedBy(worker, math.MinInt64))
}

// shiftHoursOf leaves out a shift that does not fit into its day, so that it cannot block the others.
func shiftHoursOf(v *view.View, worker record.ID, attended []shift.Slot) (lines []hours.Line) {
	minutes, entries := map[bank.Day]int64{}, map[bank.Day]int{}
	for _, slot := range attended {
		if slot.From > v.Now.UnixMilli() || v.State.Hours.HasShift(worker, slot.Key) {
			continue
		}
		shift, _ := v.State.Shifts.Shifts.Get(slot.Key.Shift)
		l := hours.Line{
			Worker: worker, Day: bank.DayOf(time.UnixMilli(slot.From)), Note: shift.Title, Shift: shift.ID,
			Slot: slot.Key.Number, Minutes: (slot.Until - slot.From) / time.Minute.Milliseconds(),
		}
		if entries[l.Day] == 0 {
			for e := range v.State.Hours.Between(worker, l.Day, l.Day) {
				minutes[l.Day], entries[l.Day] = minutes[l.Day]+e.Minutes, entries[l.Day]+1
			}
		}
		fits := minutes[l.Day]+l.Minutes <= hours.MaxMinutes && entries[l.Day] < hours.MaxPerDay(v.State.People)
		if fits && l.Day > 0 && l.Minutes > 0 {
			minutes[l.Day], entries[l.Day] = minutes[l.Day]+l.Minutes, entries[l.Day]+1
			lines = append(lines, l)
		}
	}
	return lines
}
