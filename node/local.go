package node

import (
	"context"

	"coop/crdt/reason"
	"coop/node/desk"
)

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

// ClockOK notes that this computer's person says that its clock is right.
func (n *Node) ClockOK(ctx context.Context) error {
	return n.do(ctx, func() error {
		n.clock.Confirm()
		return nil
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

// ForgetWords takes the root key off this computer, see keys.Home.ForgetWords.
func (n *Node) ForgetWords(ctx context.Context, paper string) error {
	return n.do(ctx, func() error { return n.cfg.Home.ForgetWords(paper) })
}
