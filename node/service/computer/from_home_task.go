package computer

import (
	"slices"
	"time"

	"coop/crdt/reason"
	"coop/node/service/peers"
	"coop/node/view"
	"coop/sync/fromhome/reach"
	"coop/sync/replica"
)

// TaskSyncFromHome offers syncing from home to someone whose changes reach nobody.
const TaskSyncFromHome view.TaskKind = "sync-from-home"

const (
	// offerFromHomeAfter is how long a change must have reached nobody.
	offerFromHomeAfter = 24 * time.Hour

	// connectGrace is the time that a node gets after its start to find the others as usual.
	connectGrace = 30 * time.Second
)

// FromHomeSubject is the [view.Subject] of syncing from home.
var FromHomeSubject = view.Subject{
	Tasks: []view.TaskSource{
		{Kind: TaskSyncFromHome, Find: syncFromHomeTasks, BeforeUpgrade: true},
	},
}

// syncFromHomeTasks makes the offer until it is dismissed once.
func syncFromHomeTasks(v *view.View) (list view.TaskList) {
	hasLooked := !v.Since.IsZero() && v.Now.Sub(v.Since) >= connectGrace
	isOtherPerson := func(p replica.Peer) bool { return peers.IsOtherPerson(v, p) }
	if !hasLooked || v.Sample || slices.ContainsFunc(v.Peers, isOtherPerson) || peers.IsOnlyUser(v) {
		return list
	}
	if !isUnsyncedFor(v, offerFromHomeAfter) {
		return list
	}
	s := v.FromHome()
	mayHaveInternet := s.State == reach.Phone || slices.ContainsFunc(v.Addrs(), reach.IsRouted)
	if !s.On && mayHaveInternet {
		list.Add(view.Task{What: reason.New("task/sync-from-home"), Dismiss: view.DismissKey(TaskSyncFromHome)})
	}
	return list
}

// isUnsyncedFor reports whether a change that no other device is known to hold is at least that old.
func isUnsyncedFor(v *view.View, age time.Duration) bool {
	kept := peers.Unshared(v)
	if len(kept) == 0 {
		return false
	}
	oldest, _ := v.Coop.History().Find(kept[len(kept)-1])
	return v.Now.Sub(time.UnixMilli(v.Load(oldest).Time)) >= age
}
