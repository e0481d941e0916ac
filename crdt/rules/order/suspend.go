package order

import (
	"slices"

	"coop/crdt/record"
)

// suspendedLine is a line of a withdrawn article. It reserves nothing, and returns when the article does.
type suspendedLine struct {
	_       struct{} `cbor:",toarray"`
	Line    Line
	Consent Consents // its owner's, or none if a buyer entered it
	Pack    Pack
	Name    uint32 // see [NameKey]
}

// suspension has the suspended lines of one basket, and what else is needed if the basket had no others.
type suspension struct {
	_        struct{} `cbor:",toarray"`
	Lines    []suspendedLine
	Place    uint64
	Standing bool
}

// Suspended returns the numbers of the articles that return to a basket if they are offered again.
func (s *State) Suspended(order, who record.ID) (articles []uint32) {
	all, _ := lookup(s.suspended, Key{In: order, Of: who})
	for _, l := range all.Lines {
		articles = append(articles, l.Line.Article)
	}
	return articles
}

// suspend keeps a line that is about to leave the basket b.
func (s *State) suspend(o Order, who record.ID, b Basket, line Line, signed Consents) {
	if !s.KeepsSettled(o) {
		return
	}
	key := Key{In: o.ID, Of: who}
	s.dropSuspended(key, line.Article)
	all, _ := s.suspended.Get(key)
	l, _ := s.article(o, line.Article)
	kept := suspendedLine{Line: line, Pack: l.Article.Pack(), Name: NameKey(l.Article.Name)}
	if c, ok := signed.Of(line.Article); ok {
		kept.Consent = Consents{c}
	}
	lines := append(slices.Clone(all.Lines[max(0, len(all.Lines)+1-MaxLines):]), kept)
	s.suspended.Put(key, suspension{Lines: lines, Place: b.Place, Standing: b.Standing})
}

func (s *State) dropSuspended(key Key, article uint32) {
	all, ok := lookup(s.suspended, key)
	if !ok {
		return
	}
	all.Lines = slices.DeleteFunc(slices.Clone(all.Lines), func(l suspendedLine) bool {
		return l.Line.Article == article
	})
	s.suspended.Delete(key)
	if len(all.Lines) > 0 {
		s.suspended.Put(key, all)
	}
}

// restore returns the suspended lines of the articles that were just put, if they are still what was ordered. Each
// has the consent that its owner signed. A line stays suspended if its owner can no longer afford it.
func (x act) restore(o *Order, put []Article) {
	if !x.KeepsSettled(*o) || o.Status == Delivered {
		return
	}
	offered := map[uint32]Article{}
	for _, a := range put {
		offer, _ := x.FindOffer(*o, a.Code)
		offered[offer.Number] = a
	}
	for who, all := range Within(x.suspended, o.ID) {
		if !x.IsCustomer(o.ID, who) && x.checkCustomer(who) != nil {
			continue
		}
		key := Key{In: o.ID, Of: who}
		var restored []string
		for _, l := range all.Lines {
			a, ok := offered[l.Line.Article]
			if ok && x.Matches(*o, l.Pack, a) && x.IsNamed(o.Supplier, a, l.Name) && l.Line.CheckSteps(a) == nil &&
				x.restoreLine(o, key, all, l) {
				x.dropSuspended(key, l.Line.Article)
				restored = append(restored, CodeKey(a.Code))
			}
		}
		if len(restored) > 0 {
			x.noteMissed(key, restored, nil)
		}
	}
}

// restoreLine puts a line back into its basket, and reports whether that was possible.
func (x act) restoreLine(o *Order, key Key, from suspension, l suspendedLine) bool {
	b, had := x.Baskets.Get(key)
	signed := x.ConsentsOf(*o, key.Of)
	for _, c := range l.Consent {
		signed = signed.with(c)
	}
	b.Lines = withLine(b.Lines, l.Line)
	if x.reviseBasket(o, key.Of, b, signed) != nil {
		return false
	}
	b, _ = x.Baskets.Get(key)
	if !had {
		b.Place, b.Standing = from.Place, from.Standing
		x.Baskets.Put(key, b)
	}
	return true
}
