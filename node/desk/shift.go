package desk

import (
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/menu"
	"coop/crdt/rules/period"
	"coop/crdt/rules/shift"
	"coop/node/reminder"
)

// The kinds of tasks about work shifts.
const (
	TaskShiftSoon       TaskKind = "shift-soon"       // a reminder of the user's next shift
	TaskShiftAttendance TaskKind = "shift-attendance" // confirm who attended
)

const (
	shiftReminder = 48 * time.Hour      // how long before a shift its reminder appears
	vouchingTime  = 30 * 24 * time.Hour // how long attendees are asked to confirm the organizer's attendance
)

// ShiftSubject is the [Subject] of work shifts.
var ShiftSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskShiftSoon, Find: (*View).shiftSoonTasks, BeforeUpgrade: true, ForAccount: true},
		{Kind: TaskShiftAttendance, Find: (*View).shiftAttendanceTasks},
	},
	Kinds:          []itemKind{{Name: "shift", Part: menu.Shifts, Reminders: reminder.Shifts}},
	Identify:       identifyShift,
	ComingDates:    comingShiftDates,
	HasHistoryIn:   hasShiftHistory,
	DescribeRecord: describeShiftRecord,
	Notify:         notifyOfShift,
}

// FindShift returns the shift whose ID starts with typed.
func FindShift(s *coop.State, typed string) (shift.Shift, error) {
	return findRow(s.Shifts.Shifts, typed, reason.New("shift/none", typed))
}

// ShiftPeriod returns the span over which participation is counted at a time: the accounting period, or the calendar
// month if the bylaws set no periods.
func (v *View) ShiftPeriod(at time.Time) (from, until time.Time) {
	at = at.In(time.Local)
	month, length := period.MonthOf(int64(at.Year()*100+int(at.Month()))), period.Month(1)
	if open, ok := v.State.Books.Open(v.State.People); ok {
		length = open.Until - open.First
		month -= ((month-open.First)%length + length) % length
	}
	from = time.Date(int(month/12), time.Month(month%12+1), 1, 0, 0, 0, 0, time.Local)
	return from, from.AddDate(0, int(length), 0)
}

// MayVouch reports whether the user can confirm that the organizer attended a slot.
func (v *View) MayVouch(s shift.Shift, slot shift.Slot) bool {
	organizer, _ := v.State.People.Members.Get(s.Organizer)
	return slot.HasAttended(v.Me.ID) && !slot.HasAttended(s.Organizer) && !organizer.Gone()
}

func identifyShift(s *coop.State, id record.ID) Item {
	if x, ok := s.Shifts.Shifts.Get(id); ok {
		return Item{Kind: "shift", ID: id, Title: x.Title}
	}
	return Item{}
}

func comingShiftDates(v *View) (all []UpcomingDate) {
	now := v.Now.UnixMilli()
	for slot := range v.State.Shifts.SignUpsOf(v.Me.ID) {
		s, _, _ := v.State.Shifts.Find(slot.Key.Shift, slot.Key.Number)
		if placed, _ := slot.Split(s.Places); slot.Until > now && slices.Contains(placed, v.Me.ID) {
			all = append(all, dateOf("shift", slot.From, Item{"shift", s.ID, s.Title}))
		}
	}
	return all
}

func hasShiftHistory(v *View, p menu.Part) bool {
	s, me := v.State, v.Me.ID
	return p == menu.Shifts && (notEmpty(s.Shifts.SignUpsOf(me)) || notEmpty(s.Shifts.AttendedBy(me, 0)) ||
		notEmpty(s.Shifts.OrganisedBy(me)))
}

func (v *View) shiftSoonTasks() (list TaskList) {
	for slot := range v.State.Shifts.SignUpsOf(v.Me.ID) {
		if slot.From > v.Now.Add(shiftReminder).UnixMilli() {
			break
		}
		s, _ := v.State.Shifts.Shifts.Get(slot.Key.Shift)
		if placed, _ := slot.Split(s.Places); slot.Until > v.Now.UnixMilli() && slices.Contains(placed, v.Me.ID) {
			from, facts := time.UnixMilli(slot.From), []any{slot.Key}
			if v.State.Shifts.Details.Has(s.ID) { // a dismissed reminder returns if the date is moved
				facts = append(facts, slot.From)
			}
			list.add(Task{
				What:  reason.New("task/shift-soon", s.ID, from),
				About: s.ID, Dismiss: dismissKey(TaskShiftSoon, facts...),
			})
		}
	}
	return list
}

