package order_test

import (
	"slices"
	"testing"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
)

func TestHeavierPortionIsChargedInFull(t *testing.T) {
	w := newWorld3(t)
	id := w.openAtMill(weighed("cheese", 2223, 100))
	w.save(bo, id, w.want(id, "cheese", 400))
	w.expect(bo, 0, 889)
	w.close(id)
	w.do(ana, order.KindDeliver, order.DeliverBody{Order: id,
		Arrivals: []order.Arrival{{Article: 7, Code: "Cheese", Quantity: 470, Net: 2223}},
		Weights:  []order.Weight{{Article: 7, Code: "cheese", Member: bo, Grams: 470}}})
	w.settle(id)
	w.expect(bo, -1045, 0)
	w.expect(mill, 1045, 0)
	equal(t, "the tab", w.TabOf(id, bo),
		order.Tab{Member: bo, Goods: 1045, Maximum: 1066, Charged: 1045, Room: 21, Paid: 1045})
	equal(t, "debts", w.Debts.Len(), 0)
}

func TestChargeBeyondTheMaximumIsOwed(t *testing.T) {
	w := newWorld3(t)
	id := w.openAtMill(piece("a", 100, 1))
	w.save(bo, id, w.want(id, "a", 50))
	w.close(id)
	w.deliver(id, order.Arrival{Quantity: 50, Net: 130})
	w.refuse(ana, order.KindSettle, order.SettleBody{Order: id, Charged: 6000, Gross: 6500}, "order/totals-changed")
	w.do(ana, order.KindSettle, order.SettleBody{Order: id, Charged: 6000, Gross: 6500, Owed: 500})
	w.expect(bo, -6000, 0) // beyond the credit limit
	w.expect(coopID, -500, 0)
	equal(t, "Bo owes", w.owes(bo), []int64{500})
	equal(t, "the debt counts towards the allowance", w.used(), 500)
}

func TestOwnPriceLimitStillHolds(t *testing.T) {
	w := newWorld3(t)
	id := w.open(piece("a", 100, 1), piece("b", 1000, 1))
	w.save(bo, id, limited(w.want(id, "a", 2), 105), w.want(id, "b", 1))
	w.save(chi, id, limited(w.want(id, "a", 2), 99))
	w.finish(id, order.Arrival{Quantity: 2, Net: 150})
	w.expect(bo, -1210, 0)
	w.expect(chi, 0, 0)
	equal(t, "Bo's tab has no room while he owes", w.TabOf(id, bo),
		order.Tab{Member: bo, Goods: 1300, Maximum: 1440, Charged: 1210, Owed: 90, Paid: 1210})
}

func TestGrossIsTaxedOnceForEachRate(t *testing.T) {
	rolls, buns, beer := piece("rolls", 35, 1), piece("buns", 35, 1), piece("beer", 80, 1)
	rolls.Tax, buns.Tax, beer.Tax, beer.Deposit = 70_000, 70_000, 190_000, 8
	for rules, want := range map[int]int64{2: 37*99 + 37 + 105*3, 3: 3745 + 314} {
		w := newWorld(t)
		if rules == 3 {
			w.upgrade()
		}
		id := w.open(rolls, buns, beer)
		w.fill(bo, id, line(0, 99, 0, 37), line(1, 1, 0, 37), line(2, 3, 0, 105))
		equal(t, "gross", w.Allocate(w.order(id)).Gross, want)
	}
}

