package order

import (
	"cmp"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// KindCollect is the kind of record by which a buyer says that members have their goods. Its body is a [CollectBody].
const KindCollect = "order/collect"

// Taken is the quantity of an article that somebody carried home.
type Taken struct {
	Code     string `field:"1"`
	Quantity int64  `field:"2"`
	Price    int64  `field:"3"` // what a customer paid for Per, or 0 for the present price
}

// CollectBody fixes what a member gets from a delivered order. It repeats the quantities that its author saw, so that a
// concurrent correction of the delivery does not change them.
type CollectBody struct {
	Order  record.ID `field:"1"`
	Member record.ID `field:"2"`
	Taken  []Taken   `field:"3"` // they got nothing of any other article
	Undo   bool      `field:"4"` // returns the basket to the sharing instead
}

// A collection records the goods picked up for a basket. A weight or a hand-out that names a portion overrides it.
type collection struct {
	_         struct{} `cbor:",toarray"`
	AsOrdered bool     // whether it was recorded before the delivery, and so has no portions
	Portions  []collectedPortion
	Prices    []billedPrice // only for a sale, whose invoice is issued with the goods
}

type billedPrice struct {
	_       struct{} `cbor:",toarray"`
	Article uint32
	Price   int64
}

type collectedPortion struct {
	_        struct{} `cbor:",toarray"`
	Article  uint32
	Quantity int64
	Supply   int64 // [Lot.supply] at that time
}

// supply returns how much of the ordered quantity has arrived.
func (lot *Lot) supply() int64 { return min(lot.stated(), lot.Ordered) }

// IsCollected reports whether a member or a sale has collected its goods from an order that is in progress.
func (s *State) IsCollected(order, who record.ID) bool {
	_, ok := lookup(s.collections, Key{In: order, Of: who})
	return ok
}

// TakenBy returns what a member or a sale gets.
func (a Allocation) TakenBy(who record.ID) (all []Taken) {
	for i := range a.Lots {
		if c, _ := a.Lots[i].ClaimOf(who); c.Quantity > 0 {
			all = append(all, Taken{a.Lots[i].Code, c.Quantity, a.Lots[i].customerPrice(c)})
		}
	}
	return all
}

// ClaimOf returns the claim of a member or a sale, if it has one.
func (lot *Lot) ClaimOf(who record.ID) (Claim, bool) {
	i, ok := slices.BinarySearchFunc(lot.Claims, who, func(c Claim, id record.ID) int { return c.Member.Compare(id) })
	if !ok {
		return Claim{}, false
	}
	return lot.Claims[i], true
}

// Collect is [State.CollectSeen] for what the basket gets now. With false, it returns the basket to the sharing.
func (s *State) Collect(order, who record.ID, collected bool) {
	o, _ := s.Orders.Get(order)
	if collected {
		_ = s.CollectSeen(order, who, s.Allocate(o).TakenBy(who)) // the present quantities are valid
	} else {
		remove(s.collections, Key{In: order, Of: who})
	}
}

// CollectSeen fixes what a basket gets or, before the delivery, that it gets what was ordered. It does nothing if there
// is no such basket, or it is already collected. The goods count even if a concurrent delivery has too few, and the
// order then cannot be settled until a buyer corrects one of the two.
func (s *State) CollectSeen(order, who record.ID, got []Taken) error {
	o, _ := s.Orders.Get(order)
	key := Key{In: order, Of: who}
	if !s.KeepsSettled(o) || !s.Baskets.Has(key) || s.collections.Has(key) {
		return nil
	}
	if c, _ := s.customers.Get(key); c.Cancelled { // concurrently, so the goods were taken after all
		s.customers.Put(key, customer{Loose: c.Loose})
	}
	seen := map[string]Taken{}
	for _, t := range got {
		if err := checkRange("quantity", t.Quantity, 0, MaxQuantity); err != nil {
			return err
		}
		seen[CodeKey(t.Code)] = t
	}
	c := collection{AsOrdered: o.Status != Delivered}
	for _, lot := range s.Demand(o).Lots {
		claim, ok := lot.ClaimOf(who)
		if !ok {
			continue
		}
		t := seen[CodeKey(lot.Code)]
		if claim.Customer {
			price := min(cmp.Or(max(t.Price, 0), lot.Price), claim.seenPrice)
			c.Prices = append(c.Prices, billedPrice{Article: lot.Number, Price: price})
		}
		if !c.AsOrdered {
			c.Portions = append(c.Portions,
				collectedPortion{Article: lot.Number, Quantity: t.Quantity, Supply: lot.supply()})
		}
	}
	s.collections.Put(key, c)
	return nil
}

// Rebill makes the customers' bills follow their baskets, after by has changed an order through a sale.
func (s *State) Rebill(env Env, by member.Member, order record.ID) {
	if o, ok := s.Orders.Get(order); ok && !o.Status.Final() {
		act{State: s, Env: env, By: by}.billCustomers(o)
	}
}

func (x act) collect(b CollectBody) error {
	o, err := x.find(b.Order, Delivered)
	switch {
	case err != nil:
		return err
	case !x.Baskets.Has(Key{In: o.ID, Of: b.Member}) || x.IsCustomer(o.ID, b.Member):
		return reason.New("order/no-basket", b.Member, o.Title)
	case b.Undo:
		x.Collect(o.ID, b.Member, false)
		return nil
	}
	return x.CollectSeen(o.ID, b.Member, b.Taken)
}

// claim returns c as a claim of this collection.
func (all collection) claim(c Claim) Claim {
	c.Collected, c.supply = true, unknownSupply
	i, ok := slices.BinarySearchFunc(all.Portions, c.Article, func(p collectedPortion, n uint32) int {
		return cmp.Compare(p.Article, n)
	})
	switch {
	case ok:
		c.taken, c.supply = all.Portions[i].Quantity, all.Portions[i].Supply
	case all.AsOrdered:
		c.taken = cmp.Or(c.asked, c.Count)
	}
	if c.Weighed {
		c.taken = c.Quantity
	}
	for _, p := range all.Prices {
		if p.Article == c.Article {
			c.seenPrice, c.billed = p.Price, true
		}
	}
	return c
}

// unknownSupply is the supply of a claim whose collection does not name its article.
const unknownSupply = -1

// isDisturbed reports whether the ordinary shares, which the claims have, no longer agree with what people have got.
func (lot *Lot) isDisturbed() bool {
	left, gaveSpare := lot.Delivered, false
	for i := range lot.Claims {
		c := &lot.Claims[i]
		if c.Collected && (c.taken != c.Quantity || (c.supply != unknownSupply && c.supply != lot.supply())) {
			return true
		}
		spare := c.Weighed && !c.onlyMeasured
		if lot.Weighed() { // a heavy portion raises the delivery instead
			spare = c.Collected && c.Customer && c.Count == 0
		}
		left, gaveSpare = left-c.Quantity, gaveSpare || (spare && c.Quantity > 0)
	}
	return left < 0 && (lot.stated() < lot.Ordered || gaveSpare)
}

// shareRest gives the collected and recorded portions what they have, and shares what is left among the others. Nobody
// gets more beyond their count than their ordinary share had.
func (lot *Lot) shareRest(o Order) {
	left, wanted := lot.Delivered-lot.Promised, int64(0)
	counts, extras := make([]int64, len(lot.Claims)), make([]int64, len(lot.Claims))
	for i := range lot.Claims {
		switch c := &lot.Claims[i]; {
		case c.cancelled:
		case c.Collected:
			c.Quantity, left = c.taken, left-c.taken
		case c.Weighed:
			left -= c.Quantity
		default:
			counts[i], extras[i] = c.Count/lot.Step, max(0, c.Quantity-c.Count)/lot.Step
			wanted += counts[i]
		}
	}
	steps, share := max(0, left)/lot.Step, lot.cutLargestFirst
	if lot.servesInLogOrder(o) {
		share = lot.inLogOrder
	}
	counts, extras = share(steps, counts), lot.cutLargestFirst(max(0, steps-wanted), extras)
	for i := range lot.Claims {
		if c := &lot.Claims[i]; !c.Collected {
			c.give((counts[i] + extras[i]) * lot.Step)
		}
	}
}

// cutLargestFirst lowers the limits until they add up to at most steps. It shares the shortage by D'Hondt's method,
// with ties against the later basket. Unlike largest remainders, that method gives the others the same shares when one
// claim leaves with its own, so crates that are packed stay right while people collect theirs.
func (lot *Lot) cutLargestFirst(steps int64, limits []int64) []int64 {
	var total int64
	for _, limit := range limits {
		total += limit
	}
	shares, short := slices.Clone(limits), total-steps
	if short <= 0 {
		return shares
	}
	type cut struct {
		claim int
		nth   int64
	}
	var cuts []cut
	open := short
	for i, limit := range limits {
		certain, _ := arith.MulDiv(short, limit, total, arith.Down)
		possible, _ := arith.MulDiv(short+int64(len(limits)), limit, total, arith.Down)
		shares[i], open = limit-certain, open-certain
		for nth := certain + 1; nth <= min(possible, limit); nth++ {
			cuts = append(cuts, cut{i, nth})
		}
	}
	slices.SortFunc(cuts, func(a, b cut) int { // the square of MaxQuantity fits
		return cmp.Or(cmp.Compare(limits[b.claim]*a.nth, limits[a.claim]*b.nth),
			cmp.Compare(lot.Claims[b.claim].place, lot.Claims[a.claim].place))
	})
	for _, c := range cuts[:open] {
		shares[c.claim]--
	}
	return shares
}
