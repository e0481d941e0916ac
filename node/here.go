package node

import (
	"context"
	"maps"
	"slices"

	"coop/crdt/reason"
	"coop/node/desk"
	"coop/sync/replica"
)

// desk returns what this node knows now.
func (n *Node) desk() *desk.Desk {
	d := &desk.Desk{Coop: n.coop, Device: n.cfg.Home.Device().Public(), Now: n.cfg.Now(), Load: n.load, Here: n.here(),
		Lately: &n.lately}
	if n.replica != nil {
		d.Peers, d.Delays = n.replica.Peers(), n.replica.Delays()
		n.others.See(n.coop, d.Peers)
		d.Others = n.others.Clone()
		desk.DropCards(n.cards, d.Peers, n.coop.Introduced)
		d.Cards = slices.Collect(maps.Values(n.cards))
	}
	if n.network != nil {
		d.Since, d.Where = n.attached, map[replica.SessionID]string{}
		for _, p := range d.Peers {
			d.Where[p.Session] = n.network.Addr(p.Session)
		}
	}
	if n.coop.History().Len() > 0 {
		d.State = n.coop.State()
		d.Me, _ = d.State.People.Author(d.Device)
	}
	return d
}

// here returns what is to be said of this computer.
func (n *Node) here() desk.Here {
	secrets := n.cfg.Home.Secrets()
	h := desk.Here{
		Proof: n.vigil.Proof(), Events: n.events.recent(), Waits: ifSaid(n.door.Waits), ShutOut: ifSaid(n.door.ShutOut),
		Words: secrets.Words != "", Card: n.cardWords, Guard: n.Latch.Guard(), Locked: n.Latch.Locked(),
		HasPhoto: n.photos.Has, Differ: n.Oracle.Found(), Backup: n.Backups.Last(),
	}
	n.Attention.Lay(&h)
	if n.replica != nil {
		doubt := n.clock.Check()
		h.Joined, h.Clock, h.ClockBlocked = n.replica.Joined(), doubt.Why, doubt.Blocked
	}
	h.Known = h.Joined || secrets.Kept.Back && desk.Reaches(n.coop, secrets.Kept.Anchors)
	none := func() []string { return nil }
	if h.Addrs, h.Relays = none, none; n.network != nil {
		h.Addrs, h.Relays = n.network.Addrs, n.network.Relays
	}
	h.NotIn = reason.New("node/not-admitted")
	if why := n.vigil.Why(); why != nil {
		h.NotIn = why
	}
	h.Broken = n.cannotWrite()
	return h
}

// cannotWrite says why nothing can be written now, or nil.
func (n *Node) cannotWrite() *reason.Reason {
	switch err := n.writable(); {
	case err != nil:
		return reason.Of(err)
	case n.vigil.Blocked() != nil:
		return n.vigil.Blocked()
	case n.coop.Outdated() != nil:
		return reason.Of(n.coop.Outdated())
	}
	return n.vigil.Excluded()
}

// TrustHome lets this device sign although its marker speaks against it: its person knows that
// there is no other copy of this home.
func (n *Node) TrustHome(ctx context.Context) error {
	return n.do(ctx, func() error {
		if why := n.vigil.Never(); why != nil {
			return why
		}
		if n.vigil.Why() != nil && (!n.replica.Joined() || n.coop.History().Len() == 0) {
			return reason.New("home/nothing-to-trust")
		}
		n.commit() // the marker must not be ahead of the disk
		if n.flush(); n.broken != nil {
			return n.broken
		}
		return n.vigil.Trust()
	})
}

// Allow takes what is delayed of somebody, who is named as people type it, and lets them bring more.
func (n *Node) Allow(ctx context.Context, who string) error {
	return n.do(ctx, func() error {
		d := n.desk()
		if d.State == nil { // a newcomer may need it in order to join
			return d.NotIn
		}
		m, err := desk.FindMember(d.State, who)
		if err == nil {
			n.replica.Allow(m.ID)
		}
		return err
	})
}

// ClockOK notes that this computer's person says that its clock is right.
func (n *Node) ClockOK(ctx context.Context) error {
	return n.do(ctx, func() error {
		n.clock.Confirm()
		return nil
	})
}
