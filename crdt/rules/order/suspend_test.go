package order_test

import (
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

func TestWithdrawnLinesReturnWithTheirArticle(t *testing.T) {
	oats := piece("oats", 100, 1)
	oats.Measure = "500 g"
	for name, c := range map[string]struct {
		meanwhile func(w *world, id record.ID, a *order.Article)
		want      int64
	}{
		"respelled and dearer": {func(_ *world, _ record.ID, a *order.Article) { a.Measure, a.Net = "0.5kg", 900 }, 3},
		"closed":               {func(w *world, id record.ID, _ *order.Article) { w.close(id) }, 3},
		"saved offline": {func(w *world, id record.ID, _ *order.Article) {
			w.People.Devices.Put(record.Key(bo), member.Device{Member: bo})
			w.save(bo, id, oats.Sign(w.order(id), 5, 0, 0))
		}, 5},
		"another size": {func(_ *world, _ record.ID, a *order.Article) { a.Measure = "250 g" }, 0},
		"another name": {func(_ *world, _ record.ID, a *order.Article) { a.Name = "Peanuts" }, 0},
		"removed":      {func(w *world, id record.ID, _ *order.Article) { w.save(bo, id, order.SavedLine{Code: "oats"}) }, 0},
		"expelled":     {func(w *world, _ record.ID, _ *order.Article) { w.expel(bo) }, 0},
		"no funds":     {func(w *world, _ record.ID, _ *order.Article) { w.setBylaw(member.CreditLimit+"/euro", 1) }, 0},
	} {
		t.Run(name, func(t *testing.T) {
			w, again := newWorld5(t), oats
			id := w.openAtMill(oats)
			w.save(bo, id, w.want(id, "oats", 3))
			w.do(ana, order.KindAmend, order.AmendBody{Order: id, Withdraw: []string{"oats"}})
			w.expect(bo, 0, 0)
			c.meanwhile(w, id, &again)
			w.amend(id, again)
			equal(t, "the count and the maximum", []int64{w.counts(bo, id)["oats"], w.maximum(bo, id)}, []int64{c.want, 120 * c.want})
			w.expect(bo, 0, 100*c.want)
		})
	}
}
