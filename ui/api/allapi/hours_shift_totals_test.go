package allapi_test

import (
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service/work"
	"coop/node/view"
)

// shiftMinutesOf returns a member's total, after checking all totals against the entries that they stand for.
func shiftMinutesOf(t *testing.T, v *view.View, who record.ID) int64 {
	t.Helper()
	lines, _ := work.ShiftHours(v, "")
	want := map[record.ID]int64{}
	for _, l := range lines {
		want[l.Worker] += l.Minutes
	}
	got := work.ShiftMinutes(v)
	for id, m := range v.State.People.Members.All() {
		if got[id] != want[id] {
			t.Errorf("%s has a total of %d minutes, and shifts of %d", m.Name, got[id], want[id])
		}
	}
	return got[who]
}

func TestShiftTotalsFollowChanges(t *testing.T) {
	t.Parallel()
	_, ana, others := nodetest.Willow(t, true, "Bo")
	bo := others[0].See().Me.ID
	start := ana.Now().AddDate(0, 0, -10)
	shift := ana.Does(work.OpenShift{
		Title: "Shop", Start: start.Format(time.DateOnly) + " 10:00", End: "12:00", Dates: 2,
	}).String()
	check := func(step string, want int64, change func(*view.View)) {
		t.Helper()
		got := nodetest.Ask(ana, func(v *view.View) int64 {
			change(v)
			return shiftMinutesOf(t, v, bo)
		})
		if got != want {
			t.Errorf("%s: Bo has %d minutes, want %d", step, got, want)
		}
	}
	after := func(step string, cmd command.Command, want int64) {
		t.Helper()
		ana.Does(cmd)
		nodetest.AwaitSame(ana, others[0])
		check(step, want, func(*view.View) {})
	}
	check("at first", 0, func(*view.View) {})
	after("one date", work.ConfirmShift{Shift: shift, Date: 1, Attended: []string{"Bo"}}, 120)
	after("two dates", work.ConfirmShift{Shift: shift, Date: 2, Attended: []string{"Bo"}}, 240)
	check("between the dates", 120, func(v *view.View) { v.Now = start.AddDate(0, 0, 2) })
	check("after both", 240, func(*view.View) {})
	untyped := ana.See().State
	typed := work.AddHours{Who: "Bo", Hours: "2", Day: start.Format(time.DateOnly), Note: "Shop"}
	after("typed hours", typed, 120)
	check("those are rejected", 240, func(v *view.View) { v.State = untyped })
	check("those are back", 120, func(*view.View) {})
	after("another title", work.EditShift{Shift: shift, Title: new("Store")}, 240)
	after("an absence", work.ConfirmShift{Shift: shift, Date: 2, Absent: []string{"Bo"}}, 120)
	after("recorded", work.AddShiftHours{}, 0)
}

// TestShiftTotalsReadNoOldShifts counts allocations, because reading a shift takes some.
func TestShiftTotalsReadNoOldShifts(t *testing.T) {
	const dates = 30
	_, ana, others := nodetest.Willow(t, true, "Bo")
	start := ana.Now().AddDate(0, 0, -dates-1).Format(time.DateOnly) + " 10:00"
	shift := ana.Does(work.OpenShift{Title: "Shop", Start: start, End: "12:00", Dates: dates, Every: 1}).String()
	for date := range uint32(dates) {
		ana.Does(work.ConfirmShift{Shift: shift, Date: date + 1, Attended: []string{"Bo"}})
	}
	v := ana.See()
	ana.Close()
	others[0].Close()
	v.Cache = &view.Cache{}
	if n := testing.AllocsPerRun(10, func() { work.ShiftMinutes(v) }); n >= dates {
		t.Errorf("the totals of %d unchanged shifts take %v allocations", dates, n)
	}
}
