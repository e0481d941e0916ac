package edit

import (
	"maps"
	"slices"
	"strings"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/parse"
	"coop/node/view"
)

// Open is an edit that has not taken effect, and about which the user can decide. It holds no private text.
type Open struct {
	ID    record.ID // its record
	By    record.ID // who signed it
	Time  time.Time
	Title *reason.Reason // of the first thing that it is about
	Count int            // the number of things

	Type string    // the name of their type
	In   record.ID // see [Key]

	Rivals []record.ID // for the user's own edit, who changed those things at the same time, if that is known

	ref   history.Ref
	later []history.Ref // the acts that may have overwritten it
}

// Open returns the edits that the user has signed or may make, and that are neither in effect nor settled. The oldest
// comes first. The caller must not modify the result.
func (all Types) Open(v *view.View) []Open {
	v = v.Own()
	if v.State == nil || v.Me.ID == (record.ID{}) {
		return nil
	}
	type version struct {
		changed uint64 // which starts again when the state is reloaded
		records int
		locked  bool
	}
	now := version{v.Coop.Changed(), v.State.Records, v.Locked}
	return view.Derive(v, "open edits", now, func() (list []Open) {
		candidates := all.overwriters(v)
		for _, ref := range all.rejectedRefs(v) {
			candidates[ref] = nil
		}
		for _, ref := range slices.Sorted(maps.Keys(candidates)) {
			o := Open{ref: ref, later: candidates[ref]}
			if s, outcomes := all.evaluate(v, &o); len(outcomes) > 0 {
				first := outcomes[0]
				o.ID = s.id
				o.By = s.by
				o.Time = time.UnixMilli(v.Coop.History().At(ref).Time)
				o.Title = first.title(v)
				o.Count = len(outcomes)
				o.Type = first.of.Name
				o.In = first.Key.In
				list = append(list, o)
			}
		}
		return list
	})
}

// evaluate returns the changes of an edit about which the user can decide, and notes its rivals.
func (all Types) evaluate(v *view.View, o *Open) (s signed, outcomes []outcome) {
	if o.later != nil {
		s, outcomes, o.Rivals = all.overwritten(v, o.ref, o.later)
		return s, outcomes
	}
	s, isEdit := all.readRejected(v, o.ref)
	if !isEdit {
		return s, nil
	}
	changes := slices.DeleteFunc(s.unsettled(v), func(c change) bool {
		return s.by != v.Me.ID && !c.of.MayEdit(v, v.Me, c.Key)
	})
	outcomes = all.outcomesOf(v, s, changes)
	o.Rivals = nil
	if s.by == v.Me.ID && len(outcomes) > 0 {
		for _, ref := range rivalsOf(v, v.Coop.History().At(o.ref).Kind)[o.ref] {
			touches := func(x outcome) bool { return all.footprintOf(v, ref).things[x.thing()] }
			if isAccepted(v, ref) && slices.ContainsFunc(outcomes, touches) {
				o.Rivals = append(o.Rivals, signerOf(v, ref))
			}
		}
	}
	o.Rivals = record.SortIDs(o.Rivals)
	return s, outcomes
}

// title names a thing as everybody else knows it, unless it is gone or has become another.
func (o outcome) title(v *view.View) *reason.Reason {
	if o.exists && !slices.Contains(o.clashes, whole) {
		return o.of.Title(v, o.Key, o.combine(o.Value, o.present, nil))
	}
	return o.of.Title(v, o.Key, o.Value)
}

// Find returns the open edit whose ID starts with what was typed.
func (all Types) Find(v *view.View, typed string) (Open, error) {
	var found []Open
	for _, o := range all.Open(v) {
		if parse.MatchesID(o.ID, strings.TrimSpace(typed)) {
			found = append(found, o)
		}
	}
	if len(found) != 1 {
		return Open{}, reason.New("edit/none", view.Excerpt(typed))
	}
	return found[0], nil
}

// The kinds of task.
const (
	TaskEdit        view.TaskKind = "edit"         // the user's own edit has not taken effect
	TaskEditWaiting view.TaskKind = "edit-waiting" // someone else's has not, and they have not dealt with it
)

const (
	maxTasks = 20

	// authorsTurn is how long an edit is left to its author before Home shows it to the others.
	authorsTurn = view.Day
)

// TaskSources returns the kinds of tasks about edits.
func (all Types) TaskSources() []view.TaskSource {
	tasks := func(own bool) func(*view.View) view.TaskList {
		return func(v *view.View) (list view.TaskList) {
			for _, o := range all.Open(v) {
				isOwn := o.By == v.Me.ID
				if isOwn == own && (own || v.Now.Sub(o.Time) >= authorsTurn) {
					list.AddUpTo(maxTasks, view.Task{What: o.Says(v)})
				}
			}
			return list
		}
	}
	return []view.TaskSource{{Kind: TaskEdit, Find: tasks(true)}, {Kind: TaskEditWaiting, Find: tasks(false)}}
}

// Says describes an open edit to the user in one sentence.
func (o Open) Says(v *view.View) *reason.Reason {
	title := o.Title
	if o.Count > 1 {
		title = reason.New("edit/and-others", title, o.Count-1)
	}
	me := v.Own().Me.ID
	switch {
	case o.By != me:
		return reason.New("task/edit-waiting", title, o.ID, o.By)
	case len(o.Rivals) == 0:
		return reason.New("task/edit-not-saved", title, o.ID)
	case slices.Equal(o.Rivals, []record.ID{me}):
		return reason.New("task/edit-own-devices", title, o.ID)
	}
	return reason.New("task/edit", title, o.ID, o.Rivals)
}
