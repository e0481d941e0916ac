package order

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"coop/crdt/arith"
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
	Weighed  bool  // whether Quantity is a recorded weight
	Charge   int64 // what the member pays

	place uint64
}

// Lot is one article of an order with the claims on it.
type Lot struct {
	Article           // with the invoiced net price, once there is one
	Number    uint32  // the position in the order's list
	Price     int64   // what members pay for Per
	ListNet   int64   // the net price at which it was ordered
	Count     int64   // the sum of the claims' counts
	Tolerance int64   // the sum of the claims' tolerances
	Ordered   int64   // the quantity in whole cases
	Delivered int64   // equal to Ordered unless a delivery says otherwise
	Surplus   int64   // the part of Delivered that nobody gets
	Claims    []Claim // sorted by member
	Dropped   []Claim // lines whose limit is below the ordering price; they get nothing
}

// Allocation says who gets what from an order, and for how much.
type Allocation struct {
	Lots    []Lot // one for each article, by number
	Net     int64 // the delivered goods at net prices
	Gross   int64 // the delivered goods at gross prices, which the supplier is owed
	Charged int64 // the sum of the members' charges
}

// Reservation returns the most that the line can cost.
func (l Line) Reservation(a Article) int64 { return a.cost(l.Count+l.Tolerance, l.MaxPrice, arith.Up) }

// Demand is like [State.Allocate], but leaves out the quantities and charges of the claims, which
// take most of the time.
func (s *State) Demand(o Order) Allocation {
	listed := s.Articles(o)
	out := Allocation{Lots: make([]Lot, len(listed))}
	for i, l := range listed {
		out.Lots[i] = Lot{Article: l.Article, Number: uint32(i), ListNet: l.Article.Net,
			Price: l.Article.Price(o.Markup)}
	}
	for who, b := range Within(s.Baskets, o.ID) {
		for _, line := range b.Lines {
			c := Claim{Member: who, Line: line, place: b.Place}
			if at, ok := b.findWeight(line.Article); ok {
				c.Quantity, c.Weighed = b.Weights[at].Quantity, true
			}
			out.Lots[line.Article].add(c)
		}
	}
	for i := range out.Lots {
		lot := &out.Lots[i]
		lot.Ordered = lot.Cases(lot.Count, lot.Tolerance) * lot.Case
		lot.Delivered = lot.Ordered
		if l := listed[i]; l.Arrived {
			lot.Delivered, lot.Net = l.Quantity, l.Net
			lot.Price = lot.Article.Price(o.Markup)
		}
		out.Net += lot.Cost(lot.Delivered, lot.Net)
		out.Gross += lot.Cost(lot.Delivered, lot.Gross())
	}
	return out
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
	lot.Count += c.Count
	lot.Tolerance += c.Tolerance
	lot.Claims = append(lot.Claims, c)
}

// Allocate divides the goods of an order that is in progress. For an open order, it shows what
// closing and a delivery as ordered would yield.
func (s *State) Allocate(o Order) Allocation {
	out := s.Demand(o)
	for i := range out.Lots {
		lot := &out.Lots[i]
		lot.Surplus = lot.Delivered
		for j, steps := range lot.shares(o) {
			c := &lot.Claims[j]
			if !c.Weighed {
				c.Quantity = steps * lot.Step
			}
			c.Charge = min(lot.Cost(c.Quantity, min(lot.Price, c.MaxPrice)), c.Reservation(lot.Article))
			lot.Surplus -= c.Quantity
			out.Charged += c.Charge
		}
	}
	return out
}

// shares returns how many steps each claim gets.
func (lot *Lot) shares(o Order) []int64 {
	steps, wanted := lot.Delivered/lot.Step, lot.Count/lot.Step
	counts, tolerances := make([]int64, len(lot.Claims)), make([]int64, len(lot.Claims))
	for i, c := range lot.Claims {
		counts[i], tolerances[i] = c.Count/lot.Step, c.Tolerance/lot.Step
	}
	switch {
	case steps < wanted && o.ByPlace:
		return lot.inLogOrder(steps, counts)
	case steps < wanted:
		return lot.inProportion(o.ID, steps, counts)
	case steps > wanted:
		for i, extra := range lot.inProportion(o.ID, steps-wanted, tolerances) {
			counts[i] += extra
		}
	}
	return counts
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
