package coop_test

import (
	"slices"
	"strings"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/shift"
)

func openShift(d *testDevice, places uint32) record.ID {
	return d.act(shift.KindOpen, record.MarshalFields(shift.OpenBody{
		Title: "Unloading", Points: 3, Places: places, Slots: []shift.Span{{From: 100, Until: 150}, {From: 200, Until: 250}},
	}))
}

func slotBody(id record.ID, n uint32) []byte {
	return record.MarshalFields(shift.SlotBody{Shift: id, Slot: n})
}

func attendance(id record.ID, n uint32, who ...*testDevice) []byte {
	b := shift.ConfirmBody{Shift: id, Slot: n}
	for _, d := range who {
		b.Attended = record.SortIDs(append(b.Attended, d.id()))
	}
	return record.MarshalFields(b)
}

func (d *testDevice) slot(id record.ID, n uint32) shift.Slot {
	_, slot, _ := d.c.State().Shifts.Find(id, n)
	return slot
}

// TestConcurrentShiftSignUpsFormOneQueue checks that people who take the last place while apart end up in one order,
// and move up in it.
func TestConcurrentShiftSignUpsFormOneQueue(t *testing.T) {
	_, all := foundUpgraded(t, "Ana", "Ben", "Cleo", "Dee")
	ana := all[0]
	id := openShift(ana, 1)
	sync(all...)
	for _, d := range all[1:] {
		d.act(shift.KindJoin, slotBody(id, 1))
	}
	sync(all...)
	commitAll(all...)
	same(all...)
	placed, waiting := ana.slot(id, 1).Split(1)
	equal(t, "placed", len(placed), 1)
	equal(t, "waiting", len(waiting), 2)

	first := all[slices.IndexFunc(all, func(d *testDevice) bool { return d.id() == placed[0] })]
	refuse(t, first.problem(first.write(shift.KindJoin, slotBody(id, 1))), "shift/signed-up")
	refuse(t, first.problem(first.write(shift.KindCancel, slotBody(id, 1))), "shift/not-organizer")
	left := first.act(shift.KindLeave, slotBody(id, 1))
	slot := ana.pull(first).slot(id, 1)
	equalSlices(t, "the sign-ups", slot.SignUps, waiting)
	equal(t, "moved up", [2]record.ID{slot.MovedUp, slot.MovedBy}, [2]record.ID{waiting[0], left})

	ana.act(shift.KindCancel, slotBody(id, 1))
	refuse(t, first.pull(ana).problem(first.write(shift.KindJoin, slotBody(id, 1))), "shift/cancelled")
	refuse(t, ana.problem(ana.write(shift.KindConfirm, attendance(id, 1, first))), "shift/cancelled")
	equal(t, "sign-ups after cancelling", len(slices.Collect(ana.c.State().Shifts.SignUpsOf(waiting[0]))), 0)
}

func TestShiftAttendanceEarnsPoints(t *testing.T) {
	_, all := foundUpgraded(t, "Ana", "Ben", "Cleo")
	ana, ben, cleo := all[0], all[1], all[2]
	id := openShift(ana, 2)
	points := func(d *testDevice, from, until int64) int64 { return ana.c.State().Shifts.Points(d.id(), from, until) }
	refuse(t, ana.problem(ana.write(shift.KindConfirm, attendance(id, 1, ana, ben))), "shift/own-attendance")
	refuse(t, ben.pull(ana).problem(ben.write(shift.KindConfirm, attendance(id, 1, ana))), "shift/not-organizer")
	ana.pull(ben).act(shift.KindConfirm, attendance(id, 1, ben))
	refuse(t, ana.problem(ana.write(shift.KindConfirm, attendance(id, 1, ben))), "shift/confirmed")
	refuse(t, ben.pull(ana).problem(ben.write(shift.KindConfirm, attendance(id, 1, cleo))), "shift/not-organizer")
	refuse(t, cleo.pull(ben).problem(cleo.write(shift.KindJoin, slotBody(id, 1))), "shift/over")
	ben.pull(cleo).act(shift.KindConfirm, attendance(id, 1, ana))
	ana.pull(ben).act(shift.KindConfirm, attendance(id, 2, ben, cleo))
	equal(t, "Ana's points", points(ana, 0, 300), 3)
	equal(t, "Ben's points", points(ben, 0, 300), 6)
	equal(t, "Ben's points before the second slot", points(ben, 100, 200), 3)
	equal(t, "Ben's points after the first", points(ben, 101, 300), 3)
}

