// Package ledger keeps a co-op's mutual-credit accounts: balances, payments,
// credit limits and the treasury, in each of the co-op's units.
//
// [State.Apply] applies one ledger record. Package coop calls it in log order,
// and the outcome depends only on the state at that position. See docs/protocol/ledger.md 14.
//
// # Invariants
//
// No money is created. Every payment debits one account and credits another, so
// the balances of a unit sum to zero. Members cannot take their accounts below
// their credit limits. An operation that fails changes nothing. Amounts are
// integers of at most [MaxAmount] minor units.
//
// [State.Reserve], [State.Release] and [State.Post] enforce these invariants.
// All code that moves money uses them, including code in other packages.
//
// # Payments
//
//   - A transfer is written by the payer and reserves its amount. The payee
//     accepts or declines it, and until then the payer may cancel it. It is
//     accepted at once if the payee agreed in advance; see [State.Agreed].
//   - A request asks for a payment. Its author may cancel it. The other side may
//     decline it, or pay it once with exactly the requested amount.
//   - A reversal is a refund from the payee to the payer. It names the original
//     payment, which does not change.
//   - The treasury is the co-op's own account, and anyone may pay it. It pays only
//     instalments of a [BudgetLine], and only those can overdraw it.
//   - A co-op that succeeds another starts with the balances that its founders
//     signed. People who have not joined yet hold theirs under their future IDs.
//   - Former members can neither pay nor be paid; see [State.Depart].
//
// # Rules version 2
//
//   - A trade [Levy] is added to a payment between two people. It is fixed and
//     reserved with the payment, and a reversal refunds it in proportion.
//   - Transfers respect a maximum balance, and credit limits may grow with
//     receipts; see [State.CheckMaxBalance] and [State.SetReceipts].
//   - Anyone may pay off a former member's debt; see [State.LeaverDebt].
//
// # Rules version 5
//
//   - A transfer or a request can state its day; see [DatedBody].
//   - What an account received while it was beyond its credit limit can be
//     refunded beyond that limit.
package ledger
