package customer

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/sale"
	"coop/crdt/text"
	"coop/node/files"
	"coop/node/seal"
	"coop/node/view"
)

// maxOffered bounds the requests that a device takes from a host: the user's own, and those for the buyers.
const maxOffered = 2 * maxWaiting

// entry is a request in a [Book].
type entry struct {
	view.CustomerRequest
	Offered bool `json:"offered"` // whether the host may still have it

	Revision int64       `json:"revision,omitempty"` // rises when a seller corrects, declines or purges it
	Purged   bool        `json:"purged,omitempty"`   // whether all sellers are to forget it
	Copies   []knownCopy `json:"copies,omitempty"`

	Reason     string `json:"reason,omitempty"`       // why the user declined a booking
	Unsent     string `json:"unsent,omitempty"`       // the stage of its job that the host did not email
	ToldByHand bool   `json:"told_by_hand,omitempty"` // whether the host has yet to learn of [Book.NoteTold]
}

// knownCopy is a sealed document that an entry has taken in.
type knownCopy struct {
	Doc      record.ID `json:"doc"`
	Revision int64     `json:"revision"`
	Named    bool      `json:"named"` // whether it has the customer
}

// revise gives e a later revision. The clock orders those of sellers who have not seen each other's.
func (e *entry) revise() { e.Revision = max(e.Revision+1, time.Now().UnixMilli()) }

// A Book holds the requests on a seller's device. It is safe for concurrent use.
type Book struct {
	folder   folder
	snapshot atomic.Pointer[[]view.CustomerRequest] // so that the node's event loop never waits for a write
	useless  sync.Map                               // the IDs of the copies that need not be opened again

	sharing    sync.Mutex // held by [Book.Share], so that no copy is written twice
	mu         sync.Mutex
	entries    map[record.ID]entry
	unreadable []record.ID             // as the host last listed them
	tried      map[record.ID]time.Time // when [entry.Unsent] was last tried
}

// OpenBook reads the folder dir. The book is usable even if some files could not be read.
func OpenBook(dir string) (*Book, error) {
	b := &Book{folder: folder(dir), entries: map[record.ID]entry{}, tried: map[record.ID]time.Time{}}
	all, err := readFolder[entry](b.folder)
	for _, e := range all {
		b.entries[e.ID] = e
	}
	b.publish()
	return b, err
}

// All returns the requests, oldest first. The caller must not modify them.
func (b *Book) All() []view.CustomerRequest { return *b.snapshot.Load() }

func (b *Book) publish() {
	var all []view.CustomerRequest
	for _, e := range b.entries {
		all = append(all, e.CustomerRequest)
	}
	for _, id := range b.unreadable {
		if _, known := b.entries[id]; !known {
			all = append(all, view.CustomerRequest{ID: id, Unreadable: true})
		}
	}
	slices.SortFunc(all, func(x, y view.CustomerRequest) int {
		return cmp.Or(x.Received.Compare(y.Received), x.ID.Compare(y.ID))
	})
	b.snapshot.Store(&all)
}

func (b *Book) put(e entry) error {
	if err := b.folder.write(e.ID, e); err != nil {
		return err
	}
	b.entries[e.ID] = e
	b.publish()
	return nil
}

func (b *Book) remove(id record.ID) error {
	if err := b.folder.remove(id); err != nil {
		return err
	}
	delete(b.entries, id)
	delete(b.tried, id)
	b.publish()
	return files.Purge()
}

// Change edits a request durably, and creates it if necessary.
func (b *Book) Change(id record.ID, edit func(*view.CustomerRequest)) error {
	return b.change(id, func(e *entry) {
		before := e.CustomerRequest
		edit(&e.CustomerRequest)
		if e.Customer != before.Customer || e.Reply.Declined != before.Reply.Declined {
			e.Purged = false
			e.revise()
		}
	})
}

func (b *Book) change(id record.ID, edit func(*entry)) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	e := b.entries[id]
	e.ID = id
	edit(&e)
	if e.Reply.State == view.ReplyPending && !e.Offered {
		e.Reply.State = view.ReplyManual
	}
	return b.put(e)
}

// Forget deletes a customer's details. If the host still has the request, it is told to drop it without an email.
func (b *Book) Forget(id record.ID) error { return b.forget(id, false) }

// Purge is like [Book.Forget], and has the next [Book.Share] ask the other sellers' devices to do the same.
func (b *Book) Purge(id record.ID) error { return b.forget(id, true) }

func (b *Book) forget(id record.ID, everywhere bool) error {
	err := b.change(id, func(e *entry) {
		e.CustomerRequest, e.Purged = anonymous(e.CustomerRequest), everywhere
		e.Reply.State = view.ReplyPending
		e.Reason = ""
		if everywhere {
			e.revise()
		}
	})
	return errors.Join(err, files.Purge())
}

// Expire deletes the requests that are no longer needed.
func (b *Book) Expire(s *coop.State, now time.Time) (err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for id, e := range b.entries {
		switch age := now.Sub(e.Received); {
		case isExpired(s, e.CustomerRequest, now):
			err = errors.Join(err, b.remove(id))
		case e.Offered && age > keptByHost+day: // the day allows for clocks that differ
			err = errors.Join(err, b.put(e.withdrawn()))
		}
	}
	return err
}

