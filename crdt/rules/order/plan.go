package order

import (
	"cmp"
	"iter"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
	"coop/crdt/text"
)

// Plan holds what rules version 3 added to an [Order]. Every order that was in progress under those rules has one.
type Plan struct {
	_           struct{}       `cbor:",toarray"`
	Pickup      int64          // Unix milliseconds, or 0
	Catalogue   bool           // whether it offers its supplier's catalogue
	Categories  []string       // if any, it offers only these parts of the catalogue
	Repeat      bool           // whether it should be followed by another a week later
	Follows     record.ID      // the repeating order that it continues, or zero
	Next        record.ID      // the order that continues it, or zero
	Moved       bool           // whether its closing time was ever edited
	ClosedAt    int64          // when it last closed, in Unix milliseconds
	Overdue     member.Closers // the tellers who stated that it has waited too long for its delivery
	Adjustments uint32         // the number of [KindAdjust] records that were applied

	// UsualClosesAt is the closing time that it had before it was reopened, or 0. Later weeks follow this one.
	UsualClosesAt int64
}

// corrections holds the tables that came with [member.OrderCorrections].
type corrections struct {
	Debts table.Table[record.ID, Debt]

	plans     table.Table[record.ID, Plan]
	repeating table.Index                       // the repeating orders that have no successor, under the zero ID
	codes     table.Table[catalogueKey, uint32] // the numbers of the articles of each order in progress
	marks     table.Table[articleKey, mark]
	consents  table.Table[Key, consents] // under the keys of Baskets; see [State.ConsentsOf]
	tabs      table.Table[Key, Tab]      // by settled order and member
	debts     table.Index                // debts by order; the unpaid ones also by member and under the zero ID
	layouts   table.Table[record.ID, string]
}

// CorrectionTables is like [State.Tables], for the tables that [member.OrderCorrections] added.
func (s *State) CorrectionTables() []table.Any {
	return []table.Any{
		table.Of(&s.Debts), table.Of(&s.plans), table.Of(&s.repeating), table.Of(&s.codes), table.Of(&s.marks),
		table.Of(&s.consents), table.Of(&s.tabs), table.Of(&s.debts), table.Of(&s.layouts),
	}
}

// PlanOf returns the plan of an order, which is zero under older rules.
func (s *State) PlanOf(id record.ID) Plan {
	p, _ := lookup(s.plans, id)
	return p
}

// correctable reports whether an order follows the rules of [member.OrderCorrections].
func (s *State) correctable(o Order) bool {
	_, ok := lookup(s.plans, o.ID)
	return ok
}

// Adopt brings the orders in progress under the rules of [member.OrderCorrections].
func (s *State) Adopt() {
	for o := range s.Active() {
		s.plans.Put(o.ID, Plan{ClosedAt: max(o.Time, o.ClosesAt)})
		for i, l := range s.Articles(o) {
			s.codes.Put(codeKeyOf(o.ID, l.Article.Code), uint32(i))
		}
	}
}

// Repeating iterates over the orders that repeat and have no successor yet, the newest first.
func (s *State) Repeating() iter.Seq[Order] { return s.ordersIn(s.repeating) }

// putPlan checks and stores the plan of an order.
func (s *State) putPlan(o Order, p Plan) error {
	err := cmp.Or(checkRange("pickup", p.Pickup, 0, maxTime),
		checkRange("categories", int64(len(p.Categories)), 0, MaxCategories))
	for _, category := range p.Categories {
		err = cmp.Or(err, checkText("category", category, 0, MaxCategoryLen))
	}
	if (p.Repeat || p.Catalogue) && o.Supplier == (record.ID{}) {
		err = reason.New("order/needs-supplier", o.Title)
	}
	s.plans.Put(o.ID, p)
	s.repeating.Delete(o.link())
	if p.Repeat && p.Next == (record.ID{}) {
		s.repeating.Put(o.link(), true)
	}
	if s.repeating.Len() > MaxActive {
		return reason.New("order/too-many", MaxActive)
	}
	return err
}

