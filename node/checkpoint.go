package node

import (
	"slices"

	"coop/crdt/record"
	"coop/node/keys"
	"coop/sync/replica"
)

// A checkpointer saves two facts in the data directory, where they survive the
// loss of the store. The first is that this node has joined: it remains a
// member's node even if the entries named in its invitation are later
// superseded. The second is the anchors of the epochs that the log has
// reached, which keep a later replay from deciding those epochs differently.
type checkpointer struct {
	dataDir *keys.DataDir
	replica *replica.Replica
	joined  bool        // whether the node has joined and still holds the records it had then
	anchors []record.ID // the anchors that were last saved
}

// isDue reports whether there is something new to save. A node that has not
// joined keeps its earlier checkpoint, and so does one that is too old or frozen,
// and so cannot tell who the tellers are.
func (k *checkpointer) isDue() bool {
	c := k.replica.Coop()
	if !k.replica.Joined() || c.History().Len() == 0 || (k.joined && c.ReadOnly() != nil) {
		return false
	}
	return !k.joined || !slices.Equal(c.Log().Anchors(), k.anchors)
}

// save writes the checkpoint.
func (k *checkpointer) save() error {
	k.joined, k.anchors = true, k.replica.Coop().Log().Anchors()
	return k.dataDir.Keep(func(kept *keys.Kept) {
		kept.Joined = true
		kept.Back = false
		kept.Anchors = k.anchors
	})
}
