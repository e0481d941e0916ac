package deal

import (
	"cmp"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// Mode says how a listing's stock is given out.
type Mode uint8

// The modes.
const (
	Manual    Mode = iota // the owner accepts each request
	FirstCome             // requests at the stated price are accepted or queued automatically
	Bookable              // the owner accepts requests for periods, up to the capacity at any moment
	Unlimited             // nothing is counted, as for a listing without stock
)

// Stock is the availability of a listing.
type Stock struct {
	_     struct{} `cbor:",toarray"`
	Count int64    // unsold items, or the capacity if the listing is [Bookable]
	Mode  Mode
	Unit  string // empty if the items are free
	Price int64  // minor units per item
	Loan  bool   // whether the items must be returned
}

// Serves reports whether a request needs no answer from the owner, because it is on the terms of a
// [FirstCome] listing.
func (s Stock) Serves(d Deal) bool {
	total, ok := arith.MulDiv(d.Count, s.Price, 1, arith.Down)
	return ok && s.Mode == FirstCome && !d.Provides && d.Loan == s.Loan && d.Unit == s.Unit && d.Estimate == total
}

func (c change) setStock(b StockBody) error {
	if err := cmp.Or(c.checkOwner(b.Listing, c.by), c.checkUnit(b.Unit, b.Price)); err != nil {
		return err
	}
	stock := Stock{Count: b.Count, Mode: b.Mode, Unit: b.Unit, Price: b.Price, Loan: b.Loan}
	if c.People.Has(member.UnseenSales) {
		taken, _ := c.Taken.Get(b.Listing)
		c.Taken.Put(b.Listing, taken)
		if b.HasTaken && b.Mode != Bookable { // the author counted without knowing of concurrent deals and sales
			stock.Count = min(max(b.Count-(taken-b.Taken), 0), MaxCount)
		}
	}
	if b.Mode == Unlimited {
		c.Stocks.Delete(b.Listing)
	} else {
		c.Stocks.Put(b.Listing, stock)
	}
	for _, d := range slices.Collect(c.Queue(b.Listing)) {
		switch {
		case b.Mode != FirstCome:
			d.InQueue = false // it now waits for the owner
			c.put(d)
		case !stock.Serves(d):
			c.end(d, Declined, c.automatic(TermsChanged))
		}
	}
	c.serveQueue(b.Listing)
	return nil
}

// StockOf returns the body that states a listing's stock. Its count includes what was taken since the first count, so
// a sale does not change it.
func (s *State) StockOf(listing record.ID) StockBody {
	stock, counted := s.Stocks.Get(listing)
	if !counted {
		return StockBody{Listing: listing, Mode: Unlimited}
	}
	taken, _ := s.Taken.Get(listing)
	return StockBody{
		Listing: listing, Count: stock.Count + taken, Mode: stock.Mode, Unit: stock.Unit, Price: stock.Price,
		Loan: stock.Loan,
	}
}

// Available returns what accepting a request would take from its listing, or why that is not there.
func (s *State) Available(d Deal) (Hold, error) {
	switch stock, counted := s.Stocks.Get(d.Listing); {
	case !counted:
		return HoldsNothing, nil
	case stock.Mode == Bookable:
		return HoldsBooking, s.checkBooking(d, stock.Count)
	case stock.Count < d.Count:
		return HoldsNothing, reason.New("stock/short", d.Count, stock.Count)
	}
	return HoldsStock, nil
}

// addStock changes the number of unsold items, if the listing still counts them.
func (s *State) addStock(listing record.ID, n int64) {
	if stock, ok := s.Stocks.Get(listing); ok && stock.Mode != Bookable {
		stock.Count += n
		s.Stocks.Put(listing, stock)
		if taken, ok := s.Taken.Get(listing); ok {
			s.Taken.Put(listing, taken-n)
		}
	}
}

// NoteUncounted notes that n items were taken from a listing, if it has no stock. Its owner may be entering the first
// count on another device.
func (s *State) NoteUncounted(env Env, listing record.ID, n int64) {
	if env.People.Has(member.SettledOrders) && !s.Stocks.Has(listing) {
		taken, _ := s.Taken.Get(listing)
		s.Taken.Put(listing, taken+n)
	}
}

// QueueLen returns the number of requests that wait for a listing's stock.
func (s *State) QueueLen(listing record.ID) (n int) {
	for range table.Linked(s.queues, listing) {
		n++
	}
	return n
}

// QueuePlace returns the position of a request in its queue, from 1, or 0 if it is in none.
func (s *State) QueuePlace(d Deal) (place int) {
	for l := range table.Linked(s.queues, d.Listing) {
		place++
		if l.ID == d.ID {
			return place
		}
	}
	return 0
}

func (c change) enqueue(d Deal) error {
	if c.QueueLen(d.Listing) >= MaxQueue {
		return reason.New("stock/queue-full", MaxQueue)
	}
	step := c.automatic(InStock)
	step.Event, d.InQueue = Queued, true
	d.addStep(step)
	c.put(d)
	return nil
}

// serveQueue makes one pass over a listing's queue. It accepts the requests that fit the stock, and
// declines those of them that cannot be paid.
func (c change) serveQueue(listing record.ID) {
	for _, d := range slices.Collect(c.Queue(listing)) {
		if stock, _ := c.Stocks.Get(listing); d.Count <= stock.Count && c.commit(d, c.automatic(InStock)) != nil {
			c.end(d, Declined, c.automatic(NoFunds))
		}
	}
}
