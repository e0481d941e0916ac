package order

import (
	"cmp"
	"strings"
	"time"
	"unicode"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// The kinds of records that [member.OrderSeries] added.
const (
	KindCycle   = "order/cycle"      // [CycleBody], by a teller
	KindPause   = "order/pause"      // [PauseBody], by a member
	KindDetails = "supplier/details" // [DetailsBody], by a buyer
	KindOwn     = "supplier/own"     // [OwnBody], by a buyer
)

// The limits of a series. They are protocol constants.
const (
	MaxWeeksApart = 12
	LastInMonth   = 5 // the [Schedule.InMonth] of a month's last such weekday

	maxUndelivered = 4 // orders in a row that a teller can continue, plus one for each week until the pickup

	minCycleGap = 6 * day
	maxCycleGap = 400 * day
	summerShift = 2 * 60 * 60 * 1000 // by how much a change of clocks can move a pickup against its deadline
)

// weekly holds the tables that rules version 4 added for weekly work.
type weekly struct {
	customers table.Table[Key, customer]             // under the keys of Baskets
	served    table.Table[record.ID, customerTotals] // by settled order, unless they are zero
	cycles    table.Table[record.ID, cycle]          // by order, unless it is zero
	pauses    table.Table[Key, int64]                // under the keys of Standing
	named     table.Table[Key, nameKeys]             // likewise
	details   table.Table[catalogueKey, Details]
	limits    table.Table[articleKey, int64] // the limits of a closed order's articles, as they were at closing
	own       table.Table[record.ID, bool]   // see [State.IsOwn]
	quotes    table.Table[articleKey, int64] // [Sold.Quoted]
	repriced  table.Table[Key, repricings]   // by settled order and member
}

// SeriesTables is like [State.Tables], for the tables that [member.OrderSeries] and [member.CustomerBaskets] added.
func (s *State) SeriesTables() []table.Any {
	return []table.Any{
		table.Of(&s.customers), table.Of(&s.served), table.Of(&s.cycles), table.Of(&s.pauses), table.Of(&s.named),
		table.Of(&s.details), table.Of(&s.limits), table.Of(&s.own), table.Of(&s.quotes), table.Of(&s.repriced),
	}
}

// Schedule says when a repeating order comes again. The zero value is every week. Only nodes read it.
type Schedule struct {
	_       struct{} `cbor:",toarray"`
	Weeks   uint32   `field:"1"` // between two deadlines, or 0 for 1
	InMonth uint32   `field:"2"` // if set, each month's first to fourth such weekday instead, or [LastInMonth]
}

// Includes reports whether a series has a deadline at a time that is some weeks from another.
func (s Schedule) Includes(weeks int, at time.Time) bool {
	switch s.InMonth {
	case 0:
		return weeks%int(max(1, s.Weeks)) == 0
	case LastInMonth:
		return at.AddDate(0, 0, 7).Month() != at.Month()
	}
	return (at.Day()+6)/7 == int(s.InMonth)
}

func (s Schedule) check() error {
	return cmp.Or(checkRange("every", int64(s.Weeks), 0, MaxWeeksApart),
		checkRange("every", int64(s.InMonth), 0, LastInMonth))
}

// Usual has the terms that the later orders of a series take from an order.
type Usual struct {
	_                struct{} `cbor:",toarray"`
	Title, Note      string
	Minimum, Markup  int64
	ClosesAt, Pickup int64
}

// cycle is an order's place in its series.
type cycle struct {
	_        struct{} `cbor:",toarray"`
	Schedule Schedule
	Differs  bool // whether an edit was for this order alone
	Usual    Usual
}

// CycleBody continues a repeating order that is no longer open, so that a series needs no buyer's computer. The new
// order has the [Usual] terms. See [State.OpenedBy] for its ID.
type CycleBody struct {
	Follows  record.ID `field:"1"`
	ClosesAt int64     `field:"2"`
	Pickup   int64     `field:"3"`
	Day      string    `field:"4"` // the local day of ClosesAt or Pickup as YYYY-MM-DD, for the title
}

// ScheduleOf returns the schedule of a repeating order.
func (s *State) ScheduleOf(id record.ID) Schedule {
	c, _ := lookup(s.cycles, id)
	return c.Schedule
}

// UsualOf returns the terms of an order without the changes that were for it alone. Reopening it is such a change.
func (s *State) UsualOf(o Order) Usual {
	if c, _ := lookup(s.cycles, o.ID); c.Differs {
		return c.Usual
	}
	p := s.PlanOf(o.ID)
	return Usual{Title: o.Title, Note: o.Note, Minimum: o.Minimum, Markup: o.Markup,
		ClosesAt: cmp.Or(p.UsualClosesAt, o.ClosesAt), Pickup: p.Pickup}
}

// Successor returns the body that continues o with the times of b.
func (s *State) Successor(o Order, b CycleBody) OpenBody {
	u, name := s.UsualOf(o), o.Series
	if base, ok := strings.CutSuffix(strings.TrimRightFunc(name, isDigit), " #"); ok && s.KeepsSettled(o) {
		name = base // the number only tells apart the series of one supplier
	}
	if s.KeepsSettled(o) && s.SellsOwn(o) && strings.Contains(undated(u.Title), ",") {
		name = "" // a place and its address
	}
	return OpenBody{Title: nextTitle(u.Title, name, b.Day), Note: u.Note, Unit: o.Unit, Fund: s.laterFund(o),
		Supplier: o.Supplier, Minimum: u.Minimum, Markup: u.Markup, ClosesAt: b.ClosesAt, Series: o.Series,
		Pickup: b.Pickup, Catalogue: true, Categories: s.PlanOf(o.ID).Categories, Repeat: true, Follows: o.ID,
		Schedule: s.ScheduleOf(o.ID)}
}

// nextTitle returns a title followed by the day of the new order. A title with a number, such as "Week 20", would be
// out of date, so the name of the series replaces it.
func nextTitle(title, series, day string) string {
	title = undated(title)
	if strings.ContainsFunc(title, unicode.IsDigit) {
		title = cmp.Or(series, title)
	}
	if dated := title + ", " + day; len(dated) <= MaxTitleLen {
		return dated
	}
	return title
}

// undated returns a title without the day that [nextTitle] adds.
func undated(title string) string {
	if at := strings.LastIndex(title, ", "); at > 0 && isDay(title[at+2:]) {
		return title[:at]
	}
	return title
}

func isDay(s string) bool {
	_, err := time.Parse(time.DateOnly, s)
	return err == nil
}

func (x act) continueSeries(b CycleBody) error {
	before, known := x.Orders.Get(b.Follows)
	if _, err := (member.Closers{}).With(x.People, x.Record.Device); err != nil {
		return err
	}
	u := x.UsualOf(before)
	earliest, latest := int64(0), int64(0) // the pickup
	moved := u.Pickup + b.ClosesAt - u.ClosesAt
	if u.Pickup != 0 {
		earliest, latest = moved-summerShift, moved+summerShift
	}
	switch {
	case !known:
		return reason.New("order/none", b.Follows.Short())
	case before.Status <= Open:
		return reason.New("order/cycle-early", before.Title)
	case u.ClosesAt == 0 || !isDay(b.Day):
		return reason.New("order/no-deadline", b.Follows)
	}
	err := cmp.Or(checkRange("closes", b.ClosesAt, u.ClosesAt+minCycleGap, u.ClosesAt+maxCycleGap),
		checkRange("pickup", b.Pickup, earliest, latest), x.checkDeliveries(before, u))
	if err != nil {
		return err
	}
	x.By, _ = x.People.Members.Get(before.By)
	return x.open(x.Successor(before, b))
}

// checkDeliveries returns an error if too many orders in a row, up to o, wait for their delivery. Otherwise a sole
// teller could close and continue a series until its standing orders are used up. u has the usual terms of o.
func (s *State) checkDeliveries(o Order, u Usual) error {
	leadWeeks := min(max(0, u.Pickup-u.ClosesAt), maxWait) / (7 * day)
	for range maxUndelivered + leadWeeks {
		earlier, ok := s.Orders.Get(s.PlanOf(o.ID).Follows)
		if !ok || earlier.Status > Closed {
			return nil
		}
		o = earlier
	}
	return reason.New("order/undelivered", o.Title)
}

// putCycle stores an order's place in its series.
func (s *State) putCycle(id record.ID, c cycle) error {
	s.cycles.Delete(id)
	if c != (cycle{}) {
		s.cycles.Put(id, c)
	}
	return c.Schedule.check()
}

// editCycle runs before an edit is applied to o. It keeps the terms that later orders should still get.
func (x act) editCycle(o Order, b EditBody) error {
	c, _ := x.cycles.Get(o.ID)
	setTerm(b.Changed&TermSchedule, &c.Schedule, b.Schedule)
	switch u := &c.Usual; {
	case b.Once:
		c.Usual, c.Differs = x.UsualOf(o), true
	case c.Differs:
		setTerm(b.Changed&TermTitle, &u.Title, b.Title)
		setTerm(b.Changed&TermNote, &u.Note, b.Note)
		setTerm(b.Changed&TermPickup, &u.Pickup, b.Pickup)
		setTerm(b.Changed&TermMinimum, &u.Minimum, b.Minimum)
		setTerm(b.Changed&TermMarkup, &u.Markup, b.Markup)
		if o.Status != Closed {
			setTerm(b.Changed&TermClosesAt, &u.ClosesAt, b.ClosesAt)
		}
	}
	return x.putCycle(o.ID, c)
}
