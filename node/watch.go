package node

import (
	"context"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/clock"
	"coop/node/desk"
	"coop/sync/replica"
)

// watch is what the loop does about this computer's clock.
type watch struct {
	clock.Clock
	cfg     Config
	coop    *coop.Coop
	replica *replica.Replica
	say     func(*reason.Reason)

	kept   clock.Clock // in the store
	shown  clock.Doubt
	looked int64 // when it was last looked at, in unix milliseconds
}

const (
	watchName  = "clock"
	watchEvery = time.Second
)

// begin reads what is kept of the clock. A home that kept nothing yet knows from its own
// records what it showed.
func (w *watch) begin() error {
	written, err := w.cfg.Store.ReadSmall(watchName, &w.Clock)
	if err != nil {
		return err
	}
	if !written {
		if at := w.wroteLast().UnixMilli(); at >= clock.Floor {
			w.Latest = at
		}
	}
	w.kept = w.Clock
	w.look()
	return err
}

// wroteLast is when this device last wrote.
func (w *watch) wroteLast() time.Time {
	return (&desk.Desk{Coop: w.coop}).Wrote(w.cfg.Home.Device().Public())
}

func (w *watch) due(now time.Time) bool {
	since := now.UnixMilli() - w.looked
	return since >= watchEvery.Milliseconds() || since <= -watchEvery.Milliseconds()
}

// look has the replica keep from what a wrong clock decides.
func (w *watch) look() {
	now := w.cfg.Now().UnixMilli()
	w.looked = now
	doubt := w.Look(now, clock.Others(w.replica.Peers(), w.coop))
	if doubt.Blocked && !w.shown.Blocked {
		w.say(doubt.Why)
	}
	w.shown = doubt
	w.replica.DoubtClock(doubt.Blocked)
	if !w.Differs(w.kept) || w.cfg.Store.Room() != nil {
		return
	}
	w.kept = w.Clock // also where it fails: it is tried again with what changes next, not at each look
	if err := w.cfg.Store.SetSmall(watchName, record.Marshal(w.Clock)); err != nil {
		w.cfg.Log.Warn("what this computer's clock showed is not kept", "error", err)
	}
}

// trusted says why nothing can be done now that this computer's clock decides, or nil.
func (w *watch) trusted() error {
	if w.look(); w.shown.Blocked {
		return w.shown.Why
	}
	return nil
}

// ClockOK notes that this computer's person says that its clock is right.
func (n *Node) ClockOK(ctx context.Context) error {
	return n.do(ctx, func() error {
		n.watch.Right(n.cfg.Now().UnixMilli(), clock.Others(n.replica.Peers(), n.coop))
		n.watch.look()
		return nil
	})
}
