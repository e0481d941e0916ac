package orders

import (
	"maps"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/view"
)

// ReopenOrder lets members change their baskets in a closed order again.
type ReopenOrder struct {
	Order string `json:"order"`
	// the new closing time; by default the old one, or none if that has passed
	Closes string `json:"closes,omitempty"`
}

func (cmd ReopenOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	o, err := editableOrder(a, cmd.Order)
	if err != nil {
		return nil, err
	}
	if o.Status == order.Open {
		return nil, reason.New("order/open-already", o.Title)
	}
	b := order.EditBody{Order: o.ID, Reopen: true}
	b.ClosesAt, err = readClosingTime(cmd.Closes, a.Now)
	if b.ClosesAt != 0 || (o.ClosesAt != 0 && o.ClosesAt <= a.Now.UnixMilli()) {
		b.Changed = order.TermClosesAt
	}
	if err == nil && o.Status == order.Closed {
		err = checkPickupOrder(b.ClosesAt, a.State.Orders.PlanOf(o.ID).Pickup)
	}
	if err != nil || o.Status != order.Closed {
		return command.FieldRecord(order.KindEdit, b), err
	}
	return append(command.FieldRecord(order.KindEdit, b), catchUp(a.View, o)...), nil
}

// catchUp returns the records that make a reopened order follow what its catalogue has become since it closed. Nobody
// has seen a preview for this order, so it leaves out the changes that would take an article out of a basket.
func catchUp(v *view.View, o order.Order) []command.Unsigned {
	c := changeSince(v, o.Supplier, v.State.Orders.PlanOf(o.ID).ClosedAt)
	if len(c.Added)+len(c.Changed)+len(c.Removed) == 0 {
		return nil
	}
	wanted := map[string]bool{}
	for _, a := range c.update(v, o).Removed {
		wanted[order.CodeKey(a.Code)] = true
	}
	isKept := func(a order.Article) bool { return wanted[order.CodeKey(a.Code)] }
	c.Removed = slices.DeleteFunc(c.Removed, isKept)
	c.Changed = slices.DeleteFunc(c.Changed, func(pair [2]order.Article) bool { return isKept(pair[0]) })
	return c.update(v, o).records()
}

// changeSince replays a supplier's catalogue, and returns what has changed after a time in Unix milliseconds.
func changeSince(v *view.View, supplier record.ID, millis int64) (c CatalogueChange) {
	before, touched := map[string]order.Article{}, map[string]bool{}
	for r := range AcceptedActs(v, order.KindCatalogue) {
		replayCatalogue(r, supplier, func(key string, a order.Article) {
			if r.Time > millis {
				touched[key] = true
			} else {
				before[key] = a
			}
		})
	}
	for _, key := range slices.Sorted(maps.Keys(touched)) {
		was := before[key]
		switch now, listed := v.State.Orders.CatalogueArticle(supplier, key); {
		case now == was:
		case !listed:
			c.Removed = append(c.Removed, was)
		case was.Code == "":
			c.Added = append(c.Added, now)
		default:
			c.Changed = append(c.Changed, [2]order.Article{was, now})
		}
	}
	return c
}
