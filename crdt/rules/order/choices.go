package order

import (
	"cmp"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
	"coop/crdt/text"
)

// The limits of the breaks of a series. They are protocol constants.
const (
	maxBreaks    = 30
	maxBreakDays = 366
)

// Break is a range of days on which a series has no pickup or, without pickups, no deadline. Only nodes read it.
type Break struct {
	_           struct{} `cbor:",toarray"`
	First, Last string   // YYYY-MM-DD
}

// String returns the break as FIRST..LAST, or as its only day.
func (b Break) String() string {
	if b.First == b.Last {
		return b.First
	}
	return b.First + ".." + b.Last
}

// choices holds the settings that rules 5 add to an [Order]. Every order that was in progress under them has one.
type choices struct {
	_   struct{} `cbor:",toarray"`
	Own bool     // see [State.SellsOwn]

	Closed bool        // whether it has ever closed
	Served []record.ID // who got a basket from a standing order, sorted; kept while the order is in progress

	Edited    Term      // those of inheritedTerms that were edited, in it or in an order that it continues
	LaterFund record.ID // the fund of its successor, if an edit came too late for its own

	Weighings []weighing // in the order in which they were renewed; kept while the order is in progress
}

// editChoices changes the choices of an order, if it has any.
func (s *State) editChoices(id record.ID, edit func(*choices)) {
	if c, ok := lookup(s.choices, id); ok {
		edit(&c)
		s.choices.Put(id, c)
	}
}

// breaks is the stored form of those of one series.
type breaks struct {
	_   struct{} `cbor:",toarray"`
	All []Break
}

// settled holds the tables that came with [member.SettledOrders].
type settled struct {
	choices     table.Table[record.ID, choices]
	breaks      table.Table[record.ID, breaks] // by the latest order of a repeating one
	collections table.Table[Key, collection]   // under the keys of Baskets
	suspended   table.Table[Key, suspension]   // by order in progress and owner
	measured    table.Table[Key, measurements] // by order and owner

	opened table.Table[record.ID, record.ID] // see [State.Openings]
}

// SettledTables is like [State.Tables], for the tables that [member.SettledOrders] added.
func (s *State) SettledTables() []table.Any {
	return []table.Any{
		table.Of(&s.choices), table.Of(&s.breaks), table.Of(&s.collections), table.Of(&s.suspended),
		table.Of(&s.measured), table.Of(&s.opened),
	}
}

// KeepsSettled reports whether an order follows the rules of [member.SettledOrders].
func (s *State) KeepsSettled(o Order) bool {
	_, ok := lookup(s.choices, o.ID)
	return ok
}

// AdoptSettled brings the orders in progress under the rules of [member.SettledOrders].
func (s *State) AdoptSettled() {
	for o := range s.Active() {
		s.choices.Put(o.ID, choices{Own: s.IsOwn(o.Supplier), Closed: o.Status > Open})
	}
}

// SellsOwn reports whether an order is for the co-op's own goods, so that nobody is owed for them.
func (s *State) SellsOwn(o Order) bool {
	if c, ok := lookup(s.choices, o.ID); ok {
		return c.Own
	}
	return s.IsOwn(o.Supplier)
}

// followOwn applies b to the supplier's orders in progress. Once an order has closed, the co-op owes for its goods, and
// only a treasurer can turn that debt into income.
func (x act) followOwn(b OwnBody) {
	for o := range x.Active() {
		was, _ := lookup(x.choices, o.ID)
		may := !b.Own || !was.Closed || x.By.Holds(member.Treasurer)
		if o.Supplier == b.Supplier && may {
			x.editChoices(o.ID, func(c *choices) { c.Own = b.Own })
		}
	}
}

// beginChoices stores the choices of a new order, which takes over the breaks of the one that it follows.
func (s *State) beginChoices(o Order, follows record.ID) {
	before, _ := s.choices.Get(follows)
	s.choices.Put(o.ID, choices{Own: s.IsOwn(o.Supplier), Edited: before.Edited})
	if inherited, ok := s.breaks.Get(follows); ok {
		s.breaks.Delete(follows)
		s.breaks.Put(o.ID, inherited)
	}
}

// LatestOf returns the last of the orders that continue o, or o itself.
func (s *State) LatestOf(o Order) Order {
	for next := s.PlanOf(o.ID).Next; next != (record.ID{}); next = s.PlanOf(next).Next {
		o, _ = s.Orders.Get(next)
	}
	return o
}

// BreaksOf returns the breaks of a repeating order that has no successor yet.
func (s *State) BreaksOf(id record.ID) []Break {
	stored, _ := lookup(s.breaks, id)
	return stored.All
}

func (s *State) putBreaks(o Order, list string) error {
	var all []Break
	for days := range strings.FieldsSeq(list) {
		from, until, _ := strings.Cut(days, "..")
		b := Break{First: from, Last: cmp.Or(until, from)}
		all = append(all, b)
		first, badFirst := time.Parse(time.DateOnly, b.First)
		last, badLast := time.Parse(time.DateOnly, b.Last)
		if cmp.Or(badFirst, badLast) != nil || last.Before(first) || !last.Before(first.AddDate(0, 0, maxBreakDays)) {
			return reason.New("order/break", text.Begin(days, MaxCodeLen))
		}
	}
	latest := s.LatestOf(o).ID // a node may have opened the next order meanwhile
	s.breaks.Delete(latest)
	if len(all) > 0 {
		s.breaks.Put(latest, breaks{All: all})
	}
	return checkRange("skip", int64(len(all)), 0, maxBreaks)
}

// editAddedTerms applies the terms that can be edited from rules version 5 on. The caller stores o and p.
func (x act) editAddedTerms(o *Order, p *Plan, b EditBody) error {
	var categories []string
	for line := range strings.Lines(b.Categories) {
		categories = append(categories, strings.TrimSuffix(line, "\n"))
	}
	setTerm(b.Changed&TermCategories, &p.Categories, categories)
	setTerm(b.Changed&TermSeries, &o.Series, b.Series)
	if fund := cmp.Or(b.Fund, x.People.Coop); b.Changed&TermFund != 0 && fund != o.Fund {
		for range x.customersIn(o.ID) { // their payments to one fund would cover the costs of another
			return reason.New("order/fund-sold", o.Title, o.Fund)
		}
		if err := x.checkFund(o.Account(fund)); err != nil {
			return err
		}
		o.Fund = fund
	}
	x.editChoices(o.ID, func(c *choices) {
		c.Edited |= b.Changed & inheritedTerms
		setTerm(b.Changed&TermFund, &c.LaterFund, record.ID{})
	})
	if b.Changed&TermBreaks != 0 {
		return x.putBreaks(*o, b.Breaks)
	}
	return nil
}

// forgetPortions deletes what a basket has collected, measured and suspended.
func (s *State) forgetPortions(key Key) {
	remove(s.collections, key)
	remove(s.suspended, key)
	remove(s.measured, key)
}

// finishPortions deletes what an order needed while it was in progress. Receipts show its measurements.
func (s *State) finishPortions(o Order) {
	if !s.KeepsSettled(o) {
		return
	}
	s.editChoices(o.ID, func(c *choices) { c.Served, c.Weighings = nil, nil })
	for sale, c := range s.customersIn(o.ID) {
		if c.Cancelled {
			remove(s.measured, Key{In: o.ID, Of: sale})
		}
	}
	for who := range Within(s.collections, o.ID) {
		s.collections.Delete(Key{In: o.ID, Of: who})
	}
	for who := range Within(s.suspended, o.ID) {
		s.suspended.Delete(Key{In: o.ID, Of: who})
	}
}
