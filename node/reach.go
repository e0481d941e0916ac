package node

import (
	"context"
	"slices"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/service/peers"
	"coop/node/view"
)

const (
	// maxPingWait is how long a payment above the offline limit waits for tellers to answer a ping.
	maxPingWait = 5 * time.Second

	// maxSessionWait replaces it while they seem to be connected, perhaps by a slow link.
	maxSessionWait = 15 * time.Second

	// justHeard is how long before a command a message shows that its session still works.
	justHeard = 250 * time.Millisecond

	answerPoll = 10 * time.Millisecond // between checks for an answer, which need not bring a record
)

// needsTellers reports whether a command was refused for a reason that word from the tellers could remove.
func needsTellers(err error) bool {
	return reason.Is(err, "payment/offline") || reason.Is(err, coop.Unconfirmed)
}

// awaitTellers waits briefly for the tellers to remove the reason for a refusal, and returns at once if they cannot.
// It reports no errors: the caller tries the command again in any case.
//
// For a payment, it finds out whether they have answered since asked, also through other nodes. An idle node has no
// evidence either way, because tellers write only when there is something to confirm.
func (n *Node) awaitTellers(ctx context.Context, refused error, asked time.Time) {
	var wait bool
	patience := maxPingWait
	start := func() error {
		v := n.view()
		if wait = peers.TellersReachable(v) || peers.PingDue(v); !wait {
			return nil
		}
		n.pullTowardsTellers(v)
		if peers.TellersReachable(v) {
			patience = maxSessionWait
			return nil
		}
		return n.replica.Ping(v.Now)
	}
	check := func() {
		v := n.view()
		v.AskedAt = asked
		wait = len(v.Peers) > 0 && !peers.TellersReachable(peers.WithoutSilent(v))
	}
	if reason.Is(refused, coop.Unconfirmed) {
		check = func() { wait = n.coop.Provisional() > 0 && len(n.replica.Peers()) > 0 }
		start = func() error { check(); return nil }
	}
	if n.do(ctx, start) != nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for err := error(nil); err == nil && wait; {
		select {
		case <-time.After(answerPoll):
			err = n.readDurable(ctx, check)
		case <-ctx.Done():
			return
		}
	}
}

// pullTowardsTellers makes the connected tellers answer, or all peers if there are none.
func (n *Node) pullTowardsTellers(v *view.View) {
	tellers := v.State.Committed.People.Tellers
	direct := slices.ContainsFunc(tellers, func(device record.Key) bool { return peers.Connected(v, device) })
	for _, p := range v.Peers {
		if !direct || slices.Contains(tellers, p.Device) {
			n.replica.Pull(p.Session)
		}
	}
}
