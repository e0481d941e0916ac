package desk

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/sync/fromhome/reach"
)

// TaskSyncFromHome offers syncing from home to someone whose changes reach nobody.
const TaskSyncFromHome TaskKind = "sync-from-home"

const (
	// offerFromHomeAfter is how long a change must have reached nobody.
	offerFromHomeAfter = 24 * time.Hour

	// connectGrace is the time that a node gets after its start to find the others as usual.
	connectGrace = 30 * time.Second
)

// FromHomeSubject is the [Subject] of syncing from home.
var FromHomeSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskSyncFromHome, Find: (*View).syncFromHomeTasks, BeforeUpgrade: true},
	},
}

// syncFromHomeTasks makes the offer until it is dismissed once.
func (v *View) syncFromHomeTasks() (list TaskList) {
	hasLooked := !v.Since.IsZero() && v.Now.Sub(v.Since) >= connectGrace
	if !hasLooked || v.Sample || slices.ContainsFunc(v.Peers, v.isOtherPerson) || v.Solitary() {
		return list
	}
	if !v.isUnsyncedFor(offerFromHomeAfter) {
		return list
	}
	s := v.FromHome()
	mayHaveInternet := s.State == reach.Phone || slices.ContainsFunc(v.Addrs(), reach.IsRouted)
	if !s.On && mayHaveInternet {
		list.add(Task{What: reason.New("task/sync-from-home"), Dismiss: dismissKey(TaskSyncFromHome)})
	}
	return list
}

// isUnsyncedFor reports whether a change that no other device is known to hold is at least that old.
func (v *View) isUnsyncedFor(age time.Duration) bool {
	kept := v.Kept()
	if len(kept) == 0 {
		return false
	}
	oldest, _ := v.Coop.History().Find(kept[len(kept)-1])
	return v.Now.Sub(time.UnixMilli(v.Load(oldest).Time)) >= age
}
