// Package input reads times, ballots and counts as people type them into commands.
//
// [Slot], [Deadline] and [Minutes] parse times. A [BallotReader] turns typed choices into the marks of one poll, and
// the figures of a vote in a room into a count. Nothing here reads the state, so the rules must still check the result.
// Errors are [reason.Reason] codes.
package input
