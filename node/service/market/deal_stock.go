package market

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/listing"
	"coop/node/command"
	"coop/node/view"
)

// StockModes names the values of [deal.Mode], in order.
var StockModes = []string{"manual", "first-come", "bookable", "unlimited"}

// SetStock sets how many items of the user's listing are available, and how they are given out. It also copies the
// listing's current price. Fields that are left out keep their values.
type SetStock struct {
	Listing string `json:"listing"`
	Count   *int64 `json:"count,omitempty"` // the unsold items, or how many can be booked at once; at first 1
	Mode    string `json:"mode,omitempty"`  // manual, first-come, bookable or unlimited; at first manual
	Loan    *bool  `json:"loan,omitempty"`  // whether the items are lent and must be returned
	// "taken" of the stock when the items were counted. What was sold since then is subtracted from the count.
	Taken *int64 `json:"taken,omitempty"`
}

func (cmd SetStock) Records(a *command.Author) ([]command.Unsigned, error) {
	l, err := view.FindListing(a.State, cmd.Listing)
	if err != nil {
		return nil, err
	}
	stock, counted := a.State.Deals.Stocks.Get(l.ID)
	if !counted {
		stock.Count = 1
	}
	mode := slices.Index(StockModes, cmp.Or(cmd.Mode, StockModes[stock.Mode]))
	price, exact := ItemPrice(a.State, l)
	switch {
	case mode < 0:
		return nil, reason.New("stock/mode", cmd.Mode)
	case deal.Mode(mode) == deal.FirstCome && (!exact || l.Kind != listing.Offer):
		return nil, reason.New("stock/no-price")
	case !exact:
		price = reason.Amount{}
	}
	taken, _ := a.State.Deals.Taken.Get(l.ID)
	if cmd.Count != nil {
		command.SetIfGiven(&taken, cmd.Taken)
	}
	return command.FieldRecord(deal.KindStock, deal.StockBody{
		Listing: l.ID, Count: *cmp.Or(cmd.Count, &stock.Count), Mode: deal.Mode(mode), Unit: price.Unit, Price: price.N,
		Loan: *cmp.Or(cmd.Loan, &stock.Loan), Taken: taken, HasTaken: true,
	}), nil
}
