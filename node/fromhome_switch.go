package node

import (
	"context"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/sync/fromhome/phoneaddr"
	"coop/sync/fromhome/reach"
)

// SetFromHome turns syncing from home on or off for this co-op on this computer, now and after restarts. While it is
// on, a computer leaves notes on the Mainline DHT, and a phone dials computers with an open port; see
// docs/protocol/from-home.md. [coop/node/view.Local.FromHome] reports how that goes.
func (n *Node) SetFromHome(ctx context.Context, c reach.Choice) error {
	if n.cfg.Phone {
		return n.switchPhone(ctx, c.On)
	}
	if err := n.read(ctx, func() {}); err != nil {
		return err // a closed node must not write to its directory
	}
	return n.fromHome.choose(c)
}

// KeepInvitationLocal ends the note of an invitation that this computer has made, so that its code no longer shows
// where this computer is. Call it when the code is about to become public, as on a poster. It refuses a code that
// has a phone address, because that cannot be taken back.
func (n *Node) KeepInvitationLocal(ctx context.Context, code string) error {
	invite, err := member.ParseInvite(code)
	if err == nil && phoneaddr.In(invite) != "" {
		err = reason.New("phone/no-poster")
	}
	if err == nil {
		err = n.read(ctx, n.followers.wake)
	}
	if err != nil {
		return err
	}
	return n.fromHome.withdraw(invite)
}