func TestDeliveryChargesAreShared(t *testing.T) {
	for name, c := range map[string]struct {
		byValue, equally int64
		bo, chi, chiOwes int64
	}{
		"by value":                {byValue: 401, bo: 3301, chi: 1100},
		"equally":                 {equally: 300, bo: 3150, chi: 1150},
		"beyond a maximum":        {equally: 500, bo: 3250, chi: 1200, chiOwes: 50},
		"a discount and a charge": {byValue: -400, equally: 100, bo: 2750, chi: 950},
		"a discount above a tab":  {equally: -2400, bo: 1600},
		"a discount above all":    {byValue: -3000, equally: -3000},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld3(t)
			id := w.openAtMill(piece("a", 1000, 1), piece("none", 100, 6))
			w.save(bo, id, w.want(id, "a", 3))
			w.save(chi, id, w.want(id, "a", 1))
			w.save(ana, id, w.want(id, "none", 1))
			w.close(id)
			w.deliver(id)
			reviewed := w.settlement(id)
			bill := order.Bill{Total: 4000 + c.byValue + c.equally, ByValue: c.byValue, Equally: c.equally, Goods: true}
			if err := w.SetBill(w.Env, member.Member{ID: ana}, &record.Record{}, w.order(id), bill, nil); err != nil {
				t.Fatal(err)
			}
			w.refuse(ana, order.KindSettle, reviewed, "order/totals-changed")
			equal(t, "shared", w.Allocate(w.order(id)).Shared, c.bo+c.chi+c.chiOwes-4000)
			w.settle(id)
			w.expect(ana, 0, 0) // she got nothing
			w.expect(bo, -c.bo, 0)
			w.expect(chi, -c.chi, 0)
			w.expect(mill, bill.Total, 0)
			equal(t, "Chi owes", w.TabOf(id, chi).Owed, c.chiOwes)
		})
	}
}

// indebted returns a settled order in which Bo paid 12.00 and owes 3.00.
func indebted(t *testing.T) (*world, order.Debt) {
	w := newWorld3(t)
	id := w.openAtMill(piece("a", 100, 1))
	w.save(bo, id, w.want(id, "a", 10))
	w.finish(id, order.Arrival{Quantity: 10, Net: 150})
	return w, slices.Collect(w.DebtsIn(id))[0]
}

func TestOnlyItsMemberPaysADebt(t *testing.T) {
	w, d := indebted(t)
	pay := order.AnswerBody{Order: d.Order, Debt: d.ID, Amount: 300}
	w.refuse(ana, order.KindAnswer, pay, "order/not-debtor")
	w.refuse(bo, order.KindAnswer, order.AnswerBody{Order: d.Order, Debt: d.ID, Amount: 299}, "order/totals-changed")
	w.refuse(bo, order.KindAnswer, order.AnswerBody{Order: bo, Debt: d.ID, Amount: 300}, "order/no-debt")
	w.refuse(bo, order.KindAnswer, order.AnswerBody{Order: d.Order, Debt: bo, Amount: 300}, "order/no-debt")

	dispute := pay
	dispute.Dispute, dispute.Note = true, string(make([]byte, ledger.MaxNoteLen+1))
	w.refuse(bo, order.KindAnswer, dispute, "order/long-field")
	dispute.Note = "Too dear"
	w.do(bo, order.KindAnswer, dispute)
	d, _ = w.Debts.Get(d.ID)
	equal(t, "the debt", []string{string(d.Status), d.Answer}, []string{"disputed", "Too dear"})
	equal(t, "everyone's unpaid debts", w.owes(record.ID{}), []int64{300})
	w.expect(bo, -1200, 0)

	w.setBylaw(member.CreditLimit+"/euro", 14)
	w.refuse(bo, order.KindAnswer, pay, ledger.Short)
	w.setBylaw(member.CreditLimit+"/euro", 15)
	w.do(bo, order.KindAnswer, pay)
	w.expect(bo, -1500, 0)
	w.expect(coopID, 0, 0)
	equal(t, "paid", w.TabOf(d.Order, bo).Paid, 1500)
	equal(t, "its payment exists", w.Ledger.Payments.Has(d.Payment()), true)
	equal(t, "unpaid", slices.Concat(w.owes(bo), w.owes(record.ID{})), nil)
	w.refuse(bo, order.KindAnswer, pay, "order/debt-ended")
	w.refuse(ana, order.KindWaive, order.WaiveBody{Order: d.Order, Debt: d.ID}, "order/debt-ended")
}

func TestBuyerWaivesADebt(t *testing.T) {
	w, d := indebted(t)
	waive := order.WaiveBody{Order: d.Order, Debt: d.ID}
	w.refuse(bo, order.KindWaive, waive, "order/not-buyer")
	w.do(ana, order.KindWaive, waive)
	w.refuse(bo, order.KindAnswer, order.AnswerBody{Order: d.Order, Debt: d.ID, Amount: 300}, "order/debt-ended")
	equal(t, "unpaid", w.owes(bo), nil)
	equal(t, "the order keeps it", slices.Collect(w.DebtsIn(d.Order))[0].Status, order.DebtWaived)
	w.expect(bo, -1200, 0)
}

