package orders

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/view"
)

// CloseOrder closes an order, which fixes the cases to buy. An order below its minimum waits for a buyer's decision.
type CloseOrder struct {
	Order string `json:"order"`
}

func (cmd CloseOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := FindOrder(a.State, cmd.Order)
	return command.FieldRecord(order.KindClose, order.NameBody{Order: o.ID}), err
}

// CancelOrder cancels an order that is not settled, and releases what its baskets have reserved.
type CancelOrder struct {
	Order string `json:"order"`
	Later bool   `json:"later,omitempty"` // also stop repeating it, and cancel the open orders that continue it
}

func (cmd CancelOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := FindOrder(a.State, cmd.Order)
	all := command.FieldRecord(order.KindCancel, order.NameBody{Order: o.ID})
	if cmd.Later {
		all = append(endSeries(&a.State.Orders, o), all...)
	}
	return all, err
}

// ArticlePrice is a new net price.
type ArticlePrice struct {
	Code string `json:"code"`
	Net  string `json:"net"`
}

// ChangeOrderPrices changes net prices in an open order.
type ChangeOrderPrices struct {
	Order  string         `json:"order"`
	Prices []ArticlePrice `json:"prices"`
}

func (cmd ChangeOrderPrices) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := findOrderIn(a.State, cmd.Order, order.Open)
	if err != nil {
		return nil, err
	}
	finder := offerFinder(a.View, o)
	var amended []order.Article
	for _, p := range cmd.Prices {
		i, err := finder.findOnce(p.Code)
		if err != nil {
			return nil, err
		}
		article := finder.articles[i]
		net, err := readArticlePrice(a.State, article, p.Net, o.Unit, article.Net)
		if err != nil {
			return nil, err
		}
		if net != article.Net {
			article.Net = net
			amended = append(amended, article)
		}
	}
	if len(amended) == 0 {
		return nil, reason.New("order/same-prices")
	}
	return amendRecords(o, amended, nil), nil
}

// SettleOrder charges the members for a delivered order, and credits the supplier. Members are asked to accept what
// goes beyond their maximum.
type SettleOrder struct {
	Order string `json:"order"`
	// the totals that the user reviewed, as the order gives them; if they are set and differ now, nothing is charged
	Charged  string `json:"charged,omitempty"`
	Gross    string `json:"gross,omitempty"`
	Owed     string `json:"owed,omitempty"`
	Invoiced string `json:"invoiced,omitempty"`
}

func (cmd SettleOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := findOrderIn(a.State, cmd.Order, order.Delivered)
	if err != nil {
		return nil, err
	}
	now := a.State.Orders.Allocate(o)
	unit, _ := a.State.People.Unit(o.Unit)
	differs := func(reviewed string, n int64) bool { return reviewed != "" && reviewed != ledger.FormatAmount(n, unit) }
	if differs(cmd.Charged, now.Charged) || differs(cmd.Gross, now.Gross) || differs(cmd.Owed, now.Owed) ||
		differs(cmd.Invoiced, now.Invoiced) {
		return nil, reason.New("order/totals-changed", o.Title)
	}
	return command.FieldRecord(order.KindSettle, now.Settlement(o)), nil
}

// RefundOrder refunds spoiled goods, or the deposit of returned containers, from a settled order.
type RefundOrder struct {
	Order   string `json:"order"`
	Who     string `json:"who"`
	Code    string `json:"code"`
	Count   string `json:"count"` // pieces or a weight
	Empties bool   `json:"empties,omitempty"`
	Undo    bool   `json:"undo,omitempty"` // instead, take back all their refunds for this article; it needs no count
}

// Resolve returns the body of the refund and its amount in minor units.
func (cmd RefundOrder) Resolve(s *coop.State) (body order.CreditBody, amount int64, err error) {
	o, err := findOrderIn(s, cmd.Order, order.Settled)
	who, badWho := view.FindMember(s, cmd.Who)
	sold := s.Orders.Sold(o.ID)
	i, badCode := newArticleFinder(sold, order.Sold.Article).find(cmd.Code)
	if err := cmp.Or(err, badWho, badCode); err != nil {
		return body, 0, err
	}
	key := order.Key{In: o.ID, Of: basketOwner(s, o, who)}
	body = order.CreditBody{
		Order: o.ID, Article: sold[i].Number, Code: sold[i].Code, Member: key.Of, Empties: cmd.Empties,
	}
	if body.Count, err = ReadQuantity(sold[i].Article(), cmd.Count); err != nil && !cmd.Undo {
		return body, 0, err
	}
	receipt := s.Orders.Receipt(o.ID, key.Of)
	at := slices.IndexFunc(receipt, func(item order.Item) bool { return item.Article == body.Article })
	if at < 0 {
		return body, 0, reason.New("order/no-portion", who.ID, sold[i].Name)
	}
	item, article := receipt[at], sold[i].Article()
	body.Refunded = item.Refunded
	if cmd.Undo {
		return body, -item.Refunded, nil
	}
	if weight := notedWeight(&s.Orders, o, key, sold[i]); weight > 0 && article.Weighed() && !cmd.Empties {
		body.Count, amount, err = refundNoted(s, key, item, sold[i], weight, body.Count)
		return body, amount, err
	}
	after, err := refundItem(s, key, item, article, body.Count, body.Empties)
	return body, after.Refunded - item.Refunded, err
}

func (cmd RefundOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	body, _, err := cmd.Resolve(a.State)
	if err == nil && cmd.Undo {
		return takeBackRefunds(a.View, body)
	}
	if err != nil || body.Empties {
		return command.FieldRecord(order.KindCredit, body), err
	}
	return append(command.FieldRecord(order.KindCredit, body), dropOwed(&a.State.Orders, body)...), nil
}

// AdvanceOrders takes several orders one step further, such as all those of a pickup day. If one step is refused,
// none is signed. Each step sees its order as it is before the command.
type AdvanceOrders struct {
	Close    []CloseOrder   `json:"close,omitempty"`
	Deliver  []DeliverOrder `json:"deliver,omitempty"`
	Invoices []EnterInvoice `json:"invoices,omitempty"`
	Settle   []SettleOrder  `json:"settle,omitempty"`
}

func (cmd AdvanceOrders) Records(a *command.Author) (all []command.Unsigned, err error) {
	steps := appendSteps(appendSteps(appendSteps(appendSteps(nil, cmd.Close), cmd.Deliver), cmd.Invoices), cmd.Settle)
	if len(steps) == 0 {
		return nil, reason.New("order/nothing-changed")
	} else if len(steps) > order.MaxActive {
		return nil, reason.New("order/too-many", order.MaxActive)
	}
	for _, step := range steps {
		more, err := a.GatedRecords(step)
		all = append(all, more...)
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

func appendSteps[W command.Command](all []command.Command, more []W) []command.Command {
	for _, cmd := range more {
		all = append(all, cmd)
	}
	return all
}
