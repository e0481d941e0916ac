package coop_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/shift"
)

func absence(id record.ID, who *testDevice) shift.ConfirmBody {
	return shift.ConfirmBody{Shift: id, Slot: 1, Absent: []record.ID{who.id()}}
}

func presence(id record.ID, who *testDevice) shift.ConfirmBody {
	return shift.ConfirmBody{Shift: id, Slot: 1, Attended: []record.ID{who.id()}}
}

func shiftWork(id record.ID, who *testDevice) hours.AddBody {
	b := work(who, 1, 120)
	b.Lines[0].Shift = id
	b.Lines[0].Slot = 1
	return b
}

// attendedShift returns a shift of Dee, who is no treasurer, that Bo and Cy have attended.
func (m *mill) attendedShift() record.ID {
	id := m.do(m.dee, shift.KindOpen, shift.OpenBody{
		Title: "Unloading", Points: 3, Places: 2, Slots: []shift.Span{{From: 100, Until: 150}},
	})
	m.do(m.dee, shift.KindConfirm, presence(id, m.bo))
	m.do(m.dee, shift.KindConfirm, presence(id, m.cy))
	return id
}

func (m *mill) points(who *testDevice) int64 { return m.ana.c.State().Shifts.Points(who.id(), 0, 300) }

func TestAbsenceTakesBackPointsAndHours(t *testing.T) {
	m := newMill(t, member.Rules)
	id := m.attendedShift()
	entry := m.do(m.ana, hours.KindAdd, shiftWork(id, m.bo))
	m.do(m.ana, hours.KindAdd, shiftWork(id, m.cy))

	m.do(m.dee, shift.KindConfirm, absence(id, m.bo))
	equal(t, "Bo's points", m.points(m.bo), 0)
	equal(t, "Bo's minutes", m.worked(m.bo), 0)
	equal(t, "Cy's points", m.points(m.cy), 3)
	equal(t, "Cy's minutes", m.worked(m.cy), 120)
	m.refused(m.dee, "shift/confirmed", shift.KindConfirm, absence(id, m.bo))
	m.refused(m.ana, "hours/not-attended", hours.KindAdd, shiftWork(id, m.bo))

	m.do(m.dee, shift.KindConfirm, presence(id, m.bo))
	e, _ := m.ana.c.State().Hours.Entries.Get(entry)
	equal(t, "the entry once Bo is added back", e.Status, hours.Waiting)
	m.refused(m.ana, "hours/no-shifts", hours.KindAdd, shiftWork(id, m.bo))
	m.do(m.ana, hours.KindReview, hoursReview(entry, 0, false))
	equal(t, "Bo's points in the end", m.points(m.bo), 3)
	equal(t, "Bo's minutes in the end", m.worked(m.bo), 120)
}

func TestAbsenceNeedsTheOrganizer(t *testing.T) {
	m := newMill(t, member.Rules)
	id := m.attendedShift()
	m.refused(m.cy, "shift/not-organizer", shift.KindConfirm, absence(id, m.bo))
	vouching := presence(id, m.dee)
	vouching.Absent = []record.ID{m.bo.id()}
	m.refused(m.cy, "shift/not-organizer", shift.KindConfirm, vouching)
	both := presence(id, m.bo)
	both.Absent = both.Attended
	m.refused(m.dee, "shift/attended-and-absent", shift.KindConfirm, both)

	m.do(m.cy, shift.KindConfirm, presence(id, m.dee))
	m.do(m.dee, shift.KindConfirm, absence(id, m.dee))
	equal(t, "the organizer's points", m.points(m.dee), 0)
}

func TestAbsenceFindsHoursFromEarlierRules(t *testing.T) {
	m := newMill(t, member.CorrectedAttendance.Since()-1)
	id := m.attendedShift()
	m.do(m.ana, hours.KindAdd, shiftWork(id, m.bo))
	m.adopt(member.CorrectedAttendance.Since())
	m.do(m.dee, shift.KindConfirm, absence(id, m.bo))
	equal(t, "Bo's minutes", m.worked(m.bo), 0)
}

func TestOnlyATreasurerRemovesAttendeesInTheOrganizersPlace(t *testing.T) {
	m := newMill(t, member.Rules)
	id := m.attendedShift()
	m.do(m.ana, hours.KindAdd, shiftWork(id, m.bo))
	m.force(m.dee, member.KindLeave, nil)
	m.all = []*testDevice{m.ana, m.bo, m.cy, m.eli}

	m.do(m.cy, shift.KindConfirm, presence(id, m.eli))
	m.refused(m.cy, "shift/not-treasurer", shift.KindConfirm, absence(id, m.bo))
	equal(t, "Bo's minutes after a member's attempt", m.worked(m.bo), 120)
	m.do(m.ana, shift.KindConfirm, absence(id, m.bo))
	equal(t, "Bo's minutes after the treasurer's", m.worked(m.bo), 0)
}

func TestOthersConfirmTheShiftsOfAnOrganizerWhoDeparted(t *testing.T) {
	m := newMill(t, member.Departures.Since())
	id := m.attendedShift()
	noneFailed(t, m.decideSlowly(died(proposal.EffectDeparted, m.dee), m.ana, m.bo))
	m.refused(m.cy, "shift/not-organizer", shift.KindConfirm, presence(id, m.eli))

	m.all = []*testDevice{m.ana, m.bo, m.cy, m.eli}
	m.adopt(member.DatedDepartures.Since())
	m.do(m.cy, shift.KindConfirm, presence(id, m.eli))
	equal(t, "Eli's points", m.points(m.eli), 3)
}
