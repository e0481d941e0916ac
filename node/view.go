package node

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"coop/crdt/reason"
	"coop/node/desk"
	"coop/node/keys"
	"coop/node/store"
	"coop/sync/replica"
)

// view returns a read view of the node's current state.
func (n *Node) view() *desk.Desk {
	d := &desk.Desk{Coop: n.coop, Device: n.cfg.Home.Device().Public(), Now: n.cfg.Now(), Load: n.load,
		Here: n.localStatus(), Lately: &n.lately, Panics: n.panics, Keyring: n.keyring}
	d.Refused, d.Searches = n.refusals.snapshot().has, n.Attention.Searches()
	if n.Customers != nil {
		d.Requests = n.Customers.All()
	}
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
	if network, ok := n.network.(measuringNetwork); ok {
		d.Links = sync.OnceValue(func() desk.Links { return n.links(network, d.Where) })
	}
	if n.coop.History().Len() > 0 {
		d.State = n.coop.State()
		d.Me, _ = d.State.People.Author(d.Device)
	}
	return d
}

// localStatus returns the part of the view that describes this device.
func (n *Node) localStatus() desk.Here {
	secrets := n.cfg.Home.Secrets()
	h := desk.Here{
		Proof: n.vigil.Proof(), Events: n.events.recent(),
		Waits: nilIfZero(n.handshake.Waits), ShutOut: nilIfZero(n.handshake.ShutOut),
		Words: secrets.Words != "", Card: n.cardWords, Guard: n.Latch.Guard(), Locked: n.Latch.Locked(),
		HasPhoto: n.photos.Has, HasAttachment: n.photos.Attachments.Has,
		Differ: n.Oracle.Found(), Backup: n.Backups.Last(),
	}
	h.AppDiffers, h.HostHealth = n.events.appDiffers, n.events.hostHealth
	h.Seat = n.seat
	h.Origin = n.cfg.Home.Origin()
	n.Attention.Lay(&h)
	n.tellers.lay(&h)
	n.files.lay(&h, n.coop.History().Len())
	n.contacts.lay(&h, n.cfg.Now())
	h.OftenMet = n.company.oftenMet(n.cfg.Now())
	if n.replica != nil {
		doubt := n.clock.Check()
		h.Joined = n.replica.Joined()
		h.Clock = doubt.Why
		h.ClockBlocked = doubt.Blocked
	}
	h.Known = h.Joined || (secrets.Kept.Back && desk.Reaches(n.coop, secrets.Kept.Anchors))
	none := func() []string { return nil }
	h.Addrs, h.Relays = none, none
	if n.network != nil {
		h.Addrs, h.Relays = n.network.Addrs, n.network.Relays
	}
	h.FromHome = n.fromHomeStatus
	h.FromAfar = n.fromHome.prospect
	h.NotIn = reason.New("node/not-admitted")
	if why := n.vigil.Why(); why != nil {
		h.NotIn = why
	}
	h.Broken = n.cannotWrite()
	h.Damage = n.damageWarning()
	h.Bugs = n.coop.Bugs()
	return h
}

// cannotWrite returns the reason why the device cannot write records now, or
// nil.
func (n *Node) cannotWrite() *reason.Reason {
	switch err := n.writable(); {
	case err != nil:
		return reason.Of(err)
	case n.vigil.Blocked() != nil && !n.maySignWithoutPeer():
		return n.vigil.Blocked()
	case n.coop.ReadOnly() != nil:
		return reason.Of(n.coop.ReadOnly())
	}
	return n.vigil.Excluded()
}

// Read calls f with a consistent view of the node's state. It runs f in the
// event loop, so f must be quick, must not wait for the node, and must not
// retain the view's Coop. Read returns when the records that f saw are durable,
// or their write has failed.
func (n *Node) Read(ctx context.Context, f func(*desk.Desk)) error {
	return n.readDurable(ctx, func() { f(n.view()) })
}

// doWithView is like [queue.do], but passes f a view. It fails if the node has
// no co-op to show yet.
func (n *Node) doWithView(ctx context.Context, f func(*desk.Desk) error) error {
	return n.do(ctx, func() error {
		d := n.view()
		if d.State == nil || !d.Known {
			return d.NotIn
		}
		return n.readOrFail(func() error { return f(d) })
	})
}

// Look returns a view of a data directory on which no node is running. The
// view's Known field reports whether the store holds the co-op that the
// directory has joined or was invited to. Look writes nothing except caches.
func Look(home *keys.Home, s *store.Store, now time.Time) (d *desk.Desk, err error) {
	n, err := loadNode(Config{Home: home, Store: s, Log: slog.New(slog.DiscardHandler),
		Now: func() time.Time { return now }})
	if err != nil {
		return nil, err
	}
	invite, err := InviteOf(home)
	if err != nil {
		return nil, err
	}
	d = n.view()
	d.Known = d.State != nil && (invite == nil || desk.Holds(n.coop, *invite))
	return d, nil
}
