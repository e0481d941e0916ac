// Package market has the commands, queries and tasks for what members offer to and need from each other: listings,
// imported price lists, comments, moderation, saved searches, and deals with their stock, bookings, disputes and
// reviews.
//
// Listings and comments are documents, whose concurrent edits are merged; see [UnsettledListings] for conflicts. The
// steps of a deal are acts, which the co-op's validators put in order, so a request can still lose the last item to a
// concurrent one. Selling to the public is in package [coop/node/service/sales].
package market
