package order

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// StandingOrder is a basket that is placed in every new order of a series.
type StandingOrder struct {
	_      struct{} `cbor:",toarray"`
	Series string
	Unit   string
	Lines  []StandingLine
	Place  uint64 // orders the standing orders of a series by when they were last changed
}

// SeriesID returns the ID under which the standing orders of a series are stored.
func SeriesID(coop record.ID, series, unit string) record.ID {
	return nameID(coop, KindStanding+"/"+unit, series)
}

// StandingOf iterates over a member's standing orders.
func (s *State) StandingOf(who record.ID) iter.Seq[StandingOrder] {
	return func(yield func(StandingOrder) bool) {
		for series := range Within(s.series, who) {
			if standing, _ := s.Standing.Get(Key{In: series, Of: who}); !yield(standing) {
				return
			}
		}
	}
}

// StandingAt returns the body that states the standing order with a key in [State.Standing], if there is one.
func (s *State) StandingAt(key Key) (StandingBody, bool) {
	standing, ok := s.Standing.Get(key)
	names, _ := lookup(s.named, key)
	return StandingBody{
		Series: standing.Series, Unit: standing.Unit, Lines: standing.Lines, Terms: s.TermsOf(key), Names: names.All,
	}, ok
}

func (b StandingBody) check() error {
	if len(b.Lines) > MaxLines {
		return reason.New("order/too-many-lines", len(b.Lines), MaxLines)
	}
	codes := map[string]bool{}
	for _, l := range b.Lines {
		bounds := Line{Count: l.Count, Tolerance: l.Tolerance, MaxPrice: l.MaxPrice}.checkBounds()
		if err := cmp.Or(checkText("code", l.Code, 1, MaxCodeLen), bounds); err != nil {
			return err
		}
		if codes[CodeKey(l.Code)] {
			return reason.New("order/code-twice", l.Code)
		}
		codes[CodeKey(l.Code)] = true
	}
	return checkText("series", b.Series, 1, MaxTitleLen)
}

func (x act) setStanding(b StandingBody) error {
	if err := cmp.Or(b.check(), x.checkUnit(b.Unit)); err != nil {
		return err
	}
	series, who := SeriesID(x.People.Coop, b.Series, b.Unit), x.By.ID
	if len(b.Lines) == 0 {
		x.removeStanding(series, who)
		return nil
	}
	standing := StandingOrder{Series: b.Series, Unit: b.Unit, Lines: b.Lines}
	inSeries := 0
	ofMember := 0
	for other, s := range Within(x.Standing, series) {
		if other != who {
			inSeries, standing.Place = inSeries+1, max(standing.Place, s.Place+1)
		}
	}
	for other := range Within(x.series, who) {
		if other != series {
			ofMember++
		}
	}
	if inSeries >= MaxBaskets {
		return reason.New("order/too-many-baskets", MaxBaskets)
	}
	if ofMember >= MaxStandingOfOne {
		return reason.New("order/too-many-standing", MaxStandingOfOne)
	}
	x.Standing.Put(Key{In: series, Of: who}, standing)
	x.series.Put(Key{In: who, Of: series}, true)
	if err := x.putTerms(Key{In: series, Of: who}, b); err != nil || !x.People.Has(member.OrderSeries) {
		return err
	}
	return x.putNames(Key{In: series, Of: who}, b.Names)
}

func (s *State) removeStanding(series, who record.ID) {
	key := Key{In: series, Of: who}
	s.Standing.Delete(key)
	if _, ok := lookup(s.terms, key); ok {
		s.terms.Delete(key)
	}
	if _, ok := lookup(s.named, key); ok {
		s.named.Delete(key)
		s.pauses.Delete(key)
	}
	s.series.Delete(Key{In: who, Of: series})
}

