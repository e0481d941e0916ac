package desk

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/internal/parse"
)

// TaskRequest asks a seller to answer a customer, or to send an answer that could not be emailed.
const TaskRequest TaskKind = "answer-request"

// Customer has the personal details of someone who orders in the storefront. No record has them in the clear.
type Customer struct {
	Name    string `json:"name"`
	Contact string `json:"contact"` // an email address or a phone number
	Note    string `json:"note,omitempty"`
}

// Request is a customer's order for one sale. It is accepted for as long as a sale has its ID as the source, so it
// waits again if that sale loses a race for the last item.
type Request struct {
	ID       record.ID  `json:"id"`
	Received time.Time  `json:"received"`
	Items    []SaleItem `json:"items"`
	Customer Customer   `json:"customer"` // zero once it has been forgotten
	Language string     `json:"language"`
	Reply    Reply      `json:"reply,omitzero"`

	Receipt string    `json:"receipt,omitempty"` // the key of the customer's link
	Cancels record.ID `json:"cancels,omitzero"`  // if set, the customer only asks to cancel that request

	Pooled     bool         `json:"pooled,omitempty"`  // see [Request.IsPooled]
	Readers    []record.Key `json:"readers,omitempty"` // the devices to which the host encrypted it
	Unreadable bool         `json:"-"`                 // whether this device knows only that the host has it
}

// IsPooled reports whether r is for all who sell the co-op's goods, and not for the owner of a listing.
func (r Request) IsPooled() bool { return r.Pooled || (len(r.Items) > 0 && r.Items[0].Seen.Code != "") }

// Reply is the answer that a seller gave on this device.
type Reply struct {
	State    ReplyState `json:"state"`
	Declined bool       `json:"declined"`
	Amount   int64      `json:"amount"` // the total that Body names, in minor units
	Subject  string     `json:"subject"`
	Body     string     `json:"body"`
	Stage    string     `json:"stage,omitempty"` // the [Outlook.Stage] of which the customer was last told
}

// ReplyState says how far a [Reply] has got.
type ReplyState string

// The states of a reply.
const (
	ReplyPending ReplyState = "pending" // it waits for the sale's confirmation, or for the host
	ReplyEmailed ReplyState = "emailed"
	ReplyManual  ReplyState = "yours" // the seller has to send it
)

// Awaits reports whether a request has no answer.
func (v *View) Awaits(r Request) bool {
	if r.Cancels != (record.ID{}) {
		x, sold := v.State.Sales.BySource(r.Cancels)
		return sold && x.Status == sale.Open && !r.Reply.Declined
	}
	_, accepted := v.State.Sales.BySource(r.ID)
	cancels := func(c Request) bool { return c.Cancels == r.ID }
	return !accepted && len(r.Items) > 0 && !r.Unreadable && !r.Reply.Declined &&
		!slices.ContainsFunc(v.Requests, cancels)
}

// RequestsFor returns the unanswered requests on this device that would change an order.
func (v *View) RequestsFor(order record.ID) (all []Request) {
	for _, r := range v.Requests {
		cancelled, _ := v.State.Sales.BySource(r.Cancels)
		concerns := slices.ContainsFunc(r.Items, func(item SaleItem) bool { return item.Seen.Order == order }) ||
			v.State.Orders.IsCustomer(order, cancelled.ID)
		if concerns && v.Awaits(r) {
			all = append(all, r)
		}
	}
	return all
}

// SalesOfCustomer returns the sales from the same cart as x, and all sales to its customer. Both include x, or are
// empty if this device does not know the customer.
func (v *View) SalesOfCustomer(x sale.Sale) (cart, all []sale.Sale) {
	i := slices.IndexFunc(v.Requests, func(r Request) bool { return r.ID == x.Source && r.Customer.Name != "" })
	if i < 0 {
		return nil, nil
	}
	first := v.Requests[i]
	for _, r := range v.Requests {
		other, sold := v.State.Sales.BySource(r.ID)
		if !sold || r.Customer.Name != first.Customer.Name || r.Customer.Contact != first.Customer.Contact {
			continue
		}
		all = append(all, other)
		if r.Received.Equal(first.Received) {
			cart = append(cart, other)
		}
	}
	return cart, all
}

