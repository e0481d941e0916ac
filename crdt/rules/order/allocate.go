package order

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// Portion is a quantity of one article.
type Portion struct {
	_        struct{} `cbor:",toarray"`
	Article  uint32
	Quantity int64
}

// Claim is one member's basket line and what it yields.
type Claim struct {
	Member record.ID
	Line
	Quantity int64 // what the member gets
	Charge   int64 // what the portion costs; see [Tab] for what is taken from their account
	Measured int64 // the grams or millilitres by which pieces are billed, or 0

	taken, supply int64 // see [collectedPortion]
	excess        int64 // its part of [Lot.Excess]
	place         uint64

	asked     int64 // a customer's count before it was rounded up to a step
	seenPrice int64 // the most that a customer pays for Per

	Weighed      bool // whether a buyer recorded Quantity
	Collected    bool // whether its owner has the goods, so that the delivery no longer changes Quantity
	onlyMeasured bool // whether Quantity was recorded by a measurement, and not by a hand-out

	Customer  bool // whether Member is a sale, which then gets the charge in place of a tab
	cancelled bool // the remaining fields are a customer's
	yields    bool // whether it is cancelled and takes no part in sharing the delivery
	unordered bool // see [customer]
	billed    bool // whether they pay exactly seenPrice, because they have collected the goods at it
}

// Lot is one article of an order with the claims on it.
type Lot struct {
	Article           // with the invoiced net price, once there is one
	Number    uint32  // the position in the order's list
	Price     int64   // what members pay for Per
	ListNet   int64   // the net price at which it was ordered
	Count     int64   // the sum of the claims' counts, without those of cancelled sales
	Tolerance int64   // the sum of the claims' tolerances
	Ordered   int64   // the quantity in whole cases
	Delivered int64   // equal to Ordered unless a delivery says otherwise
	Surplus   int64   // the part of Delivered that nobody gets
	Claims    []Claim // sorted by member
	Dropped   []Claim // lines whose limit is below the ordering price; they get nothing

	Withdrawn bool // whether a buyer took it off the offer
	CasesSet  bool // whether a buyer set Ordered

	Limit int64 // the most that the order buys unless a buyer sets the cases, or 0

	Excess int64 // the grams or millilitres by which the measured pieces exceed their size; may be negative

	Promised  int64 // the quantity that was sold to customers without a basket, before rules version 4
	Customers int64 // the part of Delivered that all customers get

	spare, unordered int64 // the counts of the claims that yield: those that are still bought, and the others
	paidDeposit      int64 // see [State.DepositOf]; only set if a claim is measured
	weighing         weighing
}

// Allocation says who gets what from an order, and for how much.
type Allocation struct {
	Lots    []Lot // one for each article, by number
	Net     int64 // the delivered goods at net prices
	Gross   int64 // the delivered goods at gross prices, which the supplier is owed until an invoice says otherwise
	Charged int64 // what is taken from the members' accounts

	Tabs     []Tab // one for each member's basket, by member
	Owed     int64 // what the members are asked for beyond Charged
	Shared   int64 // the delivery charges and discounts in Charged and Owed
	Invoiced int64 // [Bill.Total], or 0 without an invoice

	customerGoods int64 // the value of the customers' baskets, at the members' prices
}

// Reservation returns the most that the line can cost.
func (l Line) Reservation(a Article) int64 { return a.cost(l.Count+l.Tolerance, l.MaxPrice, arith.Up) }

// makeRoomForClaims allocates the claims of all lots at once. Claims are large, so growing a list for each lot would
// make much garbage.
func (s *State) makeRoomForClaims(o Order, lots []Lot) {
	counts := make([]int, len(lots))
	total := 0
	for _, b := range Within(s.Baskets, o.ID) {
		for _, line := range b.Lines {
			if line.MaxPrice >= lots[line.Article].Price {
				counts[line.Article]++
				total++
			}
		}
	}
	room := make([]Claim, total)
	for i, n := range counts {
		if n > 0 {
			lots[i].Claims = room[:0:n]
			room = room[n:]
		}
	}
}

