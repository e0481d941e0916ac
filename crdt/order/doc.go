// Package order holds the rules for suppliers, their catalogues, and collective orders, in which
// members pool their baskets to buy whole cases. docs/protocol/order.md specifies them.
//
// An order goes through these stages:
//
//	incomplete → open → closed → delivered → settled
//
// It is incomplete until all parts of its article list have arrived. It fails at closing if it is
// below its minimum, and a buyer can cancel it until it is settled.
//
// # Invariants
//
// A basket reserves the most that it can cost, and its owner is never charged more. Every
// reservation ends exactly once: when the basket is replaced, or when the order is settled, fails
// or is cancelled.
//
// Who gets what is not stored while an order is in progress. [State.Allocate] computes it from the
// baskets and the delivery, for settlement and for previews alike. A settled order keeps only what
// refunds and receipts need, in encoded form.
package order
