// Package delegate carries payments, listings and questions between a co-op and its network, on a computer that has a
// node of each. See docs/protocol/between-coops.md.
//
// It stores nothing. Each pass compares the two states and signs what is missing, so any delegate can finish another's
// work. Money follows only confirmed state, and the rules make a repeated step harmless.
package delegate

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
)

// A Carrier works between two nodes. Its methods are safe for concurrent use.
type Carrier struct {
	home, hub *node.Node
	deputy    atomic.Bool // whether the user is not the first of the delegates

	mu       sync.Mutex // held during a pass; the fields below only save work
	audit    audit
	up, down mirror
	relayed  map[record.ID]bool // the messages that need no further look
}

// New returns a carrier between the node of a co-op and that of its network, the hub.
func New(home, hub *node.Node) *Carrier {
	return &Carrier{home: home, hub: hub, relayed: map[record.ID]bool{}}
}

// maxBatch is about how many records one pass signs or audits, so that a backlog does not hold up payments.
const maxBatch = 64

// Step makes one pass. It returns the number of records that it signed, and whether another pass is due at once.
func (c *Carrier) Step(ctx context.Context) (signed int, more bool, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	p, err := c.begin(ctx)
	if err != nil {
		return 0, false, err
	}
	c.deputy.Store(p.link.Terms.Delegates[0] != p.home.Me.ID)
	if p.isTied() {
		c.work(p)
	}
	if p.err == nil && !p.link.Closed {
		p.err = p.unitErr
	}
	return p.signed, p.signed > 0 || p.behind, p.err
}

func (c *Carrier) work(p *pass) {
	if p.isDelegate() || p.home.State.People.IsOfficer(p.home.Me) {
		p.carryPayments()
	}
	if p.signed > 0 { // the snapshots are out of date
		return
	}
	if p.isDelegate() {
		p.report(&c.audit)
		if p.behind {
			return
		}
		p.relayQuestions(c.relayed)
		p.behind = c.up.update(p, p.home, p.hub)
		if p.behind {
			return
		}
	}
	c.down.update(p, p.hub, p.home)
}

// Sync makes passes until none is due. What awaits confirmation then is left for the next call.
func (c *Carrier) Sync(ctx context.Context) error {
	const maxSigningPasses = 1000
	for passes := 0; passes < maxSigningPasses; {
		signed, more, err := c.Step(ctx)
		if !more {
			return err
		}
		passes += min(signed, 1)
	}
	return nil
}

// Run calls [Carrier.Sync] whenever either node changes, until ctx ends or a node stops. It passes each error to
// failed, unless that repeats the previous one.
func (c *Carrier) Run(ctx context.Context, failed func(error)) {
	const (
		pause     = 20 * time.Millisecond
		headStart = 300 * time.Millisecond
		idle      = 10 * time.Second
	)
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	home, _ := c.home.Follow(ctx) // Sync fails for the same reasons
	hub, _ := c.hub.Follow(ctx)
	for last := ""; ; time.Sleep(pause) {
		switch err := c.Sync(ctx); {
		case ctx.Err() != nil || errors.Is(err, node.ErrClosed) || reason.Is(err, "outside/not-here"):
			return
		case err != nil && err.Error() != last:
			last = err.Error()
			failed(err)
		}
		select {
		case <-home:
		case <-hub:
		case <-time.After(idle):
		case <-ctx.Done():
		}
		if c.deputy.Load() { // so that two who are online seldom sign the same step
			time.Sleep(headStart)
		}
	}
}
