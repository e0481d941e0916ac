package node

import "coop/node/internal/outbox"

type (
	// An OutboxEntry is a command in [Node.Outbox].
	OutboxEntry = outbox.Entry
	// An OutboxTopic identifies the order, proposal or visit of such a command.
	OutboxTopic = outbox.Topic
)

// openOutbox loads the outbox. A damaged one must not keep the node from starting.
func (n *Node) openOutbox() {
	var err error
	n.Outbox, err = outbox.Open(n.cfg.Store, n.doWithView, n.followers.wake)
	if err != nil {
		n.cfg.Log.Warn("cannot read the outbox", "error", err)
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
