package orders

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"coop/crdt/arith"
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// MemberAmount is an amount for one member.
type MemberAmount struct {
	Who    string `json:"who"`
	Amount string `json:"amount"`
}

// AdjustOrder refunds or charges members after an order was settled. A charge is made at once as far as the member's
// maximum and funds cover it, and they are asked to accept the rest.
type AdjustOrder struct {
	Order   string         `json:"order"`
	Reason  string         `json:"reason"`
	Refunds []MemberAmount `json:"refunds,omitempty"`
	Charges []MemberAmount `json:"charges,omitempty"`
	// an article, to refund or charge everyone who got it. An amount in refunds or charges replaces a member's part,
	// and 0 leaves them out. Without an amount for each, only those amounts correct its price
	Article    string `json:"article,omitempty"`
	RefundEach string `json:"refund_each,omitempty"` // for each piece or kilogram of that article
	ChargeEach string `json:"charge_each,omitempty"` // like refund_each
	// totals to share among the members by the value of their goods, such as a late discount or delivery charge
	RefundAll string `json:"refund_all,omitempty"`
	ChargeAll string `json:"charge_all,omitempty"`
	// the number of the order's adjustments that the user has seen; if it is set and there are more now, it is refused
	Seen *uint32 `json:"seen,omitempty"`
}

// Resolve returns the order and the body of the adjustment. It does not check the reason.
func (cmd AdjustOrder) Resolve(v *view.View) (o order.Order, body order.AdjustBody, err error) {
	if o, err = orderToCorrect(v, cmd.Order, order.Settled); err != nil {
		return o, body, err
	}
	body = order.AdjustBody{Order: o.ID, Note: text.Line(cmd.Reason), Seen: v.State.Orders.PlanOf(o.ID).Adjustments}
	if cmd.Seen != nil && *cmd.Seen != body.Seen {
		return o, body, reason.New("order/adjusted-meanwhile", o.Title)
	}
	code, amounts, err := cmd.byArticle(v.State, o, &body)
	if err == nil && cmd.RefundAll+cmd.ChargeAll != "" {
		amounts, err = cmd.byValue(v.State, o)
	}
	if err != nil {
		return o, body, err
	}
	body.Code = code
	named, stated := map[record.ID]bool{}, map[record.ID]int64{}
	for i, typed := range slices.Concat(cmd.Refunds, cmd.Charges) {
		who, badWho := view.FindMember(v.State, typed.Who)
		_, n, badAmount := command.ReadAmount(v.State, typed.Amount, o.Unit)
		if err := cmp.Or(badWho, badAmount); err != nil {
			return o, body, err
		}
		if named[who.ID] {
			return o, body, reason.New("order/member-twice", who.ID)
		}
		named[who.ID] = true
		if i < len(cmd.Refunds) {
			n = -n
		}
		stated[basketOwner(v.State, o, who)] += n
	}
	maps.Copy(amounts, stated)
	for _, who := range slices.SortedFunc(maps.Keys(amounts), record.ID.Compare) {
		if amounts[who] != 0 {
			body.Changes = append(body.Changes, order.Change{Member: who, Amount: amounts[who]})
		}
	}
	if len(body.Changes) == 0 {
		err = reason.New("order/no-adjustment")
	}
	return o, body, err
}

// byArticle returns the article's code, and what each member who got it is charged or, if negative, refunded. Goods
// that were already refunded as spoiled do not count, and a refund is less by what was waived of the price. It adds
// the amounts for those goods to [order.AdjustBody.Missed].
func (cmd AdjustOrder) byArticle(
	s *coop.State, o order.Order, body *order.AdjustBody,
) (string, map[record.ID]int64, error) {
	amounts := map[record.ID]int64{}
	if cmd.Article+cmd.RefundEach+cmd.ChargeEach == "" {
		return "", amounts, nil
	}
	onlyStated := cmd.RefundEach+cmd.ChargeEach == "" && len(cmd.Refunds)+len(cmd.Charges) > 0
	if cmd.Article == "" || ((cmd.RefundEach == "") == (cmd.ChargeEach == "") && !onlyStated) {
		return "", nil, reason.New("order/adjust-each")
	}
	sold := s.Orders.Sold(o.ID)
	i, err := newArticleFinder(sold, order.Sold.Article).find(cmd.Article)
	if err != nil {
		return "", nil, err
	}
	if err := checkKeepsRate(s, o, sold[i]); err != nil || onlyStated {
		return sold[i].Code, amounts, err
	}
	_, each, err := command.ReadPositiveAmount(s, cmd.RefundEach+cmd.ChargeEach, o.Unit)
	if err != nil {
		return "", nil, err
	}
	for who, receipt := range s.Orders.Receipts(o.ID) {
		for _, item := range receipt {
			if item.Article != sold[i].Number {
				continue
			}
			key := order.Key{In: o.ID, Of: who}
			kept, whole := pricePortion(&s.Orders, o, key, item, sold[i], each)
			amounts[who] = kept
			missed := whole - kept
			if cmd.RefundEach != "" {
				waived := s.Orders.Waived(order.Env{Allowances: &s.Allowances}, key, item)
				amounts[who], missed = -max(0, amounts[who]-waived), -missed
			}
			if missed != 0 {
				body.Missed = append(body.Missed, order.Change{Member: who, Amount: missed})
			}
		}
	}
	return sold[i].Code, amounts, nil
}