// Repeats reports whether the customer of r sent the same order in the hour before, and has not cancelled that.
func (v *View) Repeats(r Request) bool {
	same := func(a, b SaleItem) bool {
		return a.Seen == b.Seen && a.Seen.Title != "" && a.Quantity == b.Quantity && a.From.Equal(b.From)
	}
	return slices.ContainsFunc(v.Requests, func(first Request) bool {
		gap := r.Received.Sub(first.Received)
		return gap > 0 && gap < time.Hour && first.Customer == r.Customer && !first.Reply.Declined &&
			slices.EqualFunc(first.Items, r.Items, same) &&
			!slices.ContainsFunc(v.Requests, func(c Request) bool { return c.Cancels == first.ID })
	})
}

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

// WaitingRequests says that requests on this device would change an order, or returns nil.
func (v *View) WaitingRequests(o order.Order) *reason.Reason {
	n := len(v.RequestsFor(o.ID))
	if n == 0 || o.Status > order.Delivered {
		return nil
	}
	return reason.New("order/requests-wait", n)
}

// ClosedMeanwhile returns a note for each closed order of a supplier that has goods of a sale. A customer can ask to
// cancel only before the deadline, so accepting that takes the goods off a list that may have been sent.
func (v *View) ClosedMeanwhile(x sale.Sale) (notes []*reason.Reason) {
	orders := &v.State.Orders
	for o := range orders.Active() {
		if o.Status == order.Closed && orders.IsCustomer(o.ID, x.ID) && !orders.SellsOwn(o) {
			notes = append(notes, reason.New("sale/closed-meanwhile", o.Title))
		}
	}
	return notes
}

// FindRequest returns the request on this device whose ID starts with typed, or that has it as its reference.
func (v *View) FindRequest(typed string) (Request, error) {
	prefix := parse.Prefix(typed)
	found := slices.DeleteFunc(slices.Clone(v.Requests), func(r Request) bool {
		named := parse.MatchesID(r.ID, prefix) || strings.EqualFold(SaleReference(r.ID), prefix)
		return !named || (r.Customer == Customer{} && !r.Unreadable)
	})
	switch {
	case len(prefix) < parse.MinPrefix:
		return Request{}, reason.New("id/short", typed, parse.MinPrefix)
	case len(found) == 0:
		return Request{}, reason.New("request/none", typed)
	case len(found) > 1:
		return Request{}, reason.New("id/several", typed, len(found))
	case found[0].Unreadable:
		return Request{}, v.UnreadableRequests()
	}
	return found[0], nil
}

// SellersDevices returns the authorized devices of those who can accept a request for a [Product.Seller].
func (v *View) SellersDevices(seller record.ID) (devices []record.Key) {
	people := v.State.People
	for id, m := range people.Members.All() {
		if (id == seller || (seller == record.ID{} && people.MayBuy(m))) && sale.MaySell(people, m) {
			devices = append(devices, m.Devices...)
		}
	}
	return slices.DeleteFunc(devices, func(key record.Key) bool { return !people.Stands(key) })
}

func (v *View) isCollectedAndPaid(r Request) bool {
	x, _ := v.State.Sales.BySource(r.ID)
	return x.Status == sale.Completed && StillDue(v.State, x) == 0
}

// requestTasks names no customer, because tasks become reminders.
func (v *View) requestTasks() (list TaskList) {
	if i := slices.IndexFunc(v.Requests, func(r Request) bool { return r.Unreadable }); i >= 0 {
		id := v.Requests[i].ID
		list.add(Task{What: v.UnreadableRequests(), About: id, Dismiss: dismissKey(TaskRequest, id)})
	}
	outlook := NewOutlook(&v.State.Acts)
	for _, r := range v.Requests {
		switch {
		case r.Cancels != record.ID{} && v.Awaits(r):
			list.add(Task{What: reason.New("task/cancel-sale", SaleReference(r.Cancels)), About: r.ID})
		case v.Awaits(r):
			what := reason.New("task/answer-request", SaleReference(r.ID))
			list.add(Task{What: what, About: r.ID})
		case r.Reply.State == ReplyManual && r.Reply.Body != "" && !v.isCollectedAndPaid(r):
			what := reason.New("task/send-reply", SaleReference(r.ID))
			key := dismissKey(TaskRequest, r.ID, r.Reply.Declined)
			if r.Reply.Stage != "" { // the task returns whenever the customer must be told again
				key = dismissKey(TaskRequest, r.ID, cmp.Or(outlook.Stage(r.ID), r.Reply.Stage))
			}
			list.add(Task{What: what, About: r.ID, Dismiss: key})
		}
	}
	return list
}
