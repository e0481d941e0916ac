package node

import (
	"context"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/sync/fromhome/phoneaddr"
)

// SyncByCode connects to the addresses in an invitation code of this node's
// co-op, and remembers the one that answers. It lets a node that cannot discover
// peers find a computer whose address has changed. The invitation is not used
// up, and may have expired.
//
// A phone goes on dialling the addresses if none answers. Only a phone that syncs
// from home uses a phone address.
func (n *Node) SyncByCode(ctx context.Context, code string) error {
	invite, err := member.ParseInvite(code)
	switch {
	case err != nil:
		return err
	case invite.Coop != n.cfg.DataDir.Secrets().Coop:
		return reason.New("connect/other-coop", invite.CoopName)
	}
	addrs, phoneAddr := phoneaddr.Without(invite.Addrs), phoneaddr.In(invite)
	if phoneAddr != "" && n.phonebook.On() {
		addrs = append(addrs, phoneAddr)
	}
	switch {
	case len(addrs) > 0:
	case phoneAddr == "":
		return reason.New("connect/no-address")
	case n.cfg.Phone:
		return reason.New("connect/switch-off")
	default:
		return reason.New("connect/for-phones")
	}
	if err := n.noteCode(ctx, invite); err != nil {
		return err
	}
	if n.syncWithAny(ctx, addrs) {
		return nil
	}
	if slices.Contains(addrs, phoneAddr) {
		return reason.New("connect/no-answer")
	}
	return reason.New("connect/unreachable")
}

// syncWithAny dials all addresses at once, and reports whether a peer has answered.
func (n *Node) syncWithAny(ctx context.Context, addrs []string) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	results := make(chan error, len(addrs))
	for _, addr := range addrs {
		go func() { results <- n.Sync(ctx, addr) }()
	}
	for range addrs {
		// A peer that has not let this node in was still reached.
		if err := <-results; err == nil || reason.Is(err, "peer/not-let-in") {
			return true
		}
	}
	return false
}

// addrsForInvite returns the addresses that a new invitation names. Nobody can
// dial a phone, so it names the always-on node and the computers that it reached most recently.
func (n *Node) addrsForInvite() (addrs []string) {
	if !n.cfg.Phone {
		return n.addrBook.ForInvite()
	}
	addrs = n.addrBook.AlwaysOn()
	for _, addr := range slices.Backward(n.sharableAddrs()) {
		if len(addr) <= member.MaxAddrLen && len(addrs) < member.MaxAddrs && !slices.Contains(addrs, addr) {
			addrs = append(addrs, addr)
		}
	}
	return addrs
}
