package order

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
)

// mark holds a buyer's decisions about one article of an order in progress.
type mark struct {
	_         struct{} `cbor:",toarray"`
	Withdrawn bool
	CasesSet  bool
	Cases     int64
}

// Offer is an article that members can order.
type Offer struct {
	Article
	Listed bool   // whether the order has its own copy; otherwise it is still only in the supplier's catalogue
	Number uint32 // the position in the order's list, if it is listed
}

func codeKeyOf(owner record.ID, code string) catalogueKey {
	return catalogueKey{Supplier: owner, Code: CodeKey(code)}
}

func (s *State) markOf(o Order, number uint32) mark {
	m, _ := lookup(s.marks, articleKey{Order: o.ID, Number: number})
	return m
}

func (p Plan) offers(category string) bool {
	same := func(c string) bool { return text.Same(c, category) }
	return p.Catalogue && (len(p.Categories) == 0 || slices.ContainsFunc(p.Categories, same))
}

// Offered iterates over the articles that an order in progress offers: first its own by number, then the rest of the
// catalogue by code.
func (s *State) Offered(o Order) iter.Seq[Offer] {
	return func(yield func(Offer) bool) {
		p, listed := s.PlanOf(o.ID), map[string]bool{}
		for i, l := range s.Articles(o) {
			if p.Catalogue {
				listed[CodeKey(l.Article.Code)] = true
			}
			if !s.markOf(o, uint32(i)).Withdrawn && !yield(Offer{l.Article, true, uint32(i)}) {
				return
			}
		}
		if !p.Catalogue || o.Status.Final() {
			return
		}
		offered := map[string]bool{} // by category, because comparing names is slow
		for k, a := range s.catalogues.From(catalogueKey{Supplier: o.Supplier}) {
			if k.Supplier != o.Supplier {
				return
			}
			if _, known := offered[a.Category]; !known {
				offered[a.Category] = p.offers(a.Category)
			}
			if offered[a.Category] && !listed[k.Code] && !yield(Offer{Article: a}) {
				return
			}
		}
	}
}

// FindOffer returns the article with a code, if an order in progress offers it. For a withdrawn article the result is
// false, but the offer is filled in. It finds nothing under the rules before [member.OrderCorrections].
func (s *State) FindOffer(o Order, code string) (Offer, bool) {
	if number, ok := lookup(s.codes, codeKeyOf(o.ID, code)); ok {
		l, _ := s.article(o, number)
		return Offer{l.Article, true, number}, !s.markOf(o, number).Withdrawn
	}
	if a, ok := s.CatalogueArticle(o.Supplier, code); ok && s.PlanOf(o.ID).offers(a.Category) {
		return Offer{Article: a}, true
	}
	return Offer{}, false
}

// list gives an offer a number, unless it has one. The caller stores o.
func (s *State) list(o *Order, offer Offer) (uint32, error) {
	if offer.Listed {
		return offer.Number, nil
	}
	if o.Articles >= MaxLargeCatalogue {
		return 0, reason.New("order/article-count", o.Articles+1, MaxLargeCatalogue)
	}
	s.appendArticle(o, offer.Article)
	return o.Articles - 1, nil
}

func (s *State) appendArticle(o *Order, a Article) {
	s.articles.Put(articleKey{Order: o.ID, Number: o.Articles}, Listed{Article: a})
	if s.correctable(*o) {
		s.codes.Put(codeKeyOf(o.ID, a.Code), o.Articles)
	}
	if o.Status > Open && o.Supplier != (record.ID{}) { // closing fixed only the limits of the listed articles
		s.putLimit(articleKey{Order: o.ID, Number: o.Articles}, s.DetailsOf(o.Supplier, a).Limit)
	}
	o.Articles++
}

// listCode returns the offer that has a code, after listing it. The caller stores o.
func (s *State) listCode(o *Order, code string) (offer Offer, err error) {
	offer, ok := s.FindOffer(*o, code)
	if !ok {
		return offer, reason.New("order/no-article", text.Begin(code, MaxCodeLen))
	}
	offer.Number, err = s.list(o, offer)
	return offer, err
}

