package node

import (
	"context"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
)

// maxPingWait is how long a payment above the offline limit waits for tellers to answer a ping.
const maxPingWait = 5 * time.Second

// needsTellers reports whether a command was refused for a reason that word from the tellers could remove.
func needsTellers(err error) bool {
	return reason.Is(err, "payment/offline") || reason.Is(err, coop.Unconfirmed)
}

// awaitTellers waits up to maxPingWait for the tellers to remove the reason for a refusal, and returns at once if they
// cannot. It reports no errors: the caller tries the command again in any case.
//
// For a payment, it finds out whether they can be reached through other nodes. An idle node has no evidence either
// way, because tellers write only when there is something to confirm.
func (n *Node) awaitTellers(ctx context.Context, refused error) {
	ctx, cancel := context.WithTimeout(ctx, maxPingWait)
	defer cancel()
	changed, err := n.Follow(ctx)
	if err != nil {
		return
	}
	var wait bool
	start := func() error {
		if wait = n.view().PingDue(); !wait {
			return nil
		}
		return n.replica.Ping(n.cfg.Now())
	}
	check := func() { wait = !n.view().Reachable() }
	if reason.Is(refused, coop.Unconfirmed) {
		check = func() { wait = n.coop.Provisional() > 0 && len(n.replica.Peers()) > 0 }
		start = func() error { check(); return nil }
	}
	for err = n.do(ctx, start); err == nil && wait; {
		select {
		case <-changed:
			err = n.readDurable(ctx, check)
		case <-ctx.Done():
			return
		}
	}
}
