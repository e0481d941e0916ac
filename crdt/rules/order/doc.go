// Package order holds the rules for suppliers, their catalogues, and collective orders, in which
// members pool their baskets to buy whole cases. docs/protocol/order.md and the pages that it links
// to specify them.
//
// An order goes through these stages:
//
//	incomplete → open → closed → delivered → settled
//
// It is incomplete until all parts of its article list have arrived. A buyer can cancel it until it
// is settled. With [member.OrderCorrections], buyers can correct it at every stage and reopen it while
// it is closed. Without them, it fails at closing if it is below its minimum.
//
// # Invariants
//
// A basket reserves the estimates of its [Consents], and its owner is never charged more than their
// maximum. The rest is a [Debt], which no single buyer can take. Every reservation ends exactly once: when
// its line is replaced, withdrawn or released, or when the order is settled, fails or is cancelled.
//
// Who gets what is stored only once it is weighed, handed out or collected. [State.Allocate] computes
// the rest from the baskets and the delivery, for settlement and for previews alike. A settled order
// keeps only what refunds and receipts need, in encoded form.
package order
