package node

import (
	"context"
	"slices"
	"time"

	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/store"
)

const (
	firstVerifyAfter = 3 * time.Second // leaves the start to more urgent work
	verifyEvery      = 24 * time.Hour
	verifyRestFactor = 20 // the background check rests this many times as long as it works

	scanRecords       = 4096        // how many records [Node.Verify] reads in one pass of the loop
	retryRebuildAfter = time.Minute // the delay after a failed rebuild of the store
)

// repairState is the loop's progress in repairing a damaged store.
type repairState struct {
	scanned   bool      // whether all records were read since the damage was found
	positions []int     // the damaged records that the replica asks for
	notBefore time.Time // the earliest time for a rebuild, by the monotonic clock and not the node's
}

// verifyInBackground checks the store's files and the caches soon after the
// start and then daily, until the node stops.
func (n *Node) verifyInBackground() {
	var resumed time.Time
	rest := func(d time.Duration) bool {
		select {
		case <-time.After(d):
			resumed = time.Now()
			return true
		case <-n.stopped:
			return false
		}
	}
	for wait := firstVerifyAfter; rest(wait); wait = verifyEvery {
		err := n.verifyFiles(context.Background(), func() bool { return rest(verifyRestFactor * time.Since(resumed)) })
		if err != nil && err != ErrClosed {
			n.cfg.Log.Warn("cannot verify the store", "error", err)
		}
	}
}

// verifyFiles compares the store's files and the caches with their checksums. The
// loop sees to any damage, so that is not an error.
func (n *Node) verifyFiles(ctx context.Context, proceed func() bool) error {
	if err := n.cfg.Store.VerifyFiles(proceed); err != nil && !reason.Is(err, store.Damaged) {
		return err
	}
	return n.read(ctx, func() {
		if !n.snapshots.Intact() {
			n.replaceDamagedCaches()
		}
	})
}

// Verify checks the store's files, the caches and every record at once, and
// returns the number of records. Afterwards, the view reports any damage that
// the node could not repair without peers.
func (n *Node) Verify(ctx context.Context) (records int, err error) {
	if err := n.verifyFiles(ctx, func() bool { return ctx.Err() == nil }); err != nil {
		return 0, err
	}
	records = n.cfg.Store.Count()
	for from := 0; from < records && err == nil; from += scanRecords {
		if asked := n.read(ctx, func() { err = n.scan(from, min(from+scanRecords, records)) }); asked != nil {
			return 0, asked
		}
	}
	if err != nil {
		return 0, err
	}
	return records, n.readDurable(ctx, n.repairStore)
}

func (n *Node) scan(from, to int) error {
	return n.cfg.Store.Scan(from, to, func(pos int) record.ID { return n.coop.History().ID(history.Ref(pos)) })
}

// repairStore takes the next steps if the store is damaged. It finds all damaged
// records and has the replica fetch them, stores the copies that have arrived,
// and rebuilds the database once none is missing.
func (n *Node) repairStore() {
	positions, found := n.cfg.Store.Damage()
	if !found || n.writable() != nil {
		return
	}
	n.flush()
	if !n.repair.scanned || !slices.Equal(positions, n.repair.positions) {
		n.findDamagedRecords()
	}
	if refs, rs := n.replica.TakeRepairs(); len(rs) > 0 {
		positions := make([]int, len(refs))
		for i, ref := range refs {
			positions[i] = int(ref)
		}
		if err := n.cfg.Store.Repair(positions, rs); err != nil {
			n.cfg.Log.Error("cannot store the copies of damaged records", "error", err)
		}
		n.requestDamagedRecords()
	}
	if len(n.repair.positions) > 0 || time.Now().Before(n.repair.notBefore) {
		return
	}
	if err := n.cfg.Store.Rebuild(); err != nil {
		n.cfg.Log.Error("cannot rebuild the damaged store", "error", err)
		n.repair.notBefore = time.Now().Add(retryRebuildAfter)
		return
	}
	n.repair = repairState{}
	n.events.say(reason.New("damage/repaired"))
	n.followers.wake()
}

// findDamagedRecords reads the whole store, because damage rarely ends with the
// record at which it was noticed.
func (n *Node) findDamagedRecords() {
	if err := n.scan(0, n.cfg.Store.Count()); err != nil {
		n.cfg.Log.Error("cannot scan the damaged store", "error", err)
	}
	n.repair.scanned = true
	n.requestDamagedRecords()
	if len(n.repair.positions) > 0 && !n.replica.HasUnstored() {
		n.rebuildCaches() // the next start cannot replay those records
	}
	n.followers.wake()
}

// requestDamagedRecords tells the replica which records the store cannot read.
func (n *Node) requestDamagedRecords() {
	n.repair.positions, _ = n.cfg.Store.Damage()
	refs := make([]history.Ref, len(n.repair.positions))
	for i, pos := range n.repair.positions {
		refs[i] = history.Ref(pos)
	}
	n.replica.SetDamaged(refs)
}

// damageWarning returns the warning about a damaged store, or nil.
func (n *Node) damageWarning() *reason.Reason {
	switch positions, found := n.cfg.Store.Damage(); {
	case !found:
		return nil
	case len(positions) == 0:
		return reason.New("damage/files")
	default:
		return reason.New("damage/records", len(positions))
	}
}
