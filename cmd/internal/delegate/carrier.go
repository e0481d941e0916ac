// Package delegate carries payments, listings and questions between a co-op and its network, on a computer that has a
// node of each. See docs/protocol/between-coops.md.
//
// It stores nothing. Each pass compares the two states and signs what is missing, so any delegate can finish another's
// work. Money follows only confirmed state, and the rules make a repeated step harmless.
package delegate

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"coop/crdt/ledger"
	"coop/crdt/network"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/node/desk"
	"coop/node/wish"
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

// A side is a snapshot of one of the two nodes.
type side struct {
	*desk.Desk // only its State and plain fields may be used
	node       *node.Node
	account    ledger.AccountKey // the outside account, or the co-op's in the network
	scale      uint32
	current    bool // whether its tellers are within reach
}

func look(ctx context.Context, n *node.Node) (s side, err error) {
	err = n.Read(ctx, func(d *desk.Desk) { s = side{Desk: d, node: n, current: d.State != nil && d.Reachable()} })
	switch {
	case err != nil:
	case s.Broken != nil:
		err = s.Broken
	case s.State == nil || !s.Joined || s.Me.ID == record.ID{}:
		err = reason.New("outside/not-here")
	}
	return s, err
}

// A pass is one comparison of the two sides.
type pass struct {
	ctx       context.Context
	home, hub side
	link      network.Link

	signed   int
	behind   bool        // whether it has left work for the next pass
	unsigned []record.ID // see [network.Report.Unsigned]
	err      error
}

func (c *Carrier) begin(ctx context.Context) (p *pass, err error) {
	p = &pass{ctx: ctx}
	if p.home, err = look(ctx, c.home); err == nil {
		p.hub, err = look(ctx, c.hub)
	}
	if err != nil {
		return nil, err
	}
	p.link, _ = p.home.State.Minuted.Network.Link()
	if p.hub.Me.ID != p.link.Terms.ID || !p.hub.State.People.IsNetwork() {
		return nil, reason.New("outside/not-here")
	}
	here, _ := p.home.State.People.Unit(p.link.Terms.Unit)
	there := p.hub.State.People.Units[0]
	p.home.account = ledger.AccountKey{Unit: here.Code, Owner: p.link.Account}
	p.home.scale = uint32(here.Scale)
	p.hub.account = ledger.AccountKey{Unit: there.Code, Owner: p.hub.Me.ID}
	p.hub.scale = uint32(there.Scale)
	return p, nil
}

func (p *pass) isDelegate() bool { return p.link.IsDelegate(p.home.State.People, p.home.Me) }

// command adapts a function to [wish.Wish].
type command func(*wish.Author) ([]wish.Statement, error)

func (c command) Statements(a *wish.Author) ([]wish.Statement, error) { return c(a) }

// do executes a command. A refusal that another signer or a later pass resolves does not fail the pass.
func (p *pass) do(on side, c command) error {
	ids, err := on.node.Do(p.ctx, c)
	p.signed += len(ids)
	expected := []string{network.Done, network.Waits, network.OwnBenefit, "outside/not-delegate", "erase/twice"}
	if err != nil && p.err == nil && !slices.Contains(expected, reason.Of(err).Code) {
		p.err = err
	}
	return err
}

func (p *pass) write(on side, all ...wish.Statement) error {
	return p.do(on, func(*wish.Author) ([]wish.Statement, error) { return all, nil })
}

func (p *pass) sign(on side, kind string, body any) error {
	return p.write(on, wish.Statement{Kind: kind, Body: record.MarshalFields(body)})
}

// isTied reports whether the membership in the network is confirmed to belong to this co-op. If it belongs to none
// yet, a delegate claims it.
func (p *pass) isTied() bool {
	own := network.Home{Coop: ledger.PartyOf(network.KindHome, p.home.State.People.Coop), Scale: p.home.scale}
	home, claimed := p.hub.State.Minuted.Network.Homes.Get(p.hub.Me.ID)
	if claimed && home != own {
		p.err = reason.New("outside/other-home")
	} else if p.isDelegate() && !p.hub.State.Network.Homes.Has(p.hub.Me.ID) {
		_ = p.sign(p.hub, network.KindHome, own)
	}
	return home == own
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