func TestAskingAgainReplacesADebt(t *testing.T) {
	w, d := indebted(t)
	again := w.adjustment(d.Order, change(bo, 250))
	again.Replaces = d.ID
	w.do(ana, order.KindAdjust, again)
	w.refuse(bo, order.KindAnswer, order.AnswerBody{Order: d.Order, Debt: d.ID, Amount: 300}, "order/debt-ended")
	equal(t, "unpaid", w.owes(bo), []int64{250})

	w, d = indebted(t)
	again.Order, again.Replaces = d.Order, d.ID
	w.do(bo, order.KindAnswer, order.AnswerBody{Order: d.Order, Debt: d.ID, Amount: 300})
	w.refuse(ana, order.KindAdjust, again, "order/debt-ended")
	equal(t, "unpaid after paying first", w.owes(bo), nil)
	w.expect(bo, -1500, 0)
}

func TestRefundsStopAtWhatWasPaid(t *testing.T) {
	w, d := indebted(t)
	spoiled := order.CreditBody{Order: d.Order, Article: 9, Code: "b", Member: bo, Count: 9}
	w.refuse(ana, order.KindCredit, spoiled, "order/no-article")
	spoiled.Code = "A"
	w.refuse(ana, order.KindCredit, spoiled, "order/refund-too-much")
	spoiled.Count = 7
	w.do(ana, order.KindCredit, spoiled)
	w.expect(bo, -1200+1050, 0)
	w.refuse(ana, order.KindAdjust, w.adjustment(d.Order, change(bo, -151)), "order/refund-too-much")
	w.adjust(d.Order, change(bo, -150))
	w.expect(bo, 0, 0)
	equal(t, "the allowance", w.used(), 1500)
}

func change(who record.ID, amount int64) order.Change {
	return order.Change{Member: who, Amount: amount}
}

func (w *world) adjustment(id record.ID, changes ...order.Change) order.AdjustBody {
	slices.SortFunc(changes, func(a, b order.Change) int { return a.Member.Compare(b.Member) })
	return order.AdjustBody{Order: id, Changes: changes, Note: "Wrong sack", Seen: w.PlanOf(id).Adjustments}
}

func (w *world) adjust(id record.ID, changes ...order.Change) {
	w.Helper()
	w.do(ana, order.KindAdjust, w.adjustment(id, changes...))
}

// settled returns an order in which everyone paid 10.00 of at most 12.00.
func settled(t *testing.T) (*world, record.ID) {
	w := newWorld3(t)
	id := w.openAtMill(piece("a", 100, 1))
	for _, who := range []record.ID{ana, bo, chi} {
		w.save(who, id, w.want(id, "a", 10))
	}
	w.finish(id)
	return w, id
}

func TestLaterChargesUseTheRoomOnce(t *testing.T) {
	w, id := settled(t)
	w.adjust(id, change(bo, 150))
	w.adjust(id, change(bo, -150))
	w.adjust(id, change(bo, 150))
	w.expect(bo, -1050, 0)
	equal(t, "Bo owes", w.owes(bo), []int64{100})
	note := "Wrong sack"
	equal(t, "the tab", w.TabOf(id, bo), order.Tab{Member: bo, Goods: 1000, Maximum: 1200, Charged: 1000, Paid: 1200,
		Refunded: 150, Adjustments: []order.Adjustment{{Amount: 150, Note: note, By: ana},
			{Amount: -150, Note: note, By: ana}, {Amount: 150, Owed: 100, Note: note, By: ana}}})
	w.adjust(id, change(bo, 7))
	equal(t, "each charge is its own debt", w.owes(bo), []int64{100, 7})

	w.setBylaw(member.CreditLimit+"/euro", 11)
	w.adjust(id, change(chi, 130))
	w.expect(chi, -1100, 0) // a later charge does not overdraw
	equal(t, "Chi owes", w.owes(chi), []int64{30})

	dee := idOf("Dee")
	w.join(dee)
	w.adjust(id, change(dee, 40))
	w.expect(dee, 0, 0)
	equal(t, "someone without a basket owes", w.owes(dee), []int64{40})
	equal(t, "tabs", len(slices.Collect(w.Tabs(id))), 4)
}

