// Package proposal is the part of the state machine that handles proposals and
// votes (docs/protocol/decisions.md 13). Package coop passes each committed or provisional
// operation to [State.Apply], calls [State.Judge] for the proposals that it
// returns, and applies the effects of those that pass with [Effect.Act].
//
// A proposal names an exact version of its text and a list of effects. Its [Rule]
// selects a counting method from package tally.
//
// # The two counts
//
// A proposal's electorate is frozen when it is opened. It consists of the members
// at that point in the log, except anyone whom the proposal would expel, and the
// author signs its hash. The first count is against this list:
//
//   - [Governance] passes as soon as more than half have voted yes, and
//     [Constitutional] as soon as two thirds have.
//   - [Ordinary] needs the quorum of the bylaws, which includes abstentions, and
//     more yes than no votes. It passes when voting closes, or earlier if the
//     outstanding voters cannot change the result. A proposal that marks a member
//     inactive passes only at the close.
//
// The second count applies the same rule to the membership at the point where the
// proposal would pass, using only the votes of those who are still members. Both
// counts must pass. An old electorate therefore cannot bind today's members with a
// forgotten proposal, and newcomers raise the threshold although they have no vote.
//
// # Closing
//
// Voting closes when more than half of the tellers, the validators who commit the
// log, have recorded that the deadline has passed by their clocks. A proposal that
// has not passed by then is rejected. It is rejected earlier once the first count
// cannot pass. The second count never rejects early, because membership may still
// change.
//
// A new vote replaces the voter's earlier one while the proposal is open. Early
// decisions ignore that voters might change their minds, so a proposal does not
// wait for the deadline merely because they could.
//
// # Changes of membership
//
// A voter who leaves or is expelled keeps their place in the electorate, so the
// first threshold does not move. A vote they have cast stays in the first count.
// If they cast none, they count as someone who will never vote. An inactive member
// of the electorate may vote, which makes them active again.
//
// An expulsion must be the only effect of its proposal. Excluding its target from
// the vote then decides nothing else, and a minority cannot expel the majority by
// naming them all at once. Expelling a member takes an electorate of at least
// [member.MinRemain]. A guest has no vote to lose, so any number may expel one.
// See also [member.State.NeedsThreeToRemove].
//
// # Polls
//
// Under rules version 2 every proposal also has a [Poll], which holds its type, its
// options and the clauses that it was opened with (docs/protocol/polls.md). A simple
// poll is counted as above. The other types are counted by [tally.Contest], and
// [State.Recount] repeats both counts for display.
//
// An amendment or an extension starts a new round, in which the earlier closes no
// longer count. If a closed poll needs a lot, it stays [StatusOpen] until the tellers
// who closed it have revealed their nonces, but accepts no more votes.
//
// # Invariants
//
// The package reads neither a clock nor the record graph: an operation is judged
// only by its position in the log. Votes are public and are kept forever, including
// replaced and late ones.
package proposal