// pricePortion returns what an item costs by its latest weight, at a price for each piece or kilogram: without the
// goods that were refunded as spoiled, and with them.
func pricePortion(
	orders *order.State, o order.Order, key order.Key, item order.Item, sold order.Sold, each int64,
) (kept, whole int64) {
	a, left := sold.Article(), item.Quantity-item.Spoiled
	weight := notedWeight(orders, o, key, sold)
	weightLeft := scaleSigned(weight, left, max(1, item.Quantity))
	switch {
	case weight > 0 && a.Weighed():
		return a.Cost(weightLeft, each), a.Cost(weight, each)
	case weight > 0:
		return a.CostByMeasure(0, weightLeft, each, 0), a.CostByMeasure(0, weight, each, 0)
	}
	excess := orders.LatestExcess(key, item, a)
	kept = a.CostByMeasure(left, excess*left/max(1, item.Quantity), each, 0)
	return kept, a.CostByMeasure(item.Quantity, excess, each, 0)
}

// byValue is like [AdjustOrder.byArticle], for a total that all members share.
func (cmd AdjustOrder) byValue(s *coop.State, o order.Order) (map[record.ID]int64, error) {
	if cmd.Article != "" || (cmd.RefundAll != "" && cmd.ChargeAll != "") {
		return nil, reason.New("order/adjust-all")
	}
	_, total, err := command.ReadPositiveAmount(s, cmd.RefundAll+cmd.ChargeAll, o.Unit)
	var parties []arith.Party
	for t := range s.Orders.Tabs(o.ID) {
		parties = append(parties, arith.Party{ID: t.Member, Weight: t.Goods, Cap: total})
	}
	shares, _ := arith.Split(total, parties, o.ID)
	amounts := map[record.ID]int64{}
	for i, n := range shares {
		if cmd.RefundAll != "" {
			n = -n
		}
		amounts[parties[i].ID] = n
	}
	return amounts, err
}

func (cmd AdjustOrder) Records(a *command.Author) ([]command.Unsigned, error) {
	_, body, err := cmd.Resolve(a.View)
	return command.FieldRecord(order.KindAdjust, body), err
}

// AcceptDebt pays an amount that the user was asked for beyond their basket's maximum, even if they disputed it before.
// An officer or a second buyer can do that for a former member.
type AcceptDebt struct {
	Debt string `json:"debt"`
}

func (cmd AcceptDebt) Records(a *command.Author) ([]command.Unsigned, error) {
	d, err := FindDebt(a.State, cmd.Debt)
	return command.FieldRecord(order.KindAnswer, order.AnswerBody{Order: d.Order, Debt: d.ID, Amount: d.Amount}), err
}

// DisputeDebt tells the buyers that the user does not agree to an amount. Nothing is charged.
type DisputeDebt struct {
	Debt string `json:"debt"`
	Note string `json:"note,omitempty"`
}

func (cmd DisputeDebt) Records(a *command.Author) ([]command.Unsigned, error) {
	d, err := FindDebt(a.State, cmd.Debt)
	body := order.AnswerBody{Order: d.Order, Debt: d.ID, Amount: d.Amount, Dispute: true, Note: text.Line(cmd.Note)}
	return command.FieldRecord(order.KindAnswer, body), err
}

// WaiveDebt drops an amount that a member has not paid. The order's fund bears it.
type WaiveDebt struct {
	Debt string `json:"debt"`
	Note string `json:"note,omitempty"`
}

func (cmd WaiveDebt) Records(a *command.Author) ([]command.Unsigned, error) {
	d, err := FindDebt(a.State, cmd.Debt)
	body := order.WaiveBody{Order: d.Order, Debt: d.ID, Note: text.Line(cmd.Note)}
	return command.FieldRecord(order.KindWaive, body), err
}