func TestChargesCoverRefundsToOthers(t *testing.T) {
	for _, pair := range [][2]record.ID{{bo, chi}, {chi, bo}} { // in either order of their IDs
		w, id := settled(t)
		w.adjust(id, change(pair[0], 300), change(pair[1], -300))
		w.expect(pair[0], -1200, 0)
		w.expect(pair[1], -700, 0)
		equal(t, "only what was not collected counts", w.used(), 100)
	}
	w, id := settled(t)
	w.adjust(id, change(ana, 100), change(bo, -80), change(chi, -80))
	equal(t, "a charge covers only once", w.used(), 60)
	w.adjust(id, change(bo, 200), change(ana, -200))
	equal(t, "her own refund counts in full", w.used(), 260)
	w.do(ana, order.KindCredit, order.CreditBody{Order: id, Member: ana, Count: 1})
	equal(t, "so does one for spoiled goods", w.used(), 360)
	w.expect(ana, -1100+300, 0)

	w.setBylaw(member.SpendingAllowance+"/euro", 4)
	w.adjust(id, change(chi, -41))
	w.expect(chi, -920, 0)
	held := slices.DeleteFunc(slices.Collect(w.Allowances.Of(id)), func(c allowance.Cost) bool {
		return c.Status != allowance.Waiting
	})
	equal(t, "costs that wait", len(held), 1)
}

func TestBadAdjustmentsChangeNothing(t *testing.T) {
	w, id := settled(t)
	w.expel(chi)
	archive := idOf("archive")
	w.People.Members.Put(archive, member.Member{ID: archive, Status: member.StatusArchive})
	for _, c := range []struct {
		code  string
		spoil func(*order.AdjustBody)
	}{
		{"order/empty-field", func(b *order.AdjustBody) { b.Note = "" }},
		{"order/range", func(b *order.AdjustBody) { b.Changes = nil }},
		{"order/unsorted", func(b *order.AdjustBody) { b.Changes = append(b.Changes, b.Changes[0]) }},
		{"amount/out-of-range", func(b *order.AdjustBody) { b.Changes[0].Amount = 0 }},
		{"amount/out-of-range", func(b *order.AdjustBody) { b.Changes[0].Amount = -1 << 63 }},
		{"amount/out-of-range", func(b *order.AdjustBody) { b.Changes[0].Amount = ledger.MaxAmount + 1 }},
		{"order/not-customer", func(b *order.AdjustBody) { b.Changes[0].Member = chi }},
		{"order/not-customer", func(b *order.AdjustBody) { b.Changes[0].Member = archive }},
		{"order/not-customer", func(b *order.AdjustBody) { b.Changes[0].Member = mill }},
		{"order/adjusted-meanwhile", func(b *order.AdjustBody) { b.Seen = 1 }},
		{"order/is-open", func(b *order.AdjustBody) { b.Order = w.open(piece("a", 1, 1)) }},
	} {
		b := w.adjustment(id, change(bo, 1))
		c.spoil(&b)
		w.refuse(ana, order.KindAdjust, b, c.code)
	}
	first := w.adjustment(id, change(bo, 1))
	w.refuse(bo, order.KindAdjust, first, "order/not-buyer")
	for range order.MaxAdjustments {
		w.adjust(id, change(bo, 1))
	}
	w.refuse(ana, order.KindAdjust, first, "order/adjusted-meanwhile")
	w.refuse(ana, order.KindAdjust, w.adjustment(id, change(bo, 1)), "order/range")
	w.expect(bo, -1100, 0)
}

func TestLeaverGetsRefunds(t *testing.T) {
	w := newWorld5(t)
	id := w.openAtMill(piece("a", 100, 1))
	w.save(bo, id, w.want(id, "a", 3))
	w.finish(id)
	w.expel(bo)
	w.do(ana, order.KindCredit, order.CreditBody{Order: id, Code: "a", Member: bo, Count: 1})
	w.do(ana, order.KindAdjust, order.AdjustBody{Order: id, Note: "Discount", Changes: []order.Change{{Member: bo, Amount: -20}}})
	w.expect(bo, -180, 0)
}