func (x act) amend(b AmendBody) error {
	o, err := x.find(b.Order, Open, Closed, Delivered)
	if len(b.Withdraw) > 0 {
		err = cmp.Or(err, o.Require(Open))
	}
	if err := cmp.Or(err, checkArticles(b.Put, nil)); err != nil {
		return err
	}
	if err := x.withdraw(&o, b.Withdraw); err != nil {
		return err
	}
	before := x.Demand(o).Lots
	for _, a := range b.Put {
		offer, _ := x.FindOffer(o, a.Code)
		if !offer.Listed {
			_, err = x.list(&o, Offer{Article: a})
		} else {
			err = x.correctArticle(o, before[offer.Number], a)
		}
		if err != nil {
			return err
		}
	}
	x.restore(&o, b.Put)
	x.completeStanding(&o, b.Put)
	if err := x.keepClaims(&o, before); err != nil {
		return err
	}
	return x.putCorrected(o)
}

// correctArticle replaces an article, provided that the quantities which members ordered keep their meaning. While
// they can still be asked again, that includes a measure that they saw.
func (x act) correctArticle(o Order, lot Lot, a Article) error {
	repacked := a.Per != lot.Per || (o.Status == Open && lot.Measure != "" && !x.Matches(o, lot.Pack(), a))
	if repacked && lot.Promised > 0 {
		return reason.New("order/article-in-use", lot.Name)
	}
	for _, c := range slices.Concat(lot.Claims, lot.Dropped) {
		if repacked || c.CheckSteps(a) != nil {
			return reason.New("order/article-in-use", lot.Name)
		}
	}
	key := articleKey{Order: o.ID, Number: lot.Number}
	l, _ := x.articles.Get(key)
	if l.Arrived && a.Net != l.Article.Net {
		l.Net = a.Net // the price of the delivery would otherwise hide the correction
	}
	l.Article = a
	x.articles.Put(key, l)
	if lot.Withdrawn {
		x.marks.Delete(key)
	} else {
		x.keepIdentity(o.Supplier, lot.Article, a)
	}
	return nil
}

// withdraw takes articles off the offer and out of all baskets, and leaves their members a notice.
func (x act) withdraw(o *Order, codes []string) error {
	gone := map[uint32]string{}
	for _, code := range codes {
		offer, err := x.listCode(o, code)
		if err != nil {
			return err
		}
		gone[offer.Number] = offer.Code
		x.marks.Put(articleKey{Order: o.ID, Number: offer.Number}, mark{Withdrawn: true})
	}
	for who, b := range Within(x.Baskets, o.ID) {
		if !slices.ContainsFunc(b.Lines, func(l Line) bool { return gone[l.Article] != "" }) {
			continue
		}
		var lost []string
		signed := x.ConsentsOf(*o, who)
		for _, l := range b.Lines {
			if code := gone[l.Article]; code != "" {
				x.suspend(*o, who, b, l, signed)
				lost, b.Lines = append(lost, code), withoutLine(b.Lines, l.Article)
			}
		}
		if err := x.reviseBasket(o, who, b, signed.within(b.Lines)); err != nil {
			return err
		}
		x.noteMissed(Key{In: o.ID, Of: who}, nil, lost)
	}
	return nil
}

func (x act) setCases(b CasesBody) error {
	o, err := x.find(b.Order, Closed)
	if err != nil {
		return err
	}
	for _, c := range b.Cases {
		offer, err := x.listCode(&o, c.Code)
		if err != nil {
			return err
		}
		if err := checkRange("cases", c.Cases, 0, MaxQuantity/offer.Case); err != nil {
			return reason.New("order/in-article", offer.Name, err)
		}
		key := (articleKey{Order: o.ID, Number: offer.Number})
		if c.Clear {
			x.marks.Delete(key)
		} else {
			x.marks.Put(key, mark{CasesSet: true, Cases: c.Cases})
		}
	}
	return x.putCorrected(o)
}
