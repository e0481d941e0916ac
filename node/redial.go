package node

import (
	"context"
	"slices"

	"coop/crdt/member"
	"coop/crdt/reason"
)

// SyncByCode connects to the addresses in an invitation code of this node's
// co-op, and remembers the one that answers. It lets a node that cannot discover
// peers find a computer whose address has changed. The invitation is not used
// up, and may have expired.
func (n *Node) SyncByCode(ctx context.Context, code string) error {
	invite, err := member.ParseInvite(code)
	switch {
	case err != nil:
		return err
	case invite.Coop != n.cfg.Home.Secrets().Coop:
		return reason.New("connect/other-coop", invite.CoopName)
	case len(invite.Addrs) == 0:
		return reason.New("connect/no-address")
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	results := make(chan error, len(invite.Addrs))
	for _, addr := range invite.Addrs {
		go func() { results <- n.Sync(ctx, addr) }()
	}
	for range invite.Addrs {
		// A peer that has not let this node in was still reached.
		if err := <-results; err == nil || reason.Is(err, "peer/not-let-in") {
			return nil
		}
	}
	return reason.New("connect/unreachable")
}

// addrsForInvite returns the addresses that a new invitation names. Nobody can
// dial a phone, so it names the always-on node and the computers that it reached most recently.
func (n *Node) addrsForInvite() (addrs []string) {
	if !n.cfg.Phone {
		return n.places.ForInvite()
	}
	addrs = n.places.AlwaysOn()
	for _, addr := range slices.Backward(n.KnownAddrs()) {
		if len(addr) <= member.MaxAddrLen && len(addrs) < member.MaxAddrs && !slices.Contains(addrs, addr) {
			addrs = append(addrs, addr)
		}
	}
	return addrs
}
