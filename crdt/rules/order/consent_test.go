package order_test

import (
	"fmt"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

type counts = map[string]int64

func TestTwoDevicesMergeTheirLines(t *testing.T) {
	for _, phoneFirst := range []bool{false, true} {
		w := newWorld3(t)
		id := w.open(piece("a", 100, 1), piece("b", 250, 1), piece("c", 33, 1))
		w.save(bo, id, w.want(id, "a", 2), w.want(id, "c", 1))
		first, second := lines(id, w.want(id, "b", 3)), lines(id, w.want(id, "a", 0), w.want(id, "C", 4))
		if phoneFirst {
			first, second = second, first
		}
		w.do(bo, order.KindLines, first)
		w.do(bo, order.KindLines, second)
		equal(t, "the basket", w.counts(bo, id), counts{"b": 3, "c": 4})
		equal(t, "its maximum", w.maximum(bo, id), 1058) // 882 × 1.2 = 1058.4
		w.expect(bo, 0, 750+132)

		replace := lines(id, w.want(id, "a", 1))
		replace.Replace = true
		w.do(bo, order.KindLines, replace)
		equal(t, "the replaced basket", w.counts(bo, id), counts{"a": 1})
		w.expect(bo, 0, 100)
		w.save(bo, id, w.want(id, "a", 0), order.SavedLine{Code: "unknown"})
		equal(t, "baskets", w.order(id).Baskets, 0)
		equal(t, "the maximum without a basket", w.maximum(bo, id), 0)
		w.expect(bo, 0, 0)
	}
}

func TestMaximumIsRoundedOnce(t *testing.T) {
	three := order.Consents{{Estimate: 3, Margin: margin}, {Estimate: 4, Margin: margin}, {Estimate: 4, Margin: margin}}
	equal(t, "11 × 1.2", three.Maximum(), 13)
	equal(t, "the largest", order.Consents{{Estimate: ledger.MaxAmount, Margin: 1e6}}.Maximum(), 2*ledger.MaxAmount)
}

func TestMarginIsTheLesserOfSignedAndBylaw(t *testing.T) {
	w := newWorld3(t)
	id := w.open(piece("a", 1000, 1))
	b := lines(id, w.want(id, "a", 1))
	for _, c := range [][2]int64{{0, 1000}, {100_000, 1100}, {900_000, 1200}} {
		b.Margin = c[0]
		w.do(bo, order.KindLines, b)
		equal(t, fmt.Sprint("the maximum with a margin of ", c[0]), w.maximum(bo, id), c[1])
	}
	w.setBylaw(member.OrderMargin, 50)
	equal(t, "after the bylaw rose", w.maximum(bo, id), 1200)
}

func TestLinesThatNoLongerFitAreLeftOut(t *testing.T) {
	w := newWorld3(t)
	flour := piece("pack", 100, 1)
	flour.Measure = "5 kg"
	id := w.open(flour, piece("dear", 100, 1), piece("just", 100, 1), piece("step", 100, 6), piece("gone", 100, 1),
		piece("per", 100, 1))
	var stale []order.SavedLine
	for _, code := range []string{"pack", "dear", "just", "step", "gone", "per"} {
		stale = append(stale, w.want(id, code, 1))
	}
	pairs, loose := piece("step", 100, 6), piece("per", 100, 1)
	flour.Measure, pairs.Step, loose.Per = "1 kg", 2, order.Kilogram
	w.do(ana, order.KindAmend, order.AmendBody{Order: id, Withdraw: []string{"gone"},
		Put: []order.Article{flour, piece("dear", 121, 1), piece("just", 120, 1), pairs, loose}})
	w.save(bo, id, stale...)
	equal(t, "the basket", w.counts(bo, id), counts{"just": 1})
	equal(t, "left out", w.missed(bo, id), []string{"pack", "dear", "step", "gone", "per"})
	w.expect(bo, 0, 100)

	w.save(bo, id, w.want(id, "dear", 2), order.SavedLine{Code: "GONE"})
	equal(t, "left out after touching two", w.missed(bo, id), []string{"pack", "step", "per"})
	w.save(bo, id, stale[1])
	equal(t, "a stale line keeps the earlier one", w.counts(bo, id), counts{"just": 1, "dear": 2})
	w.do(bo, order.KindLines, order.LinesBody{Order: id, Replace: true})
	equal(t, "left out after replacing", w.missed(bo, id), nil)
}

func TestNoticeOfLeftOutLinesIsBounded(t *testing.T) {
	w := newWorld3(t)
	id := w.open(piece("a", 100, 1))
	var unknown []order.SavedLine
	for i := range order.MaxLines + 1 {
		unknown = append(unknown, order.SavedLine{Code: fmt.Sprint(i), Count: 1})
	}
	w.save(bo, id, unknown...)
	missed := w.missed(bo, id)
	equal(t, "how many, from which", fmt.Sprint(len(missed), " from ", missed[0]), "200 from 1")
}

func TestBadLinesReserveNothing(t *testing.T) {
	w := newWorld3(t)
	many := []order.Article{piece("a", 100, 1)}
	for i := range order.MaxLines {
		many = append(many, piece(fmt.Sprint(i), 1, 1))
	}
	id := w.open(many...)
	w.save(bo, id, w.want(id, "a", 50)) // only the estimate must be available
	for _, c := range []struct {
		code  string
		spoil func(*order.LinesBody)
	}{
		{"order/short", func(b *order.LinesBody) { b.Lines[0] = w.want(id, "a", 51) }},
		{"order/range", func(b *order.LinesBody) { b.Lines[0].Count = -1 }},
		{"order/range", func(b *order.LinesBody) { b.Lines[0].Estimate = -1 }},
		{"order/range", func(b *order.LinesBody) { b.Lines[0].Estimate = ledger.MaxAmount + 1 }},
		{"order/range", func(b *order.LinesBody) { b.Lines[0].MaxPrice = -1 }},
		{"order/range", func(b *order.LinesBody) { b.Margin = -1 }},
		{"order/empty-field", func(b *order.LinesBody) { b.Lines[0].Code = "" }},
		{"order/code-twice", func(b *order.LinesBody) { b.Lines = append(b.Lines, order.SavedLine{Code: "A"}) }},
		{"order/none", func(b *order.LinesBody) { b.Order = bo }},
		{"order/too-many-lines", func(b *order.LinesBody) { b.Lines = make([]order.SavedLine, 2*order.MaxLines+1) }},
		{"order/too-many-lines", func(b *order.LinesBody) {
			for _, a := range many[1:] {
				b.Lines = append(b.Lines, w.want(id, a.Code, 1))
			}
		}},
	} {
		b := lines(id, w.want(id, "a", 1))
		c.spoil(&b)
		w.refuse(bo, order.KindLines, b, c.code)
	}
	w.close(id)
	w.refuse(bo, order.KindLines, lines(id, w.want(id, "a", 1)), "order/is-closed")
	w.expect(bo, 0, 5000)
}

func TestNumberedBasketSignsItsReservation(t *testing.T) {
	w := newWorld3(t)
	id := w.open(piece("a", 100, 1), piece("b", 200, 1))
	w.fill(bo, id, line(0, 2, 1, 105))
	equal(t, "the maximum", w.maximum(bo, id), 315)
	w.save(bo, id, w.want(id, "b", 1))
	equal(t, "with a saved line", w.maximum(bo, id), 315+240)
	w.expect(bo, 0, 315+200)
	w.fill(bo, id, line(0, 1, 0, 100))
	equal(t, "once it is replaced", w.maximum(bo, id), 100)
	w.expect(bo, 0, 100)
}

// standing gives a member a standing order for the mill's series "Weekly", of articles that are sold by the piece.
func (w *world) standing(who record.ID, total int64, orders uint32, all ...order.StandingLine) {
	w.Helper()
	b := order.StandingBody{Series: "Weekly", Unit: "euro", Lines: all,
		Terms: order.StandingTerms{Supplier: mill, MaxTotal: total, Orders: orders}}
	for range all {
		b.Terms.Packs = append(b.Terms.Packs, order.Pack{Per: 1})
	}
	w.do(who, order.KindStanding, b)
}

func (w *world) openWeekly(articles ...order.Article) record.ID {
	w.Helper()
	b := terms(articles...)
	b.Supplier, b.Series, b.Catalogue = mill, "Weekly", len(articles) == 0
	return w.do(ana, order.KindOpen, b)
}

func TestStandingBasketStaysWithinItsTotal(t *testing.T) {
	w := newWorld3(t)
	wanted := []order.StandingLine{{Code: "a", Count: 3, MaxPrice: 150}, {Code: "b", Count: 1, MaxPrice: 900}}
	w.standing(ana, 5000, 1, wanted...)
	w.standing(bo, 1050, 1, wanted...)
	w.standing(chi, 999, 2, wanted...)
	id := w.openWeekly(piece("b", 700, 1), piece("a", 100, 1))
	equal(t, "maximums", []int64{w.maximum(ana, id), w.maximum(bo, id), w.maximum(chi, id)}, []int64{1200, 1050, 360})
	equal(t, "left out", w.missed(chi, id), []string{"b"})
	w.finish(id, order.Arrival{Code: "b", Quantity: 2, Net: 900})
	w.expect(ana, -1200, 0)
	w.expect(bo, -1050, 0)
	equal(t, "Bo owes", w.owes(bo), []int64{150})

	id = w.openWeekly(piece("b", 700, 1), piece("a", 151, 1))
	equal(t, "a standing order that ran out", w.counts(bo, id), nil)
	equal(t, "above a line's limit", w.counts(chi, id), counts{"b": 1})
}

func TestStandingOrderNeedsItsSupplierMeasureAndFunds(t *testing.T) {
	w := newWorld3(t)
	w.standing(bo, 9000, 1, order.StandingLine{Code: "a", Count: 2, MaxPrice: 3000})
	other, small := terms(piece("a", 100, 1)), piece("a", 100, 1)
	other.Series, small.Measure = "Weekly", "1 kg"
	equal(t, "another supplier", w.missed(bo, w.do(ana, order.KindOpen, other)), []string{"a"})
	equal(t, "another measure", w.missed(bo, w.openWeekly(small)), []string{"a"})
	missed, _ := w.Missed.Get(order.Key{In: w.openWeekly(piece("a", 2501, 1)), Of: bo})
	equal(t, "short of funds", missed.Short, true)
	w.expect(bo, 0, 0)

	w.do(ana, order.KindCatalogue, order.CatalogueBody{Supplier: mill, Put: []order.Article{piece("a", 100, 1)}})
	equal(t, "its one order is still left for the catalogue", w.counts(bo, w.openWeekly()), counts{"a": 2})
	w.expect(bo, 0, 200)
}
