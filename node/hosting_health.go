package node

import (
	"context"
	"encoding/json"
	"time"

	"coop/crdt/rules/member"
	"coop/node/health"
	"coop/sync/replica"
)

const (
	healthPoll     = 10 * time.Second // between two looks for a new session with the always-on node
	healthInterval = 15 * time.Minute // between two questions in one session
)

// A healthNetwork is a [Network] that can ask the always-on node for its [health.Report].
type healthNetwork interface {
	AskHealth(ctx context.Context, to replica.SessionID) ([]byte, error)
}

// SetHostHealth stores the latest report of the co-op's always-on node, which may be this node.
func (n *Node) SetHostHealth(ctx context.Context, r health.Report) error {
	return n.read(ctx, func() {
		if n.events.hostHealth != r {
			n.events.hostHealth = r
			n.followers.wake()
		}
	})
}

// keepAskingHealth fetches the always-on node's report while the user is an admin. It runs until the node stops.
func (n *Node) keepAskingHealth(network healthNetwork) {
	var session replica.SessionID
	var asked time.Time
	for ctx := context.Background(); ; {
		select {
		case <-time.After(healthPoll):
		case <-n.stopped:
			return
		}
		var host replica.Peer
		var found bool
		_ = n.read(ctx, func() { // fails only if the node is stopping
			if host, found = n.alwaysOnPeer(); found {
				me, _ := n.coop.State().People.Author(n.cfg.DataDir.Device().Public())
				found = me.Holds(member.Sponsor)
			}
		})
		if !found || (host.Session == session && time.Since(asked) < healthInterval) {
			continue
		}
		session, asked = host.Session, time.Now()
		var r health.Report
		if b, err := network.AskHealth(ctx, session); err == nil && json.Unmarshal(b, &r) == nil {
			_ = n.SetHostHealth(ctx, r)
		}
	}
}
