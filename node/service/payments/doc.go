// Package payments has the commands, queries and tasks that move money between accounts in the co-op's ledger: payments
// and requests, auto-accept, paper slips, budgets, funds, expense claims, budget rounds, bills to members and journal
// entries. It also has attachments, with which other subjects describe their records; see [Attached].
//
// A payment is pending until the tellers, the co-op's validators, confirm it. While too few of them are reachable, the
// bylaws limit what a member can spend. A command of another package that spends the user's money must apply that limit
// with [CheckOffline].
package payments
