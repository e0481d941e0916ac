package node

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/service/tellers"
	"coop/node/view"
	"coop/sync/replica"
)

// The small values of a [tellerMemory].
const (
	reversalsName  = "reversals"
	leaderWaitName = "leader-wait"
	heardName      = "voters-heard"
	syncedName     = "last-synced"
)

const (
	maxReversals    = 8         // how many reversals a node remembers
	syncedPrecision = time.Hour // the least time between two saves of when the node last synced
)

// tellerMemory holds the local facts about confirmations, which no record shows. The loop owns it, except for the
// atomic fields, which hold Unix milliseconds.
type tellerMemory struct {
	reversals  []view.Reversal // oldest first; replaced and never modified, so that views can share it
	leaderWait replica.LeaderWait
	heard      replica.Heard
	saved      bool // whether the store has a value for synced
	warned     bool // whether the event log has the warning of [tellers.UnsyncedWarning] for the current absence

	synced   atomic.Int64 // when the node last completed a pull or read a sync file
	awaited  atomic.Int64 // when a command last waited in vain for that
	accepted atomic.Int64 // when the user last chose to sign without it
}

func (n *Node) loadTellerMemory() error {
	var synced int64
	var heard savedHeard
	_, errReversals := n.cfg.Store.ReadSmall(reversalsName, &n.tellers.reversals)
	_, errWait := n.cfg.Store.ReadSmall(leaderWaitName, &n.tellers.leaderWait)
	_, errHeard := n.cfg.Store.ReadSmall(heardName, &heard)
	_, errCompany := n.cfg.Store.ReadSmall(companyName, &n.company)
	known, errSynced := n.cfg.Store.ReadSmall(syncedName, &synced)
	if h := n.coop.History(); !known && h.Len() > 0 {
		synced = min(h.At(history.Ref(h.Len()-1)).Time, n.cfg.Now().UnixMilli())
	}
	n.tellers.heard = heard.heard()
	n.tellers.saved = known
	n.tellers.synced.Store(synced)
	return errors.Join(errReversals, errWait, errHeard, errCompany, errSynced)
}

// lay copies the memory into a view.
func (m *tellerMemory) lay(h *view.Local) {
	h.Reversals = m.reversals
	h.TellerHeard = m.heard
	if m.synced.Load() != 0 {
		h.Synced = time.UnixMilli(m.synced.Load())
	}
}

// remember saves a small value whose loss must not stop the node.
func (n *Node) remember(name string, value any) {
	if err := n.cfg.Store.SetSmall(name, record.Marshal(value)); err != nil {
		n.cfg.Log.Warn("cannot save a local value", "name", name, "error", err)
	}
}

// updateTellerMemory runs before the replica's output is stored. A crash in between leaves a note of a reversal whose
// log is still current, which is not shown; the other order would lose the note.
func (n *Node) updateTellerMemory(out replica.Output) {
	if out.LeaderWait != nil {
		n.remember(leaderWaitName, out.LeaderWait)
	}
	if lost := n.coop.TakeReversal(); lost != nil && n.checkpoint.joined {
		n.panics(func() {
			if r, matters := tellers.NoteReversal(n.view(), lost); matters {
				n.addReversal(r)
			}
		})
	}
	if len(out.Gossip) > 0 && !n.tellers.warned && n.since(&n.tellers.synced) >= tellers.UnsyncedAfter {
		n.tellers.warned = true
		if why := tellers.UnsyncedWarning(n.view()); why != nil {
			n.events.say(why)
		}
	}
}

// rememberHeard runs after the replica's output is stored. In the other order, a crash could lose the ballots of a
// voter who then counts as heard.
func (n *Node) rememberHeard(out replica.Output) {
	if out.Heard != nil {
		n.tellers.heard = *out.Heard
		n.remember(heardName, newSavedHeard(*out.Heard))
		n.followers.wake()
	}
}

func (n *Node) addReversal(r view.Reversal) {
	kept := slices.DeleteFunc(slices.Clone(n.tellers.reversals), func(o view.Reversal) bool {
		return o.Log == r.Log || n.coop.Extends(o.Log)
	})
	n.tellers.reversals = append(kept[max(0, len(kept)-maxReversals+1):], r)
	n.remember(reversalsName, n.tellers.reversals)
	n.events.say(r.Summary())
}

func (n *Node) since(at *atomic.Int64) time.Duration {
	return n.cfg.Now().Sub(time.UnixMilli(at.Load()))
}

// noteContact records that the node has completed a pull or read a sync file.
func (n *Node) noteContact() {
	gap := n.since(&n.tellers.synced).Abs()
	if gap < syncedPrecision && n.tellers.saved && !n.files.last { // a deadline may depend on when a file was read
		return
	}
	n.tellers.synced.Store(n.cfg.Now().UnixMilli())
	n.tellers.warned, n.tellers.saved = false, true
	n.remember(syncedName, n.tellers.synced.Load())
	if gap >= tellers.UnsyncedAfter {
		n.followers.wake()
	}
}

// awaitContact gives a teller that is [tellers.UnsyncedWarning] up to maxPingWait to sync before it signs. After a
// failure it does not wait again for a day.
func (n *Node) awaitContact(ctx context.Context) {
	if n.since(&n.tellers.synced) < tellers.UnsyncedAfter || n.since(&n.tellers.awaited).Abs() < 24*time.Hour {
		return
	}
	defer n.tellers.awaited.Store(n.cfg.Now().UnixMilli())
	ctx, cancel := context.WithTimeout(ctx, maxPingWait)
	defer cancel()
	changed, err := n.Follow(ctx)
	var wait bool
	check := func() { wait = n.network != nil && tellers.UnsyncedWarning(n.view()) != nil }
	for err == nil && n.readDurable(ctx, check) == nil && wait {
		n.Probe()
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

// CheckSynced tries to sync if this device is [tellers.UnsyncedWarning], and returns that warning if it still is. An
// interactive caller should then ask the user before [Node.Do], which would sign anyway.
func (n *Node) CheckSynced(ctx context.Context) (warning error) {
	if n.since(&n.tellers.synced) < tellers.UnsyncedAfter || n.since(&n.tellers.accepted).Abs() < 24*time.Hour {
		return nil
	}
	n.awaitContact(ctx)
	err := n.Read(ctx, func(v *view.View) {
		if why := tellers.UnsyncedWarning(v); why != nil {
			warning = why
		}
	})
	if err != nil {
		return err
	}
	return warning
}

// AcceptUnsynced records the user's choice to sign without syncing, which silences [Node.CheckSynced] for a day.
func (n *Node) AcceptUnsynced() { n.tellers.accepted.Store(n.cfg.Now().UnixMilli()) }
