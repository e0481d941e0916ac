package activity

import (
	"iter"

	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/member"
)

// Every listing's stock is set to the same count and price, so that [Check] knows how much there can be.
const (
	stockCount = 2
	stockPrice = 40
)

func listings(a *Actor) iter.Seq[listing.Listing] { return values(a.Listings.All()) }
func myDeals(a *Actor) iter.Seq[deal.Deal]        { return a.Deals.OfParty(a.Me.ID, a.Deals.Next()) }

// toAnswer, toProvide and myLoans leave out the deals that are over. Late steps would otherwise be very rare.
func toAnswer(a *Actor) iter.Seq[deal.Deal] {
	return where(myDeals(a), func(d deal.Deal) bool { return d.Status == deal.Requested })
}

func toProvide(a *Actor) iter.Seq[deal.Deal] {
	return where(myDeals(a), func(d deal.Deal) bool {
		return d.Status == deal.Accepted || d.Status == deal.Delivered || (d.Loan && d.Status == deal.Received)
	})
}

func myLoans(a *Actor) iter.Seq[deal.Deal] {
	return where(toProvide(a), func(d deal.Deal) bool { return d.Loan })
}

// stockOf returns the terms of a listing, which follow from its ID.
func stockOf(a *Actor, l listing.Listing) deal.StockBody {
	mode, unit := deal.Mode(l.ID[0]%3), a.People.Units[0].Code
	if a.Varied {
		unit = a.People.Units[int(l.ID[1])%len(a.People.Units)].Code
	}
	taken, _ := a.Deals.Taken.Get(l.ID)
	return deal.StockBody{
		Listing: l.ID, Count: stockCount, Mode: mode, Unit: unit, Price: stockPrice, Loan: mode == deal.Bookable,
		Taken: taken, HasTaken: a.People.Has(member.UnseenSales),
	}
}

var answerDeal = on(myDeals, func(_ *Actor, d deal.Deal) any { return deal.AnswerBody{Deal: d.ID} })

var dealWriters = map[string]writer{
	deal.KindStock: rarely(on(listings, func(a *Actor, l listing.Listing) any { return stockOf(a, l) })),
	deal.KindRequest: on(listings, func(a *Actor, l listing.Listing) any {
		owner, _ := a.People.Person(l.Owner)
		stock := stockOf(a, l)
		b := deal.RequestBody{
			Listing: l.ID, Version: []record.ID{l.ID}, Title: "Apples", With: owner.ID, Loan: stock.Loan,
			Count: 1 + a.Int64N(2), Unit: stock.Unit, Provides: a.varies(10),
		}
		b.Amount = b.Count * stockPrice
		if stock.Loan {
			b.Amount *= a.Int64N(2) // many loans are free
			b.From = 1 + a.Int64N(10)
			b.Until = b.From + 1 + a.Int64N(3)
		}
		return b
	}),
	deal.KindAccept:  on(toAnswer, func(_ *Actor, d deal.Deal) any { return deal.AnswerBody{Deal: d.ID} }),
	deal.KindDecline: rarely(answerDeal),
	deal.KindCancel:  rarely(answerDeal),
	deal.KindDispute: rarely(answerDeal),
	deal.KindReturn:  on(myLoans, func(_ *Actor, d deal.Deal) any { return deal.AnswerBody{Deal: d.ID} }),
	deal.KindDeliver: on(toProvide, func(a *Actor, d deal.Deal) any {
		return deal.DeliverBody{Deal: d.ID, Amount: a.amount(), Day: a.Now / deal.MillisPerDay}
	}),
	deal.KindReceive: on(myDeals, func(_ *Actor, d deal.Deal) any {
		return deal.AmountBody{Deal: d.ID, Amount: d.Amount}
	}),
	deal.KindSettle: on(myDeals, func(a *Actor, d deal.Deal) any {
		return deal.AmountBody{Deal: d.ID, Amount: d.Reserved / (1 + a.Int64N(2))}
	}),
	deal.KindReview: on(myDeals, func(_ *Actor, d deal.Deal) any { return deal.ReviewBody{Deal: d.ID, Hash: d.ID} }),
}
