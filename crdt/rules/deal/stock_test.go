package deal_test

import (
	"flag"
	"math/rand/v2"
	"testing"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/internal/lab/tier"
)

var histories = flag.Int("histories", 40, "number of random histories in TestNothingIsSoldTwice")

func firstCome(count, price int64) deal.StockBody {
	return deal.StockBody{Listing: bread, Count: count, Mode: deal.FirstCome, Unit: "hour", Price: price}
}

func booking(count, from, until int64) deal.RequestBody {
	b := request(count, 0)
	b.From, b.Until = from, until
	return b
}

func TestQueueIsServedAsStockArrives(t *testing.T) {
	w := newWorld(t)
	w.must(ana, deal.KindStock, firstCome(2, 100))
	w.refuses(dan, deal.KindRequest, request(1, 100), ledger.Short)
	first := w.must(bo, deal.KindRequest, request(2, 200))
	large := w.must(chi, deal.KindRequest, request(3, 300))
	broke := w.must(dan, deal.KindRequest, request(1, 100))
	fits := w.must(chi, deal.KindRequest, request(2, 200))
	late := w.must(bo, deal.KindRequest, request(1, 100))
	w.wantStatus(deal.Accepted, first)
	w.wantStock(0, 4)
	w.refuses(ana, deal.KindAccept, deal.AnswerBody{Deal: late}, "stock/short")

	w.must(ana, deal.KindCancel, deal.AnswerBody{Deal: first})
	w.wantStatus(deal.Requested, large, late)
	w.wantStatus(deal.Declined, broke)
	w.wantStatus(deal.Accepted, fits)
	if place := w.QueuePlace(w.deal(late)); place != 2 {
		t.Errorf("place %d, want 2", place)
	}
	w.must(ana, deal.KindStock, firstCome(1, 100))
	w.wantStatus(deal.Accepted, late)
	w.must(ana, deal.KindStock, firstCome(9, 101))
	w.wantStatus(deal.Declined, large)
	w.wantStock(9, 0)
}

func TestOnlyExactTermsAreAcceptedAutomatically(t *testing.T) {
	w := newWorld(t)
	w.must(ana, deal.KindStock, firstCome(5, 100))
	provides, loan := request(1, 100), request(1, 100)
	provides.Provides, loan.Loan = true, true
	for _, b := range []deal.RequestBody{request(2, 199), request(2, 201), provides, loan} {
		w.wantStatus(deal.Requested, w.must(bo, deal.KindRequest, b))
	}
	w.wantStock(5, 0)
	w.must(ana, deal.KindStock, firstCome(deal.MaxCount, ledger.MaxAmount))
	w.wantStatus(deal.Requested, w.must(bo, deal.KindRequest, request(deal.MaxCount, ledger.MaxAmount)))
}

func TestQueueIsLimitedAndEndsWithItsMode(t *testing.T) {
	w := newWorld(t)
	w.must(ana, deal.KindStock, firstCome(0, 1))
	var last record.ID
	for range deal.MaxQueue {
		last, _ = w.apply(bo, deal.KindRequest, record.MarshalFields(request(1, 1)))
	}
	w.refuses(chi, deal.KindRequest, request(1, 1), "stock/queue-full")
	w.must(ana, deal.KindStock, deal.StockBody{Listing: bread, Mode: deal.Unlimited})
	w.wantStock(0, 0)
	w.must(ana, deal.KindAccept, deal.AnswerBody{Deal: last})
	w.refuses(ana, deal.KindStock, deal.StockBody{Listing: bread, Mode: deal.Unlimited + 1}, "stock/mode")
}

func TestBookingsNeverExceedStock(t *testing.T) {
	w := newWorld(t)
	w.must(ana, deal.KindStock, deal.StockBody{Listing: bread, Count: 2, Mode: deal.Bookable})
	w.refuses(bo, deal.KindRequest, request(1, 0), "booking/no-dates")
	w.accepted(booking(1, 10, 20))
	w.accepted(booking(1, 20, 30))
	long := w.accepted(booking(1, 10, 30)) // overlaps both, but never both at once
	w.accepted(booking(2, 30, 40))
	w.accepted(booking(2, 5, 10))
	clash := w.must(chi, deal.KindRequest, booking(1, 29, 30))
	_, err := w.try(ana, deal.KindAccept, deal.AnswerBody{Deal: clash})
	if !reason.Is(err, "booking/taken") || reason.Of(err).Args[0].ID() != bo || reason.Of(err).Args[2].Number() != 30 {
		t.Errorf("got %v, want Bo's booking until 30", err)
	}
	w.must(ana, deal.KindCancel, deal.AnswerBody{Deal: long})
	w.must(ana, deal.KindAccept, deal.AnswerBody{Deal: clash})
	w.refuses(ana, deal.KindAccept, deal.AnswerBody{Deal: w.must(bo, deal.KindRequest, booking(3, 50, 60))}, "stock/short")
	w.wantStock(2, 0)
}