func isExpired(s *coop.State, r view.CustomerRequest, now time.Time) bool {
	if over, accepted := isJobOver(s, r.ID, now); accepted {
		return over
	}
	x, sold := s.Sales.BySource(r.ID)
	return (!sold && now.Sub(r.Received) > keptUnsold) ||
		(x.Closed != 0 && now.Sub(time.UnixMilli(x.Closed)) > keptAfterEnd)
}

// withdrawn returns e as it is once the host no longer has it.
func (e entry) withdrawn() entry {
	e.Offered = false
	if e.Reply.State == view.ReplyPending {
		e.Reply.State = view.ReplyManual
	}
	return e
}

// NextLetter returns an answer that is ready to go out, or nil. A customer is promised nothing before the sale is
// committed. If the sale has changed since the answer was worded, the seller has to write instead.
func (b *Book) NextLetter(s *coop.State) *Letter {
	for _, r := range b.All() {
		if r.Reply.State != view.ReplyPending {
			continue
		}
		if r.Booking != nil && r.Reply.Body != "" {
			return b.refusalLetter(s, r)
		}
		l := &Letter{
			ID: r.ID, Declined: r.Reply.Declined, To: r.Customer.Contact, Subject: r.Reply.Subject, Body: r.Reply.Body,
			Stage: r.Reply.Stage,
		}
		x, sold := s.Sales.BySource(r.ID)
		switch _, committed := s.Committed.Sales.BySource(r.ID); {
		case !l.Declined && !committed:
			continue
		case sold && (l.Declined || x.Amount != r.Reply.Amount || x.Status == sale.Cancelled):
			return &Letter{ID: r.ID}
		}
		return l
	}
	return nil
}

// Exchange hands one answer to the host through ask, and stores the requests that come back. It reports whether the
// book has changed, in which case the host may have more.
func (b *Book) Exchange(
	s *coop.State, device *record.Private, now time.Time, ask func([]byte) ([]byte, error),
) (changed bool, err error) {
	out, in := fetch{b.offered(), b.NextLetter(s), cmp.Or(b.nextUpdate(s), b.nextJobUpdate(s, now))}, delivery{}
	if u := b.rewording(s, out.Letter); u != nil {
		out.Update = u
	}
	response, err := ask(encode(out))
	if err := cmp.Or(err, json.Unmarshal(response, &in)); err != nil {
		return false, err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	before := b.snapshot.Load()
	if out.Letter != nil {
		err = b.noteSent(*out.Letter, in.Emailed)
	}
	if u := out.Update; u != nil && (!u.First || in.Updated == updateEmailed) {
		err = errors.Join(err, b.noteUpdate(*out.Update, in.Updated, now))
	}
	for _, id := range in.Answered {
		switch e := b.entries[id]; {
		case !e.Offered || e.Reply.State != "":
		case isAccepted(s, id):
			if stage := in.Told[id.String()]; stage != "" { // any seller's device can now have later changes emailed
				e.Reply = view.Reply{State: view.ReplyEmailed, Stage: stage}
			}
			err = errors.Join(err, b.put(e.withdrawn()))
		case len(e.Copies) == 0: // otherwise the sale, or a copy that declines it, is on its way
			err = errors.Join(err, b.remove(id))
		}
	}
	for _, sealed := range in.Sealed[:min(len(in.Sealed), max(0, maxOffered-len(out.Have)))] {
		err = errors.Join(err, b.receive(sealed, device, now))
	}
	if ids := in.Unreadable[:min(len(in.Unreadable), maxWaiting)]; !slices.Equal(ids, b.unreadable) {
		b.unreadable = ids
		b.publish()
	}
	return b.snapshot.Load() != before, err
}

// isAccepted reports whether a request has a sale or a job.
func isAccepted(s *coop.State, request record.ID) bool {
	_, sold := s.Sales.BySource(request)
	return sold || hasJob(s, request)
}

func (b *Book) offered() (ids []record.ID) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for id, e := range b.entries {
		if e.Offered {
			ids = append(ids, id)
		}
	}
	return ids
}

func (b *Book) noteSent(l Letter, emailed bool) error {
	e, ok := b.entries[l.ID]
	if !ok {
		return nil
	}
	if e = e.withdrawn(); emailed && e.Reply.Body == l.Body { // the seller may have changed their mind meanwhile
		e.Reply.State = view.ReplyEmailed
	}
	return b.put(e)
}

// receive stores a new request. The host wrote it, so only what a customer could have typed is kept.
func (b *Book) receive(sealed []byte, device *record.Private, now time.Time) error {
	var r view.CustomerRequest
	plain, err := seal.Unbox(sealed, device)
	if err == nil {
		err = json.Unmarshal(plain, &r)
	}
	if err != nil {
		return err
	}
	if _, known := b.entries[r.ID]; known {
		return nil
	}
	if r.Received.After(now) {
		r.Received = now
	}
	r.Customer, r.Reply = Clean(r.Customer), view.Reply{}
	r.Booking = cleanBooking(r.Booking)
	return b.put(entry{CustomerRequest: r, Offered: true})
}

// Clean removes control characters and stray spaces from a customer's details.
func Clean(c view.Customer) view.Customer {
	return view.Customer{Name: text.Line(c.Name), Contact: text.Line(c.Contact), Note: text.Lines(c.Note)}
}
