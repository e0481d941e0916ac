package order

import (
	"slices"

	"coop/crdt/arith"
	"coop/crdt/record"
)

// completeStanding adds the articles that were just put to the standing baskets from which they were left out. A
// repeating order usually opens before the week's price list is imported. The caller stores o.
func (x act) completeStanding(o *Order, put []Article) {
	if !x.KeepsSettled(*o) || o.Status != Open {
		return
	}
	offered := map[string]bool{}
	for _, a := range put {
		offered[CodeKey(a.Code)] = true
	}
	for who, missed := range Within(x.Missed, o.ID) {
		returned := map[string]bool{}
		for _, code := range missed.Codes {
			if offered[CodeKey(code)] {
				returned[CodeKey(code)] = true
			}
		}
		if len(returned) > 0 && !missed.Short {
			x.addStandingLines(o, who, returned)
		}
	}
}

// addStandingLines places the lines of a member's standing order that have one of the keys of codes. It leaves a basket
// that they have changed, because they may have chosen a substitute.
func (x act) addStandingLines(o *Order, who record.ID, codes map[string]bool) {
	key, series := Key{In: o.ID, Of: who}, Key{In: SeriesID(x.People.Coop, o.Series, o.Unit), Of: who}
	standing, _ := x.Standing.Get(series)
	chosen, _ := lookup(x.choices, o.ID)
	before, had := x.Baskets.Get(key)
	suspended, _ := lookup(x.suspended, key)
	terms, served := x.TermsOf(series), slices.Contains(chosen.Served, who)
	first := !served && !had && len(suspended.Lines) == 0 && terms.Orders > 0
	untouched := served && (before.Standing || (!had && suspended.Standing))
	if (!first && !untouched) || x.isPaused(*o, series) {
		return
	}
	signed := x.ConsentsOf(*o, who)
	var waiting Consents
	for _, l := range suspended.Lines {
		waiting = append(waiting, l.Consent...)
	}
	lacks := func(code string) bool {
		offer, _ := x.FindOffer(*o, code)
		_, has := findLine(before.Lines, offer.Number)
		return codes[CodeKey(code)] && !has && !slices.Contains(x.Suspended(o.ID, who), offer.Number)
	}
	left := terms.MaxTotal - waiting.Maximum() - signed.Estimate()
	lines, consents, _ := x.linesWithin(o, series, standing.Lines, left, lacks)
	if len(lines) == 0 {
		return
	}
	b, all := before, signed
	var added []string
	for i, l := range lines {
		listed, _ := x.article(*o, l.Article)
		b.Lines, all = withLine(b.Lines, l), all.with(consents[i])
		added = append(added, CodeKey(listed.Article.Code))
	}
	margin := (left - consents.Estimate()) * arith.Million / max(1, all.Estimate())
	for i := range all {
		all[i].Margin = min(all[i].Margin, margin)
	}
	b.Standing = true
	if x.reviseBasket(o, who, b, all) != nil {
		return
	}
	if x.Helpers != nil && !x.Helpers.CountBasket(series, *o, max(0, all.Maximum()-signed.Maximum())) {
		_ = x.reviseBasket(o, who, before, signed) // releasing cannot fail
		return
	}
	x.noteMissed(key, added, nil)
	if first {
		terms.Orders--
		x.terms.Put(series, terms)
		x.editChoices(o.ID, func(c *choices) { c.Served = record.SortIDs(append(slices.Clone(c.Served), who)) })
	}
}