func TestOnlyAReturnFreesALoan(t *testing.T) {
	for _, fee := range []int64{0, 100} {
		w := newWorld(t)
		stock, b := firstCome(1, fee), request(1, fee)
		stock.Loan, b.Loan = true, true
		w.must(ana, deal.KindStock, stock)
		first, second := w.must(bo, deal.KindRequest, b), w.must(chi, deal.KindRequest, b)
		if fee > 0 {
			w.refuses(ana, deal.KindReturn, deal.AnswerBody{Deal: first}, "deal/fee-unpaid")
			w.must(bo, deal.KindReceive, deal.AmountBody{Deal: first, Amount: fee})
		}
		w.refuses(bo, deal.KindReturn, deal.AnswerBody{Deal: first}, "deal/other-party")
		w.wantStatus(deal.Requested, second)
		w.must(ana, deal.KindReturn, deal.AnswerBody{Deal: first})
		w.wantStatus(deal.Accepted, second)
		w.wantAccount(bo, -fee, 0)
	}
	w := newWorld(t)
	w.refuses(ana, deal.KindReturn, deal.AnswerBody{Deal: w.accepted(request(1, 0))}, "deal/no-loan")
}

// TestNothingIsSoldTwice applies random acts, and counts the items that are out at every moment.
func TestNothingIsSoldTwice(t *testing.T) {
	tier.Long(t)
	const items, moments = 4, 8
	for seed := range uint64(*histories) {
		rng, w := rand.New(rand.NewPCG(seed, 1)), newWorld(t)
		stock := firstCome(items, 900)
		stock.Mode, stock.Loan = deal.Mode(seed%3), seed%2 == 0
		w.must(ana, deal.KindStock, stock)
		var ids []record.ID
		for range 60 {
			if len(ids) == 0 || rng.IntN(4) == 0 {
				from := 1 + rng.Int64N(moments)
				b := booking(1+rng.Int64N(3), from, from+1+rng.Int64N(3))
				b.Amount, b.Loan = 900*b.Count, stock.Loan
				if id, err := w.try([]record.ID{bo, chi, dan}[rng.IntN(3)], deal.KindRequest, b); err == nil {
					ids = append(ids, id)
				}
			} else {
				w.randomMove(rng, w.deal(ids[rng.IntN(len(ids))]))
			}
			for moment := range int64(moments + 3) {
				left, _ := w.Stocks.Get(bread)
				out := w.itemsOut(stock.Mode, moment)
				if out > items || stock.Mode != deal.Bookable && out+left.Count != items {
					t.Fatalf("seed %d: %d items are out and %d in stock", seed, out, left.Count)
				}
			}
		}
	}
}

func (w *world) randomMove(rng *rand.Rand, d deal.Deal) {
	by := []record.ID{ana, d.Requester}[rng.IntN(2)]
	switch kind := kinds[1+rng.IntN(8)]; kind {
	case deal.KindDeliver:
		_, _ = w.try(ana, kind, deal.DeliverBody{Deal: d.ID, Amount: rng.Int64N(6000)})
	case deal.KindReceive, deal.KindSettle:
		_, _ = w.try(by, kind, deal.AmountBody{Deal: d.ID, Amount: d.Amount})
	default:
		_, _ = w.try(ana, deal.KindAccept, deal.AnswerBody{Deal: d.ID})
		_, _ = w.try(by, kind, deal.AnswerBody{Deal: d.ID})
	}
}

// itemsOut counts the items that deals have taken, judging only by their statuses.
func (w *world) itemsOut(mode deal.Mode, moment int64) (n int64) {
	for _, d := range w.Deals.All() {
		taken := d.Is(deal.Accepted, deal.Delivered, deal.Received, deal.Disputed, deal.Settled)
		if taken && (mode != deal.Bookable || d.From <= moment && moment < d.Until) {
			n += d.Count
		}
	}
	return n
}

func TestBookingsAreLimited(t *testing.T) {
	w := newWorld(t)
	w.must(ana, deal.KindStock, deal.StockBody{Listing: bread, Count: 1, Mode: deal.Bookable})
	for i := range int64(deal.MaxBookings) {
		id, _ := w.apply(bo, deal.KindRequest, record.MarshalFields(booking(1, 10+i, 11+i)))
		if _, err := w.apply(ana, deal.KindAccept, record.MarshalFields(deal.AnswerBody{Deal: id})); err != nil {
			t.Fatal(err)
		}
	}
	w.refuses(ana, deal.KindAccept, deal.AnswerBody{Deal: w.must(chi, deal.KindRequest, booking(1, 1, 2))}, "booking/many")
	w.must(ana, deal.KindAccept, deal.AnswerBody{Deal: w.must(chi, deal.KindRequest, booking(1, 5000, 5001))})
}

func TestNewCountIsLoweredByUnseenSales(t *testing.T) {
	w := newWorld(t)
	w.people.Rules = 4
	set := func(count, taken, want int64) {
		t.Helper()
		b := firstCome(count, 1)
		b.Taken, b.HasTaken = taken, true
		w.must(ana, deal.KindStock, b)
		w.wantStock(want, 0)
	}
	set(10, 0, 10)
	w.must(bo, deal.KindRequest, request(3, 3))
	set(15, 0, 12)
	set(15, 0, 12) // the same count from her other device
	set(15, 3, 15)
	set(1, 0, 0)
	w.must(ana, deal.KindStock, firstCome(5, 1))
	w.wantStock(5, 0)
}
