package orders

import (
	"cmp"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/command"
)

// ArticleCorrection adds an article to an order, or changes one. Absent fields keep their values, which for an article
// that is only in the supplier's catalogue are those of the catalogue. Quantities are pieces or weights.
type ArticleCorrection struct {
	Code     string  `json:"code,omitempty"` // for a new article, it is made from the name by default
	New      bool    `json:"new,omitempty"`  // whether neither the order nor the catalogue has it; needs name and net
	Name     *string `json:"name,omitempty"`
	Measure  *string `json:"measure,omitempty"`
	Category *string `json:"category,omitempty"`
	Note     *string `json:"note,omitempty"`
	Weighed  *bool   `json:"weighed,omitempty"`
	Net      *string `json:"net,omitempty"`
	Deposit  *string `json:"deposit,omitempty"`
	Tax      *string `json:"tax,omitempty"` // in percent
	Case     *string `json:"case,omitempty"`
	Step     *string `json:"step,omitempty"`
	WithTax  bool    `json:"with_tax,omitempty"` // whether the price in net includes tax
	// how much of it came instead of other goods, which is added to the delivery of a delivered order
	Arrived string `json:"arrived,omitempty"`
}

// AmendOrder adds or corrects articles of an order in progress, and withdraws articles from an open one. It leaves
// the supplier's catalogue as it is. Correcting a withdrawn article offers it again.
type AmendOrder struct {
	Order    string              `json:"order"`
	Articles []ArticleCorrection `json:"articles,omitempty"`
	Withdraw []string            `json:"withdraw,omitempty"` // codes or names
}

// amendment collects what an [AmendOrder] changes.
type amendment struct {
	state    *coop.State
	order    order.Order
	finder   *articleFinder
	lots     []order.Lot
	named    map[string]bool // the keys of the codes that the command has named so far
	put      []order.Article
	arrivals map[uint32]order.Arrival
}

func (cmd AmendOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := orderToCorrect(a.View, cmd.Order, order.Open, order.Closed, order.Delivered)
	if err != nil {
		return nil, err
	}
	m := amendment{state: a.State, order: o, finder: offerFinder(a.View, o), lots: a.State.Orders.Demand(o).Lots,
		named: map[string]bool{}, arrivals: map[uint32]order.Arrival{}}
	for _, c := range cmd.Articles {
		if err := m.add(c); err != nil {
			return nil, err
		}
	}
	var withdrawn []string
	for _, typed := range cmd.Withdraw {
		i, err := m.finder.find(typed)
		if err := cmp.Or(o.Require(order.Open), err); err != nil {
			return nil, err
		}
		if err := m.name(m.finder.articles[i].Code); err != nil {
			return nil, err
		}
		withdrawn = append(withdrawn, m.finder.articles[i].Code)
	}
	all := amendRecords(o, m.put, withdrawn)
	if len(m.arrivals) > 0 {
		all = append(all, deliveryRecords(order.DeliverBody{Order: o.ID, Amend: true}, m.arrivals)...)
	}
	if all == nil {
		return nil, reason.New("order/nothing-changed")
	}
	return all, nil
}

// name refuses a code that the command has named before.
func (m *amendment) name(code string) error {
	if m.named[order.CodeKey(code)] {
		return reason.New("order/code-twice", code)
	}
	m.named[order.CodeKey(code)] = true
	return nil
}

// lookUp returns the article with a code in the order, even if it is withdrawn, or else in the supplier's catalogue.
func (m *amendment) lookUp(code string) (order.Offer, bool) {
	if offer, ok := m.state.Orders.FindOffer(m.order, code); ok || offer.Listed {
		return offer, true
	}
	a, ok := m.state.Orders.CatalogueArticle(m.order.Supplier, code)
	return order.Offer{Article: a}, ok
}