func (v *View) shiftAttendanceTasks() (list TaskList) {
	add := func(slot shift.Slot, what *reason.Reason) {
		key := dismissKey(TaskShiftAttendance, slot.Key)
		list.add(Task{What: what, About: slot.Key.Shift, Dismiss: key})
	}
	now := v.Now.UnixMilli()
	for slot := range v.State.Shifts.OrganisedBy(v.Me.ID) {
		if slot.From > now {
			break
		}
		if slot.Until <= now && len(slot.SignUps) > 0 {
			add(slot, reason.New("task/shift-attendance", slot.Key.Shift, time.UnixMilli(slot.From)))
		}
	}
	for slot := range v.State.Shifts.AttendedBy(v.Me.ID, now-vouchingTime.Milliseconds()) {
		s, _ := v.State.Shifts.Shifts.Get(slot.Key.Shift)
		if v.MayVouch(s, slot) && slices.Contains(slot.SignUps, s.Organizer) {
			add(slot, reason.New("task/shift-organizer", s.ID, time.UnixMilli(slot.From), s.Organizer))
		}
	}
	return list
}

func describeShiftRecord(_ *View, r *record.Record) *reason.Reason {
	if b, ok := decodeFields[shift.OpenBody](r); ok && r.Kind == shift.KindOpen {
		return reason.New("record/shift-open", excerpt(b.Title))
	}
	if b, ok := decodeFields[shift.EditBody](r); ok && r.Kind == shift.KindEdit {
		return reason.New("record/shift-edit", b.Shift)
	}
	b, ok := decodeFields[shift.ConfirmBody](r) // a SlotBody has its first two fields
	if !ok {
		return nil
	}
	return map[string]*reason.Reason{
		shift.KindJoin:    reason.New("record/shift-join", b.Shift, b.Slot),
		shift.KindLeave:   reason.New("record/shift-leave", b.Shift, b.Slot),
		shift.KindCancel:  reason.New("record/shift-cancel", b.Shift, b.Slot),
		shift.KindConfirm: reason.New("record/shift-confirm", b.Shift, b.Slot),
	}[r.Kind]
}

func notifyOfShift(r *notifier, n Notification, kind string, ref history.Ref) {
	if n.by == r.Me.ID {
		return
	}
	if kind == shift.KindOpen && r.State.Shifts.Shifts.Has(n.ID) {
		r.notify(n, WhyAll, n.ID, reason.New("news/shift-open", n.by, n.ID))
	}
	if kind == shift.KindEdit && !r.State.Acts.Problems.Has(n.ID) {
		b, _ := decodeFields[shift.EditBody](r.Load(ref))
		r.readShiftEdit(n, b)
	}
	if kind != shift.KindJoin && kind != shift.KindLeave && kind != shift.KindCancel {
		return
	}
	b, _ := decodeFields[shift.SlotBody](r.Load(ref))
	s, slot, err := r.State.Shifts.Find(b.Shift, b.Slot)
	if _, rejected := r.State.Problem(n.ID); rejected || err != nil || !slices.Contains(slot.SignUps, r.Me.ID) {
		return
	}
	placed, waiting := slot.Split(s.Places)
	switch day := time.UnixMilli(slot.From); {
	case kind == shift.KindCancel:
		r.notify(n, WhyYours, s.ID, reason.New("news/shift-cancelled", s.ID, day))
	case slot.MovedBy == n.ID && slot.MovedUp == r.Me.ID:
		r.notify(n, WhyYours, s.ID, reason.New("news/shift-place", s.ID, day))
	case kind == shift.KindJoin && slot.Open() && slices.Contains(waiting, r.Me.ID) && n.by == placed[len(placed)-1]:
		r.notify(n, WhyYours, s.ID, reason.New("news/shift-waiting", s.ID, day, n.by))
	}
}

// readShiftEdit tells the user what an edit means for the dates that they have signed up for.
func (r *notifier) readShiftEdit(n Notification, b shift.EditBody) {
	s, _ := r.State.Shifts.Shifts.Get(b.Shift)
	details, _ := r.State.Shifts.Details.Get(b.Shift)
	tell := func(what *reason.Reason) { r.notify(n, WhyYours, s.ID, what) }
	signedUp, told := false, len(r.Found)
	for number := range s.Slots {
		_, slot, _ := r.State.Shifts.Find(s.ID, number+1)
		place := slices.Index(slot.SignUps, r.Me.ID)
		if place < 0 || !slot.Open() {
			continue
		}
		signedUp = true
		from, until := time.UnixMilli(slot.From), time.UnixMilli(slot.Until)
		if slices.Contains(b.Moves, shift.Move{Slot: number + 1, From: slot.From, Until: slot.Until}) {
			tell(reason.New("news/shift-moved", n.by, s.ID, from, until))
		}
		switch had, has := place < int(details.PlacesBefore), place < int(s.Places); {
		case details.PlacesAct != n.ID || had == has:
		case has:
			tell(reason.New("news/shift-place", s.ID, from))
		default:
			tell(reason.New("news/shift-fewer", s.ID, from))
		}
	}
	switch {
	case signedUp && b.SetPoints:
		tell(reason.New("news/shift-points", n.by, s.ID, b.Points))
	case signedUp && (b.Title != "" || b.SetNote || (told == len(r.Found) && len(b.Moves) == 0)):
		tell(reason.New("news/shift-edited", n.by, s.ID))
	}
}
