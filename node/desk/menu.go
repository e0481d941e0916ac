package desk

import (
	"iter"
	"slices"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/menu"
)

// MenuSubject is the [Subject] of the parts that a co-op uses.
var MenuSubject = Subject{
	DescribeRecord: describeMenuRecord,
	Notify:         notifyOfMenu,
}

func describeMenuRecord(_ *View, r *record.Record) *reason.Reason {
	if r.Kind != menu.KindSet {
		return nil
	}
	return reason.New("parts/says-set")
}

// notifyOfMenu tells members who changed their menus.
func notifyOfMenu(r *notifier, n Notification, kind string, ref history.Ref) {
	if kind != menu.KindSet || n.by == r.Me.ID || r.Coop.History().At(ref).Time <= r.Me.Since {
		return
	}
	if _, rejected := r.State.Problem(n.ID); !rejected {
		r.notify(n, WhyYours, n.by, reason.New("parts/news-set", n.by))
	}
}

// HiddenParts returns the parts that the user's menus leave out: those that the co-op does not use, and in which the
// user has no money, task or history. taskKinds has the Kind of each [Item] that the user's tasks are about.
func (v *View) HiddenParts(taskKinds []string) []menu.Part {
	choice := v.State.Menus.Choice()
	return slices.DeleteFunc(menu.Parts(), func(p menu.Part) bool {
		hasTask := slices.ContainsFunc(taskKinds, func(kind string) bool { return v.KindNamed(kind).Part == p })
		hasHistory := func(t Subject) bool { return t.HasHistoryIn != nil && t.HasHistoryIn(v, p) }
		return choice.Uses(p) || hasTask || slices.ContainsFunc(v.Subjects, hasHistory)
	})
}

// maxRowsSearched bounds the work of [mayHave], which runs for every page.
const maxRowsSearched = 200

// mayHave reports whether a row matches, or there are too many rows to rule that out.
func mayHave[K, V any](rows iter.Seq2[K, V], matches func(K, V) bool) bool {
	n := 0
	for k, v := range rows {
		n++
		if n > maxRowsSearched || matches(k, v) {
			return true
		}
	}
	return false
}

func notEmpty[V any](items iter.Seq[V]) bool {
	for range items {
		return true
	}
	return false
}