// base returns the article that c changes, which for a new one has only a code.
func (m *amendment) base(c ArticleCorrection) (order.Offer, error) {
	code := text.Line(c.Code)
	if c.New && (c.Name == nil || c.Net == nil || text.Line(*c.Name) == "") {
		return order.Offer{}, reason.New("order/new-article")
	}
	if c.New && code == "" {
		code = slug(*c.Name)
	}
	offer, known := m.lookUp(code)
	switch {
	case c.New && known:
		return offer, reason.New("order/code-taken", code, offer.Name)
	case c.New:
		return order.Offer{Article: order.Article{Code: code}}, nil
	case known:
		return offer, nil
	}
	i, err := m.finder.find(code)
	if err == nil {
		offer, _ = m.lookUp(m.finder.articles[i].Code)
	}
	return offer, err
}

func (m *amendment) add(c ArticleCorrection) error {
	before, err := m.base(c)
	if err != nil {
		return err
	}
	lot := order.Lot{Article: before.Article, Number: m.order.Articles + uint32(len(m.named))}
	if before.Listed {
		lot = m.lots[before.Number]
	}
	after, err := c.apply(m.state, m.order.Unit, lot.Article)
	if err := cmp.Or(err, m.name(after.Code)); err != nil {
		return err
	}
	arrived, err := ReadQuantity(after, c.Arrived)
	if arrived > 0 {
		err = m.order.Require(order.Delivered)
	}
	if err != nil {
		return err
	}
	// Once goods are delivered, a new price belongs to the delivery. The article keeps the one it was ordered at.
	if m.order.Status == order.Delivered && (arrived > 0 || (before.Listed && after.Net != lot.Net)) {
		m.arrivals[lot.Number] = order.Arrival{Article: lot.Number, Code: after.Code,
			Quantity: lot.Delivered + arrived, Net: after.Net}
	}
	if m.order.Status == order.Delivered && before.Listed {
		after.Net = before.Net
	}
	if after != before.Article || !before.Listed || lot.Withdrawn {
		m.put = append(m.put, after)
	}
	return nil
}

// apply returns a with the fields of c.
func (c ArticleCorrection) apply(s *coop.State, unit string, a order.Article) (_ order.Article, err error) {
	command.SetLineIfGiven(&a.Name, c.Name)
	command.SetLineIfGiven(&a.Measure, c.Measure)
	command.SetLineIfGiven(&a.Category, c.Category)
	command.SetLineIfGiven(&a.Note, c.Note)
	per := cmp.Or(a.Per, 1)
	if c.Weighed != nil {
		per = map[bool]int64{false: 1, true: order.Kilogram}[*c.Weighed]
	}
	if per != a.Per {
		if per == order.Kilogram {
			priceByKilogram(&a)
		}
		a.Per = per
		a.Case = 0
		a.Step = 0
	}
	set := func(field *int64, typed *string, read func(string) (int64, error)) {
		if typed != nil && err == nil {
			*field, err = read(strings.TrimSpace(*typed))
		}
	}
	price := func(typed string) (int64, error) { return readArticlePrice(s, a, typed, unit, 0) }
	quantity := func(typed string) (int64, error) { return ReadQuantity(a, typed) }
	if c.Net != nil && strings.TrimSpace(*c.Net) == "" {
		return a, reason.New("order/empty-field", "net")
	}
	set(&a.Net, c.Net, price)
	set(&a.Deposit, c.Deposit, price)
	set(&a.Tax, c.Tax, ReadTaxRate)
	set(&a.Case, c.Case, quantity)
	set(&a.Step, c.Step, quantity)
	applyQuote(&a, c.Net != nil, c.WithTax)
	completeSizes(&a)
	return a, cmp.Or(err, a.Check())
}

// amendRecords spreads changes to an order's articles over as many records as they need.
func amendRecords(o order.Order, put []order.Article, withdraw []string) (all []command.Unsigned) {
	for _, run := range splitForBodies(put, func(a order.Article) int { return fieldsSize(a) + changedArticleLen }) {
		if len(run) > 0 {
			all = append(all, command.FieldRecord(order.KindAmend, order.AmendBody{Order: o.ID, Put: run})...)
		}
	}
	const maxHeadBytes = 4
	for _, run := range splitForBodies(withdraw, func(code string) int { return maxHeadBytes + len(code) }) {
		if len(run) > 0 {
			all = append(all, command.FieldRecord(order.KindAmend, order.AmendBody{Order: o.ID, Withdraw: run})...)
		}
	}
	return all
}
