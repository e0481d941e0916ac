package node

import (
	"slices"

	"coop/crdt/record"
	"coop/node/keys"
	"coop/sync/replica"
)

// keeper has the home know what it must know without the store: that this node has joined, for should what its invite
// names ever be taken back it is a member's node all the same; and the anchors of epochs that the minutes reached, with
// which no later fold decides those anew.
type keeper struct {
	home    *keys.Home
	replica *replica.Replica
	joined  bool        // it was in its co-op, and holds what it held then
	anchors []record.ID // that the home keeps
}

// owes reports whether there is something to keep. A node that is not in keeps what it knew before, and so does one
// that cannot judge who the tellers are.
func (k *keeper) owes() bool {
	c := k.replica.Coop()
	if !k.replica.Joined() || c.History().Len() == 0 || k.joined && c.Outdated() != nil {
		return false
	}
	return !k.joined || !slices.Equal(c.Minutes().Anchors(), k.anchors)
}

func (k *keeper) keep() error {
	k.joined, k.anchors = true, k.replica.Coop().Minutes().Anchors()
	return k.home.Keep(func(kept *keys.Kept) { kept.Joined, kept.Back, kept.Anchors = true, false, k.anchors })
}
