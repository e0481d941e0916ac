// Package node is one member's node: the only loop, the only writer and the
// only clock. It owns the store and the replica of one co-op; people's commands,
// the network's messages and the ticks of time reach it as inputs, one after
// the other.
//
// What an input wrote or took is on the disk, in one synced batch, before
// anybody is told of it: neither the person who asked nor a peer.
//
//	input → replica → store (synced) → marker → answer, network, events
//
// The next inputs are handled during the sync.
package node
