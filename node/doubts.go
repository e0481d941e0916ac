package node

import (
	"coop/crdt/record"
	"coop/sync/replica"
)

// doubtsName returns the name of the small value that holds the [replica.Doubts]. They refer to one device's sequence
// numbers, and a data directory can get a new device.
func (n *Node) doubtsName() string { return "clock-doubts-" + n.cfg.DataDir.Device().Public().Short() }

func (n *Node) loadDoubts() (*replica.Doubts, error) {
	var doubts replica.Doubts
	_, err := n.cfg.Store.ReadSmall(n.doubtsName(), &doubts)
	return &doubts, err
}

// saveDoubts must succeed before the records that were written in doubt are stored.
func (n *Node) saveDoubts(doubts *replica.Doubts) error {
	return n.cfg.Store.SetSmall(n.doubtsName(), record.Marshal(doubts))
}
