package node

import (
	"context"

	"coop/crdt/record"
	"coop/node/service/peers"
	"coop/sync/replica"
)

// A sharingNetwork is a [Network] on which one computer at each end of a slow link carries it for the others.
type sharingNetwork interface {
	// Carried returns the devices that this node reaches only through carriers.
	Carried() []record.Key
	// Offer tells the peers that depend on this node that it now has a blob.
	Offer(record.ID)
}

// SetSlow tells the node whether a session crosses a slow link.
func (n *Node) SetSlow(id replica.SessionID, slow bool) {
	_ = n.read(context.Background(), func() { n.replica.SetSlow(id, slow) })
}

// Offered tells the node that a session's peer now has a blob.
func (n *Node) Offered(id replica.SessionID, blob record.ID) {
	_ = n.do(context.Background(), func() error { n.replica.Offered(id, blob); return nil })
}

// AwaitsTellers reports whether acts are pending although enough tellers seem reachable, and returns the number of
// committed batches. If that does not grow, a computer in between may be withholding records.
func (n *Node) AwaitsTellers() (waiting bool, committed int) {
	_ = n.read(context.Background(), func() {
		if n.coop.History().Len() > 0 {
			waiting, committed = n.coop.Provisional() > 0 && peers.TellersReachable(n.view()), n.coop.Log().Batches()
		}
	})
	return waiting, committed
}

func (n *Node) offerBlob(id record.ID) {
	if network, ok := n.network.(sharingNetwork); ok && n.replica.Carries() {
		network.Offer(id)
	}
}
