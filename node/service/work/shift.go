package work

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
	"coop/node/view"
)

// The kinds of tasks about work shifts.
const (
	TaskShiftSoon       view.TaskKind = "shift-soon"       // a reminder of the user's next shift
	TaskShiftAttendance view.TaskKind = "shift-attendance" // confirm who attended
)

const (
	shiftReminder = 48 * time.Hour      // how long before a shift its reminder appears
	vouchingTime  = 30 * 24 * time.Hour // how long attendees are asked to confirm the organizer's attendance
)

// ShiftSubject is the [view.Subject] of work shifts.
var ShiftSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskShiftSoon, Find: shiftSoonTasks, BeforeUpgrade: true, ForAccount: true},
		{Kind: TaskShiftAttendance, Find: shiftAttendanceTasks},
	},
	Kinds:          []view.ItemKind{{Name: "shift", Part: menu.Shifts, Reminders: reminder.Shifts}},
	Identify:       identifyShift,
	ComingDates:    comingShiftDates,
	HasHistoryIn:   hasShiftHistory,
	DescribeRecord: describeShiftRecord,
	Notify:         notifyOfShift,
}

// FindShift returns the shift whose ID starts with typed.
func FindShift(s *coop.State, typed string) (shift.Shift, error) {
	return view.FindRow(s.Shifts.Shifts, typed, reason.New("shift/none", typed))
}

// ShiftPeriod returns the span over which participation is counted at a time: the accounting period, or the calendar
// month if the bylaws set no periods.
func ShiftPeriod(v *view.View, at time.Time) (from, until time.Time) {
	at = at.In(time.Local)
	month, length := period.MonthOf(int64(at.Year()*100+int(at.Month()))), period.Month(1)
	if open, ok := v.State.Books.Open(v.State.People); ok {
		length = open.Until - open.First
		month -= ((month-open.First)%length + length) % length
	}
	from = time.Date(int(month/12), time.Month(month%12+1), 1, 0, 0, 0, 0, time.Local)
	return from, from.AddDate(0, int(length), 0)
}

// SplitSignUps returns who has a place on a date of a shift, and who is waiting for one. The rules keep the sign-ups of
// a member who is recorded as dead or resigned, but their place goes to the next in line until the date is confirmed.
func SplitSignUps(state *coop.State, s shift.Shift, slot shift.Slot) (placed, waiting []record.ID) {
	if slot.Open() {
		isFormer := func(id record.ID) bool { return view.IsFormer(state.People, id) }
		slot.SignUps = slices.DeleteFunc(slices.Clone(slot.SignUps), isFormer)
	}
	return slot.Split(s.Places)
}

// MayVouch reports whether the user can confirm that the organizer attended a slot.
func MayVouch(v *view.View, s shift.Shift, slot shift.Slot) bool {
	return slot.HasAttended(v.Me.ID) && !slot.HasAttended(s.Organizer) && !view.IsFormer(v.State.People, s.Organizer)
}

func identifyShift(s *coop.State, id record.ID) view.Item {
	if x, ok := s.Shifts.Shifts.Get(id); ok {
		return view.Item{Kind: "shift", ID: id, Title: x.Title}
	}
	return view.Item{}
}

func comingShiftDates(v *view.View) (all []view.UpcomingDate) {
	now := v.Now.UnixMilli()
	for slot := range v.State.Shifts.SignUpsOf(v.Me.ID) {
		s, _, _ := v.State.Shifts.Find(slot.Key.Shift, slot.Key.Number)
		if placed, _ := SplitSignUps(v.State, s, slot); slot.Until > now && slices.Contains(placed, v.Me.ID) {
			all = append(all,
				view.NewUpcomingDate("shift", slot.From, view.Item{Kind: "shift", ID: s.ID, Title: s.Title}))
		}
	}
	return all
}

func hasShiftHistory(v *view.View, p menu.Part) bool {
	s, me := v.State, v.Me.ID
	return p == menu.Shifts && (view.NotEmpty(s.Shifts.SignUpsOf(me)) || view.NotEmpty(s.Shifts.AttendedBy(me, 0)) ||
		view.NotEmpty(s.Shifts.OrganisedBy(me)))
}

func shiftSoonTasks(v *view.View) (list view.TaskList) {
	for slot := range v.State.Shifts.SignUpsOf(v.Me.ID) {
		if slot.From > v.Now.Add(shiftReminder).UnixMilli() {
			break
		}
		s, _ := v.State.Shifts.Shifts.Get(slot.Key.Shift)
		placed, _ := SplitSignUps(v.State, s, slot)
		if slot.Until > v.Now.UnixMilli() && slices.Contains(placed, v.Me.ID) {
			from, facts := time.UnixMilli(slot.From), []any{slot.Key}
			if v.State.Shifts.Details.Has(s.ID) { // a dismissed reminder returns if the date is moved
				facts = append(facts, slot.From)
			}
			list.Add(view.Task{
				What:  reason.New("task/shift-soon", s.ID, from),
				About: s.ID, Dismiss: view.DismissKey(TaskShiftSoon, facts...),
			})
		}
	}
	return list
}

