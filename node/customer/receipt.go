package customer

import (
	"bytes"
	"cmp"
	"crypto/cipher"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/node/seal"
	"coop/node/view"
)

// The host keeps a receipt with each request, encrypted under a key that only the customer's link and the sellers have.

// A Receipt is one request as its customer may see it again. It lacks their contact.
type Receipt struct {
	view.CustomerRequest
	Refused   bool // whether a seller declined it, or nobody answered in time
	Cancelled bool // whether the customer has asked to cancel it

	Ended  bool   // whether the customer of a booking knows that it is off, even if it has a job
	Kept   bool   // whether a planner declined to cancel it
	Reason string // why a planner declined it or its cancellation, or ""
}

func derive(label, key string) []byte {
	sum := sha256.Sum256([]byte("coop/1 receipt " + label + "\x00" + key))
	return sum[:]
}

func receiptCipher(key string) cipher.AEAD { return seal.Cipher([32]byte(derive("key", key))) }

// addReceipt stores r in e for whoever has its key.
func (e *Envelope) addReceipt(r view.CustomerRequest) {
	key := r.Receipt
	r.Customer.Contact, r.Receipt = "", ""
	e.Finder, e.Receipt = derive("finder", key), receiptCipher(key).Seal(nil, nil, encode(r), e.ID[:])
}

// Receipts returns the parts of the order that has a key: its goods, and then its bookings by their start.
func (m *Mailbox) Receipts(key string) (all []Receipt) {
	m.mu.Lock()
	defer m.mu.Unlock()
	finder := derive("finder", key)
	for _, e := range m.all {
		if !bytes.Equal(e.Finder, finder) {
			continue
		}
		r := Receipt{Refused: e.isRefused(), Cancelled: e.Cancelled, Ended: e.isEnded(), Kept: e.Kept}
		if reason, err := receiptCipher(key).Open(nil, nil, e.Reason, e.reasonLabel()); err == nil {
			r.Reason = string(reason)
		}
		plain, err := receiptCipher(key).Open(nil, nil, e.Receipt, e.ID[:])
		if err == nil && json.Unmarshal(plain, &r.CustomerRequest) == nil {
			all = append(all, r)
		}
	}
	slices.SortFunc(all, func(a, b Receipt) int {
		x, y := cmp.Or(a.Booking, &view.Booking{}), cmp.Or(b.Booking, &view.Booking{})
		return cmp.Or(cmp.Compare(x.Day, y.Day), cmp.Compare(x.Start, y.Start), a.ID.Compare(b.ID))
	})
	return all
}

// Cancel withdraws a request, and asks its sellers to cancel its sale or job. They are asked even if none has answered,
// because one may have accepted it offline.
func (m *Mailbox) Cancel(r Receipt, now time.Time) error {
	sellers := m.sellersOf(r.ID)
	m.mu.Lock()
	defer m.mu.Unlock()
	i := slices.IndexFunc(m.all, func(e Envelope) bool { return e.ID == r.ID })
	if i < 0 || m.all[i].Cancelled {
		return nil
	}
	original, id := m.all[i], record.ID{}
	rand.Read(id[:])
	e := Envelope{ID: id, Seller: original.Seller, Readers: original.Readers, Received: now, Cancels: r.ID}
	if e.isBooking() {
		e.Readers = nil // only present planners may read it
	}
	for _, device := range sellers {
		if !slices.Contains(e.Readers, device) {
			e.Readers = append([]record.Key{device}, e.Readers...)
		}
	}
	request := e.outline()
	request.Customer = r.Customer
	if err := e.seal(request); err != nil {
		return err
	}
	original.Cancelled = true
	original.Withdrawn = original.isBooking() && original.Sealed != nil
	original.Sealed = nil
	if err := errors.Join(m.folder.write(id, e), m.folder.write(r.ID, original)); err != nil {
		return err
	}
	m.all[i] = original
	m.all = append(m.all, e)
	return nil
}

// Wanted returns the quantities in the unanswered requests, by product.
func (m *Mailbox) Wanted() map[string]int64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	all := map[string]int64{}
	for _, e := range m.all {
		for product, n := range e.Wanted {
			if e.Sealed != nil {
				all[product] += n
			}
		}
	}
	return all
}
