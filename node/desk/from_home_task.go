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

// fromHomeSubject is the [subject] of syncing from home.
type fromHomeSubject struct{ noSubject }

func (fromHomeSubject) taskSources() []taskSource {
	return []taskSource{{TaskSyncFromHome, (*Desk).syncFromHomeTasks}}
}

// syncFromHomeTasks makes the offer until it is dismissed once.
func (d *Desk) syncFromHomeTasks() (list TaskList) {
	hasLooked := !d.Since.IsZero() && d.Now.Sub(d.Since) >= connectGrace
	if !hasLooked || d.Sample || slices.ContainsFunc(d.Peers, d.isOtherPerson) || d.Solitary() {
		return list
	}
	if !d.isUnsyncedFor(offerFromHomeAfter) {
		return list
	}
	s := d.FromHome()
	mayHaveInternet := s.State == reach.Phone || slices.ContainsFunc(d.Addrs(), reach.IsRouted)
	if !s.On && mayHaveInternet {
		list.add(Task{What: reason.New("task/sync-from-home"), Dismiss: dismissKey(TaskSyncFromHome)})
	}
	return list
}

// isUnsyncedFor reports whether a change that no other device is known to hold is at least that old.
func (d *Desk) isUnsyncedFor(age time.Duration) bool {
	kept := d.Kept()
	if len(kept) == 0 {
		return false
	}
	oldest, _ := d.Coop.History().Find(kept[len(kept)-1])
	return d.Now.Sub(time.UnixMilli(d.Load(oldest).Time)) >= age
}