func TestLeavingCancelsShiftSignUps(t *testing.T) {
	_, all := foundUpgraded(t, "Ana")
	ana := all[0]
	guest := ana.join("Gil")
	id := openShift(ana, 1)
	refuse(t, guest.pull(ana).problem(guest.write(shift.KindOpen, ana.held[len(ana.held)-1].Body)), "shift/by-guest")
	guest.act(shift.KindJoin, slotBody(id, 2))
	ana.pull(guest).act(shift.KindJoin, slotBody(id, 2))
	guest.pull(ana).act(member.KindLeave, nil)
	equalSlices(t, "the sign-ups", ana.pull(guest).slot(id, 2).SignUps, []record.ID{ana.id()})
	refuse(t, ana.problem(ana.write(shift.KindConfirm, attendance(id, 2, guest))), "member/unknown")
}

// TestShiftEditKeepsSignUpsAndPoints checks that an edit keeps sign-ups and earned points, and stays within the limits
// of a new shift.
func TestShiftEditKeepsSignUpsAndPoints(t *testing.T) {
	_, all := foundUpgraded(t, "Ana", "Ben", "Cleo")
	ana, ben, cleo := all[0], all[1], all[2]
	id := openShift(ana, 1)
	ben.pull(ana).act(shift.KindJoin, slotBody(id, 2))
	cleo.pull(ben).act(shift.KindJoin, slotBody(id, 2))
	ana.pull(cleo).act(shift.KindConfirm, attendance(id, 1, ben))
	edit := func(b shift.EditBody) []byte {
		b.Shift = id
		return record.MarshalFields(b)
	}
	refuse(t, ben.pull(ana).problem(ben.write(shift.KindEdit, edit(shift.EditBody{Places: 2}))), "shift/not-organizer")
	for code, b := range map[string]shift.EditBody{
		"shift/points":  {SetPoints: true, Points: shift.MaxPoints + 1},
		"shift/places":  {Places: shift.MaxPlaces + 1},
		"shift/note":    {SetNote: true, Note: strings.Repeat("x", shift.MaxNoteLen+1)},
		"shift/slots":   {Added: make([]shift.Span, shift.MaxSlots-1)},
		"shift/times":   {Moves: []shift.Move{{Slot: 2, From: 100, Until: 150}}},
		"shift/final":   {Moves: []shift.Move{{Slot: 1, From: 10, Until: 20}}},
		"shift/no-slot": {Moves: []shift.Move{{Slot: 2, From: 300, Until: 350}, {Slot: 2, From: 400, Until: 450}}},
	} {
		refuse(t, ana.problem(ana.write(shift.KindEdit, edit(b))), code)
	}

	ana.act(shift.KindEdit, edit(shift.EditBody{SetPoints: true, Points: 900, SetNote: true, Note: "Back door"}))
	ana.act(shift.KindEdit, edit(shift.EditBody{
		Places: 2, Moves: []shift.Move{{Slot: 2, From: 300, Until: 350}}, Added: []shift.Span{{From: 400, Until: 450}},
	}))
	shifts := func() *shift.State { return &ana.c.State().Shifts }
	edited, slot, _ := shifts().Find(id, 2)
	equal(t, "the shift", edited, shift.Shift{
		ID: id, Organizer: ana.id(), Title: "Unloading", Points: 900, Places: 2, Slots: 3,
	})
	details, _ := shifts().Details.Get(id)
	equal(t, "the note", details.Note, "Back door")
	equalSlices(t, "the sign-ups", slot.SignUps, []record.ID{ben.id(), cleo.id()})
	equal(t, "Ben's points", shifts().Points(ben.id(), 0, 500), 3)
	equal(t, "the dates", len(slices.Collect(shifts().Schedule(0))), 3)
	equal(t, "the dates from the new time", len(slices.Collect(shifts().Schedule(300))), 2)

	ben.pull(ana).act(shift.KindLeave, slotBody(id, 2))
	ana.pull(ben).act(shift.KindConfirm, attendance(id, 2, cleo))
	equal(t, "Ben's sign-ups", len(slices.Collect(shifts().SignUpsOf(ben.id()))), 0)
	equal(t, "Ana's open dates", len(slices.Collect(shifts().OrganisedBy(ana.id()))), 1)
	equal(t, "Cleo's points", shifts().Points(cleo.id(), 300, 301), 900)
}
