package service

import (
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/menu"
	"coop/node/view"
)

// menuSubject is the [view.Subject] of the parts that a co-op uses.
var menuSubject = view.Subject{
	DescribeRecord: describeMenuRecord,
	Notify:         notifyOfMenu,
}

func describeMenuRecord(_ *view.View, r *record.Record) *reason.Reason {
	if r.Kind != menu.KindSet {
		return nil
	}
	return reason.New("parts/says-set")
}

// notifyOfMenu tells members who changed their menus.
func notifyOfMenu(r *view.Notifier, n view.Notification, kind string, ref history.Ref) {
	if kind != menu.KindSet || n.By == r.Me.ID || r.Coop.History().At(ref).Time <= r.Me.Since {
		return
	}
	if _, rejected := r.State.Problem(n.ID); !rejected {
		r.Notify(n, view.WhyYours, n.By, reason.New("parts/news-set", n.By))
	}
}

// Parts returns the parts that the co-op's rules have, in display order.
func Parts(v *view.View) []menu.Part {
	if v.State.People.Has(member.ClientWork) {
		return append(menu.Parts(), menu.Clients)
	}
	return menu.Parts()
}

// HiddenParts returns the parts that the user's menus leave out: those that the co-op does not use, and in which the
// user has no money, task or history. taskKinds has the Kind of each [view.Item] that the user's tasks are about.
func HiddenParts(v *view.View, taskKinds []string) []menu.Part {
	choice := v.State.Menus.Choice()
	return slices.DeleteFunc(menu.Parts(), func(p menu.Part) bool {
		hasTask := slices.ContainsFunc(taskKinds, func(kind string) bool { return v.KindNamed(kind).Part == p })
		hasHistory := func(t view.Subject) bool { return t.HasHistoryIn != nil && t.HasHistoryIn(v, p) }
		return choice.Uses(p) || hasTask || slices.ContainsFunc(v.Subjects, hasHistory)
	})
}
