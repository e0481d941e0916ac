package api

import "coop/crdt/rules/proposal"

func booksSubject() subject {
	return subject{
		kinds: []string{"period/", "share/"},
		effects: []string{
			proposal.EffectLevy, proposal.EffectAdjust, proposal.EffectCapital, proposal.EffectDividend,
			proposal.EffectEstate, proposal.EffectBalances,
		},
		tables: []subjectTable{
			{name: "books/levies", title: "Dues and levies", like: Levy{}, read: levyRows,
				successor: func(p Predecessor) leftItems { return allInForce(p.Ledger.Levies.Len()) }},
			{name: "books/periods", title: "Accounting periods", like: PeriodResponse{}, read: periodRows,
				successor: func(p Predecessor) leftItems {
					l := leftItems{count: p.Books.Periods.Len()}
					if _, open := p.Books.Open(p.People); open {
						l.add(true)
					}
					return l
				}},
			{name: "books/shares", title: "Classes of shares", like: ShareClass{}, read: shareClassRows,
				successor: func(p Predecessor) leftItems { return allInForce(p.Books.Classes.Len()) }},
			{name: "books/shareholdings", title: "Share register", like: holdingRow{}, read: holdingRows,
				successor: func(p Predecessor) (l leftItems) {
					for _, h := range p.Books.Holdings.All() {
						if h.Count > 0 {
							l.add(true)
						}
					}
					return l
				}},
			{name: "books/share-movements", title: "Changes of shareholdings", like: shareMovementRow{},
				read: shareMovementRows, successor: countedWithParent},
			{name: "books/dividends", title: "Dividends", like: dividendRow{}, read: dividendRows,
				successor: func(p Predecessor) leftItems { return leftItems{count: p.Books.Dividends.Len()} }},
		},
	}
}

var shareClassColumn = column{name: "class", title: "Class of shares"}

func levyRows(pr *Presenter, p *rowPage) error {
	for _, l := range pr.State.Ledger.Levies.All() {
		p.add(describeLevy(pr, l))
	}
	return nil
}

func (l Levy) cells() []cell {
	return []cell{
		nameColumn.with(l.Name), forPrograms("kind", l.Kind), amountColumn.with(l.Amount), unitColumn.with(l.Unit),
		column{name: "percent", title: "Percent", kind: ColumnNumber}.with(l.Percent), forPrograms("terms", l.Terms),
		recipientColumn.with(l.To), decisionColumn.with(l.Decision),
	}
}

func periodRows(pr *Presenter, p *rowPage) error {
	all, err := listPeriods(pr, Nothing{})
	for i := 0; i < len(all.Periods) && err == nil; i++ {
		var period PeriodResponse
		period, err = getPeriod(pr, IDRequest{ID: all.Periods[i].ID.String()})
		p.add(period)
	}
	return err
}

func (p PeriodResponse) cells() []cell {
	var auditors []Who
	for _, s := range p.Signatures {
		auditors = append(auditors, s.Auditor)
	}
	return []cell{
		column{name: "from", title: "Start date"}.with(p.From), column{name: "to", title: "End date"}.with(p.To),
		forPrograms("number", p.Number), statusColumn.with(p.Status),
		signersColumn.with(auditors), forPrograms("digest", p.Digest),
	}
}

func shareClassRows(pr *Presenter, p *rowPage) error {
	out, err := getShares(pr, WhoRequest{})
	return addPage(p, out.Classes, "", err)
}

func (c ShareClass) cells() []cell {
	return []cell{
		shareClassColumn.with(c.Code), priceColumn.with(c.Price), unitColumn.with(c.Unit),
		quantityColumn.with(c.Issued), decisionColumn.with(c.Decision),
	}
}

type holdingRow struct {
	Holding
	Notices []ShareNotice `json:"notices"`
}

func holdingRows(pr *Presenter, p *rowPage) error {
	for _, c := range pr.State.Books.Classes.All() {
		for _, h := range shareRegister(pr, c) {
			p.add(holdingRow{h, shareNotices(pr, c, h.Who.ID)})
		}
	}
	return nil
}

func (h holdingRow) cells() []cell {
	return []cell{
		personColumn.with(h.Who), shareClassColumn.with(h.Class), quantityColumn.with(h.Count),
		forPrograms("returning", h.Returning), amountColumn.with(h.Value), unitColumn.with(h.Unit),
		forPrograms("person_id", h.Who.ID),
	}
}

type shareMovementRow struct {
	Who   Who    `json:"who"`
	Class string `json:"class"`
	ShareMovement
}

func shareMovementRows(pr *Presenter, p *rowPage) error {
	for key, m := range pr.State.Books.Movements.All() {
		p.add(shareMovementRow{pr.who(key.Holding.Holder), string(key.Holding.Code), shareMovement(pr, m)})
	}
	return nil
}

func (m shareMovementRow) cells() []cell {
	return []cell{
		personColumn.with(m.Who), shareClassColumn.with(m.Class), timeColumn.with(m.Time), kindColumn.with(m.Kind),
		quantityColumn.with(m.Change), forPrograms("holding", m.Count), forPrograms("other", m.Other),
		forPrograms("person_id", m.Who.ID),
	}
}

// dividendRow is a dividend that was paid, with everyone's part.
type dividendRow struct {
	Dividend
	Portions []Portion `json:"portions"`
}

func dividendRows(pr *Presenter, p *rowPage) error {
	for _, d := range pr.State.Books.Dividends.All() {
		r := dividendRow{describeDividend(pr, distribution{Dividend: d}, pr.Me.ID), []Portion{}}
		for portion := range pr.State.Books.PortionsOf(d.ID) {
			r.Portions = append(r.Portions, describePortion(pr, d, portion))
		}
		p.add(r)
	}
	return nil
}

func (d dividendRow) cells() []cell {
	var portions []string
	for _, p := range d.Portions {
		portions = append(portions, p.Who.Name+": "+p.Amount)
	}
	return []cell{
		decisionColumn.with(d.Decision), timeColumn.with(d.Time), amountColumn.with(d.Amount), unitColumn.with(d.Unit),
		forPrograms("first_period", d.From), forPrograms("last_period", d.To), itemsColumn.with(portions),
		idColumn.with(d.ID),
	}
}
