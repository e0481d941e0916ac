package node

import (
	"context"
	"log/slog"
	"strings"
	"time"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/store"
)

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

// KnownAddrs returns the addresses at which peers may be found, the latest last: until this
// node is in those of the invite, and those remembered.
func (n *Node) KnownAddrs() []string {
	addrs := n.cfg.Home.PeerAddrs()
	if invite, err := member.ParseInvite(n.cfg.Home.Secrets().Invite); err == nil {
		addrs = append(invite.Addrs, addrs...)
	}
	return addrs
}

const othersName = "others"

// readOthers reads what was seen of other computers when this node last ran.
func readOthers(s *store.Store) (desk.Others, error) {
	var kept []desk.Sighting
	_, err := s.ReadSmall(othersName, &kept)
	return desk.NewOthers(kept), err
}

// keepOthers keeps that for when this node runs again.
func keepOthers(o desk.Others, s *store.Store, log *slog.Logger) {
	if len(o.Parted) == 0 || s.Room() != nil {
		return
	}
	if err := s.SetSmall(othersName, record.Marshal(o.Sightings())); err != nil {
		log.Warn("what others hold is not kept", "error", err)
	}
}
