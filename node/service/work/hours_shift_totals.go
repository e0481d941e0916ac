package work

import (
	"maps"
	"math"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/shift"
	"coop/crdt/table"
	"coop/node/view"
)

// ShiftMinutes returns the total of [ShiftHours] for each member. That covers every shift that they ever attended, so
// successive views share the totals, and compute one again only after a change that concerns its member.
func ShiftMinutes(v *view.View) map[record.ID]int64 {
	totals := view.Derive(v, "shift totals", hours.MaxPerDay(v.State.People), func() *shiftTotals {
		return &shiftTotals{byWorker: map[record.ID]shiftTotal{}}
	})
	totals.dropOutdated(v.State)
	now := v.Now.UnixMilli()
	minutes := map[record.ID]int64{}
	for _, worker := range recordableWorkers(v) {
		total, ok := totals.byWorker[worker]
		if !ok || now < total.from || now >= total.until {
			total = sumShifts(v, worker)
			totals.byWorker[worker] = total
		}
		minutes[worker] = total.minutes
	}
	return minutes
}

// shiftTotals has the results of [sumShifts], and marks for the tables that they were computed from.
type shiftTotals struct {
	byWorker               map[record.ID]shiftTotal
	shifts, slots, entries table.Mark
}

// shiftTotal is the length of one member's attended shifts that have no entry.
type shiftTotal struct {
	minutes     int64
	attended    []shift.SlotKey // all slots that the member attended
	from, until int64           // the times between which none of those starts, in Unix milliseconds
}

func sumShifts(v *view.View, worker record.ID) shiftTotal {
	total := shiftTotal{from: math.MinInt64, until: math.MaxInt64}
	attended := attendedSlots(v, worker)
	for _, slot := range attended {
		total.attended = append(total.attended, slot.Key)
		if slot.From > v.Now.UnixMilli() {
			total.until = min(total.until, slot.From)
		} else {
			total.from = max(total.from, slot.From)
		}
	}
	for _, l := range withoutTyped(v, shiftHoursOf(v, worker, attended)) {
		total.minutes += l.Minutes
	}
	return total
}

// dropOutdated deletes the totals that may be different in s.
func (t *shiftTotals) dropOutdated(s *coop.State) {
	shifts, shiftsKnown := table.Changes(&t.shifts, s.Shifts.Shifts)
	slots, slotsKnown := table.Changes(&t.slots, s.Shifts.Slots)
	entries, entriesKnown := table.Changes(&t.entries, s.Hours.Entries)
	if !shiftsKnown || !slotsKnown || !entriesKnown {
		clear(t.byWorker)
		return
	}
	for _, id := range entries {
		e, ok := s.Hours.Entries.Get(id)
		if !ok { // it was rejected, and nothing says whose it was
			clear(t.byWorker)
		}
		delete(t.byWorker, e.Worker)
	}
	if len(shifts) == 0 && len(slots) == 0 {
		return
	}
	for _, key := range slots { // those who attend now
		slot, _ := s.Shifts.Slots.Get(key)
		for _, worker := range slot.Attended {
			delete(t.byWorker, worker)
		}
	}
	hasChanged := func(key shift.SlotKey) bool {
		_, slotChanged := slices.BinarySearchFunc(slots, key, shift.SlotKey.Compare)
		_, shiftChanged := slices.BinarySearchFunc(shifts, key.Shift, record.ID.Compare)
		return slotChanged || shiftChanged
	}
	maps.DeleteFunc(t.byWorker, func(_ record.ID, total shiftTotal) bool { // and those who did before
		return slices.ContainsFunc(total.attended, hasChanged)
	})
}