// Demand is like [State.Allocate], but leaves out the quantities and charges of the claims, which
// take most of the time.
func (s *State) Demand(o Order) Allocation {
	out := Allocation{Lots: make([]Lot, 0, o.Articles)}
	for number, l := range s.listedIn(o) {
		lot := Lot{Article: l.Article, Number: number, ListNet: l.Article.Net, Price: l.Article.Price(o.Markup)}
		out.Lots = append(out.Lots, lot)
	}
	s.makeRoomForClaims(o, out.Lots)
	for who, b := range Within(s.Baskets, o.ID) {
		buyer, isCustomer := lookup(s.customers, Key{In: o.ID, Of: who})
		taken, collected := lookup(s.collections, Key{In: o.ID, Of: who})
		measured, _ := lookup(s.measured, Key{In: o.ID, Of: who})
		for _, line := range b.Lines {
			lot := &out.Lots[line.Article]
			c := Claim{Member: who, Line: line, place: b.Place}
			if at, ok := b.findWeight(line.Article); ok {
				c.Quantity, c.Weighed = b.Weights[at].Quantity, true
			}
			if isCustomer {
				c = buyer.claim(c, s.ConsentsOf(o, who), lot.Article)
			}
			if m := measured.of(line.Article); m.Actual > 0 && !c.cancelled {
				c.Measured, c.excess, c.onlyMeasured = m.Actual, m.excess(lot.Article), !m.HandedOut
				lot.paidDeposit = s.DepositOf(o, lot.Article)
			}
			if collected {
				c = taken.claim(c)
			}
			lot.add(c)
		}
	}
	for _, w := range s.weighingsOf(o.ID) {
		out.Lots[w.Article].weighing = w
	}
	for number, l := range s.listedIn(o) {
		lot, m := &out.Lots[number], s.markOf(o, number)
		p, _ := lookup(s.promises, articleKey{Order: o.ID, Number: lot.Number})
		lot.Promised = p.Kept
		if m.Withdrawn {
			p.Bought = 0
		}
		lot.Limit = s.limitOf(o, lot.Number, lot.Article)
		lot.Withdrawn = m.Withdrawn
		lot.CasesSet = m.CasesSet
		if !m.CasesSet {
			m.Cases = lot.casesAfterCancelling(p.Bought)
			if lot.Limit > 0 {
				m.Cases = min(m.Cases, lot.Limit/lot.Case)
			}
		}
		lot.Ordered = m.Cases * lot.Case
		lot.Delivered = lot.Ordered
		if l.Arrived {
			lot.Delivered, lot.Net = l.Quantity, l.Net
			lot.Price = lot.Article.Price(o.Markup)
		}
		lot.Delivered += lot.weighing.Grams
		out.Net += lot.CostByMeasure(lot.Delivered, lot.Excess, lot.Net, 0)
	}
	sum := grossByArticle
	if s.correctable(o) {
		sum = grossByRate
	}
	if !s.SellsOwn(o) {
		out.Gross = sum(out.Lots)
	}
	return out
}

// grossByArticle adds up the delivered goods as rules version 2 does: the tax is rounded in each article's price.
func grossByArticle(lots []Lot) (gross int64) {
	for _, lot := range lots {
		gross += lot.Cost(lot.Delivered, lot.Gross())
	}
	return gross
}

// grossByRate adds up the delivered goods as an invoice does: the tax is rounded once for each rate. Quoted prices
// already include it.
func grossByRate(lots []Lot) (gross int64) {
	net := map[int64]int64{}
	for _, lot := range lots {
		if lot.Quote() > 0 {
			gross += lot.CostByMeasure(lot.Delivered, lot.Excess, lot.Gross(), lot.GrossDeposit())
		} else {
			net[lot.Tax] += lot.CostByMeasure(lot.Delivered, lot.Excess, lot.Net+lot.Deposit, lot.Deposit)
		}
	}
	for _, rate := range slices.Sorted(maps.Keys(net)) {
		gross += addRate(net[rate], rate)
	}
	return gross
}

func (b Basket) findWeight(article uint32) (int, bool) {
	return slices.BinarySearchFunc(b.Weights, article, func(p Portion, n uint32) int {
		return cmp.Compare(p.Article, n)
	})
}

func (lot *Lot) add(c Claim) {
	if c.MaxPrice < lot.Price {
		lot.Dropped = append(lot.Dropped, c)
		return
	}
	switch {
	case c.unordered:
		lot.unordered += c.Count
	case c.yields:
		lot.spare += c.Count
	default:
		lot.Count += c.Count
	}
	lot.Tolerance += c.Tolerance
	lot.Excess += c.excess
	lot.Claims = append(lot.Claims, c)
}

// casesAfterCancelling is [Lot.cases] with the sales that were cancelled after closing. It drops the cases that only
// their unordered goods need, so that nobody else gets less.
func (lot Lot) casesAfterCancelling(bought int64) int64 {
	needed := (lot.Count + lot.spare + bought + lot.Case - 1) / lot.Case
	lot.Count += lot.spare + lot.unordered
	if lot.unordered > 0 {
		return min(lot.cases(bought), needed)
	}
	return lot.cases(bought)
}

