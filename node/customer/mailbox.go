package customer

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"sync"
	"time"

	"coop/crdt/record"
	"coop/node/seal"
	"coop/node/service/sales"
	"coop/node/view"
)

var errFull = errors.New("the seller has too many unanswered requests")

// An Envelope is a request as the host stores it. Once answered it has no content, and only tells other devices so.
type Envelope struct {
	ID       record.ID    `json:"id"`
	Seller   record.ID    `json:"seller"` // see [sales.Product] and [sales.Planners]
	Readers  []record.Key `json:"readers"`
	Received time.Time    `json:"received"`
	Sealed   []byte       `json:"sealed,omitempty"` // a [view.CustomerRequest] for the readers
	Declined bool         `json:"declined,omitempty"`
	Emailed  bool         `json:"emailed,omitempty"`

	Wanted    map[string]int64 `json:"wanted,omitempty"`    // the quantities of the products that have a limit
	Finder    []byte           `json:"finder,omitempty"`    // a hash of the receipt's key
	Receipt   []byte           `json:"receipt,omitempty"`   // see [Receipt]
	Cancelled bool             `json:"cancelled,omitempty"` // by the customer
	Lapsed    bool             `json:"lapsed,omitempty"`    // whether nobody answered in time
	Cancels   record.ID        `json:"cancels,omitzero"`    // see [view.CustomerRequest]
	Updates   int              `json:"updates,omitempty"`   // the number of emails after the first
	Told      string           `json:"told,omitempty"`      // the stage that the last of them was about

	// Only a booking has these.
	HasJob   bool   `json:"has_job,omitempty"`  // see [Mailbox.FollowJobs]
	Invoices int    `json:"invoices,omitempty"` // the number of emails with an invoice, which Updates leaves out
	Tried    string `json:"tried,omitempty"`    // the stage that could not be emailed
	Failures int    `json:"failures,omitempty"` // how often that was tried
	Kept     bool   `json:"kept,omitempty"`     // whether a planner declined to cancel it
	Reason   []byte `json:"reason,omitempty"`   // why a planner declined, encrypted like the receipt

	Withdrawn bool `json:"withdrawn,omitempty"` // whether the customer cancelled it before any answer
}

func (e Envelope) waitsFor(device record.Key) bool {
	return e.Sealed != nil && slices.Contains(e.Readers, device)
}

// Seal splits an order into one request for each payee, unit and day, and encrypts each to its sellers' devices.
func Seal(v *view.View, order view.CustomerRequest) (all []Envelope, err error) {
	products := sales.PublicProductsFor(v.State, v.Now, order.Items)
	var lines []sales.QuoteLine
	for _, item := range order.Items {
		p, offered := products[item.Product]
		if !offered {
			return nil, errors.New("a product is no longer offered")
		}
		lines = append(lines, sales.QuoteLine{Product: p, Item: item})
	}
	for _, part := range sales.SplitCart(v.State, lines) {
		r := newRequest(order, v.Now)
		first, wanted := part[0].Product, map[string]int64{}
		for _, l := range part {
			r.Items = append(r.Items, l.Product.Show(l.Item))
			if l.Product.Limited {
				wanted[l.Product.CartKey] = l.Item.Quantity
			}
		}
		e, err := newEnvelope(v, r, first.Seller)
		if err != nil {
			return nil, err
		}
		e.Wanted = wanted
		all = append(all, e)
	}
	return all, nil
}

// newRequest returns an empty part of an order, with a random ID.
func newRequest(order view.CustomerRequest, now time.Time) view.CustomerRequest {
	r := view.CustomerRequest{Received: now, Customer: order.Customer, Language: order.Language, Receipt: order.Receipt}
	rand.Read(r.ID[:])
	return r
}

// newEnvelope encrypts r to a seller's devices, and for its customer's link.
func newEnvelope(v *view.View, r view.CustomerRequest, seller record.ID) (Envelope, error) {
	e := Envelope{ID: r.ID, Seller: seller, Readers: sales.SellersDevices(v, seller), Received: r.Received}
	if r.Receipt != "" {
		e.addReceipt(r)
	}
	err := e.seal(r)
	return e, err
}

