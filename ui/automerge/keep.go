package automerge

import (
	"context"
	"time"

	"coop/crdt/reason"
)

// This file keeps the bridge on without a command that waits for it, also across restarts.

// retryInterval is the pause between attempts to serve, as while the keys are locked.
const retryInterval = time.Second

// A keeper serves in the background.
type keeper struct {
	stop func()
	done chan struct{}

	// The bridge's lock guards the rest.
	address Address
	failure error         // why it is not serving, or nil
	tried   chan struct{} // closed once one of the two is known
}

// Resume serves in the background if [Bridge.Start] was called in an earlier run. Only a node that keeps running should
// call it.
func (b *Bridge) Resume() {
	b.switching.Lock()
	defer b.switching.Unlock()
	if b.isKeptOn() {
		b.keep()
	}
}

// isKeptOn reports whether [Bridge.Start] was called, in any run, and not undone.
func (b *Bridge) isKeptOn() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.store != nil && b.store.On
}

func (b *Bridge) hasKeeper() bool {
	b.switching.Lock()
	defer b.switching.Unlock()
	return b.keeper != nil
}

// Start serves in the background until [Bridge.Stop] is called, and makes [Bridge.Resume] do the same. If the bridge is
// on already, it only returns the address.
func (b *Bridge) Start() (at Address, err error) {
	b.switching.Lock()
	defer b.switching.Unlock()
	if err := b.cfg.Node.KeyLock.Pass(); err != nil {
		return at, err
	}
	wasOn := b.keeper != nil
	if wasOn {
		if at, err = b.keeper.await(b); err == nil {
			return at, nil
		}
		b.stopKeeper() // and try again now
	}
	b.keep()
	at, err = b.keeper.await(b)
	if err == nil {
		err = b.locked(func() error { return b.store.setOn(true) })
	}
	if err != nil && !wasOn {
		b.stopKeeper()
	}
	return at, err
}

// Stop undoes [Bridge.Start], and reports whether the bridge was on. It signs the edits that have arrived.
func (b *Bridge) Stop() (wasOn bool, err error) {
	b.switching.Lock()
	defer b.switching.Unlock()
	b.stopKeeper()
	err = b.locked(func() error {
		wasOn = b.store != nil && b.store.On
		if wasOn {
			return b.store.setOn(false)
		}
		if b.session != nil {
			return reason.New("automerge/foreground")
		}
		return nil
	})
	return wasOn, err
}

func (b *Bridge) stopKeeper() {
	if b.keeper != nil {
		b.keeper.stop()
		<-b.keeper.done
		b.keeper = nil
	}
}

// keep starts a keeper.
func (b *Bridge) keep() {
	ctx, stop := context.WithCancel(b.life)
	k := &keeper{stop: stop, done: make(chan struct{}), tried: make(chan struct{})}
	b.keeper = k
	go func() {
		defer close(k.done)
		for {
			err := b.Serve(ctx, func(at Address) { k.note(b, at, nil) })
			if ctx.Err() != nil {
				b.report(err)
				k.note(b, Address{}, ctx.Err())
				return
			}
			if k.note(b, Address{}, err) {
				b.report(err)
			}
			select {
			case <-ctx.Done():
				return
			case <-time.After(retryInterval):
			}
		}
	}()
}

// note records the result of an attempt, and reports whether it was the first.
func (k *keeper) note(b *Bridge, at Address, failure error) (isFirst bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	isFirst = k.address == Address{} && k.failure == nil
	k.address = at
	k.failure = failure
	if isFirst {
		close(k.tried)
	}
	return isFirst
}

// await returns the result of the latest attempt, once there is one.
func (k *keeper) await(b *Bridge) (Address, error) {
	<-k.tried
	b.mu.Lock()
	defer b.mu.Unlock()
	return k.address, k.failure
}
