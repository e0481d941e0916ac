package work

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
	"coop/node/view"
)

// TaskConfirmHours is the task of confirming other members' hours worked.
const TaskConfirmHours view.TaskKind = "confirm-hours"

// HoursSubject is the [view.Subject] of hours worked.
var HoursSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskConfirmHours, Find: confirmHoursTasks},
	},
	Kinds:          []view.ItemKind{{Name: "hours", Part: menu.Hours, Reminders: reminder.Shifts}},
	Identify:       identifyHours,
	HasHistoryIn:   hasHoursHistory,
	DescribeRecord: describeHoursRecord,
	Notify:         notifyOfHours,
}

// FindHours returns the entry of hours worked whose ID starts with typed.
func FindHours(s *coop.State, typed string) (hours.Entry, error) {
	return view.FindRow(s.Hours.Entries, typed, reason.New("hours/none", typed))
}

// FormatMinutes formats a time worked as hours and minutes, such as "7:30".
func FormatMinutes(n int64) string { return fmt.Sprintf("%d:%02d", n/60, n%60) }

// HoursToConfirm returns the waiting entries that the user may confirm, the one added last first.
func HoursToConfirm(v *view.View) []hours.Entry {
	all := slices.Collect(v.State.Hours.Unconfirmed())
	if len(all) == 0 {
		return nil
	}
	confirmers := hours.ConfirmersOf(v.State.People)
	return slices.DeleteFunc(all, func(e hours.Entry) bool { return !confirmers.May(v.Me.ID, e.Worker) })
}

func confirmHoursTasks(v *view.View) (list view.TaskList) {
	if waiting := HoursToConfirm(v); len(waiting) > 0 {
		list.Add(view.Task{
			What:    reason.New("task/confirm-hours", len(waiting)),
			Dismiss: view.DismissKey(TaskConfirmHours, waiting[0].Record),
		})
	}
	return list
}

func identifyHours(s *coop.State, id record.ID) view.Item {
	if e, ok := s.Hours.Entries.Get(id); ok {
		return view.Item{Kind: "hours", ID: id, Title: e.Day.String()}
	}
	return view.Item{}
}

func hasHoursHistory(v *view.View, p menu.Part) bool {
	return p == menu.Hours && (view.NotEmpty(v.State.Hours.Of(v.Me.ID)) || len(HoursToConfirm(v)) > 0)
}

func describeHoursRecord(_ *view.View, r *record.Record) *reason.Reason {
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
func notifyOfHours(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if kind != hours.KindAdd && kind != hours.KindCorrect && kind != hours.KindReview {
		return
	}
	problem, rejected := r.State.Problem(n.ID)
	if rejected && n.By == r.Me.ID && kind != hours.KindReview {
		r.Notify(n, view.WhyYours, r.Me.ID, reason.New("hours/news-rejected", problem.Reason))
	}
	if rejected || n.By == r.Me.ID {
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
		r.Notify(n, view.WhyYours, last.ID, reason.New("hours/news-corrected", n.By, worked, last.Day.String()))
	case last.Status == hours.Declined:
		r.Notify(n, view.WhyYours, last.ID, reason.New("hours/news-declined", n.By, worked))
	default:
		r.Notify(n, view.WhyYours, last.ID, reason.New("hours/news-confirmed", n.By, worked))
	}
}

// hoursNamedBy returns the entries that a record adds or changes.
func hoursNamedBy(r *record.Record) (ids []record.ID) {
	switch r.Kind {
	case hours.KindAdd:
		b, _ := view.DecodeFields[hours.AddBody](r)
		for i := range b.Lines {
			ids = append(ids, hours.EntryID(r.ID, i))
		}
	case hours.KindCorrect:
		b, _ := view.DecodeFields[hours.CorrectBody](r)
		ids = append(ids, b.Seen.Entry)
	default:
		b, _ := view.DecodeFields[hours.ReviewBody](r)
		for _, seen := range b.Entries {
			ids = append(ids, seen.Entry)
		}
	}
	return slices.Compact(record.SortIDs(ids))
}

// AnsweredItems returns the items of a backlog without those whose entry waits for confirmation. A worker's correction
// thus takes nothing back until someone has answered it.
func AnsweredItems(all *hours.State, items iter.Seq[hours.Item]) []hours.Item {
	return slices.DeleteFunc(slices.Collect(items), func(item hours.Item) bool {
		if item.Minutes > 0 { // only confirmed time is positive
			return false
		}
		e, _ := all.Entries.Get(item.Entry)
		return e.Status == hours.Waiting
	})
}
