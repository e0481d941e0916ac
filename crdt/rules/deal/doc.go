// Package deal implements the agreements that members make on listings: requests, delivery and
// payment, stock and queues, bookings, loans, disputes and reviews. It needs rules version 2, and
// docs/protocol/deal.md specifies it.
//
// A deal has two parties. The provider gives the goods or does the work, and the recipient pays.
// One of them owns the listing, and the other, the requester, starts the deal:
//
//	requested → accepted → delivered → received → returned (loans)
//	requested → declined | cancelled
//	accepted, delivered → cancelled | disputed
//	disputed → settled
//
// Acceptance reserves the amount in the recipient's account and takes the [Stock]. Receipt or
// settlement ends the reservation, so [State.Reservations] always equals what this package holds
// in the ledger. An act changes everything or nothing, and its cost does not depend on the number
// of finished deals.
package deal
