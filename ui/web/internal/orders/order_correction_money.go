package orders

import (
	"cmp"
	"html/template"
	"net/url"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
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
	Article *api.OrderArticle       // the article that they were worked out from
	Preview *api.AdjustmentPreviewA // set for the review
	Posted  []kit.Field             // what the review passes on
}

func adjustmentOf(v *kit.Visit) (wish.AdjustOrder, error) {
	seen, err := v.OptionalNumber("seen")
	w := wish.AdjustOrder{Order: v.PathValue("id"), Reason: v.Typed("reason"), Seen: new(uint32(seen))}
	for _, f := range v.FilledFields(refundField) {
		w.Refunds = append(w.Refunds, wish.MemberAmount{Who: f.Name, Amount: f.Value})
	}
	for _, f := range v.FilledFields(chargeField) {
		w.Charges = append(w.Charges, wish.MemberAmount{Who: f.Name, Amount: f.Value})
	}
	if who, amount := v.Typed("who"), v.Typed("amount"); who != "" {
		w.Charges = append(w.Charges, wish.MemberAmount{Who: who, Amount: amount})
	} else if amount != "" {
		err = reason.New("order/whose-portion", amount)
	}
	if len(w.Refunds)+len(w.Charges) > 0 {
		w.Article = v.Typed("article")
	}
	return w, err
}

func showAdjustment(v *api.View, r *kit.Visit) (out kit.Page, err error) {
	o, to, err := managedOrder(v, r, order.Settled)
	if err != nil || to != "" {
		return kit.Page{Redirect: to}, err
	}
	d := adjustPage{OrderA: o}
	if d.Money, err = api.SettlementR.Answer(v, api.IDQ{ID: o.ID.String()}); err != nil {
		return out, err
	}
	d.People = slices.DeleteFunc(v.Customers(), func(who api.Who) bool {
		return slices.ContainsFunc(d.Money.Tabs, func(t api.OrderTab) bool { return t.Who.ID == who.ID })
	})
	if r.Reviewing {
		w, _ := adjustmentOf(r) // the review has checked it
		preview, err := api.AdjustmentPreviewR.Answer(v, w)
		if err != nil {
			return out, err
		}
		d.Preview, d.Posted = &preview, slices.DeleteFunc(r.InputFields(), func(f kit.Field) bool {
			return f.Value == ""
		})
	} else if r.Typed("do") == "fill" {
		if d.Filled, err = amountsByArticle(v, r); err != nil {
			r.Err = r.LocalizeError(v.Error(err))
		}
	}
	chosen := slices.IndexFunc(o.Articles, func(a api.OrderArticle) bool { return a.Code == r.Typed("article") })
	if chosen >= 0 && err == nil {
		d.Article = &o.Articles[chosen]
	}
	return kit.Page{Template: "order-adjust", Title: "Refund or charge members", Data: d, Style: orderStyle}, nil
}

// amountsByArticle returns the fields that refund or charge everyone who got the posted article, or any goods.
func amountsByArticle(v *api.View, r *kit.Visit) (map[string]string, error) {
	w := wish.AdjustOrder{Order: r.PathValue("id"), Article: r.Typed("article"), RefundEach: r.Typed("each"),
		RefundAll: r.Typed("refund-all"), ChargeAll: r.Typed("charge-all")}
	prefix := refundField
	if r.Typed("kind") == "charge" || w.ChargeAll != "" {
		prefix = chargeField
		w.ChargeEach = w.RefundEach
		w.RefundEach = ""
	}
	preview, err := api.AdjustmentPreviewR.Answer(v, w)
	filled := map[string]string{}
	for _, l := range preview.Lines {
		filled[prefix+l.Who.ID.String()] = r.FormatInput(strings.TrimPrefix(l.Amount, "-"))
	}
	return filled, err
}

func reviewAdjustment(v *kit.Visit) (string, error) { return v.Review(adjustmentOf(v)) }

func adjustOrder(v *kit.Visit) (string, error) {
	w, err := adjustmentOf(v)
	if err != nil {
		return "", err
	}
	return v.SignAndConfirm(w, v.Say("The amounts are recorded, and the members are told."), orderPath(v)+"/adjust")
}

// owedPage lists the user's debts and, for a buyer, everyone's.
type owedPage struct {
	Mine           []api.OrderDebt // unpaid
	Disputed, Open []api.OrderDebt // for a buyer
	Ended          []api.OrderDebt
	Next           string
}

func showOwed(v *api.View, r *kit.Visit) (kit.Page, error) {
	buyer := v.State.People.MayBuy(v.Me)
	unpaid, err := api.DebtsR.Whole(v, api.DebtsQ{Everyone: buyer || v.State.People.IsOfficer(v.Me)})
	all, laterErr := api.DebtsR.Answer(v,
		api.DebtsQ{Everyone: buyer, Ended: true, Page: api.Page{After: r.Query("after")}})
	d := owedPage{Next: all.Next}
	for _, debt := range slices.Backward(unpaid.Debts) {
		if debt.MayAnswer {
			d.Mine = append(d.Mine, debt)
		}
		if debt.MayWaive && debt.Status == string(order.DebtDisputed) {
			d.Disputed = append(d.Disputed, debt)
		} else if !debt.MayAnswer && (buyer || debt.MayCollect) {
			d.Open = append(d.Open, debt)
		}
	}
	d.Ended = slices.DeleteFunc(all.Debts, func(debt api.OrderDebt) bool {
		return order.DebtStatus(debt.Status).Unpaid()
	})
	return kit.Page{Template: "order-owed", Title: "Owed amounts", Data: d, Style: orderStyle}, cmp.Or(err, laterErr)
}

// answerDebt executes a command, and returns to the order's page if the form was on one.
func answerDebt(v *kit.Visit, w wish.Wish, done template.HTML) (string, error) {
	if id, ok := strings.CutPrefix(v.Typed("from"), "/orders/"); ok {
		return v.SignAndConfirm(w, done, "/orders/"+url.PathEscape(id))
	}
	return v.SignAndConfirm(w, done, owedPath)
}

func acceptDebt(v *kit.Visit) (string, error) {
	return answerDebt(v, wish.AcceptDebt{Debt: v.Typed("debt")}, v.Say("The amount is paid."))
}

func disputeDebt(v *kit.Visit) (string, error) {
	return answerDebt(v, wish.DisputeDebt{Debt: v.Typed("debt"), Note: v.Typed("note")},
		v.Say("You disputed the amount. Nothing is charged, and the buyers are told."))
}

func waiveDebt(v *kit.Visit) (string, error) {
	return v.SignAndConfirm(wish.WaiveDebt{Debt: v.Typed("debt")}, v.Say("The amount is waived."), owedPath)
}

func renewDebt(v *kit.Visit) (string, error) {
	w := wish.RenewDebt{Debt: v.Typed("debt"), Reason: v.Typed("reason"), Amount: v.Typed("amount")}
	return v.SignAndConfirm(w, v.Say("The member is asked again."), owedPath)
}
