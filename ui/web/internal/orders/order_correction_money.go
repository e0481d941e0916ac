package orders

import (
	"cmp"
	"html/template"
	"net/url"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/order"
	"coop/node/command"
	"coop/node/service/orders"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

// The prefixes of the fields of an adjustment, which are followed by a member's ID.
const (
	refundField = "r:"
	chargeField = "x:"
)

// adjustPage is the form for refunds and charges after a settlement, or its review.
type adjustPage struct {
	ordersapi.OrderResponse
	Money  ordersapi.SettlementResponse
	People []api.Who // those who have no tab
	// the initial values of the fields, when they were worked out from an article
	Filled  map[string]string
	Article *ordersapi.OrderArticle              // the article that they were worked out from
	Preview *ordersapi.AdjustmentPreviewResponse // set for the review
	Posted  []kit.Field                          // what the review passes on
}

func adjustmentOf(r *kit.Request) (orders.AdjustOrder, error) {
	seen, err := r.OptionalNumber("seen")
	cmd := orders.AdjustOrder{Order: r.PathValue("id"), Reason: r.Typed("reason"), Seen: new(uint32(seen))}
	for _, f := range r.FilledFields(refundField) {
		cmd.Refunds = append(cmd.Refunds, orders.MemberAmount{Who: f.Name, Amount: f.Value})
	}
	for _, f := range r.FilledFields(chargeField) {
		cmd.Charges = append(cmd.Charges, orders.MemberAmount{Who: f.Name, Amount: f.Value})
	}
	if who, amount := r.Typed("who"), r.Typed("amount"); who != "" {
		cmd.Charges = append(cmd.Charges, orders.MemberAmount{Who: who, Amount: amount})
	} else if amount != "" {
		err = reason.New("order/whose-portion", amount)
	}
	if len(cmd.Refunds)+len(cmd.Charges) > 0 {
		cmd.Article = r.Typed("article")
	}
	return cmd, err
}

func showAdjustment(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	o, to, err := managedOrder(pr, r, order.Settled)
	if err != nil || to != "" {
		return kit.Page{Redirect: to}, err
	}
	d := adjustPage{OrderResponse: o}
	if d.Money, err = ordersapi.SettlementRoute.Answer(pr, api.IDRequest{ID: o.ID.String()}); err != nil {
		return out, err
	}
	d.People = slices.DeleteFunc(ordersapi.Customers(pr), func(who api.Who) bool {
		return slices.ContainsFunc(d.Money.Tabs, func(t ordersapi.OrderTab) bool { return t.Who.ID == who.ID })
	})
	if r.Reviewing {
		cmd, _ := adjustmentOf(r) // the review has checked it
		preview, err := ordersapi.AdjustmentPreviewRoute.Answer(pr, cmd)
		if err != nil {
			return out, err
		}
		d.Preview, d.Posted = &preview, slices.DeleteFunc(r.InputFields(), func(f kit.Field) bool {
			return f.Value == ""
		})
	} else if r.Typed("do") == "fill" {
		if d.Filled, err = amountsByArticle(pr, r); err != nil {
			r.Err = r.LocalizeError(pr.Error(err))
		}
	}
	chosen := slices.IndexFunc(o.Articles, func(a ordersapi.OrderArticle) bool { return a.Code == r.Typed("article") })
	if chosen >= 0 && err == nil {
		d.Article = &o.Articles[chosen]
	}
	return kit.Page{Template: "order-adjust", Title: "Refund or charge members", Data: d, Style: orderStyle}, nil
}

// amountsByArticle returns the fields that refund or charge everyone who got the posted article, or any goods.
func amountsByArticle(pr *api.Presenter, r *kit.Request) (map[string]string, error) {
	cmd := orders.AdjustOrder{Order: r.PathValue("id"), Article: r.Typed("article"), RefundEach: r.Typed("each"),
		RefundAll: r.Typed("refund-all"), ChargeAll: r.Typed("charge-all")}
	prefix := refundField
	if r.Typed("kind") == "charge" || cmd.ChargeAll != "" {
		prefix = chargeField
		cmd.ChargeEach = cmd.RefundEach
		cmd.RefundEach = ""
	}
	preview, err := ordersapi.AdjustmentPreviewRoute.Answer(pr, cmd)
	filled := map[string]string{}
	for _, l := range preview.Lines {
		filled[prefix+l.Who.ID.String()] = r.FormatInput(strings.TrimPrefix(l.Amount, "-"))
	}
	return filled, err
}

func reviewAdjustment(r *kit.Request) (string, error) { return r.Review(adjustmentOf(r)) }

func adjustOrder(r *kit.Request) (string, error) {
	cmd, err := adjustmentOf(r)
	if err != nil {
		return "", err
	}
	return r.SignAndConfirm(cmd, r.Say("The amounts are recorded, and the members are told."), orderPath(r)+"/adjust")
}

// owedPage lists the user's debts and, for a buyer, everyone's.
type owedPage struct {
	Mine           []ordersapi.OrderDebt // unpaid
	Disputed, Open []ordersapi.OrderDebt // for a buyer
	Ended          []ordersapi.OrderDebt
	Next           string
}

func showOwed(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	buyer := pr.State.People.MayBuy(pr.Me)
	unpaid, err := ordersapi.DebtsRoute.Whole(pr,
		ordersapi.DebtsRequest{Everyone: buyer || pr.State.People.IsOfficer(pr.Me)})
	all, laterErr := ordersapi.DebtsRoute.Answer(pr,
		ordersapi.DebtsRequest{Everyone: buyer, Ended: true, Page: api.Page{After: r.Query("after")}})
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
	d.Ended = slices.DeleteFunc(all.Debts, func(debt ordersapi.OrderDebt) bool {
		return order.DebtStatus(debt.Status).Unpaid()
	})
	return kit.Page{Template: "order-owed", Title: "Owed amounts", Data: d, Style: orderStyle}, cmp.Or(err, laterErr)
}

// answerDebt executes a command, and returns to the order's page if the form was on one.
func answerDebt(r *kit.Request, cmd command.Command, done template.HTML) (string, error) {
	if id, ok := strings.CutPrefix(r.Typed("from"), "/orders/"); ok {
		return r.SignAndConfirm(cmd, done, "/orders/"+url.PathEscape(id))
	}
	return r.SignAndConfirm(cmd, done, owedPath)
}

func acceptDebt(r *kit.Request) (string, error) {
	return answerDebt(r, orders.AcceptDebt{Debt: r.Typed("debt")}, r.Say("The amount is paid."))
}

func disputeDebt(r *kit.Request) (string, error) {
	return answerDebt(r, orders.DisputeDebt{Debt: r.Typed("debt"), Note: r.Typed("note")},
		r.Say("You disputed the amount. Nothing is charged, and the buyers are told."))
}

func waiveDebt(r *kit.Request) (string, error) {
	return r.SignAndConfirm(orders.WaiveDebt{Debt: r.Typed("debt")}, r.Say("The amount is waived."), owedPath)
}

func renewDebt(r *kit.Request) (string, error) {
	cmd := orders.RenewDebt{Debt: r.Typed("debt"), Reason: r.Typed("reason"), Amount: r.Typed("amount")}
	return r.SignAndConfirm(cmd, r.Say("The member is asked again."), owedPath)
}
