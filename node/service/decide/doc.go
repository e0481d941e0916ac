// Package decide has the ways in which a co-op decides. The names of its files begin with their feature:
//
//   - proposal and draft: writing a text together, and putting it to a vote ([OpenProposal]).
//   - poll: ballots ([CastBallot]), proxies, amendments, elections and templates.
//   - secret: encrypted ballots, and the trustees who count them.
//   - meeting: notices, attendance and minutes ([CallMeeting]), votes in the room ([SignCount]), and outcomes.
//   - board: bodies that decide in place of the members.
//   - discussion: replies and reactions.
//
// The rules that count votes are in crdt/rules/proposal. Other subjects open their proposals through [ProposeEach] or
// [OpenProposal], whose author needs [command.Author.Effects].
package decide