func shiftAttendanceTasks(v *view.View) (list view.TaskList) {
	add := func(slot shift.Slot, what *reason.Reason) {
		key := view.DismissKey(TaskShiftAttendance, slot.Key)
		list.Add(view.Task{What: what, About: slot.Key.Shift, Dismiss: key})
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
		if MayVouch(v, s, slot) && slices.Contains(slot.SignUps, s.Organizer) {
			add(slot, reason.New("task/shift-organizer", s.ID, time.UnixMilli(slot.From), s.Organizer))
		}
	}
	return list
}

func describeShiftRecord(_ *view.View, r *record.Record) *reason.Reason {
	if b, ok := view.DecodeFields[shift.OpenBody](r); ok && r.Kind == shift.KindOpen {
		return reason.New("record/shift-open", view.Excerpt(b.Title))
	}
	if b, ok := view.DecodeFields[shift.EditBody](r); ok && r.Kind == shift.KindEdit {
		return reason.New("record/shift-edit", b.Shift)
	}
	b, ok := view.DecodeFields[shift.ConfirmBody](r) // a SlotBody has its first two fields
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

func notifyOfShift(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if n.By == r.Me.ID {
		return
	}
	if kind == shift.KindOpen && r.State.Shifts.Shifts.Has(n.ID) {
		r.Notify(n, view.WhyAll, n.ID, reason.New("news/shift-open", n.By, n.ID))
	}
	if kind == shift.KindEdit && !r.State.Acts.Problems.Has(n.ID) {
		b, _ := view.DecodeFields[shift.EditBody](r.Load(ref))
		readShiftEdit(r, n, b)
	}
	if kind == shift.KindConfirm && !r.State.Acts.Problems.Has(n.ID) {
		b, _ := view.DecodeFields[shift.ConfirmBody](r.Load(ref))
		readAbsence(r, n, b)
	}
	if kind != shift.KindJoin && kind != shift.KindLeave && kind != shift.KindCancel {
		return
	}
	b, _ := view.DecodeFields[shift.SlotBody](r.Load(ref))
	s, slot, err := r.State.Shifts.Find(b.Shift, b.Slot)
	if _, rejected := r.State.Problem(n.ID); rejected || err != nil || !slices.Contains(slot.SignUps, r.Me.ID) {
		return
	}
	placed, waiting := SplitSignUps(r.State, s, slot)
	switch day := time.UnixMilli(slot.From); {
	case kind == shift.KindCancel:
		r.Notify(n, view.WhyYours, s.ID, reason.New("news/shift-cancelled", s.ID, day))
	case slot.MovedBy == n.ID && slot.MovedUp == r.Me.ID:
		r.Notify(n, view.WhyYours, s.ID, reason.New("news/shift-place", s.ID, day))
	case kind == shift.KindJoin && slot.Open() && slices.Contains(waiting, r.Me.ID) && n.By == placed[len(placed)-1]:
		r.Notify(n, view.WhyYours, s.ID, reason.New("news/shift-waiting", s.ID, day, n.By))
	}
}

// readAbsence tells the user that they were removed from a date's attendees, unless they were added back since.
func readAbsence(r *view.Notifier, n view.Notification, b shift.ConfirmBody) {
	s, slot, _ := r.State.Shifts.Find(b.Shift, b.Slot)
	if slices.Contains(b.Absent, r.Me.ID) && !slot.HasAttended(r.Me.ID) {
		r.Notify(n, view.WhyYours, s.ID, reason.New("news/shift-absent", n.By, s.ID, time.UnixMilli(slot.From)))
	}
}

// readShiftEdit tells the user what an edit means for the dates that they have signed up for.
func readShiftEdit(r *view.Notifier, n view.Notification, b shift.EditBody) {
	s, _ := r.State.Shifts.Shifts.Get(b.Shift)
	details, _ := r.State.Shifts.Details.Get(b.Shift)
	tell := func(what *reason.Reason) { r.Notify(n, view.WhyYours, s.ID, what) }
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
			tell(reason.New("news/shift-moved", n.By, s.ID, from, until))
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
		tell(reason.New("news/shift-points", n.By, s.ID, b.Points))
	case signedUp && (b.Title != "" || b.SetNote || (told == len(r.Found) && len(b.Moves) == 0)):
		tell(reason.New("news/shift-edited", n.By, s.ID))
	}
}
