package orders

import (
	"cmp"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/view"
)

// articleVersions has one article as a catalogue and an order have it at some time.
type articleVersions struct {
	catalogue order.Article
	own       order.Article // zero while it has not been changed in the order
	withdrawn bool
	reoffered bool // whether the order has offered it again since it left the catalogue
}

// articleIdentity tells apart the articles that have had one code.
type articleIdentity struct{ code, name string }

func identityOf(a order.Article) articleIdentity {
	return articleIdentity{order.CodeKey(a.Code), text.Fold(a.Name)}
}

// articleHistory finds what buyers had corrected or withdrawn in an order when an article left the catalogue. The state
// cannot tell their changes from those of a price list, so it replays the records, on first use.
type articleHistory struct {
	view    *view.View
	order   order.Order
	listed  []order.Listed
	current map[string]*articleVersions         // by the keys of the listed codes
	former  map[articleIdentity]articleVersions // as they last left the catalogue
}

// returning returns an article that enters the catalogue with the corrections that it had in the order, and whether a
// buyer had withdrawn it there. lot has its code.
func (h *articleHistory) returning(lot order.Lot, a order.Article) (_ order.Article, withdrawn bool) {
	if h.former == nil {
		h.replay()
	}
	was, ok := h.former[identityOf(a)]
	if !ok {
		return a, false
	}
	own := cmp.Or(was.own, was.catalogue)
	if text.Same(lot.Name, own.Name) { // no other article has overwritten the order's copy
		own = lot.Article
	}
	if merged := mergeArticle(own, was.catalogue, a); merged.Check() == nil {
		a = merged
	}
	return a, was.withdrawn
}

func (h *articleHistory) replay() {
	h.listed = h.view.State.Orders.Articles(h.order)
	h.current, h.former = map[string]*articleVersions{}, map[articleIdentity]articleVersions{}
	for _, l := range h.listed {
		h.current[order.CodeKey(l.Article.Code)] = &articleVersions{}
	}
	for r := range AcceptedActs(h.view, order.KindCatalogue, order.KindAmend, order.KindPrice) {
		switch r.Kind {
		case order.KindCatalogue:
			replayCatalogue(r, h.order.Supplier, h.changeCatalogue)
		case order.KindAmend:
			replayBody(r, h.amend)
		case order.KindPrice:
			replayBody(r, h.changePrices)
		}
	}
}

func replayBody[B any](r *record.Record, apply func(B)) {
	var b B
	if record.UnmarshalFields(r.Body, &b, member.Rules) == nil {
		apply(b)
	}
}

// replayCatalogue calls set with the key of each code that a record changes in a supplier's catalogue. The article is
// zero if the record removes it.
func replayCatalogue(r *record.Record, supplier record.ID, set func(key string, a order.Article)) {
	replayBody(r, func(b order.CatalogueBody) {
		if b.Supplier != supplier {
			return
		}
		for _, code := range b.Remove {
			set(order.CodeKey(code), order.Article{})
		}
		for _, a := range b.Put {
			set(order.CodeKey(a.Code), a)
		}
	})
}

func (h *articleHistory) changeCatalogue(key string, a order.Article) {
	if v := h.current[key]; v != nil {
		if !text.Same(v.catalogue.Name, a.Name) {
			h.former[identityOf(v.catalogue)] = *v
		}
		v.catalogue = a
	}
}

func (h *articleHistory) amend(b order.AmendBody) {
	if b.Order != h.order.ID {
		return
	}
	for _, code := range b.Withdraw {
		if v := h.current[order.CodeKey(code)]; v != nil {
			v.withdrawn = true
			if was := h.former[identityOf(v.own)]; was.reoffered {
				was.withdrawn = true
				h.former[identityOf(v.own)] = was
			}
		}
	}
	for _, a := range b.Put {
		if v := h.current[order.CodeKey(a.Code)]; v != nil {
			v.own, v.withdrawn = a, false
		}
		if was, ok := h.former[identityOf(a)]; ok {
			was.withdrawn, was.reoffered = false, true
			h.former[identityOf(a)] = was
		}
	}
}

func (h *articleHistory) changePrices(b order.PriceBody) {
	for _, p := range b.Prices {
		if b.Order == h.order.ID && int(p.Article) < len(h.listed) {
			v := h.current[order.CodeKey(h.listed[p.Article].Article.Code)]
			v.own = cmp.Or(v.own, v.catalogue)
			v.own.Net = p.Net
		}
	}
}
