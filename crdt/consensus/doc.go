// Package consensus derives a co-op's committed log from its record graph.
//
// The log is a pure function of the graph. There are no consensus messages and
// no clocks. A few elected devices, the tellers, act as validators, and their
// ordinary records serve as votes through the ancestors that they name. The
// algorithm follows Cordial Miners (Keidar, Naor, Poupko, Shapiro, DISC 2023)
// and Mysticeti (Babel et al. 2023), adapted to 1 to 10 tellers that may be
// offline for weeks. docs/protocol/log.md 9 is the specification.
//
// # Use
//
// Create a log with [New] or [Open], and call [Log.Add] for each admitted
// record. Then check [Log.TakenBack], and apply the batches that
// [Log.Next] delivers. If a batch changes the tellers, call [Log.Seat]
// before taking the next. A teller's node asks [Log.Due] when to write.
//
// The log only grows, as long as at most f tellers equivocate.
//
// # Epochs
//
// Below, the history of a record means its causal history: the record and its
// ancestors. Its prev is the previous record of the same device.
//
// An epoch has a list C of m distinct tellers and a record as its anchor. The
// anchor of epoch 0 is the founding record. For m tellers:
//
//	f = ⌊(m−1)/3⌋        tellers may equivocate (sign two records after one)
//	q = ⌊(m+f)/2⌋ + 1    is the quorum; any two quorums share an honest teller
//	λ = 1 if m = 1, else 2 if f = 0, else 3    is the number of rounds per wave
//
// Wave k (0, 1, …) consists of rounds kλ+1 to kλ+λ. Rounds and waves restart in
// each epoch, and the following definitions apply within one epoch.
//
// # Blocks and rounds
//
// A block is a teller's record, other than the anchor, with the anchor in its
// history. After epoch 0, its history must also prove that the anchor was committed:
// under the previous epoch's rules, it must contain the support of q tellers for
// a leader block that is the anchor or reaches it through predecessors.
//
// For a block b, let ρ(w) be the highest round of teller w's blocks in the history
// of b, excluding b, or 0 if there is none. Let ρ* be the q-th highest ρ(w). Then
//
//	round(b) = ρ* + 1
//
// This is never less than the round of an ancestor. A teller may skip rounds. A
// prev that is not a block of the epoch has round 0.
//
// # Leaders
//
//   - The leader of wave k is teller C[k mod m]. Its leader blocks are its blocks
//     whose round is in the wave and whose prev's round is before it. There is at
//     most one, unless the teller equivocates.
//   - A block approves a leader block L if its history contains L and no other
//     leader block of that wave.
//   - A block ratifies L if its history contains L and, where f > 0, approvals of L
//     by at least q tellers.
//   - A block supports L if it ratifies L and its prev's round is below the last
//     round of L's wave.
//   - L is final when at least q tellers support it.
//
// # The sequence
//
// The predecessor of a leader block L is the leader block that L ratifies in the
// latest earlier wave that has one. The final leader block of the latest wave and
// its chain of predecessors are committed, earliest first. Each commits a
// [Batch]: the records in its history that are not in an earlier batch, except the
// founding record, sorted by depth and ID.
//
// If a batch changes the list of tellers, its leader block becomes the anchor of
// a new epoch. Records that the old epoch might have committed later are ordered
// by the new one.
//
// # More than f equivocating tellers
//
// More than f equivocating tellers can break agreement, and their forks prove
// it. The smaller ID then wins wherever two leader blocks of one wave compete,
// whether both are final or both are ratified by one leader block.
//
// Delivered batches may be reverted as a result, but only back to the start of
// the last epoch that delivered one. An epoch's anchor is stored with its first
// batch. The log up to a stored anchor is that anchor's chain of predecessors
// permanently, whatever else becomes final.
//
// # Forced changes
//
// Members can force a change of tellers; package coop decides which change is
// valid. [ForcedChange] branches off another log at a committed leader L, or at its
// start, with an epoch whose anchor is the forced change R. A block of that epoch
// needs only R in its history. Its batches continue from L, so the records that the
// other log committed after L are ordered again.
//
// # When tellers write
//
// A teller writes an acknowledgement only while it holds an uncommitted act, and
// only if that reaches a higher round than its last block.
//
// A teller that is not the wave's leader and holds no leader block for it waits
// 40 ms × 8^w, at most a day, from when it could first write in that wave. Here w
// is the number of waves since that of the latest final leader block, or since
// the start of the epoch. Without this backoff, tellers that meet in certain
// periodic patterns would never commit.
package consensus
