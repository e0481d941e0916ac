package api

import (
	"cmp"
	"slices"

	"coop/crdt/order"
	"coop/crdt/record"
	"coop/ui/words"
)

// orderReport fills in the articles, shares and totals of an [OrderA].
type orderReport struct {
	v        *View
	o        order.Order
	out      *OrderA
	everyone bool // whether to report other members' shares too
	members  map[record.ID]*memberTotal

	value, net, gross, charged int64
}

// memberTotal is an [OrderMember] with its running totals.
type memberTotal struct {
	OrderMember
	charged, refunded int64
}

func (r *orderReport) amount(n int64) string { return r.v.amount(n, r.o.Unit) }

func (r *orderReport) addAllocation(a order.Allocation) {
	r.net, r.gross, r.charged = a.Net, a.Gross, a.Charged
	for _, lot := range a.Lots {
		at := r.addArticle(lot)
		for i, c := range slices.Concat(lot.Claims, lot.Dropped) {
			if r.everyone || c.Member == r.v.Me.ID {
				item := order.Item{Wanted: c.Count, Quantity: c.Quantity, Charge: c.Charge}
				r.addShare(at, lot.Article, c.Member, item, Share{Tolerance: quantityOf(lot.Article, c.Tolerance),
					MaxPrice: r.amount(c.MaxPrice), Dropped: i >= len(lot.Claims), Recorded: c.Weighed})
			}
		}
	}
}

func (r *orderReport) addSettled() {
	r.gross, r.charged = r.o.Gross, r.o.Charged
	sold, index := r.v.State.Orders.Sold(r.o.ID), map[uint32]int{}
	for _, s := range sold {
		a := s.Article()
		index[s.Number] = r.addArticle(order.Lot{Article: a, Price: a.Price(r.o.Markup), ListNet: s.ListNet,
			Ordered: s.Ordered, Delivered: s.Delivered, Surplus: s.Surplus})
		r.net += a.Cost(s.Delivered, s.Net)
	}
	add := func(who record.ID, receipt []order.Item) {
		for _, item := range receipt {
			at := index[item.Article]
			r.addShare(at, sold[at].Article(), who, item, Share{Tolerance: "0"})
		}
	}
	if !r.everyone {
		add(r.v.Me.ID, r.v.State.Orders.Receipt(r.o.ID, r.v.Me.ID))
		return
	}
	for who, receipt := range r.v.State.Orders.Receipts(r.o.ID) {
		add(who, receipt)
	}
}

// addArticle appends an article and returns its index.
func (r *orderReport) addArticle(lot order.Lot) int {
	a, value := lot.Article, lot.Cost(lot.Ordered, lot.ListNet)
	row := OrderArticle{Article: r.v.article(a, r.o.Unit), Price: r.amount(lot.Price), ListNet: r.amount(lot.ListNet),
		Count: quantityOf(a, lot.Count), Tolerance: quantityOf(a, lot.Tolerance), Cases: lot.Ordered / a.Case,
		Ordered: quantityOf(a, lot.Ordered), Delivered: quantityOf(a, lot.Delivered), Value: r.amount(value),
		Surplus: quantityOf(a, lot.Surplus)}
	if lot.Count > lot.Ordered {
		row.Filling = quantityOf(a, lot.Count+lot.Tolerance-lot.Ordered)
	}
	r.value += value
	r.out.Articles = append(r.out.Articles, row)
	return len(r.out.Articles) - 1
}

// addShare completes a share of the article with index at, and files it under its member.
func (r *orderReport) addShare(at int, a order.Article, who record.ID, item order.Item, s Share) {
	m := r.members[who]
	if m == nil {
		m = &memberTotal{OrderMember: OrderMember{Who: r.v.who(who)}}
		r.members[who] = m
	}
	s.Who, s.Code, s.Name, s.Measure, s.Weighed = m.Who, a.Code, a.Name, a.Measure, a.Weighed()
	s.Count, s.Quantity = quantityOf(a, item.Wanted), quantityOf(a, item.Quantity)
	s.Charge, s.Refunded = r.amount(item.Charge), r.amount(item.Refunded)
	m.Shares, m.charged, m.refunded = append(m.Shares, s), m.charged+item.Charge, m.refunded+item.Refunded
	if who == r.v.Me.ID {
		r.out.Articles[at].Mine = new(s)
	}
}

func (r *orderReport) finish() {
	out := r.out
	if r.o.Status == order.Failed {
		r.value = r.o.Net
	}
	out.Articles, out.Value, out.Net = list(out.Articles), r.amount(r.value), r.amount(r.net)
	out.Gross, out.Charged, out.Margin = r.amount(r.gross), r.amount(r.charged), r.amount(r.charged-r.gross)
	for who, m := range r.members {
		m.Charge, m.Refunded = r.amount(m.charged), r.amount(m.refunded)
		if who == r.v.Me.ID {
			out.Mine = &m.OrderMember
		}
		if r.everyone {
			out.Members = append(out.Members, m.OrderMember)
		}
	}
	byName := words.Order()
	slices.SortFunc(out.Members, func(a, b OrderMember) int {
		return cmp.Or(byName(a.Who.Name, b.Who.Name), a.Who.ID.Compare(b.Who.ID))
	})
}

// Packing is one article of an order with everyone who wants it.
type Packing struct {
	OrderArticle
	Shares []Share
}

// ByArticle regroups [OrderA.Members] by article. It leaves out articles that nobody wants and that did not arrive.
func (o OrderA) ByArticle() (all []Packing) {
	shares := map[string][]Share{}
	for _, m := range o.Members {
		for _, s := range m.Shares {
			shares[s.Code] = append(shares[s.Code], s)
		}
	}
	for _, a := range o.Articles {
		if shares[a.Code] != nil || a.Delivered != "0" {
			all = append(all, Packing{a, shares[a.Code]})
		}
	}
	return all
}
