// Package node runs one device's copy of a co-op. A [Node] connects the pure
// parts (the state machine in crdt/coop and the sync protocol in sync/replica)
// to a disk, a clock, a network and a user. It is the only writer of its store.
//
// # Usage
//
// Open the data directory with [keys.Open] and its store with [store.Open], then
// call [Open]. [Node.Do] executes a command, [Node.Read] runs a query, and
// [Node.Follow] signals changes. The node works offline until [Node.Attach]
// gives it a [Network]. [Look] inspects a data directory without starting a
// node.
//
// # The event loop
//
// One goroutine owns the replica and the state. Commands, queries, messages from
// peers and timer ticks reach it as inputs, which it handles one at a time. The
// inputs that queue up meanwhile form a batch, which shares one write to the
// disk:
//
//	input → replica → store (fsync) → marker → reply, network, events
//
// Neither the user nor a peer learns of a record before it is durable. This
// matters most for the device's own records: if a crash took back a record that
// a peer has seen, the device would reuse its sequence number and be excluded
// for equivocation. While a batch of records from peers is being written, the
// loop already handles the inputs of the next batch.
//
// # Failures
//
// When the disk is nearly full, the node rejects writes and resumes by itself
// once there is space. After any other failure of the store it stops writing
// until it is reopened. It answers queries in both cases.
//
// # Parts
//
// The loop drives [rollback.Detector] (rollback and clone detection), [clock.Monitor]
// (detection of a wrong clock), [snapshot.Saver] (snapshots for a fast start),
// [eraser.Eraser] (removal of erased content from the disk), [idempotency.Store]
// (idempotency keys), [prefs.Prefs] (the user's private preferences),
// [live.Hub] (texts that are being typed) and [addrbook.Book] (peer addresses).
// Slow work runs on other goroutines, in [photos.Photos], [crosscheck.Checker] and
// [backup.Maker].
//
// A teller is a device that validates entries of the co-op's committed log.
package node