// Allocate divides the goods of an order that is in progress. For an open order, it shows what
// closing and a delivery as ordered would yield.
func (s *State) Allocate(o Order) Allocation {
	out, capped := s.Demand(o), !s.correctable(o)
	reshares := s.KeepsSettled(o) && (o.Status == Delivered || o.Status == Settled) // settling bills the customers
	for i := range out.Lots {
		lot := &out.Lots[i]
		lot.Surplus = lot.Delivered
		for j, steps := range lot.shares(o) {
			lot.Claims[j].give(steps * lot.Step)
		}
		if reshares && lot.isDisturbed() {
			lot.shareRest(o)
		}
		for j := range lot.Claims {
			c := &lot.Claims[j]
			c.Charge = lot.costOf(*c, lot.Price)
			if capped {
				c.Charge = min(lot.Cost(c.Quantity, min(lot.Price, c.MaxPrice)), c.Reservation(lot.Article))
			}
			if c.Customer {
				c.Charge = lot.costOf(*c, lot.customerPrice(*c))
				lot.Customers += c.Quantity
			}
			lot.Surplus -= c.Quantity
		}
		promised := min(lot.Promised, max(0, lot.Surplus))
		lot.Customers, lot.Surplus = lot.Customers+promised, lot.Surplus-promised
	}
	s.addTabs(o, &out, capped)
	return out
}

// give sets the quantity of a claim to its share, unless that was recorded.
func (c *Claim) give(share int64) {
	switch {
	case c.cancelled:
		c.Quantity = 0
	case c.Weighed:
	case c.Customer:
		c.Quantity = min(share, c.asked)
	default:
		c.Quantity = share
	}
}

// checkSurplus returns an error if the members get more of an article than was delivered.
func (a Allocation) checkSurplus() error {
	collected := func(c Claim) bool { return c.Collected }
	for _, lot := range a.Lots {
		if lot.Surplus < 0 && lot.Delivered < lot.Ordered && slices.ContainsFunc(lot.Claims, collected) {
			return reason.New("order/collected", lot.Name)
		}
	}
	return checkLeftOver(a.Lots)
}

// affected returns the lots that a record about some articles must not give out too much of. A collection can have
// done so with another one, which then holds up only the settlement. Without articles, all count.
func (s *State) affected(o Order, lots []Lot, articles []uint32) Allocation {
	if s.KeepsSettled(o) && len(articles) > 0 {
		lots = slices.DeleteFunc(lots, func(lot Lot) bool { return !slices.Contains(articles, lot.Number) })
	}
	return Allocation{Lots: lots}
}

func checkLeftOver(lots []Lot) error {
	for _, lot := range lots {
		switch {
		case lot.Surplus >= 0:
		case lot.Weighed():
			return reason.New("order/overweight", lot.Name, lot.Delivered-lot.Surplus, lot.Delivered)
		default:
			return reason.New("order/too-many-pieces", lot.Name, lot.Delivered-lot.Surplus, lot.Delivered)
		}
	}
	return nil
}

// Settlement returns the body that settles an order with this allocation.
func (a Allocation) Settlement(o Order) SettleBody {
	return SettleBody{Order: o.ID, Charged: a.Charged, Gross: a.Gross, Owed: a.Owed, Invoiced: a.Invoiced}
}

// shares returns how many steps each claim gets.
func (lot *Lot) shares(o Order) []int64 {
	steps, wanted := max(0, lot.stated()-lot.Promised)/lot.Step, lot.Count/lot.Step
	counts, tolerances := make([]int64, len(lot.Claims)), make([]int64, len(lot.Claims))
	for i, c := range lot.Claims {
		if !c.yields {
			counts[i], tolerances[i] = c.Count/lot.Step, c.Tolerance/lot.Step
		}
	}
	switch spare := lot.spare / lot.Step; {
	case steps < wanted && lot.servesInLogOrder(o):
		return lot.inLogOrder(steps, counts)
	case steps < wanted:
		return lot.inProportion(o.ID, steps, counts)
	case steps > wanted+spare:
		for i, extra := range lot.inProportion(o.ID, steps-wanted-spare, tolerances) {
			counts[i] += extra
		}
	}
	return counts
}

func (lot *Lot) servesInLogOrder(o Order) bool {
	return o.ByPlace || (lot.Limit > 0 && lot.Count > lot.Limit)
}

// inProportion splits steps with each claim's limit as its weight and its cap.
func (lot *Lot) inProportion(order record.ID, steps int64, limits []int64) []int64 {
	parties := make([]arith.Party, len(limits))
	for i, limit := range limits {
		parties[i] = arith.Party{ID: lot.Claims[i].Member, Weight: limit, Cap: limit}
	}
	// A salt for each article keeps one member from winning every tie of an order.
	salt := sha256.Sum256(binary.BigEndian.AppendUint32(order[:], lot.Number))
	shares, _ := arith.Split(steps, parties, salt) // MaxBaskets × MaxQuantity fits
	return shares
}

// inLogOrder serves the claims up to their limits, the earliest basket first.
func (lot *Lot) inLogOrder(steps int64, limits []int64) []int64 {
	queue := make([]int, len(limits))
	for i := range queue {
		queue[i] = i
	}
	slices.SortFunc(queue, func(a, b int) int { return cmp.Compare(lot.Claims[a].place, lot.Claims[b].place) })
	shares := make([]int64, len(limits))
	for _, i := range queue {
		shares[i] = min(limits[i], steps)
		steps -= shares[i]
	}
	return shares
}
