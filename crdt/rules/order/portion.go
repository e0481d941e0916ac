package order

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
)

// enter sets what members want in a closed order. Customers cannot change their own baskets, so it also sets theirs in
// an open one.
func (x act) enter(b PortionsBody) error {
	status, isMember := Closed, func(p MemberPortion) bool { return !x.IsCustomer(b.Order, p.Member) }
	if o, _ := x.Orders.Get(b.Order); o.Status == Open && len(b.Portions) > 0 &&
		!slices.ContainsFunc(b.Portions, isMember) {
		status = Open
	}
	return x.changePortions(b, status, func(basket *Basket, _ Order, offer Offer, p MemberPortion) error {
		x.dropSuspended(Key{In: b.Order, Of: p.Member}, offer.Number)
		line := Line{Article: offer.Number, Count: p.Quantity, MaxPrice: NoLimit}
		basket.Lines = withoutLine(basket.Lines, offer.Number)
		if p.Quantity > 0 {
			basket.Lines = withLine(basket.Lines, line)
		}
		return line.CheckSteps(offer.Article)
	})
}

// handOut sets what members got of a delivered order. Someone who had no claim gets an empty line, which changes
// nobody else's share.
func (x act) handOut(b PortionsBody) error {
	o, _ := x.Orders.Get(b.Order)
	if !x.KeepsSettled(o) {
		return x.recordPortions(b)
	}
	before := x.Allocate(o).Lots
	if err := x.recordPortions(b); err != nil {
		return err
	}
	after := x.Allocate(o).Lots
	for i, lot := range before {
		for _, was := range lot.Claims {
			if is, _ := after[i].ClaimOf(was.Member); !was.Weighed && !is.Weighed {
				after[i].Surplus -= max(0, was.Quantity-is.Quantity) // the buyer must say who gets less
			}
		}
	}
	return checkLeftOver(x.affected(o, after, x.articlesOf(b)).Lots)
}

func (x act) recordPortions(b PortionsBody) error {
	return x.changePortions(b, Delivered, func(basket *Basket, o Order, offer Offer, p MemberPortion) error {
		at, had := basket.findWeight(offer.Number)
		if had && (p.Clear || p.Quantity != basket.Weights[at].Quantity) {
			x.putMeasurement(Key{In: o.ID, Of: p.Member}, measurement{Article: offer.Number})
		}
		if p.Clear {
			if had {
				basket.Weights = slices.Delete(slices.Clone(basket.Weights), at, at+1)
			}
			return nil
		}
		basket.Weights = putAt(basket.Weights, at, had, Portion{Article: offer.Number, Quantity: p.Quantity})
		if i, ok := findLine(basket.Lines, offer.Number); !ok || basket.Lines[i].MaxPrice < offer.Price(o.Markup) {
			basket.Lines = withLine(basket.Lines, Line{Article: offer.Number, MaxPrice: NoLimit})
		}
		return nil
	})
}

// portionChange applies one portion to the basket of its member.
type portionChange func(*Basket, Order, Offer, MemberPortion) error

// changePortions applies change for each portion. What members signed stays as it is. Each basket is stored once, so
// that replacing its only line does not remove it on the way.
func (x act) changePortions(b PortionsBody, status Status, change portionChange) error {
	o, err := x.find(b.Order, status)
	if err != nil {
		return err
	}
	var members []record.ID
	baskets := map[record.ID]*Basket{}
	for _, p := range b.Portions {
		offer, err := x.listCode(&o, p.Code)
		if err != nil {
			return err
		}
		if err := checkRange("quantity", p.Quantity, 0, MaxQuantity); err != nil {
			return reason.New("order/in-article", offer.Name, err)
		}
		if baskets[p.Member] == nil {
			basket, has := x.Baskets.Get(Key{In: o.ID, Of: p.Member})
			if err := x.checkCustomer(p.Member); err != nil && !has && !x.IsCustomer(o.ID, p.Member) {
				return err
			}
			members, baskets[p.Member] = append(members, p.Member), &basket
		}
		if err := change(baskets[p.Member], o, offer, p); err != nil {
			return err
		}
	}
	for _, who := range members {
		if err := x.reviseBasket(&o, who, *baskets[who], x.ConsentsOf(o, who)); err != nil {
			return err
		}
	}
	return x.putCorrected(o, x.articlesOf(b)...)
}

func (s *State) articlesOf(b PortionsBody) (numbers []uint32) {
	o, _ := s.Orders.Get(b.Order)
	for _, p := range b.Portions {
		offer, _ := s.FindOffer(o, p.Code)
		numbers = append(numbers, offer.Number)
	}
	return numbers
}

// keepClaims runs after the prices of an order were corrected. If it is delivered, the goods have been shared out, so
// a line must stay served or dropped as it was in the lots before. The consents keep the members' own limits.
func (x act) keepClaims(o *Order, before []Lot) error {
	if o.Status != Delivered {
		return nil
	}
	for _, lot := range before {
		l, _ := x.article(*o, lot.Number)
		price := l.Article.Price(o.Markup)
		for i, c := range slices.Concat(lot.Claims, lot.Dropped) {
			switch wasDropped := i >= len(lot.Claims); {
			case wasDropped == (c.MaxPrice < price):
				continue
			case wasDropped:
				c.Count, c.Tolerance = 0, 0
			default:
				c.MaxPrice = NoLimit
			}
			basket, _ := x.Baskets.Get(Key{In: o.ID, Of: c.Member})
			basket.Lines = withLine(basket.Lines, c.Line)
			if err := x.reviseBasket(o, c.Member, basket, x.ConsentsOf(*o, c.Member)); err != nil {
				return err
			}
		}
	}
	return nil
}
