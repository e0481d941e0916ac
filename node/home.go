package node

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/keys"
	"coop/node/store"
	"coop/sync/replica"
	"coop/sync/wire"
)

// replicaConfig says who this node is.
func (n *Node) replicaConfig() (replica.Config, error) {
	home := n.cfg.Home
	key, secrets := home.Device(), home.Secrets()
	transportKey := record.NewPrivate(secrets.Transport)
	transport := wire.TransportIdentity(transportKey.Public())
	c := replica.Config{
		Coop: n.coop, CoopID: secrets.Coop, Key: key, Forked: n.vigil.Proof() != nil, Device: key.Public(),
		Transport: transport, TransportKey: transportKey, Secret: secrets.Network,
		Card: secrets.Card, Agent: n.cfg.Agent, Random: newRandom(n.cfg.Seed), Load: n.commits.record,
		Stage: func() (replica.Area, error) { return n.cfg.Store.Stage() }, StagedMost: n.cfg.StagedMost,
	}
	c.ShowSig = key.Sign(record.DomainTransport, wire.TransportClaim(secrets.Coop, transport))
	invite, err := InviteOf(home)
	switch {
	case err != nil:
		return c, err
	case invite != nil:
		own, notOwn := member.ParseDeviceCard(c.Card)
		c.Joined = func(held *coop.Coop) bool {
			return desk.Holds(held, *invite) &&
				(held.Stands(key.Public()) || notOwn == nil && held.MayAdd(own.Root, own.Device))
		}
	case !desk.Reaches(n.coop, secrets.Kept.Anchors):
		c.Joined = func(held *coop.Coop) bool { return desk.Refilled(held, secrets.Kept.Anchors) }
	}
	return c, nil
}

// keeper has the home know what it must know without the store: that this node has joined, for should what its invite
// names ever be taken back it is a member's node all the same; and the anchors of epochs that the minutes reached, with
// which no later fold decides those anew.
type keeper struct {
	home    *keys.Home
	replica *replica.Replica
	joined  bool        // it was in its co-op, and holds what it held then
	anchors []record.ID // that the home keeps
}

// owes reports whether there is something to keep. A node that is not in keeps what it knew before, and so does one
// that cannot judge who the tellers are.
func (k *keeper) owes() bool {
	c := k.replica.Coop()
	if !k.replica.Joined() || c.History().Len() == 0 || k.joined && c.Outdated() != nil {
		return false
	}
	return !k.joined || !slices.Equal(c.Minutes().Anchors(), k.anchors)
}

func (k *keeper) keep() error {
	k.joined, k.anchors = true, k.replica.Coop().Minutes().Anchors()
	return k.home.Keep(func(kept *keys.Kept) { kept.Joined, kept.Back, kept.Anchors = true, false, k.anchors })
}

// InviteOf returns the invite of a newcomer's home; nil of one that has joined, or whose person
// founded.
func InviteOf(home *keys.Home) (*member.Invite, error) {
	if home.Secrets().Kept.Joined {
		return nil, nil
	}
	invite, err := member.ParseInvite(home.Secrets().Invite)
	if err != nil {
		return nil, reason.New("home/invite-unreadable", err)
	}
	return &invite, nil
}

// Knocks is what the co-op is called at whose door this home stands; "" if only an older program knew.
func (n *Node) Knocks() string { return n.cfg.Home.Window().Coop }

// Look returns what a home knows on which no node runs. What is said as Known is that of the
// co-op that it was in or was invited to. It writes nothing but caches.
func Look(home *keys.Home, s *store.Store, now time.Time) (d *desk.Desk, err error) {
	n, err := read(Config{Home: home, Store: s, Log: slog.New(slog.DiscardHandler),
		Now: func() time.Time { return now }})
	if err != nil {
		return nil, err
	}
	invite, err := InviteOf(home)
	if err != nil {
		return nil, err
	}
	d = n.desk()
	d.Known = d.State != nil && (invite == nil || desk.Holds(n.coop, *invite))
	return d, nil
}

// ForgetWords takes the root key off this computer, see keys.Home.ForgetWords.
func (n *Node) ForgetWords(ctx context.Context, paper string) error {
	return n.do(ctx, func() error { return n.cfg.Home.ForgetWords(paper) })
}

// Sync asks for news: from all peers, from one by its owner's name, or from an address.
func (n *Node) Sync(ctx context.Context, peer string) error {
	asked := false
	err := n.do(ctx, func() error {
		for _, id := range n.desk().PeersCalled(peer) {
			n.replica.Pull(id)
			asked = true
		}
		return nil
	})
	switch {
	case err != nil || asked || peer == "":
		return err
	case n.network == nil:
		return reason.New("node/no-network")
	case peer[0] != '/':
		return reason.New("peer/not-connected", peer)
	}
	if err := n.network.Dial(ctx, peer); err != nil {
		return err
	}
	return n.awaitLive(ctx, peer)
}

// meetMax is how long a call waits for a peer that was reached to let us in.
const meetMax = 5 * time.Second

// awaitLive returns when the peer at an address is in session with this node, and is remembered.
func (n *Node) awaitLive(ctx context.Context, addr string) error {
	_, id, _ := strings.Cut(addr, "/p2p/")
	for end := time.Now().Add(meetMax); ; {
		live, shut := false, (*reason.Reason)(nil)
		err := n.ask(ctx, func() {
			for _, p := range n.replica.Peers() {
				if p.Live && strings.HasSuffix(n.network.Addr(p.Session), id) {
					live = true
					n.places.Remember(p.Session) // a session that was there before has no welcome to do that
				}
			}
			shut = ifSaid(n.door.ShutOut)
		})
		switch {
		case err != nil || live:
			return err
		case time.Now().After(end) && shut != nil:
			return shut
		case time.Now().After(end):
			return reason.New("peer/not-let-in")
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(10 * time.Millisecond):
		}
	}
}
