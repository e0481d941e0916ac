package orders

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/internal/scale"
	"coop/node/command"
	"coop/node/view"
)

// CollectOrder records that members have their goods. A later correction of the delivery then affects only the others.
// An order that is only closed counts as delivered as ordered.
type CollectOrder struct {
	Order string   `json:"order"`
	Also  []string `json:"also,omitempty"` // further orders that they collected from
	Who   []string `json:"who"`
	Undo  bool     `json:"undo,omitempty"` // they have not collected after all
}

func (cmd CollectOrder) Records(a *command.Author) (all []command.Unsigned, err error) {
	for _, typed := range append([]string{cmd.Order}, cmd.Also...) {
		o, err := orderToCorrect(a.View, typed, order.Closed, order.Delivered)
		if err != nil {
			return nil, err
		}
		ticks, err := cmd.Ticks(a.View, o)
		if err != nil {
			return nil, err
		}
		if o.Status == order.Closed && len(ticks) > 0 {
			asOrdered := order.DeliverBody{Order: o.ID, Amend: true, DayShift: deliveryShift(a, o)}
			all = append(all, command.FieldRecord(order.KindDeliver, asOrdered)...)
		}
		all = append(all, ticks...)
	}
	if len(all) == 0 {
		return nil, reason.New("order/nothing-changed")
	}
	return all, nil
}

func (cmd CollectOrder) Ticks(v *view.View, o order.Order) (all []command.Unsigned, err error) {
	orders := &v.State.Orders
	allocation := orders.Allocate(o)
	for _, typed := range cmd.Who {
		who, err := FindBasketOwner(v, o, typed)
		switch {
		case err != nil:
			return nil, err
		case orders.IsCustomer(o.ID, who):
			return nil, reason.New("order/collect-sale", typed)
		case !orders.Baskets.Has(order.Key{In: o.ID, Of: who}):
			return nil, reason.New("order/no-basket", who, o.Title)
		case orders.IsCollected(o.ID, who) == cmd.Undo:
			all = append(all, command.FieldRecord(order.KindCollect,
				order.CollectBody{Order: o.ID, Member: who, Taken: allocation.TakenBy(who), Undo: cmd.Undo})...)
		}
	}
	return all, nil
}

var inPounds = regexp.MustCompile(`(?i)^\s*[\d.,]+\s*(lbs?|oz)\s*$`)

// readMeasured parses what a portion of an article measures, and returns grams or millilitres. A bare number is in
// the [scale.Unit] of its pieces, or else in kilograms.
func readMeasured(a order.Article, size order.Size, typed string) (int64, error) {
	if size.N > 0 {
		typed = scale.Complete(typed, scale.Unit(a.Measure))
	}
	switch stated := order.SizeOf(typed); {
	case a.Weighed():
		return ReadQuantity(a, typed)
	case size.N == 0:
		return 0, reason.New("order/not-weighed", a.Name)
	case stated.Unit == size.Unit && strings.IndexAny(strings.TrimSpace(typed), "0123456789") == 0:
		return stated.N, nil
	case size.Unit == "g":
		return ReadQuantity(order.Article{Name: a.Name, Per: order.Kilogram}, typed)
	}
	n, err := ReadQuantity(order.Article{Per: order.Kilogram}, typed)
	if err != nil || strings.ContainsAny(typed, "gG") {
		return 0, reason.New("order/volume", a.Name, typed)
	}
	return n, nil
}

// countMeasuredPieces gives each weight of pieces the number that its owner gets from the delivery.
func countMeasuredPieces(orders *order.State, b order.DeliverBody, articles []order.Article) error {
	weights := b.Weights
	ofPieces := func(w order.Weight) bool { return !articles[w.Article].Weighed() && w.Grams > 0 }
	if !slices.ContainsFunc(weights, ofPieces) {
		return nil
	}
	b.Weights = nil
	next, o, err := orders.WithDelivery(b)
	if err != nil {
		return err
	}
	lots := next.Allocate(o).Lots
	for i, w := range weights {
		c, _ := lots[w.Article].ClaimOf(w.Member)
		if ofPieces(w) {
			weights[i].Pieces = cmp.Or(c.Quantity, 1)
		}
	}
	return nil
}
