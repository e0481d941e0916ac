package marketapi

import (
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/proposal"
	"coop/node/service/market"
	"coop/ui/api"
)

// DealSubject returns the [api.Subject] for deals, reviews and stock.
func DealSubject() api.Subject {
	return api.Subject{
		Kinds:   []string{"deal/", "stock/"},
		Schemas: []string{deal.ReviewSchemaName},
		Effects: []string{proposal.EffectSettle},
		Events:  []api.EventSource{{Place: 3, Write: writeBookingEvents}},
		Tables: []api.SubjectTable{
			{Name: "deals", Title: "Deals", Like: Deal{}, Read: dealRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.CountItems(p.Deals.Deals.All(), deal.Deal.Open)
				}},
			{Name: "reviews", Title: "Reviews", Like: Review{}, Read: reviewRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.LeftItems{Count: p.Deals.Commitments()}
				}},
			{Name: "stock", Title: "Stock of listings", Like: stockRow{}, Read: stockRows,
				Successor: func(p api.Predecessor) (l api.LeftItems) {
					for id := range p.Deals.Stocks.All() {
						if x, ok := p.Listings.Get(id); ok {
							l.Add(!x.Over(p.Now.UnixMilli()))
						}
					}
					return l
				}},
		},
	}
}

func dealNumber(d deal.Deal) int64 { return d.Number }

func dealRows(pr *api.Presenter, p *api.RowPage) error {
	return api.EachInPage(p, pr.State.Deals.Deals, dealNumber, func(id record.ID, _ deal.Deal) error {
		d, err := getDeal(pr, api.IDRequest{ID: id.String()})
		p.Add(d)
		return err
	})
}

func (d Deal) Cells() []api.Cell {
	return []api.Cell{
		api.TitleColumn.With(d.Title), api.TimeColumn.With(d.Time), api.StatusColumn.With(d.Status),
		api.ColumnSpec{Name: "provider", Title: "Provider"}.With(d.Provider),
		api.ColumnSpec{Name: "recipient", Title: "Recipient"}.With(d.Recipient), api.QuantityColumn.With(d.Count),
		api.AmountColumn.With(d.Amount), api.UnitColumn.With(d.Unit), api.StartColumn.With(d.From),
		api.UntilColumn.With(d.Until),
		api.IDColumn.With(d.ID), api.ForPrograms("listing_id", d.Listing), api.ForPrograms("payment_id", d.Payment),
	}
}

func reviewRows(pr *api.Presenter, p *api.RowPage) error {
	return api.EachInPage(p, pr.State.Deals.Deals, dealNumber, func(_ record.ID, d deal.Deal) error {
		for _, c := range d.Reviews {
			p.Add(describeReview(pr, market.ReviewOf(pr.View, d, c)))
		}
		return nil
	})
}

func (r Review) Cells() []api.Cell {
	return []api.Cell{
		api.TitleColumn.With(r.Title), api.PersonColumn.With(r.About), api.ByColumn.With(r.Author),
		api.TimeColumn.With(r.Time),
		api.StatusColumn.With(r.State),
		api.ColumnSpec{Name: "recommends", Title: "Recommended", Kind: api.ColumnKeyword}.With(r.Recommends),
		api.TextColumn.With(r.Text), api.ForPrograms("deal_id", r.Deal),
	}
}

type stockRow struct {
	Stock
	Title string `json:"title"` // of the listing
}

func stockRows(pr *api.Presenter, p *api.RowPage) error {
	return api.EachInPage(p, pr.State.Deals.Stocks, nil, func(id record.ID, _ deal.Stock) error {
		l, ok := pr.State.Listings.Get(id)
		if !ok {
			return nil
		}
		s, err := getStock(pr, api.IDRequest{ID: id.String()})
		p.Add(stockRow{s, l.Title})
		return err
	})
}

func (s stockRow) Cells() []api.Cell {
	return []api.Cell{
		api.TitleColumn.With(s.Title), api.QuantityColumn.With(s.Count), api.ForPrograms("mode", s.Mode),
		api.ForPrograms("loan", s.Loan), api.ForPrograms("listing_id", s.Listing),
	}
}
