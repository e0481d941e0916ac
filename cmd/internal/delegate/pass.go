package delegate

import (
	"context"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/network"
	"coop/node"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/service/peers"
	"coop/node/view"
)

// A side is a snapshot of one of the two nodes.
type side struct {
	*view.View // only its State and plain fields may be used
	node       *node.Node
	account    ledger.AccountKey // the outside account, or the co-op's in the network
	scale      uint32
	current    bool // whether its tellers are within reach
}

// snapshot reads a node's side. It fails if the node is broken, or has not joined.
func snapshot(ctx context.Context, n *node.Node) (s side, err error) {
	err = n.Read(ctx, func(v *view.View) {
		s = side{View: v, node: n, current: v.State != nil && peers.TellersReachable(v)}
	})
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
	unitErr   error // why the two sides' units do not trade, or nil

	signed   int
	behind   bool        // whether it has left work for the next pass
	unsigned []record.ID // see [network.Report.Unsigned]
	err      error
}

func (c *Carrier) begin(ctx context.Context) (p *pass, err error) {
	p = &pass{ctx: ctx}
	if p.home, err = snapshot(ctx, c.home); err != nil {
		return nil, err
	}
	if p.hub, err = snapshot(ctx, c.hub); err != nil {
		return nil, err
	}
	p.link, _ = p.home.State.Committed.Network.Link()
	if p.hub.Me.ID != p.link.Terms.ID || !p.hub.State.People.IsNetwork() {
		return nil, reason.New("outside/not-here")
	}
	here, _ := p.home.State.People.Unit(p.link.Terms.Unit)
	there := p.hub.State.People.Units[0]
	p.home.account = ledger.AccountKey{Unit: here.Code, Owner: p.link.Account}
	p.home.scale = uint32(here.Scale)
	p.hub.account = ledger.AccountKey{Unit: there.Code, Owner: p.hub.Me.ID}
	p.hub.scale = uint32(there.Scale)
	p.unitErr = outside.CheckUnit(p.home.State.Committed, there.Code)
	return p, nil
}

func (p *pass) isDelegate() bool { return p.link.IsDelegate(p.home.State.People, p.home.Me) }

// do executes a command. A refusal that another signer or a later pass resolves does not fail the pass.
func (p *pass) do(on side, c command.Upkeep) error {
	ids, err := on.node.Do(p.ctx, c)
	p.signed += len(ids)
	expected := []string{
		network.Done, network.Waits, network.OwnBenefit, network.Full, "outside/not-delegate", "erase/twice",
	}
	if err != nil && p.err == nil && !slices.Contains(expected, reason.Of(err).Code) {
		p.err = err
	}
	return err
}

func (p *pass) write(on side, all ...command.Unsigned) error {
	return p.do(on, func(*command.Author) ([]command.Unsigned, error) { return all, nil })
}

func (p *pass) sign(on side, kind string, body any) error {
	return p.write(on, command.Unsigned{Kind: kind, Body: record.MarshalFields(body)})
}

// isTied reports whether the membership in the network is confirmed to belong to this co-op. If it belongs to none
// yet, a delegate claims it.
func (p *pass) isTied() bool {
	own := network.Home{Coop: ledger.PartyOf(network.KindHome, p.home.State.People.Coop), Scale: p.home.scale}
	home, claimed := p.hub.State.Committed.Network.Homes.Get(p.hub.Me.ID)
	if claimed && home.Coop != own.Coop {
		p.err = reason.New("outside/other-home")
	} else if p.isDelegate() && !p.hub.State.Network.Homes.Has(p.hub.Me.ID) {
		_ = p.sign(p.hub, network.KindHome, own)
	}
	return home.Coop == own.Coop
}
