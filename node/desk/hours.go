package desk

import (
	"fmt"
	"iter"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/menu"
	"coop/node/reminder"
)

// TaskConfirmHours is the task of confirming other members' hours worked.
const TaskConfirmHours TaskKind = "confirm-hours"

// HoursSubject is the [Subject] of hours worked.
var HoursSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskConfirmHours, Find: (*View).confirmHoursTasks},
	},
	Kinds:          []itemKind{{Name: "hours", Part: menu.Hours, Reminders: reminder.Shifts}},
	Identify:       identifyHours,
	HasHistoryIn:   hasHoursHistory,
	DescribeRecord: describeHoursRecord,
	Notify:         notifyOfHours,
}

// FindHours returns the entry of hours worked whose ID starts with typed.
func FindHours(s *coop.State, typed string) (hours.Entry, error) {
	return findRow(s.Hours.Entries, typed, reason.New("hours/none", typed))
}

// FormatMinutes formats a time worked as hours and minutes, such as "7:30".
func FormatMinutes(n int64) string { return fmt.Sprintf("%d:%02d", n/60, n%60) }

// HoursToConfirm returns the waiting entries that the user may confirm, the one added last first.
func (v *View) HoursToConfirm() []hours.Entry {
	all := slices.Collect(v.State.Hours.Unconfirmed())
	if len(all) == 0 {
		return nil
	}
	confirmers := hours.ConfirmersOf(v.State.People)
	return slices.DeleteFunc(all, func(e hours.Entry) bool { return !confirmers.May(v.Me.ID, e.Worker) })
}

func (v *View) confirmHoursTasks() (list TaskList) {
	if waiting := v.HoursToConfirm(); len(waiting) > 0 {
		list.add(Task{
			What:    reason.New("task/confirm-hours", len(waiting)),
			Dismiss: dismissKey(TaskConfirmHours, waiting[0].Record),
		})
	}
	return list
}

func identifyHours(s *coop.State, id record.ID) Item {
	if e, ok := s.Hours.Entries.Get(id); ok {
		return Item{Kind: "hours", ID: id, Title: e.Day.String()}
	}
	return Item{}
}

func hasHoursHistory(v *View, p menu.Part) bool {
	return p == menu.Hours && (notEmpty(v.State.Hours.Of(v.Me.ID)) || len(v.HoursToConfirm()) > 0)
}

func describeHoursRecord(_ *View, r *record.Record) *reason.Reason {
	switch r.Kind {
	case hours.KindAdd:
		return reason.New("hours/says-add")
	case hours.KindCorrect:
		return reason.New("hours/says-correct")
	case hours.KindReview:
		return reason.New("hours/says-review")
	}
	return nil
}

// notifyOfHours tells workers what others did to their hours, and an author of a change that was rejected.
func notifyOfHours(r *notifier, n Notification, kind string, ref history.Ref) {
	if kind != hours.KindAdd && kind != hours.KindCorrect && kind != hours.KindReview {
		return
	}
	problem, rejected := r.State.Problem(n.ID)
	if rejected && n.by == r.Me.ID && kind != hours.KindReview {
		r.notify(n, WhyYours, r.Me.ID, reason.New("hours/news-rejected", problem.Reason))
	}
	if rejected || n.by == r.Me.ID {
		return
	}
	var last hours.Entry
	var minutes int64
	for _, id := range hoursNamedBy(r.Load(ref)) {
		if e, ok := r.State.Hours.Entries.Get(id); ok && e.Worker == r.Me.ID && e.Record == n.ID {
			last, minutes = e, minutes+e.Minutes
		}
	}
	switch worked := FormatMinutes(minutes); {
	case minutes == 0:
	case kind == hours.KindCorrect:
		r.notify(n, WhyYours, last.ID, reason.New("hours/news-corrected", n.by, worked, last.Day.String()))
	case last.Status == hours.Declined:
		r.notify(n, WhyYours, last.ID, reason.New("hours/news-declined", n.by, worked))
	default:
		r.notify(n, WhyYours, last.ID, reason.New("hours/news-confirmed", n.by, worked))
	}
}

// hoursNamedBy returns the entries that a record adds or changes.
func hoursNamedBy(r *record.Record) (ids []record.ID) {
	switch r.Kind {
	case hours.KindAdd:
		b, _ := decodeFields[hours.AddBody](r)
		for i := range b.Lines {
			ids = append(ids, hours.EntryID(r.ID, i))
		}
	case hours.KindCorrect:
		b, _ := decodeFields[hours.CorrectBody](r)
		ids = append(ids, b.Seen.Entry)
	default:
		b, _ := decodeFields[hours.ReviewBody](r)
		for _, seen := range b.Entries {
			ids = append(ids, seen.Entry)
		}
	}
	return slices.Compact(record.SortIDs(ids))
}

// answeredItems returns the items of a backlog without those whose entry waits for confirmation. A worker's correction
// thus takes nothing back until someone has answered it.
func answeredItems(all *hours.State, items iter.Seq[hours.Item]) []hours.Item {
	return slices.DeleteFunc(slices.Collect(items), func(item hours.Item) bool {
		if item.Minutes > 0 { // only confirmed time is positive
			return false
		}
		e, _ := all.Entries.Get(item.Entry)
		return e.Status == hours.Waiting
	})
}
