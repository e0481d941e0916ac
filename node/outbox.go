package node

import "coop/node/internal/outbox"

// An OutboxEntry is a basket or a vote in [Node.Outbox].
type OutboxEntry = outbox.Entry

// openOutbox loads the outbox. A damaged one must not keep the node from starting.
func (n *Node) openOutbox() {
	var err error
	n.Outbox, err = outbox.Open(n.cfg.Store, n.doWithView, n.followers.wake)
	if err != nil {
		n.cfg.Log.Warn("cannot read the baskets and votes that were not sent", "error", err)
	}
}

// signOutbox signs the commands that have waited for the device key, if it is back.
func (n *Node) signOutbox() {
	if !n.Outbox.Waits() || n.rollback.Why() != nil || n.writable() != nil {
		return
	}
	n.flush()
	n.handle(input{
		do: func() error { return n.Outbox.Sign(n.execute) },
		done: func(err error) {
			if err != nil {
				n.cfg.Log.Warn("cannot save the outbox", "error", err)
			}
		},
	})
	n.commit()
	n.flush()
}
