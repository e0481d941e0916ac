package orders

import (
	"cmp"
	"maps"
	"slices"

	"coop/crdt/arith"
	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/format/pricelist"
	"coop/node/view"
)

// articleCorrection holds a buyer's changes to a row of a price list. It is the base of a three-way merge with the
// next list. One whose articles are equal ends the correction.
type articleCorrection struct {
	listed order.Article // has only a code and a name if the buyer added the article
	chosen order.Article // zero if the buyer removed it
}

func (c articleCorrection) added() bool   { return c.listed.Per == 0 }
func (c articleCorrection) removed() bool { return c.chosen.Per == 0 }

// articleCorrections has the corrections of one catalogue, by listed article. They outlast an article's absence from
// the list.
type articleCorrections map[articleIdentity]articleCorrection

func readArticleCorrections(v *view.View, supplier record.ID) articleCorrections {
	all := articleCorrections{}
	for r := range AcceptedActs(v, order.KindCatalogue) {
		replayBody(r, func(b order.CatalogueBody) {
			for i := 0; b.Supplier == supplier && i < min(len(b.Listed), len(b.Chosen)); i++ {
				all[identityOf(b.Listed[i])] = articleCorrection{b.Listed[i], b.Chosen[i]}
			}
		})
	}
	maps.DeleteFunc(all, func(_ articleIdentity, c articleCorrection) bool {
		return c.listed == c.chosen || (c.added() && c.removed())
	})
	return all
}

func (all articleCorrections) sorted() []articleCorrection {
	return slices.SortedFunc(maps.Values(all), func(a, b articleCorrection) int {
		return cmp.Or(cmp.Compare(a.listed.Code, b.listed.Code), cmp.Compare(a.listed.Name, b.listed.Name))
	})
}

// edit returns what to record when a buyer changes an article. before has no code if they add it, and after is zero if
// they remove it.
func (all articleCorrections) edit(before, after order.Article) []articleCorrection {
	listed, isNew := before, before.Code == ""
	if isNew {
		listed = order.Article{Code: after.Code, Name: after.Name}
	}
	for _, c := range all.sorted() {
		switch {
		case !isNew && identityOf(c.chosen) == identityOf(before):
			listed = c.listed
		case isNew && c.removed() && text.Same(c.listed.Name, after.Name):
			listed.Code = c.listed.Code
		}
	}
	return []articleCorrection{{listed, after}}
}

func withCorrections(b order.CatalogueBody, all []articleCorrection) order.CatalogueBody {
	for _, c := range all {
		b.Listed, b.Chosen = append(b.Listed, c.listed), append(b.Chosen, c.chosen)
	}
	return b
}

// keepCorrections applies the buyers' corrections to the list, and returns notes about them. same has the codes of
// articles that only have a new name.
func (list *supplierList) keepCorrections(v *view.View, same []string) (notes []*reason.Reason) {
	byCode, taken := map[string][]articleCorrection{}, map[string]bool{}
	list.handAdded = map[articleIdentity]bool{}
	for _, c := range readArticleCorrections(v, list.supplier.ID).sorted() {
		for _, key := range []string{order.CodeKey(c.listed.Code), order.CodeKey(c.chosen.Code)} {
			byCode[key] = append(byCode[key], c)
		}
		list.handAdded[identityOf(c.chosen)] = c.added()
	}
	for _, row := range list.articles {
		taken[order.CodeKey(row.Code)] = true
	}
	var kept, replaced, removed []string
	articles := list.articles[:0]
	for _, row := range list.articles {
		c, ok := findArticleCorrection(byCode[order.CodeKey(row.Code)], row, same)
		if !ok {
			articles = append(articles, row)
			continue
		}
		if c.removed() {
			removed = append(removed, c.listed.Name)
			continue
		}
		a, conflict := c.merge(row)
		if key := order.CodeKey(c.chosen.Code); !taken[key] {
			a.Code, taken[key] = c.chosen.Code, true
		}
		articles = append(articles, a)
		if conflict {
			replaced = append(replaced, a.Name)
		} else if a != row {
			kept = append(kept, a.Name)
		}
		if identityOf(row) != identityOf(c.listed) {
			list.corrections = append(list.corrections, articleCorrection{c.listed, c.listed})
		}
		if next := (articleCorrection{row, a}); next != c {
			list.corrections = append(list.corrections, next)
		}
	}
	list.articles = articles
	list.keepWeighed(v.State)
	if replaced != nil {
		notes = append(notes, reason.New("supplier/edits-conflict", replaced))
	}
	if kept != nil {
		notes = append(notes, reason.New("supplier/edits-kept", len(kept)))
	}
	if removed != nil {
		notes = append(notes, reason.New("supplier/stays-removed", removed))
	}
	return notes
}

