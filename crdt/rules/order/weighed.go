package order

import (
	"slices"

	"coop/crdt/record"
)

// A weighing corrects the delivered quantity of an article by what its portions weigh. The rules compute it, because
// several buyers weigh at once. The shares still follow from the quantity without it.
type weighing struct {
	_         struct{} `cbor:",toarray"`
	Article   uint32
	Grams     int64
	Portioned bool // whether light portions count as well as heavy ones
}

func (s *State) weighingsOf(order record.ID) []weighing {
	c, _ := lookup(s.choices, order)
	return c.Weighings
}

// stated returns the delivered quantity without its [weighing].
func (lot *Lot) stated() int64 { return lot.Delivered - lot.weighing.Grams }

// reweigh renews the weighings of the articles that a delivery names, and restores what its arrivals leave as it was.
// before has the lots that it found.
func (s *State) reweigh(o Order, b DeliverBody, before []Lot) {
	portioned := map[uint32]bool{} // for each of those articles
	for _, a := range b.Arrivals {
		l, _ := s.namedArticle(o, &a.Article, a.Code)
		was := &before[a.Article]
		if a.Uncounted {
			l.Quantity = was.stated()
		} else {
			portioned[a.Article] = false
		}
		if a.Unpriced {
			l.Net = was.Net
		}
		s.articles.Put(articleKey{Order: o.ID, Number: a.Article}, l)
	}
	for _, w := range b.Weights {
		_, _ = s.namedArticle(o, &w.Article, w.Code) // it was checked
		is, named := portioned[w.Article]
		portioned[w.Article] = is || w.Portioned || (!named && before[w.Article].weighing.Portioned)
	}
	all := slices.DeleteFunc(slices.Clone(s.weighingsOf(o.ID)), func(w weighing) bool {
		_, named := portioned[w.Article]
		return named
	})
	s.putWeighings(o, all)
	for _, lot := range s.Allocate(o).Lots {
		light, named := portioned[lot.Number]
		if named && lot.Weighed() && (light || (lot.Surplus < 0 && lot.Delivered >= lot.Ordered)) {
			grams := min(-lot.Surplus, MaxQuantity-lot.Delivered)
			all = append(all, weighing{Article: lot.Number, Grams: grams, Portioned: light})
		}
	}
	s.putWeighings(o, all)
}

func (s *State) putWeighings(o Order, all []weighing) {
	s.editChoices(o.ID, func(c *choices) { c.Weighings = append([]weighing(nil), all...) })
}
