// Package declared holds the rule for votes at meetings from rules version 5 on. See docs/protocol/results.md.
//
// Two scrutineers declare the [Result] of a vote in the room. A result contains everything that it depends on, so no
// other record can change or invalidate it. Only its correction or the members' challenge does. The rule does not
// repeat the count, because two scrutineers could enter any totals.
//
// The package makes the decisions and reads no table: whether a result is well formed ([Result.Check]), who must sign
// it ([Panel]), who stands ([Item.Withdraw]) and whom a ballot opposes ([Item.Weigh]). Package proposal stores them, in
// its files named meeting_rules5. [Board] has what version 6 adds for the items that a board decides.
package declared
