package api

import (
	"coop/crdt/record"
	"coop/crdt/rules/order"
)

func orderSubject() subject {
	return subject{
		kinds:  []string{"order/", "supplier/"},
		events: []eventSource{{7, writeOrderEvents}},
		tables: []subjectTable{
			{name: "suppliers", title: "Suppliers", like: Supplier{}, read: supplierRows,
				successor: func(p Predecessor) leftItems { return leftItems{count: p.Orders.Suppliers.Len()} }},
			{name: "catalogues", title: "Articles in catalogues", like: catalogueRow{}, read: catalogueRows,
				successor: func(p Predecessor) (l leftItems) {
					for _, s := range p.Orders.Suppliers.All() {
						l.count += int(s.Articles)
					}
					return l
				}},
			{name: "orders", title: "Orders", like: OrderResponse{}, read: orderRows,
				successor: func(p Predecessor) leftItems {
					return countItems(p.Orders.Orders.All(), func(o order.Order) bool { return !o.Status.Final() })
				}},
			{name: "baskets", title: "Baskets", like: basketRow{}, read: basketRows,
				successor: countedWithParent},
			{name: "standing-orders", title: "Standing orders", like: standingRow{}, read: standingRows,
				successor: func(p Predecessor) leftItems { return allInForce(p.Orders.Standing.Len()) }},
		},
	}
}

var (
	supplierColumn  = column{name: "supplier", title: "Supplier"}
	articleColumn   = column{name: "article", title: "Article"}
	orderedColumn   = column{name: "ordered", title: "Ordered", kind: ColumnNumber}
	toleranceColumn = column{name: "tolerance", kind: ColumnNumber}
	maxPriceColumn  = column{name: "max_price", kind: ColumnNumber}
)

func supplierRows(pr *Presenter, p *rowPage) error {
	out, err := listSuppliers(pr, Nothing{})
	return addPage(p, out.Suppliers, "", err)
}

func (s Supplier) cells() []cell {
	return []cell{
		nameColumn.with(s.Name), balanceColumn.with(s.Owed), unitColumn.with(s.Unit),
		forPrograms("articles", s.Articles), forPrograms("updated", s.Updated), idColumn.with(s.ID),
	}
}

type catalogueRow struct {
	Supplier Who `json:"supplier"`
	Article
	Unit string `json:"unit"`
}

func catalogueRows(pr *Presenter, p *rowPage) error {
	p.limitSize(maxLongItems)
	return eachInPage(p, pr.State.Orders.Suppliers, nil, func(id record.ID, s order.Supplier) error {
		for a := range pr.State.Orders.Catalogue(id) {
			row := catalogueRow{Who{id, s.Name}, describeArticle(pr, a, s.Unit), s.Unit}
			pr.addDetails(&row.Article, id, a)
			p.add(row)
		}
		return nil
	})
}

func (a catalogueRow) cells() []cell {
	return []cell{
		articleColumn.with(a.Name), supplierColumn.with(a.Supplier), codeColumn.with(a.Code),
		forPrograms("measure", a.Measure), forPrograms("category", a.Category), forPrograms("weighed", a.Weighed),
		column{name: "net", title: "Net price", kind: ColumnNumber}.with(a.Net), unitColumn.with(a.Unit),
		forPrograms("deposit", a.Deposit), forPrograms("tax", a.Tax), forPrograms("case", a.Case),
		forPrograms("step", a.Step), noteColumn.with(a.Note),
	}
}

// eachOrder calls add for one page of orders, latest first.
func eachOrder(pr *Presenter, p *rowPage, withBaskets bool, add func(OrderResponse)) error {
	number := func(o order.Order) int64 { return o.Number }
	p.limitSize(maxLongItems)
	return eachInPage(p, pr.State.Orders.Orders, number, func(id record.ID, _ order.Order) error {
		o, err := getOrder(pr, OrderRequest{ID: id.String(), Members: withBaskets})
		add(o)
		return err
	})
}

func orderRows(pr *Presenter, p *rowPage) error {
	return eachOrder(pr, p, false, func(o OrderResponse) { p.add(o) })
}

