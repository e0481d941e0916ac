package node

import (
	"math/rand/v2"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/internal/trustee"
	"coop/node/keys"
	"coop/node/service/computer"
	"coop/sync/replica"
	"coop/sync/wire"
)

// replicaConfig builds the replica's configuration from the secrets. For a node
// that is joining, or refilling a lost store, it sets the condition under which
// the node has caught up.
func (n *Node) replicaConfig() (replica.Config, error) {
	dataDir := n.cfg.DataDir
	key, secrets := dataDir.Device(), dataDir.Secrets()
	transportKey := record.NewPrivate(secrets.Transport)
	transport := wire.TransportIdentity(transportKey.Public())
	c := replica.Config{
		Coop: n.coop, CoopID: secrets.Coop, Key: key, Forked: n.rollback.Proof() != nil, Device: key.Public(),
		Transport: transport, TransportKey: transportKey, Secret: secrets.Network,
		JoinRequest: secrets.JoinRequest, Agent: n.cfg.Agent, Random: newRandom(n.cfg.Seed), Load: n.commits.record,
		Stage: func() (replica.Area, error) { return n.cfg.Store.Stage() }, StagedMost: n.cfg.StagedMost,
		Refused: n.refusals.has, Announce: true, CatchUp: true, Phone: n.cfg.Phone, SealedKeys: n.dueDeliveries,
		Heard: n.tellers.heard, LeaderWait: n.tellers.leaderWait,
		Trustee: (&trustee.Trustee{DataDir: dataDir, Coop: n.coop, Warn: n.events.say}).Next,
	}
	c.ShowSig = key.Sign(record.DomainTransport, wire.TransportClaim(secrets.Coop, transport))
	doubts, err := n.loadDoubts()
	if err != nil {
		return c, err
	}
	c.Doubts = doubts
	invite, err := InviteOf(dataDir)
	switch {
	case err != nil:
		return c, err
	case invite != nil:
		own, notOwn := member.ParseDeviceGrant(c.JoinRequest)
		c.Joined = func(held *coop.Coop) bool {
			return computer.MatchesInvite(held, *invite) &&
				(held.Stands(key.Public()) || (notOwn == nil && held.MayAdd(own.Root, own.Device)))
		}
	case !computer.HasLastAnchor(n.coop, secrets.Kept.Anchors):
		c.Joined = func(held *coop.Coop) bool { return computer.MatchesAnchors(held, secrets.Kept.Anchors) }
	}
	return c, nil
}

// InviteOf returns the invitation with which a data directory is joining its
// co-op. It returns nil if the directory has already joined, or founded the
// co-op.
func InviteOf(dataDir *keys.DataDir) (*member.Invite, error) {
	if dataDir.Secrets().Kept.Joined {
		return nil, nil
	}
	invite, err := member.ParseInvite(dataDir.Secrets().Invite)
	if err != nil {
		return nil, reason.New("home/invite-unreadable", err)
	}
	return &invite, nil
}

func newRandom(seed [32]byte) *rand.Rand { return rand.New(rand.NewChaCha8(seed)) }
