package node

import (
	"context"
	"time"

	"coop/crdt/reason"
)

// maxPingWait is how long a payment above the offline limit waits for tellers to answer a ping.
const maxPingWait = 5 * time.Second

// overOfflineLimit reports whether a payment was refused because too few tellers are known to be reachable.
func overOfflineLimit(err error) bool { return reason.Is(err, "payment/offline") }

// pingTellers finds out whether the tellers can be reached through other nodes. An idle node has no evidence either
// way, because tellers write only when there is something to confirm. It returns when enough have answered or after
// maxPingWait, and at once if no ping is due. It reports no errors: the caller tries the payment again in any case.
func (n *Node) pingTellers(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, maxPingWait)
	defer cancel()
	changed, err := n.Follow(ctx)
	if err != nil {
		return
	}
	var wait bool
	err = n.do(ctx, func() error {
		if wait = n.view().PingDue(); !wait {
			return nil
		}
		return n.replica.Ping(n.cfg.Now())
	})
	for err == nil && wait {
		select {
		case <-changed:
			err = n.readDurable(ctx, func() { wait = !n.view().Reachable() })
		case <-ctx.Done():
			return
		}
	}
}
