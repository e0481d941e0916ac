package customer

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/client"
	"coop/crdt/rules/member"
	"coop/crdt/rules/sale"
	"coop/crdt/rules/sealed"
	"coop/node/command"
	"coop/node/files"
	"coop/node/service/sales"
	"coop/node/view"
)

// Sellers pass requests to one another as sealed documents, called copies here. The latest revision of a request wins.

const (
	copyPurpose  = "customer"
	maxCopyBytes = 64 << 10 // once it is decompressed
	maxOpened    = 200      // copies that one pass decrypts or writes on the event loop
	maxPasses    = 20

	// unvouched is the revision of a copy whose author is not a seller now. It can add a request, but replaces none.
	unvouched = -1
)

// sharedRequest is the content of a copy. Without a customer, it says that the request was declined or forgotten.
type sharedRequest struct {
	view.CustomerRequest
	Revision int64 `json:"revision"`
	Purged   bool  `json:"purged,omitempty"`
}

// pack returns the text of a copy of e. It is compressed, so that an order of fifty lines fits a document.
func (e entry) pack() string {
	c := sharedRequest{e.CustomerRequest, e.Revision, e.Purged}
	c.Reply = view.Reply{}
	c.Readers = nil
	c.Items = slices.Clone(e.Items)
	if e.Reply.Declined {
		c.CustomerRequest = anonymous(e.CustomerRequest)
	}
	for i, item := range c.Items {
		if item.Seen.IsOrdered() { // its order and code identify it
			c.Items[i].Product = ""
		}
	}
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.BestCompression) // the level is valid, and a buffer takes every write
	_, _ = w.Write(encode(c))
	_ = w.Close()
	return base64.RawStdEncoding.EncodeToString(packed.Bytes())
}

func unpack(text string) (c sharedRequest, err error) {
	plain := flate.NewReader(base64.NewDecoder(base64.RawStdEncoding, strings.NewReader(text)))
	err = json.NewDecoder(io.LimitReader(plain, maxCopyBytes)).Decode(&c)
	c.Booking = cleanBooking(c.Booking)
	c.Customer = Clean(c.Customer)
	c.Reply = view.Reply{}
	c.Unreadable = false
	if c.Customer == (view.Customer{}) {
		c.CustomerRequest = anonymous(c.CustomerRequest)
	}
	return c, err
}

// anonymous returns what remains of a request that was declined elsewhere, or forgotten.
func anonymous(r view.CustomerRequest) view.CustomerRequest {
	rest := view.CustomerRequest{ID: r.ID, Received: r.Received, Cancels: r.Cancels, Pooled: r.IsPooled(),
		Reply: view.Reply{State: view.ReplyManual, Declined: true}}
	if r.Booking != nil {
		rest.Booking = &view.Booking{}
	}
	return rest
}

// Share takes in the new copies, writes those that other sellers need, and erases the user's outdated ones. It reports
// whether the book has changed. read runs a function on the node's event loop, and sign executes a command.
func (b *Book) Share(read func(func(*view.View)) error, sign func(command.Command) error) (changed bool, err error) {
	b.sharing.Lock()
	defer b.sharing.Unlock()
	for range maxPasses {
		b.mu.Lock()
		s := sharing{book: b, entries: maps.Clone(b.entries), opened: map[record.ID]sharedRequest{}}
		b.mu.Unlock()
		if err := read(s.read); err != nil {
			return changed, err
		}
		if len(s.opened) == 0 {
			for _, cmd := range s.due {
				err = errors.Join(err, sign(cmd))
			}
		} else {
			changed, err = true, s.store()
		}
		if err != nil || len(s.opened)+len(s.due) == 0 {
			break
		}
	}
	return changed, err
}

// A sharing is one pass of comparing a book with the copies in the co-op's records.
type sharing struct {
	book    *Book
	entries map[record.ID]entry
	opened  map[record.ID]sharedRequest // by document
	due     []command.Command           // valid only if nothing was opened

	blind bool // whether this device cannot open a copy that it wrote, and so would write it again
}

// read opens the new copies or, if there are none, decides which to write and erase. It waits for no file.
func (s *sharing) read(v *view.View) {
	if v.State == nil || !v.State.People.Has(member.SealedTexts) {
		return
	}
	people := v.State.People
	requestOf := map[record.ID]record.ID{}
	shared := map[record.ID]int64{}
	for id, e := range s.entries {
		for _, c := range e.Copies {
			requestOf[c.Doc] = id
		}
	}
	for t := range v.State.SealedAbout(copyPurpose, people.Coop) {
		author, _ := people.Person(t.Owner)
		id, known := requestOf[t.ID]
		if !known {
			s.open(v, t, author)
			continue
		}
		e := s.entries[id]
		c := e.Copies[slices.IndexFunc(e.Copies, func(c knownCopy) bool { return c.Doc == t.ID })]
		if before, ok := shared[id]; !ok || before < c.Revision {
			shared[id] = c.Revision
		}
		if author.ID == v.Me.ID && (c.Revision < e.Revision || (c.Named && e.Customer == view.Customer{}) ||
			isExpired(v.State, e.CustomerRequest, v.Now)) {
			s.due = append(s.due, sales.EraseRequest(t.ID))
		}
	}
	if len(s.opened) > 0 || len(s.entries) == 0 || s.blind {
		return
	}
	sellers, own := sales.SellersDevices(v, record.ID{}), sales.SellersDevices(v, v.Me.ID)
	planners := sales.SellersDevices(v, sales.Planners)
	for id, e := range s.entries {
		if revision, ok := shared[id]; ok && revision >= e.Revision {
			continue
		}
		to, devices := sealed.Address{Purpose: copyPurpose, About: people.Coop}, own
		if e.Booking != nil {
			to.Roles, devices = []sealed.Role{{Name: client.PlannerRole}}, planners
		} else if x, sold := v.State.Sales.BySource(id); e.IsPooled() || (sold && !x.Own) {
			to.Roles, devices = []sealed.Role{{Name: sale.Sellers}}, sellers
		}
		if len(s.due) < maxOpened && e.isNeededBy(v, devices) {
			s.due = append(s.due, sales.CopyRequest(to, e.pack()))
		}
	}
}

