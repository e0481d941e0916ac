// Package sales has the commands, queries and tasks for selling to customers who are not members: the storefront's
// settings and products, quotes, customers' requests, hand-overs, payments and refunds.
//
// A [Product] is a listing, an item on the shop shelf or an article of an order. [PublicProducts] returns what the
// storefront offers, but some fields of a product must not be shown to the public. [NewQuote] prices a customer's
// items, and [OpenSale] records the sale.
package sales
