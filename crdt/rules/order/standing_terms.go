package order

import (
	"cmp"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/table"
)

// MaxStandingOrders is the most orders that one standing order can fill. It is a protocol constant.
const MaxStandingOrders = 104

// StandingTerms give the numbers of a standing order their meaning, and limit what it can cost. From
// [member.StandingTerms] on, a standing order without them fills no basket.
type StandingTerms struct {
	_        struct{}  `cbor:",toarray"`
	Supplier record.ID `field:"1"` // or zero, for orders without one
	Packs    []Pack    `field:"2"` // one for each line, in the same order
	MaxTotal int64     `field:"3"` // the most that one basket may cost, in minor units
	Orders   uint32    `field:"4"` // how many more baskets it may fill
}

// Pack says what a line's count and price refer to.
type Pack struct {
	_       struct{} `cbor:",toarray"`
	Per     int64    `field:"1"` // see [Article.Per]
	Measure string   `field:"2"` // see [Article.Measure]
}

// Pack returns what the quantities and prices of a refer to.
func (a Article) Pack() Pack { return Pack{Per: a.Per, Measure: a.Measure} }

// StandingTables is like [State.Tables], for the tables that [member.StandingTerms] added.
func (s *State) StandingTables() []table.Any { return []table.Any{table.Of(&s.terms)} }

// TermsOf returns the terms of the standing order that has a key in [State.Standing]. They are zero if it has none.
func (s *State) TermsOf(key Key) StandingTerms {
	terms, _ := lookup(s.terms, key)
	return terms
}

// putTerms stores the terms of a standing order.
func (x act) putTerms(key Key, b StandingBody) error {
	switch t := b.Terms; {
	case !x.People.Has(member.StandingTerms):
		return nil
	case len(t.Packs) != len(b.Lines):
		return reason.New("order/standing-terms")
	default:
		err := cmp.Or(checkRange("orders", int64(t.Orders), 1, MaxStandingOrders),
			checkRange("basket", t.MaxTotal, 0, ledger.MaxAmount))
		for _, p := range t.Packs {
			err = cmp.Or(err, checkText("measure", p.Measure, 0, MaxMeasureLen))
		}
		x.terms.Put(key, t)
		return err
	}
}

// Helpers limits what the standing orders that helpers signed can cost.
type Helpers interface {
	// CountBasket counts a basket's maximum towards the total of the helper behind a standing order, if there is one.
	// It reports whether that fits.
	CountBasket(standing Key, o Order, most int64) bool
}

// nameKeys has a [NameKey] for each line of a standing order.
type nameKeys struct {
	_   struct{} `cbor:",toarray"`
	All []uint32
}

// NameInStanding returns the [NameKey] that a line of a standing order is for, or 0 if any name will do.
func (s *State) NameInStanding(key Key, line int) uint32 {
	if names, _ := lookup(s.named, key); line < len(names.All) {
		return names.All[line]
	}
	return 0
}

// putNames stores what the lines of a standing order are for. Without names, it takes those in the catalogue.
func (s *State) putNames(key Key, names []uint32) error {
	standing, _ := s.Standing.Get(key)
	if len(names) == 0 {
		names = make([]uint32, len(standing.Lines))
		for i, l := range standing.Lines {
			if a, ok := s.CatalogueArticle(s.TermsOf(key).Supplier, l.Code); ok {
				names[i] = NameKey(a.Name)
			}
		}
	}
	s.named.Put(key, nameKeys{All: names})
	if len(names) != len(standing.Lines) {
		return reason.New("order/standing-terms")
	}
	return nil
}

// NameStandingLines brings the standing orders under the rules of [member.OrderSeries].
func (s *State) NameStandingLines() {
	for key := range s.Standing.All() {
		_ = s.putNames(key, nil) // the number of names fits
	}
}

// fillWithinTerms places a standing order. The basket's margin is that of the bylaws, or less if its maximum would
// otherwise exceed that of the terms.
func (x act) fillWithinTerms(o *Order, key Key, lines []StandingLine) (missed Missed) {
	terms := x.TermsOf(key)
	if terms.Orders == 0 {
		return missed
	}
	b := Basket{Standing: true}
	var signed Consents
	b.Lines, signed, missed.Codes = x.linesWithin(o, key, lines, terms.MaxTotal, func(string) bool { return true })
	missed.Short = x.putSigned(o, key.Of, b, signed) != nil
	if !missed.Short && x.Helpers != nil && len(b.Lines) > 0 && !x.Helpers.CountBasket(key, *o, signed.Maximum()) {
		_ = x.putBasket(x.Env, o, key.Of, Basket{}) // releasing cannot fail
		missed.Short = true
	}
	if !missed.Short && len(b.Lines) > 0 {
		terms.Orders--
		x.terms.Put(key, terms)
	}
	return missed
}

// linesWithin returns the wanted lines of a standing order with their consents, whose maximum is at most left, and the
// codes of those that do not fit. The caller stores o.
func (x act) linesWithin(o *Order, key Key, lines []StandingLine, left int64, wanted func(code string) bool) (
	kept []Line, signed Consents, missed []string,
) {
	for i, l := range lines {
		if !wanted(l.Code) {
			continue
		}
		offer, estimate, ok := x.StandingOffer(*o, key, i, l, left)
		line := Line{Count: l.Count, Tolerance: l.Tolerance, MaxPrice: l.MaxPrice}
		if ok {
			var err error
			line.Article, err = x.list(o, offer)
			ok = err == nil
		}
		if !ok {
			missed = append(missed, l.Code)
			continue
		}
		kept, left = withLine(kept, line), left-estimate
		signed = signed.with(Consent{Article: line.Article, Estimate: estimate, MaxPrice: l.MaxPrice})
	}
	margin := min(Margin(x.People), left*arith.Million/max(1, signed.Estimate()))
	for i := range signed {
		signed[i].Margin = margin
	}
	return kept, signed, missed
}

// StandingOffer returns what an order offers for line i of a standing order, and its estimate. The result is false if
// the article has changed, or costs more than the line allows or than is left.
func (s *State) StandingOffer(o Order, key Key, i int, l StandingLine, left int64) (Offer, int64, bool) {
	terms := s.TermsOf(key)
	offer, ok := s.FindOffer(o, l.Code)
	if !ok || terms.Supplier != o.Supplier || !s.Matches(o, terms.Packs[i], offer.Article) {
		return offer, 0, false
	}
	line, price := Line{Count: l.Count, Tolerance: l.Tolerance, MaxPrice: l.MaxPrice}, offer.Price(o.Markup)
	estimate := offer.Cost(l.Count+l.Tolerance, price)
	return offer, estimate, price <= l.MaxPrice && line.CheckSteps(offer.Article) == nil && estimate <= left &&
		s.IsNamed(o.Supplier, offer.Article, s.NameInStanding(key, i))
}
