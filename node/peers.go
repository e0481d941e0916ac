package node

import (
	"context"
	"log/slog"
	"net"
	"strconv"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/store"
	"coop/node/view"
	"coop/sync/fromhome/phoneaddr"
)

// Sync starts a pull. The argument peer is empty for all connected peers, a
// member's name for that member's devices, or an address: a multiaddr or
// host:port. For an address, Sync dials it and waits until the peer has accepted
// this node. It does not wait for the records.
func (n *Node) Sync(ctx context.Context, peer string) error {
	asked := false
	err := n.do(ctx, func() error {
		for _, id := range n.view().PeersCalled(peer) {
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
		ip, ok := n.network.(ipNetwork)
		if !ok || !isHostPort(peer) {
			return reason.New("peer/not-connected", peer)
		}
		if peer, err = ip.Resolve(ctx, peer); err != nil {
			return err
		}
	}
	if err := n.network.Dial(ctx, peer); err != nil {
		return err
	}
	return n.awaitLive(ctx, peer)
}

// ipNetwork is a [Network] with hosts, ports and links that may be slow.
type ipNetwork interface {
	// Resolve returns the address of the node at host:port, for Dial.
	Resolve(ctx context.Context, hostPort string) (string, error)
	// IsConnecting reports whether a handshake with the peer at addr is in progress.
	IsConnecting(addr string) bool
}

func isHostPort(s string) bool {
	host, port, _ := net.SplitHostPort(s)
	_, err := strconv.ParseUint(port, 10, 16)
	return host != "" && err == nil
}

// maxHandshakeWait is how long [Node.Sync] waits for a dialed peer to accept
// this node. It waits up to maxSlowHandshakeWait while the handshake goes on.
const (
	maxHandshakeWait     = 5 * time.Second
	maxSlowHandshakeWait = 2 * time.Minute
)

// awaitLive waits until the peer at addr has completed the handshake, and
// remembers its address.
func (n *Node) awaitLive(ctx context.Context, addr string) error {
	_, id, _ := strings.Cut(addr, "/p2p/")
	ip, _ := n.network.(ipNetwork)
	for began := time.Now(); ; {
		waited := time.Since(began)
		connecting := ip != nil && ip.IsConnecting(addr)
		late := waited > maxSlowHandshakeWait || (waited > maxHandshakeWait && !connecting)
		live, shut := false, (*reason.Reason)(nil)
		err := n.read(ctx, func() {
			for _, p := range n.replica.Peers() {
				if p.Live && strings.HasSuffix(n.network.Addr(p.Session), id) {
					live = true
					n.addrBook.Remember(p.Session) // an existing session raises no EventWelcome
				}
			}
			shut = nilIfZero(n.handshake.ShutOut)
		})
		switch {
		case err != nil || live:
			return err
		case late && shut != nil:
			return shut
		case late:
			return reason.New("peer/not-let-in")
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(10 * time.Millisecond):
		}
	}
}

// KnownAddrs returns the addresses at which peers may be found: those in the
// invitation, as long as it is kept, followed by the remembered ones with the
// most recent last. A phone adds those that only it keeps.
func (n *Node) KnownAddrs() []string { return append(n.sharableAddrs(), n.phonebook.Addrs()...) }

// sharableAddrs returns those of [Node.KnownAddrs] that a phone may put into an invitation.
func (n *Node) sharableAddrs() []string {
	addrs := n.cfg.DataDir.PeerAddrs()
	if invite, err := member.ParseInvite(n.cfg.DataDir.Secrets().Invite); err == nil {
		addrs = append(invite.Addrs, addrs...)
	}
	return phoneaddr.Without(addrs)
}

// sightingsName is the name of the small value that holds the sightings.
const sightingsName = "others"

// loadSightings reads what the node knew about other devices when it last
// stopped.
func loadSightings(s *store.Store) (view.Others, error) {
	var kept []view.Sighting
	_, err := s.ReadSmall(sightingsName, &kept)
	return view.NewOthers(kept), err
}

// saveSightings stores what the node knows about other devices for its next run.
func saveSightings(o view.Others, s *store.Store, log *slog.Logger) {
	if len(o.Parted) == 0 || s.Room() != nil {
		return
	}
	if err := s.SetSmall(sightingsName, record.Marshal(o.Sightings())); err != nil {
		log.Warn("cannot save the sync status of other devices", "error", err)
	}
}

// rememberDelivery saves a phone's sightings as soon as its changes have reached a
// peer. A phone's node is killed instead of closed, and would otherwise call those
// changes unsent at its next start.
func (n *Node) rememberDelivery() {
	if !n.cfg.Phone {
		return
	}
	peers := n.replica.Peers()
	n.others.See(n.coop, peers)
	if !n.others.NewlyDelivered(n.coop, n.cfg.DataDir.Device().Public()) {
		return
	}
	others := n.others.Clone()
	for _, p := range peers {
		others.Part(n.coop, p.Device, n.cfg.Now())
	}
	n.flush()
	if n.writable() == nil { // sightings must count only stored records
		saveSightings(others, n.cfg.Store, n.cfg.Log)
	}
}