// seal encrypts r to the readers of e.
func (e *Envelope) seal(r view.CustomerRequest) (err error) {
	e.Readers = e.Readers[:min(len(e.Readers), maxReaders)]
	r.Readers, r.Pooled = e.Readers, e.Seller == record.ID{}
	e.Sealed, err = seal.Box(encode(r), e.Readers)
	return err
}

// A Mailbox holds the requests on the host. It is safe for concurrent use.
type Mailbox struct {
	folder  folder
	send    func(Letter) bool
	word    func(Update) (Letter, bool)
	sellers func(record.ID) []record.Key

	sending sync.Mutex // held while a letter is handled, so that it causes at most one email
	mu      sync.Mutex
	all     []Envelope
}

// OpenMailbox reads the folder dir. The function send emails a letter, and reports whether it could. The function word
// writes the letter for an update, and returns false if the host's records show another stage. The mailbox is usable
// even if some files could not be read.
func OpenMailbox(dir string, send func(Letter) bool, word func(Update) (Letter, bool)) (*Mailbox, error) {
	all, err := readFolder[Envelope](folder(dir))
	return &Mailbox{folder: folder(dir), send: send, word: word, all: all}, err
}

// Add stores all of one customer's envelopes durably, or none. It ignores an order whose receipt it has.
func (m *Mailbox) Add(envelopes []Envelope) (err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(envelopes) > 0 && len(envelopes[0].Finder) > 0 &&
		slices.ContainsFunc(m.all, func(e Envelope) bool { return bytes.Equal(e.Finder, envelopes[0].Finder) }) {
		return nil
	}
	waiting, all := map[record.ID]int{}, slices.Concat(m.all, envelopes)
	for _, e := range all {
		if e.Sealed != nil {
			waiting[e.Seller]++
		}
	}
	if slices.ContainsFunc(envelopes, func(e Envelope) bool { return waiting[e.Seller] > maxWaiting }) {
		return errFull
	}
	for _, e := range envelopes {
		err = errors.Join(err, m.folder.write(e.ID, e))
	}
	if err != nil {
		for _, e := range envelopes {
			_ = os.Remove(m.folder.path(e.ID)) // it may not have been written
		}
		return err
	}
	m.all = all
	return nil
}

// Expire deletes the envelopes that are too old. One with a receipt first loses only what is for the sellers. One
// that has a job stays until [Mailbox.FollowJobs] deletes it.
func (m *Mailbox) Expire(now time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.all = slices.DeleteFunc(m.all, func(e Envelope) bool {
		age := now.Sub(e.Received)
		isOld := age > keptReceipt || (age > keptByHost && e.Receipt == nil)
		return isOld && !e.HasJob && m.folder.remove(e.ID) == nil
	})
	for i, e := range m.all {
		if now.Sub(e.Received) > keptByHost && e.Sealed != nil {
			e.Sealed = nil
			e.Lapsed = !e.HasJob
			if m.folder.write(e.ID, e) == nil {
				m.all[i] = e
			}
		}
	}
}

// Waiting returns the unanswered requests for any of some devices. They have only what a reminder needs.
func (m *Mailbox) Waiting(devices []record.Key) (all []view.CustomerRequest) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, e := range m.all {
		if slices.ContainsFunc(devices, e.waitsFor) {
			all = append(all, e.outline())
		}
	}
	return all
}

// outline returns as much of the request in e as the host knows.
func (e Envelope) outline() view.CustomerRequest {
	r := view.CustomerRequest{ID: e.ID, Received: e.Received, Cancels: e.Cancels}
	if e.isBooking() {
		r.Booking = &view.Booking{}
	}
	return r
}

