package view

import (
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/sale"
	"coop/internal/parse"
)

// SaleItem is a quantity of a product that a customer wants.
type SaleItem struct {
	Product  string    `json:"product"`       // its key, or its title if no other product has that
	Quantity int64     `json:"quantity"`      // pieces or, for weighed goods, grams
	From     time.Time `json:"from,omitzero"` // for a booking
	Until    time.Time `json:"until,omitzero"`
	Seen     SeenItem  `json:"seen,omitzero"` // set in a request from the storefront
}

// SeenItem is a product as the storefront showed it. That is only the host's word.
type SeenItem struct {
	Title  string    `json:"title"`
	Priced bool      `json:"priced"`
	Price  int64     `json:"price"`  // minor units, for one piece or kilogram
	Charge int64     `json:"charge"` // for the whole item
	Unit   string    `json:"unit"`
	Per    int64     `json:"per"`            // 1, or 1000 if the quantity is in grams
	Order  record.ID `json:"order,omitzero"` // the order that offered it
	Code   string    `json:"code,omitempty"`
	Size   string    `json:"size,omitempty"` // of one piece
}

// IsOrdered reports whether the product is an article of an order.
func (s SeenItem) IsOrdered() bool { return s.Order != record.ID{} }

// SeenCharge returns what the customer saw for a line of their sale, if one of the items is for it.
func SeenCharge(items []SaleItem, l sale.Line) (charge int64, known bool) {
	for _, item := range items {
		g := l.Goods
		s := item.Seen
		if s.Priced && s.Order == g.Order && s.Code == g.Code && item.Quantity == g.Quantity && !g.IsListing() {
			return s.Charge, true
		}
	}
	return 0, false
}

// Customer has the personal details of someone who orders in the storefront. No record has them in the clear.
type Customer struct {
	Name    string `json:"name"`
	Contact string `json:"contact"` // an email address or a phone number
	Note    string `json:"note,omitempty"`
}

// Booking is a customer's request for a service. Its title and charge are as the storefront showed them, which is only
// the host's word.
type Booking struct {
	Service   record.ID     `json:"service"`
	Title     string        `json:"title"`
	Day       bank.Day      `json:"day"`
	Start     int64         `json:"start"` // minutes after midnight, in the co-op's time zone
	Minutes   int64         `json:"minutes"`
	Charge    client.Charge `json:"charge"`
	Unit      string        `json:"unit"`
	Addresses []string      `json:"addresses,omitempty"` // one for each that the service asks for
	Notice    int64         `json:"notice,omitempty"`    // the [client.Offer.Notice] with which it can be cancelled
	BillTo    string        `json:"bill_to,omitempty"`   // the name and address that the customer wants on the invoice
}

// CustomerRequest is a customer's order for one sale, or their booking of one job. An order is accepted for as long as
// a sale has its ID as the source, so it waits again if that sale loses a race for the last item. A booking is accepted
// for as long as the job with its [client.JobID] exists.
type CustomerRequest struct {
	ID       record.ID  `json:"id"`
	Received time.Time  `json:"received"`
	Items    []SaleItem `json:"items"`
	Booking  *Booking   `json:"booking,omitempty"` // set in place of Items; it must not be modified
	Customer Customer   `json:"customer"`          // zero once it has been forgotten
	Language string     `json:"language"`
	Reply    Reply      `json:"reply,omitzero"`

	Receipt string    `json:"receipt,omitempty"` // the key of the customer's link
	Cancels record.ID `json:"cancels,omitzero"`  // if set, the customer only asks to cancel that request

	Pooled     bool         `json:"pooled,omitempty"`  // see [CustomerRequest.IsPooled]
	Readers    []record.Key `json:"readers,omitempty"` // the devices to which the host encrypted it
	Unreadable bool         `json:"-"`                 // whether this device knows only that the host has it
}

// RequestLifetime is how long the host waits for the answer to a request. Its customer's link then shows a refusal.
const RequestLifetime = 14 * Day

// IsAnswerable reports whether r has been neither declined on this device, nor left for its [RequestLifetime].
func (r CustomerRequest) IsAnswerable(now time.Time) bool {
	return !r.Reply.Declined && now.Sub(r.Received) <= RequestLifetime
}

// IsPooled reports whether r is for all who sell the co-op's goods, and not for the owner of a listing.
func (r CustomerRequest) IsPooled() bool {
	return r.Pooled || (len(r.Items) > 0 && r.Items[0].Seen.Code != "")
}

// Reply is the answer that a seller gave on this device.
type Reply struct {
	State    ReplyState `json:"state"`
	Declined bool       `json:"declined"`
	Amount   int64      `json:"amount"` // the total that Body names, in minor units
	Subject  string     `json:"subject"`
	Body     string     `json:"body"`
	Stage    string     `json:"stage,omitempty"` // the sales.Outlook.Stage of which the customer was last told

	// Only a booking that has a job has these.
	Held      bool `json:"held,omitempty"`      // whether its customer was refused, and so gets no confirmation
	Overruled bool `json:"overruled,omitempty"` // whether the user declined it, and that never reached the customer
}

// ReplyState says how far a [Reply] has got.
type ReplyState string

// The states of a reply.
const (
	ReplyPending ReplyState = "pending" // it waits for the sale's confirmation, or for the host
	ReplyEmailed ReplyState = "emailed"
	ReplyManual  ReplyState = "yours" // the seller has to send it
)

// UnreadableRequests says that the host has requests that this device cannot open yet, or returns nil.
func (v *View) UnreadableRequests() *reason.Reason {
	n := 0
	for _, r := range v.Requests {
		if r.Unreadable {
			n++
		}
	}
	if n == 0 {
		return nil
	}
	return reason.New("request/no-key", n)
}

// FindRequest returns the request on this device whose ID starts with typed, or that has it as its reference.
func (v *View) FindRequest(typed string) (CustomerRequest, error) {
	prefix := parse.Prefix(typed)
	found := slices.DeleteFunc(slices.Clone(v.Requests), func(r CustomerRequest) bool {
		named := parse.MatchesID(r.ID, prefix) || strings.EqualFold(SaleReference(r.ID), prefix)
		return !named || (r.Customer == Customer{} && !r.Unreadable)
	})
	switch {
	case len(prefix) < parse.MinPrefix:
		return CustomerRequest{}, reason.New("id/short", typed, parse.MinPrefix)
	case len(found) == 0:
		return CustomerRequest{}, reason.New("request/none", typed)
	case len(found) > 1:
		return CustomerRequest{}, reason.New("id/several", typed, len(found))
	case found[0].Unreadable:
		return CustomerRequest{}, v.UnreadableRequests()
	}
	return found[0], nil
}
