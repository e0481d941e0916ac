package p2p

import "coop/sync/pipe"

// watchLinks returns a channel that signals when the app returns to the screen or the network
// changes. A browser does not list its interfaces.
func (n *Net) watchLinks() <-chan struct{} {
	events := make(chan struct{}, 1)
	pipe.OnWake(n.ctx, func() { wake(events) })
	return events
}
