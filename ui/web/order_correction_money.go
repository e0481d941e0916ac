package web

import (
	"cmp"
	"html/template"
	"net/url"
	"slices"
	"strings"

	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

// The prefixes of the fields of an adjustment, which are followed by a member's ID.
const (
	refundField = "r:"
	chargeField = "x:"
)

// adjustPage is the form for refunds and charges after a settlement, or its review.
type adjustPage struct {
	api.OrderA
	Money   api.SettlementA
	People  []api.Who               // those who have no tab
	Filled  map[string]string       // the initial values of the fields, when they were worked out from an article
	Preview *api.AdjustmentPreviewA // set for the review
	Posted  []field                 // what the review passes on
}

func adjustmentOf(v *visit) (wish.AdjustOrder, error) {
	seen, err := v.optionalNumber("seen")
	w := wish.AdjustOrder{Order: v.PathValue("id"), Reason: v.typed("reason"), Seen: new(uint32(seen))}
	for _, f := range v.filledFields(refundField) {
		w.Refunds = append(w.Refunds, wish.MemberAmount{Who: f.Name, Amount: f.Value})
	}
	for _, f := range v.filledFields(chargeField) {
		w.Charges = append(w.Charges, wish.MemberAmount{Who: f.Name, Amount: f.Value})
	}
	if who, amount := v.typed("who"), v.typed("amount"); who != "" {
		w.Charges = append(w.Charges, wish.MemberAmount{Who: who, Amount: amount})
	} else if amount != "" {
		err = reason.New("order/whose-portion", amount)
	}
	return w, err
}

func showAdjustment(v *api.View, r *visit) (out pageResult, err error) {
	o, to, err := correctedOrder(v, r, order.Settled)
	if err != nil || to != "" {
		return pageResult{redirect: to}, err
	}
	d := adjustPage{OrderA: o}
	if d.Money, err = api.SettlementR.Answer(v, api.IDQ{ID: o.ID.String()}); err != nil {
		return out, err
	}
	d.People = slices.DeleteFunc(v.Customers(), func(who api.Who) bool {
		return slices.ContainsFunc(d.Money.Tabs, func(t api.OrderTab) bool { return t.Who.ID == who.ID })
	})
	if r.reviewing && r.typed("do") == "look" {
		w, _ := adjustmentOf(r) // the review has checked it
		preview, err := api.AdjustmentPreviewR.Answer(v, w)
		if err != nil {
			return out, err
		}
		d.Preview, d.Posted = &preview, slices.DeleteFunc(r.inputFields(), func(f field) bool { return f.Value == "" })
	} else if r.typed("do") == "fill" {
		if d.Filled, err = amountsByArticle(v, r); err != nil {
			r.err = r.localizeError(v.Error(err))
		}
	}
	return pageResult{file: "order-adjust", title: "Refund or charge members", data: d, style: orderStyle}, nil
}

// amountsByArticle returns the fields that refund or charge everyone who got the posted article.
func amountsByArticle(v *api.View, r *visit) (map[string]string, error) {
	w := wish.AdjustOrder{Order: r.PathValue("id"), Article: r.typed("article"), RefundEach: r.typed("each")}
	prefix := refundField
	if r.typed("kind") == "charge" {
		prefix, w.ChargeEach, w.RefundEach = chargeField, w.RefundEach, ""
	}
	preview, err := api.AdjustmentPreviewR.Answer(v, w)
	filled := map[string]string{}
	for _, l := range preview.Lines {
		filled[prefix+l.Who.ID.String()] = r.input(strings.TrimPrefix(l.Amount, "-"))
	}
	return filled, err
}

func reviewAdjustment(v *visit) (string, error) { return v.review(adjustmentOf(v)) }

func adjustOrder(v *visit) (string, error) {
	w, err := adjustmentOf(v)
	if err != nil {
		return "", err
	}
	return v.signAndConfirm(w, v.say("The amounts are recorded, and the members are told."), v.orderPath()+"/adjust")
}

// owedPage lists the user's debts and, for a buyer, everyone's.
type owedPage struct {
	Mine           []api.OrderDebt // unpaid
	Disputed, Open []api.OrderDebt // for a buyer
	Ended          []api.OrderDebt
	Next           string
}

func showOwed(v *api.View, r *visit) (pageResult, error) {
	buyer := v.State.People.MayBuy(v.Me)
	unpaid, err := api.DebtsR.Whole(v, api.DebtsQ{Everyone: buyer})
	all, laterErr := api.DebtsR.Answer(v,
		api.DebtsQ{Everyone: buyer, Ended: true, Page: api.Page{After: r.query("after")}})
	d := owedPage{Next: all.Next}
	for _, debt := range slices.Backward(unpaid.Debts) {
		if debt.MayAnswer {
			d.Mine = append(d.Mine, debt)
		}
		if debt.MayWaive && debt.Status == string(order.DebtDisputed) {
			d.Disputed = append(d.Disputed, debt)
		} else if !debt.MayAnswer {
			d.Open = append(d.Open, debt)
		}
	}
	d.Ended = slices.DeleteFunc(all.Debts, func(debt api.OrderDebt) bool {
		return order.DebtStatus(debt.Status).Unpaid()
	})
	return pageResult{file: "order-owed", title: "Owed amounts", data: d, style: orderStyle}, cmp.Or(err, laterErr)
}

// answerDebt executes a command, and returns to the order's page if the form was on one.
func answerDebt(v *visit, w wish.Wish, done template.HTML) (string, error) {
	if id, ok := strings.CutPrefix(v.typed("from"), "/orders/"); ok {
		return v.signAndConfirm(w, done, "/orders/"+url.PathEscape(id))
	}
	return v.signAndConfirm(w, done, owedPath)
}

func acceptDebt(v *visit) (string, error) {
	return answerDebt(v, wish.AcceptDebt{Debt: v.typed("debt")}, v.say("The amount is paid."))
}

func disputeDebt(v *visit) (string, error) {
	return answerDebt(v, wish.DisputeDebt{Debt: v.typed("debt"), Note: v.typed("note")},
		v.say("You disputed the amount. Nothing is charged, and the buyers are told."))
}

func waiveDebt(v *visit) (string, error) {
	return v.signAndConfirm(wish.WaiveDebt{Debt: v.typed("debt")}, v.say("The amount is waived."), owedPath)
}

func renewDebt(v *visit) (string, error) {
	w := wish.RenewDebt{Debt: v.typed("debt"), Reason: v.typed("reason"), Amount: v.typed("amount")}
	return v.signAndConfirm(w, v.say("The member is asked again."), owedPath)
}