// beginPlan stores the plan of a new order, and links it to the order that it continues.
func (x act) beginPlan(o Order, b OpenBody) error {
	if b.Follows != (record.ID{}) {
		before, _ := x.Orders.Get(b.Follows)
		p := x.PlanOf(b.Follows)
		if !p.Repeat || p.Next != (record.ID{}) {
			return reason.New("order/not-repeating", cmp.Or(before.Title, o.Title))
		}
		p.Next = o.ID
		if err := x.putPlan(before, p); err != nil {
			return err
		}
	}
	if x.People.Has(member.OrderSeries) {
		if err := x.putCycle(o.ID, cycle{Schedule: b.Schedule}); err != nil {
			return err
		}
	}
	if x.People.Has(member.SettledOrders) {
		x.beginChoices(o, b.Follows)
	}
	return x.putPlan(o,
		Plan{Pickup: b.Pickup, Catalogue: b.Catalogue, Categories: b.Categories, Repeat: b.Repeat, Follows: b.Follows})
}

func (x act) edit(b EditBody) error {
	if err := x.editOne(b); err != nil {
		return err
	}
	return x.editSuccessors(b)
}

func (x act) editOne(b EditBody) error {
	o, err := x.find(b.Order, Open, Closed, Delivered)
	known := allTerms
	if !x.People.Has(member.OrderSeries) {
		known &^= TermSchedule
	}
	if !x.People.Has(member.SettledOrders) {
		known &^= addedTerms
	}
	if o.Status.Final() && b.Changed&^(lastingTerms&known) == 0 && !b.Reopen {
		err = nil
	}
	if b.Reopen && o.Status == Delivered {
		err = reason.New("order/is-delivered", o.Title)
	}
	if err := cmp.Or(err, checkRange("terms", int64(b.Changed), 0, int64(known))); err != nil {
		return err
	}
	if x.People.Has(member.OrderSeries) {
		if err := x.editCycle(o, b); err != nil {
			return err
		}
	}
	p := x.PlanOf(o.ID)
	var before []Lot
	if b.Changed&TermMarkup != 0 {
		before = x.Demand(o).Lots
	}
	setTerm(b.Changed&TermTitle, &o.Title, b.Title)
	setTerm(b.Changed&TermNote, &o.Note, b.Note)
	setTerm(b.Changed&TermRepeat, &p.Repeat, b.Repeat)
	setTerm(b.Changed&TermPickup, &p.Pickup, b.Pickup)
	setTerm(b.Changed&TermMinimum, &o.Minimum, b.Minimum)
	setTerm(b.Changed&TermMarkup, &o.Markup, b.Markup)
	if b.Changed&TermClosesAt != 0 {
		if o.Status == Closed {
			p.UsualClosesAt = cmp.Or(p.UsualClosesAt, o.ClosesAt)
		}
		o.ClosesAt = b.ClosesAt
		o.Expired = nil
		p.Moved = true
	}
	if b.Reopen && o.Status == Closed {
		o.Status = Open
		o.Net = 0
		p.Overdue = nil
		x.removeLeavers(&o)
	}
	joins := b.Changed&TermSeries != 0 && !text.Same(b.Series, o.Series)
	if err := x.editAddedTerms(&o, &p, b); err != nil {
		return err
	}
	if err := cmp.Or(o.checkTerms(), x.putPlan(o, p)); err != nil {
		return err
	}
	if joins && o.Status == Open {
		x.releaseStanding(&o)
		x.placeStanding(&o)
	}
	if err := x.keepClaims(&o, before); err != nil {
		return err
	}
	return x.putCorrected(o)
}

// removeLeavers removes the baskets of those who left or cancelled while an order was closed. The caller stores o.
func (x act) removeLeavers(o *Order) {
	for sale, c := range x.customersIn(o.ID) {
		if c.Cancelled {
			x.removeCustomer(x.Env, o, sale)
		}
	}
	for who := range Within(x.Baskets, o.ID) {
		if m, _ := x.People.Members.Get(who); m.Gone() {
			_ = x.putBasket(x.Env, o, who, Basket{}) // releasing cannot fail
		}
	}
}

func setTerm[T any](changed Term, term *T, value T) {
	if changed != 0 {
		*term = value
	}
}

// putCorrected stores an order after a correction, which must not give out more than was delivered.
func (s *State) putCorrected(o Order, articles ...uint32) error {
	if o.Status == Closed {
		o.Net = s.Demand(o).Net
	}
	s.Orders.Put(o.ID, o)
	if o.Status != Delivered {
		return nil
	}
	return s.affected(o, s.Allocate(o).Lots, articles).checkSurplus()
}

// BelowMinimum reports whether a closed order is worth less than its minimum, and so waits for a buyer.
func (o Order) BelowMinimum() bool { return o.Status == Closed && o.Net < o.Minimum }
