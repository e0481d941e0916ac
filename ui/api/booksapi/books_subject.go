package booksapi

import (
	"coop/crdt/rules/proposal"
	"coop/ui/api"
)

// BooksSubject returns the [api.Subject] for levies, periods, shares and dividends.
func BooksSubject() api.Subject {
	return api.Subject{
		Kinds: []string{"period/", "share/"},
		Effects: []string{
			proposal.EffectLevy, proposal.EffectAdjust, proposal.EffectCapital, proposal.EffectDividend,
			proposal.EffectEstate, proposal.EffectBalances,
		},
		Tables: []api.SubjectTable{
			{Name: "books/levies", Title: "Dues and levies", Like: Levy{}, Read: levyRows,
				Successor: func(p api.Predecessor) api.LeftItems { return api.AllInForce(p.Ledger.Levies.Len()) }},
			{Name: "books/periods", Title: "Accounting periods", Like: PeriodResponse{}, Read: periodRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					l := api.LeftItems{Count: p.Books.Periods.Len()}
					if _, open := p.Books.Open(p.People); open {
						l.Add(true)
					}
					return l
				}},
			{Name: "books/shares", Title: "Classes of shares", Like: ShareClass{}, Read: shareClassRows,
				Successor: func(p api.Predecessor) api.LeftItems { return api.AllInForce(p.Books.Classes.Len()) }},
			{Name: "books/shareholdings", Title: "Share register", Like: holdingRow{}, Read: holdingRows,
				Successor: func(p api.Predecessor) (l api.LeftItems) {
					for _, h := range p.Books.Holdings.All() {
						if h.Count > 0 {
							l.Add(true)
						}
					}
					return l
				}},
			{Name: "books/share-movements", Title: "Changes of shareholdings", Like: shareMovementRow{},
				Read: shareMovementRows, Successor: api.CountedWithParent},
			{Name: "books/dividends", Title: "Dividends", Like: dividendRow{}, Read: dividendRows,
				Successor: func(p api.Predecessor) api.LeftItems {
					return api.LeftItems{Count: p.Books.Dividends.Len()}
				}},
		},
	}
}

var shareClassColumn = api.ColumnSpec{Name: "class", Title: "Class of shares"}

func levyRows(pr *api.Presenter, p *api.RowPage) error {
	for _, l := range pr.State.Ledger.Levies.All() {
		p.Add(describeLevy(pr, l))
	}
	return nil
}

func (l Levy) Cells() []api.Cell {
	return []api.Cell{
		api.NameColumn.With(l.Name), api.ForPrograms("kind", l.Kind), api.AmountColumn.With(l.Amount),
		api.UnitColumn.With(l.Unit),
		api.ColumnSpec{Name: "percent", Title: "Percent", Kind: api.ColumnNumber}.With(l.Percent),
		api.ForPrograms("terms", l.Terms),
		api.RecipientColumn.With(l.To), api.DecisionColumn.With(l.Decision),
	}
}

func periodRows(pr *api.Presenter, p *api.RowPage) error {
	all, err := listPeriods(pr, api.Nothing{})
	for i := 0; i < len(all.Periods) && err == nil; i++ {
		var period PeriodResponse
		period, err = getPeriod(pr, api.IDRequest{ID: all.Periods[i].ID.String()})
		p.Add(period)
	}
	return err
}

func (p PeriodResponse) Cells() []api.Cell {
	var auditors []api.Who
	for _, s := range p.Signatures {
		auditors = append(auditors, s.Auditor)
	}
	return []api.Cell{
		api.ColumnSpec{Name: "from", Title: "Start date"}.With(p.From),
		api.ColumnSpec{Name: "to", Title: "End date"}.With(p.To),
		api.ForPrograms("number", p.Number), api.StatusColumn.With(p.Status),
		api.SignersColumn.With(auditors), api.ForPrograms("digest", p.Digest),
	}
}

func shareClassRows(pr *api.Presenter, p *api.RowPage) error {
	out, err := getShares(pr, api.WhoRequest{})
	return api.AddPage(p, out.Classes, "", err)
}

func (c ShareClass) Cells() []api.Cell {
	return []api.Cell{
		shareClassColumn.With(c.Code), api.PriceColumn.With(c.Price), api.UnitColumn.With(c.Unit),
		api.QuantityColumn.With(c.Issued), api.DecisionColumn.With(c.Decision),
	}
}

type holdingRow struct {
	Holding
	Notices []ShareNotice `json:"notices"`
}

func holdingRows(pr *api.Presenter, p *api.RowPage) error {
	for _, c := range pr.State.Books.Classes.All() {
		for _, h := range shareRegister(pr, c) {
			p.Add(holdingRow{h, shareNotices(pr, c, h.Who.ID)})
		}
	}
	return nil
}

func (h holdingRow) Cells() []api.Cell {
	return []api.Cell{
		api.PersonColumn.With(h.Who), shareClassColumn.With(h.Class), api.QuantityColumn.With(h.Count),
		api.ForPrograms("returning", h.Returning), api.AmountColumn.With(h.Value), api.UnitColumn.With(h.Unit),
		api.ForPrograms("person_id", h.Who.ID),
	}
}

type shareMovementRow struct {
	Who   api.Who `json:"who"`
	Class string  `json:"class"`
	ShareMovement
}

func shareMovementRows(pr *api.Presenter, p *api.RowPage) error {
	for key, m := range pr.State.Books.Movements.All() {
		p.Add(shareMovementRow{pr.Who(key.Holding.Holder), string(key.Holding.Code), shareMovement(pr, m)})
	}
	return nil
}

func (m shareMovementRow) Cells() []api.Cell {
	return []api.Cell{
		api.PersonColumn.With(m.Who), shareClassColumn.With(m.Class), api.TimeColumn.With(m.Time),
		api.KindColumn.With(m.Kind),
		api.QuantityColumn.With(m.Change), api.ForPrograms("holding", m.Count), api.ForPrograms("other", m.Other),
		api.ForPrograms("person_id", m.Who.ID),
	}
}

// dividendRow is a dividend that was paid, with everyone's part.
type dividendRow struct {
	Dividend
	Portions []Portion `json:"portions"`
}

func dividendRows(pr *api.Presenter, p *api.RowPage) error {
	for _, d := range pr.State.Books.Dividends.All() {
		r := dividendRow{describeDividend(pr, distribution{Dividend: d}, pr.Me.ID), []Portion{}}
		for portion := range pr.State.Books.PortionsOf(d.ID) {
			r.Portions = append(r.Portions, describePortion(pr, d, portion))
		}
		p.Add(r)
	}
	return nil
}

func (d dividendRow) Cells() []api.Cell {
	var portions []string
	for _, p := range d.Portions {
		portions = append(portions, p.Who.Name+": "+p.Amount)
	}
	return []api.Cell{
		api.DecisionColumn.With(d.Decision), api.TimeColumn.With(d.Time), api.AmountColumn.With(d.Amount),
		api.UnitColumn.With(d.Unit),
		api.ForPrograms("first_period", d.From), api.ForPrograms("last_period", d.To), api.ItemsColumn.With(portions),
		api.IDColumn.With(d.ID),
	}
}
