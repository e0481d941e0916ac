package orders

import (
	"cmp"

	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/view"
)

// splitUnlisted takes out the arrivals of the co-op's own goods that are only in the catalogue, because nobody has
// ordered them.
func (cmd DeliverOrder) splitUnlisted(
	orders *order.State, o order.Order,
) (rest DeliverOrder, unlisted []ArticleArrival) {
	rest = cmd
	rest.Arrivals = nil
	for _, typed := range cmd.Arrivals {
		if offer, ok := orders.FindOffer(o, typed.Code); ok && !offer.Listed && orders.SellsOwn(o) {
			unlisted = append(unlisted, typed)
		} else {
			rest.Arrivals = append(rest.Arrivals, typed)
		}
	}
	return rest, unlisted
}

// deliverUnlisted returns the records that add articles of the catalogue to an order, and then to its delivery.
func deliverUnlisted(v *view.View, o order.Order, unlisted []ArticleArrival) ([]command.Unsigned, error) {
	if len(unlisted) == 0 {
		return nil, nil
	}
	var added []order.Article
	finder, arrivals := offerFinder(v, o), map[uint32]order.Arrival{}
	for _, typed := range unlisted {
		i, err := finder.findOnce(typed.Code)
		if err != nil {
			return nil, err
		}
		a, number := finder.articles[i], o.Articles+uint32(len(added))
		quantity, badQuantity := ReadQuantity(a, typed.Quantity)
		invoiced, badNet := typed.priced(v.State, a, o.Unit)
		if err := cmp.Or(badQuantity, badNet); err != nil {
			return nil, err
		}
		a.Quoted = invoiced.Quoted
		added = append(added, a)
		arrivals[number] = order.Arrival{Article: number, Code: a.Code, Quantity: quantity, Net: invoiced.Net}
	}
	delivery := deliveryRecords(order.DeliverBody{Order: o.ID, Amend: true}, arrivals)
	return append(amendRecords(o, added, nil), delivery...), nil
}
