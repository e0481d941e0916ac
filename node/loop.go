package node

import (
	"slices"
	"time"

	"coop/node/rollback"
	"coop/node/view"
	"coop/sync/replica"
)

// retryAfter is the time between attempts while the node cannot write records,
// or cannot record that the device may sign again.
const retryAfter = time.Second

// loop is the event loop, the only goroutine that uses the replica. While one
// batch is being written, it handles the inputs of the next.
func (n *Node) loop() {
	defer close(n.stopped)
	_ = n.fail(n.catchUnreadable(n.run)) // damage that surfaces outside an input ends the loop, not the process
}

// run handles inputs until the node is closed.
func (n *Node) run() {
	n.coop.TakeReversal() // marks the log that the previous run has shown
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case in := <-n.commits.intake(n.inputs):
			n.handle(in)
			n.drain()
		case err := <-n.commits.synced:
			n.finish(n.commits.syncing, n.fail(err))
		case <-timer.C:
			n.handle(input{do: func() error { n.replica.Tick(n.cfg.Now()); return nil }})
		case <-n.quit:
			n.shutDown()
			return
		}
		if n.commits.syncing != nil {
			continue
		}
		n.avoidTruncatedCaches()
		n.clock.Poll()
		n.reviews.publish(n)
		n.tendWriting()
		n.commit()
		timer.Reset(n.runDueWork())
		n.rewindIfDiskFilled()
	}
}

// avoidTruncatedCaches replaces the caches before reading them would fault.
func (n *Node) avoidTruncatedCaches() {
	if n.snapshots.Truncated() {
		n.replaceDamagedCaches()
	}
}

// runDueWork does the background work that is due, and returns how long the loop
// may sleep until more is.
func (n *Node) runDueWork() time.Duration {
	if left, waits := n.peerSearchLeft(); waits && left <= 0 {
		n.flush()
		n.rollback.Alone()
		n.commit() // write the automatic records that were held back
	}
	n.signOutbox()
	n.redoEditsInLoop()
	n.returnLoanedPhrase()
	n.repairStore()
	n.rememberDelivery()
	if n.eraser.Due() {
		n.flush()
		n.eraser.Scrub()
	}
	if left, owed := n.snapshots.Due(); owed && left <= 0 {
		n.writeCaches(func() { _ = n.fail(n.snapshots.SeeTo()) })
	}
	left, waits := n.addrBook.SeeTo(n.cfg.Now())
	wait := n.replica.NextTick(n.cfg.Now()).Sub(n.cfg.Now())
	if waits {
		wait = min(wait, left)
	}
	if left, pending := n.eraser.Next(); pending {
		wait = min(wait, left)
	}
	if left, owed := n.snapshots.Due(); owed {
		wait = min(wait, left)
	}
	if left, waits := n.peerSearchLeft(); waits {
		wait = min(wait, max(left, retryAfter))
	}
	if left := n.reviewUnsentFiles(); left > 0 {
		wait = min(wait, left)
	}
	if !n.Writing.Idle() {
		wait = min(wait, n.Writing.NextTick())
	}
	if n.writable() != nil {
		wait = max(wait, retryAfter) // due work cannot be done, so avoid a busy loop
	}
	return wait
}

// shutDown commits the queued inputs and saves the state that speeds up the next
// start.
func (n *Node) shutDown() {
	n.avoidTruncatedCaches()
	n.drain()
	n.stopWriting()
	if n.files.read {
		n.resumeWithoutPeer() // so that the next sync file acknowledges what was read
	}
	n.commit()
	n.passKeysBeforeClosing()
	n.flush()
	n.repairStore()
	n.eraser.Scrub()
	n.writeCaches(n.snapshots.SaveAll)
	n.addrBook.Keep()
	if n.network != nil {
		saveSightings(n.others, n.cfg.Store, n.cfg.Log)
	}
}

// peerSearchLeft returns how much longer the node looks for a peer who can
// confirm what this device has signed. It reports false if the node needs no
// such peer, has found one, or has no network.
func (n *Node) peerSearchLeft() (left time.Duration, waits bool) {
	live := func(p replica.Peer) bool { return p.Live }
	if !n.rollback.Asks() || n.network == nil || slices.ContainsFunc(n.replica.Peers(), live) {
		return 0, false
	}
	return n.attached.Add(rollback.AskMax).Sub(n.cfg.Now()), true
}

// drain handles the inputs that are already queued, so that they share one
// batch.
func (n *Node) drain() {
	for range maxBatchInputs {
		select {
		case in := <-n.commits.intake(n.inputs):
			n.handle(in)
		default:
			return
		}
	}
}

// handle runs one input and adds it to the next batch. An unreadable record or a
// bug fails the input or stops the node from writing, but does not crash the
// program.
func (n *Node) handle(in input) {
	n.avoidTruncatedCaches()
	var err error
	guard := n.readOrFail
	if !in.readOnly {
		guard = n.writeOrStop
		err = n.writable()
	}
	if err == nil {
		n.commits.mayHaveWritten = n.commits.mayHaveWritten || !in.readOnly
		err = n.runOrReload(func() error { return guard(in.do) })
	}
	// A rejection may depend on records that are not durable yet, so it is also
	// reported only after the batch is written.
	refused := in
	if err != nil {
		refused.notifySealed(err)
		in = input{done: func(error) { refused.notifyDone(err) }}
	}
	n.commits.pending = append(n.commits.pending, in)
}

// writeCaches calls write, a method of [snapshot.Saver], once all records are stored.
// It does nothing if the node cannot write.
func (n *Node) writeCaches(write func()) {
	n.flush()
	if n.writable() == nil {
		_ = n.fail(n.catchUnreadable(write))
	}
}

// purgeCaches removes erased texts from the caches on disk, and from what views have derived, such as search indexes.
func (n *Node) purgeCaches() {
	n.viewCache = view.Cache{}
	n.rebuildCaches()
}

// rebuildCaches discards the caches and writes new ones from the current state.
func (n *Node) rebuildCaches() {
	n.snapshots.Invalidate()
	n.writeCaches(n.snapshots.SaveAll)
}