// releaseStanding removes the untouched standing baskets of an order that has moved to a series with standing orders
// of its own. They stay if the name is merely new, or if their goods may have been ordered. The caller stores o.
func (x act) releaseStanding(o *Order) {
	c, _ := lookup(x.choices, o.ID)
	inUse := false
	for range Within(x.Standing, SeriesID(x.People.Coop, o.Series, o.Unit)) {
		inUse = true
		break
	}
	if !inUse || c.Closed {
		return
	}
	var kept []record.ID
	for _, who := range c.Served {
		key := Key{In: o.ID, Of: who}
		b, has := x.Baskets.Get(key)
		suspended, _ := x.suspended.Get(key)
		standing := b.Standing || (!has && suspended.Standing)
		if !standing || len(b.Weights) > 0 || len(x.ConsentsOf(*o, who)) < len(b.Lines) {
			kept = append(kept, who)
			continue
		}
		_ = x.putBasket(x.Env, o, who, Basket{}) // releasing cannot fail
		x.forgetPortions(key)
		x.Missed.Delete(key)
	}
	x.editChoices(o.ID, func(c *choices) { c.Served = kept })
}

// placeStanding turns the standing orders of a series into baskets of a new order, in log order.
func (x act) placeStanding(o *Order) {
	type owned struct {
		who record.ID
		StandingOrder
	}
	var queue []owned
	series := SeriesID(x.People.Coop, o.Series, o.Unit)
	before, _ := lookup(x.choices, o.ID)
	served := slices.Clone(before.Served)
	for who, standing := range Within(x.Standing, series) {
		if slices.Contains(served, who) { // they may have emptied that basket
			continue
		}
		if x.Baskets.Has(Key{In: o.ID, Of: who}) || len(x.Suspended(o.ID, who)) > 0 { // o has joined the series late
			continue
		}
		owner, _ := x.People.Members.Get(who)
		if !x.isPaused(*o, Key{In: series, Of: who}) && x.People.Departed(owner) == "" {
			queue = append(queue, owned{who, standing})
		}
	}
	if len(queue) == 0 {
		return
	}
	slices.SortFunc(queue, func(a, b owned) int { return cmp.Compare(a.Place, b.Place) })
	fill := x.fillWithinTerms
	if !x.People.Has(member.StandingTerms) {
		fill = x.fillerWithoutTerms(*o)
	}
	for _, standing := range queue {
		if missed := fill(o, Key{In: series, Of: standing.who}, standing.Lines); missed.Short || len(missed.Codes) > 0 {
			x.Missed.Put(Key{In: o.ID, Of: standing.who}, missed)
		}
		if x.Baskets.Has(Key{In: o.ID, Of: standing.who}) {
			served = append(served, standing.who)
		}
	}
	x.editChoices(o.ID, func(c *choices) { c.Served = record.SortIDs(served) })
}

// fillerWithoutTerms returns the function that places a standing order under the rules before [member.StandingTerms].
// Its own price limits only decide which lines are kept: a line reserves no more than it would by default.
func (x act) fillerWithoutTerms(o Order) func(*Order, Key, []StandingLine) Missed {
	listed := x.Articles(o)
	numbers := make(map[string]uint32, len(listed))
	for i, l := range listed {
		numbers[CodeKey(l.Article.Code)] = uint32(i)
	}
	return func(o *Order, key Key, lines []StandingLine) (missed Missed) {
		b := Basket{Standing: true}
		for _, l := range lines {
			number, ok := numbers[CodeKey(l.Code)]
			a := listed[number].Article
			price := a.Price(o.Markup)
			line := Line{number, l.Count, l.Tolerance, min(l.MaxPrice, DefaultMaxPrice(price))}
			if !ok || price > l.MaxPrice || line.CheckSteps(a) != nil {
				missed.Codes = append(missed.Codes, l.Code)
				continue
			}
			b.Lines, b.Reserved = withLine(b.Lines, line), b.Reserved+line.Reservation(a)
		}
		missed.Short = x.putBasket(x.Env, o, key.Of, b) != nil
		return missed
	}
}
