// Package orders has the commands, queries and tasks for buying together: suppliers and their catalogues, collective
// orders, baskets and standing orders, corrections, the shop shelf, and buyers' allowances. It also enters invoices
// that were written elsewhere, with or without an order.
//
// An order is opened, closed, delivered and settled, in that sequence. A basket reserves money when it is filled, and
// [SettleOrder] charges it. Amounts are in minor units, and quantities in pieces or, for weighed goods, grams; see
// [ReadQuantity]. A cost beyond a buyer's allowance waits for a second signer; see [ApproveCosts].
package orders
