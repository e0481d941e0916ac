package node

import (
	"slices"
	"time"

	"coop/node/vigil"
	"coop/sync/replica"
)

// retryAfter is how often a node that cannot write, or not note that it may sign
// again, looks whether it can.
const retryAfter = time.Second

// loop is the one goroutine that touches the replica. While one commit is synced it handles the inputs of the next.
func (n *Node) loop() {
	defer close(n.stopped)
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
			n.windUp()
			return
		}
		if n.commits.syncing != nil {
			continue
		}
		n.clock.Poll()
		n.commit()
		timer.Reset(n.chores())
	}
}

// chores does what is due beside the inputs, and returns how long the loop may sleep.
func (n *Node) chores() time.Duration {
	if left, waits := n.looksFor(); waits && left <= 0 {
		n.flush()
		n.vigil.Alone()
		n.commit() // what the device owes
	}
	if n.eraser.Due() {
		n.flush()
		n.eraser.Scrub()
	}
	if left, owed := n.cacher.Due(); owed && left <= 0 {
		n.cache(func() { _ = n.fail(n.cacher.SeeTo()) })
	}
	left, waits := n.places.SeeTo(n.cfg.Now())
	wait := n.replica.NextTick(n.cfg.Now()).Sub(n.cfg.Now())
	if waits {
		wait = min(wait, left)
	}
	if left, pending := n.eraser.Next(); pending {
		wait = min(wait, left)
	}
	if left, owed := n.cacher.Due(); owed {
		wait = min(wait, left)
	}
	if left, waits := n.looksFor(); waits {
		wait = min(wait, max(left, retryAfter))
	}
	if n.writable() != nil {
		wait = max(wait, retryAfter) // what is due cannot be done, and would be due again at once
	}
	return wait
}

// windUp finishes what was begun, and keeps what spares the next start some work.
func (n *Node) windUp() {
	n.drain()
	n.commit()
	n.flush()
	n.eraser.Scrub()
	n.cache(n.cacher.SaveAll)
	n.places.Keep()
	if n.network != nil {
		keepOthers(n.others, n.cfg.Store, n.cfg.Log)
	}
}

// looksFor returns how much longer somebody is looked for who can say what this device signed;
// false if nobody is any more, or somebody was found.
func (n *Node) looksFor() (left time.Duration, waits bool) {
	live := func(p replica.Peer) bool { return p.Live }
	if !n.vigil.Asks() || n.network == nil || slices.ContainsFunc(n.replica.Peers(), live) {
		return 0, false
	}
	return n.attached.Add(vigil.AskMax).Sub(n.cfg.Now()), true
}

// drain handles what is queued, so that it shares one commit.
func (n *Node) drain() {
	for range inputsMost {
		select {
		case in := <-n.commits.intake(n.inputs):
			n.handle(in)
		default:
			return
		}
	}
}

// handle does one input. A record that cannot be read breaks the node, not the
// program.
func (n *Node) handle(in input) {
	var err error
	if !in.reads {
		err = n.writable()
	}
	if err == nil {
		n.commits.begun = n.commits.begun || !in.reads
		err = n.guard(in.do)
	}
	if refused := in; err != nil { // which may rest on records that are not durable yet
		refused.isSealed(err)
		in = input{done: func(error) { refused.isDone(err) }}
	}
	n.commits.handled = append(n.commits.handled, in)
}

// cache has the cacher write, once all that is held is stored.
func (n *Node) cache(write func()) {
	if n.flush(); n.writable() == nil {
		_ = n.fail(loading(write))
	}
}

// rebuildCaches discards the caches and writes new ones from the current state.
func (n *Node) rebuildCaches() {
	n.cacher.Invalidate()
	n.cache(n.cacher.SaveAll)
}
