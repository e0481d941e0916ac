package computer

import (
	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// HasLastAnchor reports whether held contains the last of the anchors stored in the data directory. If not, the store
// was lost or rolled back.
func HasLastAnchor(held *coop.Coop, anchors []record.ID) bool {
	if held.History().Len() == 0 {
		return false
	}
	if len(anchors) == 0 {
		return true
	}
	_, there := held.History().Find(anchors[len(anchors)-1])
	return there
}

// MatchesAnchors reports whether held has the same history as the node had when it stored anchors. The check is needed
// because the keys of former tellers could sign a different history.
func MatchesAnchors(held *coop.Coop, anchors []record.ID) bool {
	if held.History().Len() == 0 || len(anchors) == 0 {
		return held.History().Len() > 0
	}
	return MatchesInvite(held, member.Invite{Leader: anchors[len(anchors)-1], Anchors: AnchorsHash(anchors)})
}

// MatchesInvite reports whether c has the history that an invitation names: the same anchors, and its leader committed.
// A forged history cannot satisfy both.
func MatchesInvite(c *coop.Coop, invite member.Invite) bool {
	if c.History().Len() == 0 {
		return false
	}
	leader, ok := c.History().Find(invite.Leader)
	if !ok || !c.Log().Committed(leader) {
		return false
	}
	anchors := c.Log().Anchors()
	for n := range len(anchors) + 1 {
		if AnchorsHash(anchors[:n]) == invite.Anchors {
			return true
		}
	}
	return false
}

// AnchorsHash returns the hash by which an invitation names its issuer's anchors.
func AnchorsHash(anchors []record.ID) [32]byte {
	return record.DomainAnchors.Hash(record.Marshal(anchors))
}