// findArticleCorrection picks among the corrections with a row's code. Suppliers reuse codes for other goods.
func findArticleCorrection(all []articleCorrection, row order.Article, same []string) (articleCorrection, bool) {
	for _, c := range all {
		if text.Same(c.listed.Name, row.Name) || text.Same(c.chosen.Name, row.Name) {
			return c, true
		}
	}
	for _, c := range all {
		if slices.Contains(same, c.chosen.Code) || isRespelled(c.listed, row) ||
			movesVariety([2]order.Article{c.listed, row}) {
			return c, true
		}
	}
	return articleCorrection{}, false
}

// merge returns a new row with the buyer's changes. If the supplier has since changed a term that the buyer had
// corrected, the supplier's counts, and conflict is set.
func (c articleCorrection) merge(row order.Article) (a order.Article, conflict bool) {
	was, own := c.listed, c.chosen
	if c.added() { // the list takes over all that it states
		was.Measure = own.Measure
		was.Per = own.Per
		was.Net = own.Net
		was.Quoted = own.Quoted
		completeSizes(&was)
	}
	term := func(now, own, was int64) int64 {
		if now == was || (now == 0 && own != was) {
			return own
		}
		conflict = conflict || (own != was && own != now)
		return now
	}
	a = row
	keep(&a.Name, own.Name, was.Name)
	keep(&a.Category, own.Category, was.Category)
	keep(&a.Note, own.Note, was.Note)
	a.Tax = term(row.Tax, own.Tax, was.Tax)
	if !samePack(was, row) {
		conflict = conflict || !samePack(own, row)
	} else {
		if own.Weighed() && !was.Weighed() {
			was, row = asWeighed(was), asWeighed(row)
		}
		a.Per = own.Per
		a.Measure = own.Measure
		a.Net = row.Net
		a.Quoted = row.Quoted
		before, mine := statedPrice(was), statedPrice(own)
		switch now := term(statedPrice(row), mine, before); {
		case now == mine && row.Tax == was.Tax:
			a.Net, a.Quoted = own.Net, own.Quoted
		case !samePack(was, own) && before > 0 && 3*max(mine, before) >= 4*min(mine, before): // another quantity
			a.Net, _ = arith.MulDiv(own.Net, statedPrice(row), before, arith.HalfUp)
			a.Quoted, _ = arith.MulDiv(own.Quoted, statedPrice(row), before, arith.HalfUp)
		case was.Quoted == 0 && own.Quoted == before: // the buyer has said that the listed price includes tax
			a.Quoted = now
		}
	}
	if a.Per == own.Per {
		a.Deposit = term(row.Deposit, own.Deposit, was.Deposit)
		a.QuotedDeposit = term(row.QuotedDeposit, own.QuotedDeposit, was.QuotedDeposit)
		a.Case, a.Step = term(caseSize(row), caseSize(own), caseSize(was)), row.Step
		keep(&a.Step, own.Step, was.Step)
		if row.Per != own.Per { // the list's sizes are in another unit
			a.Case, a.Step = own.Case, own.Step
		}
		completeSizes(&a)
		if a.Case%a.Step != 0 {
			a.Step, conflict = 0, true
			completeSizes(&a)
		}
	}
	if a.Quoted > 0 {
		a.Net = a.WithoutTax(a.Quoted)
	}
	if a.Check() != nil {
		return row, true
	}
	return a, conflict
}

// asWeighed converts a piece whose weight is known to goods by weight.
func asWeighed(a order.Article) order.Article {
	if priceByKilogram(&a) {
		a.Per, a.Case, a.Step = order.Kilogram, caseSize(a)*order.SizeOf(a.Measure).N, 0
		completeSizes(&a)
	}
	return a
}

func samePack(a, b order.Article) bool {
	return a.Per == b.Per && rewordsMeasure(a.Measure, b.Measure)
}

func statedPrice(a order.Article) int64 { return cmp.Or(a.Quoted, a.Net) }

// caseSize returns 0 if the supplier sells any quantity.
func caseSize(a order.Article) int64 {
	if a.Case == a.Step {
		return 0
	}
	return a.Case
}

// roughly matches the ways in which price lists say that a size is approximate.
var roughly = lazy.Regexp(`(?i)[±~≈]|\+/-|\b(ca|circa|about|appro?x|aprox|etwa|env)\b\.?`)

// rewordsMeasure reports whether a price list only writes an article's measure in another way.
func rewordsMeasure(before, after string) bool {
	return order.SameMeasure(before, after) || pricelist.Abbreviates(before, after) ||
		order.SameMeasure(roughly().ReplaceAllString(before, " "), roughly().ReplaceAllString(after, " "))
}