// Answer responds to the message that [Book.Exchange] sent from an authorized device.
func (m *Mailbox) Answer(from record.Key, message []byte) (_ []byte, err error) {
	var in fetch
	out := delivery{Told: map[string]string{}}
	if err := json.Unmarshal(message, &in); err != nil {
		return nil, err
	}
	if u := in.Update; u != nil && u.First {
		in.Update = nil
		if in.Letter != nil && in.Letter.ID == u.ID {
			if l, current := m.word(*u); current {
				l.Stage = u.Stage
				in.Letter = &l
				out.Updated = updateEmailed
			}
		}
	}
	if in.Letter != nil {
		if out.Emailed, err = m.forward(from, *in.Letter); err != nil {
			return nil, err
		}
	}
	if !out.Emailed {
		out.Updated = ""
	}
	if in.Update != nil {
		if out.Updated, err = m.sendUpdate(from, *in.Update); err != nil {
			return nil, err
		}
	}
	sells := m.sellers != nil && slices.Contains(m.sellers(record.ID{}), from)
	plans := m.sellers != nil && slices.Contains(m.sellers(sales.Planners), from)
	m.mu.Lock()
	defer m.mu.Unlock()
	size := 0
	for _, e := range m.all {
		isShared := e.isBooking() || (sells && e.Seller == record.ID{})
		switch held := slices.Contains(in.Have, e.ID); {
		case e.isBooking() && !plans: // not even if the device was a planner's when it arrived
		case held && e.Sealed == nil && !e.Lapsed && len(out.Told) < maxTold:
			out.Answered = append(out.Answered, e.ID)
			if e.Emailed || e.Told != "" {
				out.Told[e.ID.String()] = e.Told
			}
		case !held && isShared && e.Sealed != nil && !e.waitsFor(from):
			out.Unreadable = append(out.Unreadable, e.ID)
		case !held && e.waitsFor(from) && size < maxBatchBytes:
			out.Sealed, size = append(out.Sealed, e.Sealed), size+len(e.Sealed)
		}
	}
	return encode(out), nil
}

// forward deletes a request's content and emails its first answer. Repeating that answer gives the same result.
func (m *Mailbox) forward(from record.Key, l Letter) (emailed bool, err error) {
	m.sending.Lock()
	defer m.sending.Unlock()
	first := false
	err = m.update(l.ID, from, func(e *Envelope) {
		if first = e.Sealed != nil; first {
			e.Sealed, e.Declined = nil, l.Declined
		}
		emailed = e.Emailed && e.Declined == l.Declined
	})
	if e := m.find(l.ID); err == nil && first && e.isBooking() && l.Declined && l.Body != "" {
		err = m.noteRefusal(from, e, l)
	}
	if err != nil || !first || l.To == "" || !m.send(l) {
		return emailed, err
	}
	return true, m.update(l.ID, from, func(e *Envelope) { e.Emailed, e.Told = true, l.Stage })
}

// FindSellersWith sets how the host learns the present devices of an [Envelope.Seller]. They may answer a request that
// arrived before they were sellers.
func (m *Mailbox) FindSellersWith(devices func(seller record.ID) []record.Key) { m.sellers = devices }

// sellersOf returns the present devices of a request's sellers. The caller must not hold m.mu.
func (m *Mailbox) sellersOf(id record.ID) []record.Key {
	if m.sellers == nil {
		return nil
	}
	return m.sellers(m.find(id).Seller)
}

// update changes an envelope durably. It does nothing unless the device is one of its sellers or, except for a booking,
// one of its readers.
func (m *Mailbox) update(id record.ID, reader record.Key, change func(*Envelope)) error {
	sells := slices.Contains(m.sellersOf(id), reader)
	m.mu.Lock()
	defer m.mu.Unlock()
	for i, e := range m.all {
		if e.ID == id && (sells || (!e.isBooking() && slices.Contains(e.Readers, reader))) {
			change(&e)
			if err := m.folder.write(id, e); err != nil {
				return err
			}
			m.all[i] = e
		}
	}
	return nil
}