// dropOwed returns the records that stop asking a member for a higher price of the goods that a credit refunds. The
// refund has only what they paid. They are asked again for the part that falls on the goods they keep.
func dropOwed(orders *order.State, credit order.CreditBody) (all []command.Unsigned) {
	var had int64
	for _, item := range orders.Receipt(credit.Order, credit.Member) {
		if item.Article == credit.Article {
			had = item.Quantity - item.Spoiled
		}
	}
	o, _ := orders.Orders.Get(credit.Order)
	key, sold := order.Key{In: o.ID, Of: credit.Member}, soldFor(orders, credit)
	weight := notedWeight(orders, o, key, sold)
	seen := orders.PlanOf(o.ID).Adjustments
	for _, d := range orders.OwedFor(key, credit.Article) {
		if weight > 0 && weightInNote(d.Note, sold.Article()) != "" { // an older weight must not become the latest
			d.Note = reweighedNote(sold.Article(), weight)
		}
		switch left, _ := arith.MulDiv(d.Amount, had-credit.Count, had, arith.HalfUp); left {
		case d.Amount:
		case 0:
			all = append(all, command.FieldRecord(order.KindWaive, order.WaiveBody{Order: d.Order, Debt: d.ID})...)
		default:
			all = append(all, command.FieldRecord(order.KindAdjust, order.AdjustBody{Order: d.Order, Note: d.Note,
				Seen: seen, Changes: []order.Change{{Member: d.Member, Amount: left}}, Replaces: d.ID})...)
			seen++
		}
	}
	return all
}

// soldFor returns the article of a valid credit.
func soldFor(orders *order.State, credit order.CreditBody) order.Sold {
	all := orders.Sold(credit.Order)
	return all[slices.IndexFunc(all, func(s order.Sold) bool { return s.Number == credit.Article })]
}

// takeBackRefunds charges again what was refunded for the article of a credit, with the corrections of its price that
// the refunded goods have missed. The member is asked for what exceeds their maximum, as for any later charge.
func takeBackRefunds(v *view.View, credit order.CreditBody) ([]command.Unsigned, error) {
	orders := &v.State.Orders
	if credit.Refunded == 0 {
		return nil, reason.New("order/other-refund", credit.Member)
	}
	amount := credit.Refunded + missedCorrections(v, credit)
	if amount == 0 {
		return nil, reason.New("order/no-adjustment")
	}
	sold := soldFor(orders, credit)
	if amount != credit.Refunded { // it corrects the price too
		o, _ := orders.Orders.Get(credit.Order)
		if err := checkKeepsRate(v.State, o, sold); err != nil {
			return nil, err
		}
	}
	return command.FieldRecord(order.KindAdjust, order.AdjustBody{
		Order: credit.Order, Note: sold.Name, Seen: orders.PlanOf(credit.Order).Adjustments, Code: credit.Code,
		Changes: []order.Change{{Member: credit.Member, Amount: amount}}, Restores: credit.Refunded,
	}), nil
}

// missedCorrections sums [order.AdjustBody.Missed] for the goods of a credit, since they were last restored.
func missedCorrections(v *view.View, credit order.CreditBody) (sum int64) {
	isTheirs := func(c order.Change) bool { return c.Member == credit.Member }
	for b := range RecentBodies[order.AdjustBody](v, order.KindAdjust) {
		if b.Order != credit.Order || b.Code != credit.Code {
			continue
		} else if b.Restores != 0 && slices.ContainsFunc(b.Changes, isTheirs) {
			break
		}
		if i := slices.IndexFunc(b.Missed, isTheirs); i >= 0 {
			sum += b.Missed[i].Amount
		}
	}
	return sum
}

// RenewDebt asks a member again for an unpaid amount, or for another one. It waives the debt, and makes a new charge
// with a reason as [AdjustOrder] does.
type RenewDebt struct {
	Debt   string `json:"debt"`
	Reason string `json:"reason"`
	Amount string `json:"amount,omitempty"` // by default the same as before
}

func (cmd RenewDebt) Records(a *command.Author) ([]command.Unsigned, error) {
	d, err := FindDebt(a.State, cmd.Debt)
	o, _ := a.State.Orders.Orders.Get(d.Order)
	if err == nil && strings.TrimSpace(cmd.Amount) != "" {
		_, d.Amount, err = command.ReadPositiveAmount(a.State, cmd.Amount, o.Unit)
	}
	if err == nil && text.Line(cmd.Reason) == "" {
		err = reason.New("order/empty-field", "reason")
	} else if n := len(text.Line(cmd.Reason)); err == nil && n > ledger.MaxNoteLen {
		err = reason.New("order/long-field", "reason", n, ledger.MaxNoteLen)
	}
	for _, sold := range a.State.Orders.Sold(o.ID) {
		owed := a.State.Orders.OwedFor(order.Key{In: o.ID, Of: d.Member}, sold.Number)
		if slices.ContainsFunc(owed, func(other order.Debt) bool { return other.ID == d.ID }) {
			err = cmp.Or(err, checkKeepsRate(a.State, o, sold))
		}
	}
	charge := order.AdjustBody{Order: o.ID, Changes: []order.Change{{Member: d.Member, Amount: d.Amount}},
		Note: text.Line(cmd.Reason), Seen: a.State.Orders.PlanOf(o.ID).Adjustments, Replaces: d.ID}
	return command.FieldRecord(order.KindAdjust, charge), err
}
