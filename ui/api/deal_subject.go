package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/proposal"
	"coop/node/service/market"
)

func dealSubject() subject {
	return subject{
		kinds:   []string{"deal/", "stock/"},
		schemas: []string{deal.ReviewSchemaName},
		effects: []string{proposal.EffectSettle},
		events:  []eventSource{{3, writeBookingEvents}},
		tables: []subjectTable{
			{name: "deals", title: "Deals", like: Deal{}, read: dealRows,
				successor: func(p Predecessor) leftItems { return countItems(p.Deals.Deals.All(), deal.Deal.Open) }},
			{name: "reviews", title: "Reviews", like: Review{}, read: reviewRows,
				successor: func(p Predecessor) leftItems { return leftItems{count: p.Deals.Commitments()} }},
			{name: "stock", title: "Stock of listings", like: stockRow{}, read: stockRows,
				successor: func(p Predecessor) (l leftItems) {
					for id := range p.Deals.Stocks.All() {
						if x, ok := p.Listings.Get(id); ok {
							l.add(!x.Over(p.Now.UnixMilli()))
						}
					}
					return l
				}},
		},
	}
}

func dealNumber(d deal.Deal) int64 { return d.Number }

func dealRows(pr *Presenter, p *rowPage) error {
	return eachInPage(p, pr.State.Deals.Deals, dealNumber, func(id record.ID, _ deal.Deal) error {
		d, err := getDeal(pr, IDRequest{ID: id.String()})
		p.add(d)
		return err
	})
}

func (d Deal) cells() []cell {
	return []cell{
		titleColumn.with(d.Title), timeColumn.with(d.Time), statusColumn.with(d.Status),
		column{name: "provider", title: "Provider"}.with(d.Provider),
		column{name: "recipient", title: "Recipient"}.with(d.Recipient), quantityColumn.with(d.Count),
		amountColumn.with(d.Amount), unitColumn.with(d.Unit), startColumn.with(d.From), untilColumn.with(d.Until),
		idColumn.with(d.ID), forPrograms("listing_id", d.Listing), forPrograms("payment_id", d.Payment),
	}
}

func reviewRows(pr *Presenter, p *rowPage) error {
	return eachInPage(p, pr.State.Deals.Deals, dealNumber, func(_ record.ID, d deal.Deal) error {
		for _, c := range d.Reviews {
			p.add(describeReview(pr, market.ReviewOf(pr.View, d, c)))
		}
		return nil
	})
}

func (r Review) cells() []cell {
	return []cell{
		titleColumn.with(r.Title), personColumn.with(r.About), byColumn.with(r.Author), timeColumn.with(r.Time),
		statusColumn.with(r.State),
		column{name: "recommends", title: "Recommended", kind: ColumnKeyword}.with(r.Recommends),
		textColumn.with(r.Text), forPrograms("deal_id", r.Deal),
	}
}

type stockRow struct {
	Stock
	Title string `json:"title"` // of the listing
}

func stockRows(pr *Presenter, p *rowPage) error {
	return eachInPage(p, pr.State.Deals.Stocks, nil, func(id record.ID, _ deal.Stock) error {
		l, ok := pr.State.Listings.Get(id)
		if !ok {
			return nil
		}
		s, err := getStock(pr, IDRequest{ID: id.String()})
		p.add(stockRow{s, l.Title})
		return err
	})
}

func (s stockRow) cells() []cell {
	return []cell{
		titleColumn.with(s.Title), quantityColumn.with(s.Count), forPrograms("mode", s.Mode),
		forPrograms("loan", s.Loan), forPrograms("listing_id", s.Listing),
	}
}
