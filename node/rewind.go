package node

import (
	"cmp"
	"crypto/sha256"

	"coop/crdt/reason"
	"coop/node/idempotency"
	"coop/node/store"
	"coop/node/view"
	"coop/sync/replica"
)

// rewindIfDiskFilled calls [Node.rewind] if a write has failed for lack of space. The node then refuses work only for
// as long as the disk has no room.
func (n *Node) rewindIfDiskFilled() {
	if !reason.Is(n.broken, store.Full) {
		return
	}
	n.flush()
	n.broken = nil
	_ = n.runOrFail(func() error { return n.fail(n.rewind()) })
	n.followers.wake()
}

// rewind forgets the records that are not in the store, and all that was derived from them, as a restart would. The
// device can use their sequence numbers again, because a record leaves the node only once it is stored.
func (n *Node) rewind() error {
	n.Writing.Stop() // the editors reconnect, and send again what has no stored receipt
	n.takeSmalls()   // they describe the lost records
	if err := n.snapshots.Restore(); err != nil {
		return err
	}
	n.coop.TakeReversal() // nobody was shown the lost records as confirmed
	records := n.coop.History().Len()
	n.viewCache = view.Cache{}
	n.edits = editWatch{}
	n.others.Limit(records)
	n.cfg.Seed = sha256.Sum256(append(n.cfg.Seed[:], "rewind"...)) // no nonce or key may be drawn twice
	n.keyring = n.newKeyring()

	var errKeys, errContacts error
	n.idempotency, errKeys = idempotency.Read(n.cfg.Store)
	n.contacts, errContacts = loadContacts(n.cfg.Store, records)
	if err := cmp.Or(errKeys, errContacts, n.loadTellerMemory(), n.Outbox.Load()); err != nil {
		return err
	}
	rc, err := n.replicaConfig()
	if err != nil {
		return err
	}
	// The peers are dialled again, and send their records once there is room.
	n.dispatch(replica.Output{Close: n.replica.Rewind(rc)})
	return nil
}
