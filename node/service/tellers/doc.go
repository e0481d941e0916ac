// Package tellers chooses and replaces tellers, the validator devices that commit operations to the log.
//
// It says what an operation waits for ([WaitsFor]), whether the tellers should change ([Advice], [Suggest]), and how a
// member's seat moves to their new computer ([NextSeatMove]). If the tellers are lost, the members sign a forced change
// ([ReplaceTellers], [SignForcedChange]). That is a [ForcedChangeStep] and no [command.Command], because its signatures
// are collected in a file before any record exists.
//
// A forced change can abandon a branch of the log. [NoteReversal] records what that branch had confirmed, and
// [PaymentFates] and [DecisionFate] say what has become of it.
package tellers