func (o OrderResponse) cells() []cell {
	return []cell{
		titleColumn.with(o.Title), supplierColumn.with(o.Supplier), statusColumn.with(o.Status),
		timeColumn.with(o.Opened), forPrograms("closes", o.Closes), byColumn.with(o.By), amountColumn.with(o.Charged),
		forPrograms("gross", o.Gross), column{name: "margin", kind: ColumnNumber}.with(o.Margin),
		unitColumn.with(o.Unit), forPrograms("fund", o.Fund), forPrograms("series", o.Series), noteColumn.with(o.Note),
		idColumn.with(o.ID), forPrograms("pickup", o.Pickup), forPrograms("minimum", o.Minimum),
		forPrograms("owed", o.Owed), forPrograms("catalogue", o.Catalogue), forPrograms("repeats", o.Repeat != nil),
		forPrograms("follows", o.Follows),
	}
}

// basketRow is one article in a member's basket.
type basketRow struct {
	Order record.ID `json:"order"`
	Title string    `json:"title"` // of the order
	Share
	Unit string `json:"unit"`
}

func basketRows(pr *Presenter, p *rowPage) error {
	return eachOrder(pr, p, true, func(o OrderResponse) {
		for _, m := range o.Members {
			for _, s := range m.Shares {
				p.add(basketRow{o.ID, o.Title, s, o.Unit})
			}
		}
	})
}

func (b basketRow) cells() []cell {
	return []cell{
		titleColumn.with(b.Title), personColumn.with(b.Who), articleColumn.with(b.Name), forPrograms("code", b.Code),
		orderedColumn.with(b.Count), toleranceColumn.with(b.Tolerance), maxPriceColumn.with(b.MaxPrice),
		column{name: "quantity", title: "Gets", kind: ColumnNumber}.with(b.Quantity), forPrograms("weighed", b.Weighed),
		amountColumn.with(b.Charge), forPrograms("refunded", b.Refunded), unitColumn.with(b.Unit),
		forPrograms("order_id", b.Order), forPrograms("person_id", b.Who.ID), forPrograms("price", b.Price),
		forPrograms("entered", b.Entered),
	}
}

// standingRow is a member's standing order for one series.
type standingRow struct {
	Who    Who            `json:"who"`
	Series string         `json:"series"`
	Unit   string         `json:"unit"`
	Lines  []standingLine `json:"lines"`

	// The remaining fields are absent if it has no terms.
	Supplier   *Who    `json:"supplier,omitempty"`
	MaxTotal   string  `json:"max_total,omitempty"`   // the most that one basket may reserve
	OrdersLeft *uint32 `json:"orders_left,omitempty"` // how many more baskets it may fill
}

// standingLine names its article only by code, so its quantities are pieces or, for weighed goods, grams.
type standingLine struct {
	Code      string `json:"code"`
	Count     int64  `json:"count"`
	Tolerance int64  `json:"tolerance"`
	MaxPrice  string `json:"max_price"`
	Measure   string `json:"measure,omitempty"` // what one piece must be, such as "500 ml"
}

func standingRows(pr *Presenter, p *rowPage) error {
	for key, s := range pr.State.Orders.Standing.All() {
		r := standingRow{Who: pr.who(key.Of), Series: s.Series, Unit: s.Unit}
		for _, l := range s.Lines {
			r.Lines = append(r.Lines, standingLine{l.Code, l.Count, l.Tolerance, pr.amount(l.MaxPrice, s.Unit), ""})
		}
		if terms := pr.State.Orders.TermsOf(key); len(terms.Packs) == len(s.Lines) {
			r.MaxTotal, r.OrdersLeft = pr.amount(terms.MaxTotal, s.Unit), &terms.Orders
			r.Supplier = pr.optionalWho(terms.Supplier)
			for i, pack := range terms.Packs {
				r.Lines[i].Measure = pack.Measure
			}
		}
		p.add(r)
	}
	return nil
}

func (s standingRow) cells() []cell {
	var lines []string
	for _, l := range s.Lines {
		lines = append(lines, cellText(l.Count)+" × "+l.Code)
	}
	return []cell{
		titleColumn.with(s.Series), personColumn.with(s.Who), itemsColumn.with(lines), forPrograms("unit", s.Unit),
		supplierColumn.with(s.Supplier), forPrograms("max_total", s.MaxTotal),
		forPrograms("orders_left", optionalText(s.OrdersLeft)), forPrograms("person_id", s.Who.ID),
	}
}