// open decrypts a copy that the book does not know, if the user has its key.
func (s *sharing) open(v *view.View, t sealed.Text, author member.Member) {
	if _, useless := s.book.useless.Load(t.ID); useless || len(s.opened) == maxOpened || !v.Reads(t) {
		return
	}
	text, err := v.Unseal(t.ID)
	if err != nil {
		s.blind = s.blind || t.Device == v.Device
		return
	}
	c, err := unpack(text)
	if c.Received.After(v.Now) {
		c.Received = v.Now
	}
	mine, people := author.ID == v.Me.ID, v.State.People
	by, accepted := acceptedBy(v, c.ID)
	if !mine && !s.mayRevise(v, author, c) {
		c.Revision = unvouched
	}
	mayAdd := by == author.ID || (sale.MaySell(people, author) && !hasJob(v.State, c.ID))
	nameless, stale := c.Customer == view.Customer{}, err != nil || isExpired(v.State, c.CustomerRequest, v.Now)
	switch {
	case stale && mine:
		s.due = append(s.due, sales.EraseRequest(t.ID))
	case stale, c.Revision == unvouched && (nameless || !mayAdd),
		nameless && accepted && !c.Purged && !mine: // it was accepted after all
		s.book.useless.Store(t.ID, true)
	default:
		s.opened[t.ID] = c
	}
}

// mayRevise reports whether the author of a copy is now among those who answer its request. What the copy claims
// to be does not decide that alone, or a buyer could replace a booking.
func (s *sharing) mayRevise(v *view.View, author member.Member, c sharedRequest) bool {
	people := v.State.People
	x, sold := v.State.Sales.BySource(c.ID)
	e, known := s.entries[c.ID]
	isBooking := c.Booking != nil || e.Booking != nil || hasJob(v.State, c.ID)
	isOrder := c.Booking == nil || sold || (known && e.Booking == nil)
	if isOrder && (!people.MayBuy(author) || x.Own) {
		return false
	}
	return !isBooking || client.MayPlan(people, author)
}

// acceptedBy returns the member who made a request into a sale or a job, if anyone has.
func acceptedBy(v *view.View, request record.ID) (by record.ID, accepted bool) {
	if x, sold := v.State.Sales.BySource(request); sold {
		return x.By, true
	}
	job, accepted := sales.JobOf(&v.State.Acts, request)
	if ref, held := v.Coop.History().Find(job.Record); accepted && held {
		by = v.Coop.History().At(ref).Owner
	}
	return by, accepted
}

// isNeededBy reports whether one of the sellers' devices may lack the present revision of e. The host offers a request
// to its readers until someone answers it, so that unwanted orders normally reach no record.
func (e entry) isNeededBy(v *view.View, devices []record.Key) bool {
	x, _ := v.State.Sales.BySource(e.ID)
	switch {
	case isExpired(v.State, e.CustomerRequest, v.Now):
		return false
	case e.Reply.Declined && len(e.Copies) > 0:
		return !slices.ContainsFunc(e.Copies, func(c knownCopy) bool { return c.Revision >= e.Revision })
	case e.Reply.Declined && !e.Purged:
		return false
	case len(e.Copies) == 0 && !e.Purged && x.Closed != 0 && x.Due() == 0 &&
		v.Now.Sub(time.UnixMilli(x.Closed)) > keptUnsold: // no new seller has to deal with it
		return false
	}
	by, _ := acceptedBy(v, e.ID)
	return slices.ContainsFunc(devices, func(key record.Key) bool {
		return key != v.Device && (e.Revision > 0 || by == v.Me.ID || !slices.Contains(e.Readers, key))
	})
}

// store adds the opened copies to the book.
func (s *sharing) store() (err error) {
	b := s.book
	b.mu.Lock()
	defer b.mu.Unlock()
	for doc, c := range s.opened {
		e, known := b.entries[c.ID]
		named := c.Customer != view.Customer{}
		switch {
		case !known, c.Revision > e.Revision && (!named || e.Reply.Declined || e.Revision == unvouched):
			e.CustomerRequest = c.CustomerRequest
			e.Revision = c.Revision
			e.Purged = c.Purged
			e.Offered = named && (len(c.Items) > 0 || c.Booking != nil || c.Cancels != record.ID{})
		case c.Revision > e.Revision:
			e.Customer, e.Revision = c.Customer, c.Revision
		}
		e.Copies = append(slices.Clip(e.Copies), knownCopy{doc, c.Revision, named})
		err = errors.Join(err, b.put(e))
		if !named {
			err = errors.Join(err, files.Purge())
		}
	}
	return err
}
