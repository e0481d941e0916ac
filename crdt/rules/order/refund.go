package order

import (
	"slices"

	"coop/crdt/arith"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/text"
)

// With [member.OrderSeries], a refund of goods returns what their member has paid for them by then: it follows
// discounts and later corrections of the price, and returns each deposit once.

// repricing is the part of an adjustment that corrected what one member paid for one article.
type repricing struct {
	_        struct{} `cbor:",toarray"`
	Article  uint32
	Quantity int64     // what the member had of it, without the goods that were already refunded
	Amount   int64     // negative for a refund
	Party    record.ID // of its payment, from which its debt and its cost derive

	AfterWaiver bool // whether the member's debt from the settlement had been waived by then
}

// repricings is the stored form of those of one member in one order.
type repricings struct {
	_   struct{} `cbor:",toarray"`
	All []repricing
}

// EmptiesLeft returns the number of containers whose deposit was not refunded, neither alone nor with the goods.
func (item Item) EmptiesLeft() int64 { return max(0, item.Quantity-item.Spoiled-item.Empties) }

// spoiledEmpties returns how many of the spoiled goods must have been in containers that were returned as empties.
func (item Item) spoiledEmpties() int64 { return max(0, item.Spoiled+item.Empties-item.Quantity) }

// DepositOf returns what an order refunds for one empty container. With [member.SettledOrders], that includes the
// markup that was paid on it.
func (s *State) DepositOf(o Order, a Article) int64 {
	if s.KeepsSettled(o) {
		return addRate(a.GrossDeposit(), o.Markup)
	}
	return a.GrossDeposit()
}

// Refund is [Item.Refund] under the rules in force, for an item on the receipt with the key. It reads [Env.People] and
// [Env.Allowances].
func (s *State) Refund(env Env, key Key, item Item, a Article, count int64, empties bool) (Item, error) {
	if !env.People.Has(member.OrderSeries) {
		return item.Refund(a, count, empties)
	}
	o, _ := s.Orders.Get(key.In)
	a.Deposit, a.Tax = s.DepositOf(o, a), 0
	corrected := item
	corrected.Charge -= s.discountOf(key, item)
	paid := corrected.Charge
	for _, r := range s.repricingsOf(key, item.Article) {
		amount := s.moved(env, key, r)
		whole, _ := arith.MulDiv(max(amount, -amount), item.Quantity, r.Quantity, arith.HalfUp)
		whole = min(whole, tooMuch)
		if amount < 0 {
			whole = -whole
		}
		corrected.Charge, paid = corrected.Charge+whole, paid+amount
	}
	corrected.Charge, corrected.Refunded = max(0, corrected.Charge), 0
	after, err := corrected.Refund(a, count, empties)
	if err != nil {
		return item, err
	} else if empties && count > item.EmptiesLeft() {
		return item, reason.New("order/refund-count", a.Name)
	}
	returned := a.Cost(after.spoiledEmpties()-item.spoiledEmpties(), a.GrossDeposit())
	amount := min(after.Refunded-returned, paid-item.Refunded)
	if amount <= 0 {
		return item, reason.New("order/refund-nothing", a.Name)
	}
	after.Charge, after.Refunded = item.Charge, item.Refunded+amount
	return after, nil
}

// discountOf returns an item's part of its member's share of the supplier's discounts. It is rounded up, so that the
// refunds of all items stay within what the member has paid.
func (s *State) discountOf(key Key, item Item) int64 {
	t := s.TabOf(key.In, key.Of)
	discount := -t.Share
	if bill, _ := s.BillOf(key.In); bill.ByValue < 0 && bill.Equally > 0 { // the share is net of a delivery charge
		customers, _ := lookup(s.served, key.In)
		goods := customers.Goods
		for other := range s.Tabs(key.In) {
			goods += other.Goods
		}
		discount, _ = arith.MulDiv(min(-bill.ByValue, goods), t.Goods, goods, arith.HalfUp)
	}
	part, _ := arith.MulDiv(max(0, discount), item.Charge, t.Goods, arith.Up)
	return part
}

func (s *State) repricingsOf(key Key, article uint32) []repricing {
	stored, _ := lookup(s.repriced, key)
	return slices.DeleteFunc(slices.Clone(stored.All), func(r repricing) bool { return r.Article != article })
}

// moved returns the amount of r without a debt that is not paid, and without a refund that was declined.
func (s *State) moved(env Env, key Key, r repricing) int64 {
	order := key.In
	if r.Party == key.Of {
		return -s.waivedOf(env, key, -r.Amount)
	}
	if d, ok := s.Debts.Get(debtID(order, r.Party)); ok && d.Status != DebtPaid {
		return r.Amount - d.Amount
	}
	if c, _ := env.Allowances.Costs.Get(ledger.DerivedID(order, LabelRefund, r.Party)); c.Status == allowance.Declined {
		return r.Amount + c.Amount
	}
	return r.Amount
}

// OwedFor returns the unpaid debts from later charges for an article on the receipt with the key.
func (s *State) OwedFor(key Key, article uint32) (all []Debt) {
	for _, r := range s.repricingsOf(key, article) {
		if d, ok := s.Debts.Get(debtID(key.In, r.Party)); ok && d.Status.Unpaid() && r.Party != key.Of {
			all = append(all, d)
		}
	}
	return all
}

// mostRefunded returns the charge of an item with all later charges for it.
func (s *State) mostRefunded(key Key, item Item) int64 {
	for _, r := range s.repricingsOf(key, item.Article) {
		item.Charge += max(0, r.Amount)
	}
	return item.Charge
}

// repricedArticle returns the article whose price an adjustment corrects, if any. One that replaces the debt of such a
// correction is for the same article.
func (s *State) repricedArticle(b AdjustBody) (article uint32, ok bool, err error) {
	if b.Code != "" || b.Restores != 0 {
		for _, sold := range s.Sold(b.Order) {
			if CodeKey(sold.Code) == CodeKey(b.Code) {
				return sold.Number, true, nil
			}
		}
		return 0, false, reason.New("order/no-article", text.Begin(b.Code, MaxCodeLen))
	}
	debt, _ := s.Debts.Get(b.Replaces)
	stored, _ := lookup(s.repriced, Key{In: b.Order, Of: debt.Member})
	for _, r := range stored.All {
		if debtID(b.Order, r.Party) != b.Replaces {
			continue
		} else if r.Party == debt.Member {
			return wholeBasket, true, nil
		}
		return r.Article, true, nil
	}
	return 0, false, nil
}

// noteRepricing stores r, unless the receipt with the key has nothing left of its article.
func (s *State) noteRepricing(key Key, r repricing) {
	for _, item := range s.Receipt(key.In, key.Of) {
		if item.Article == r.Article {
			r.Quantity = item.Quantity - item.Spoiled
		}
	}
	if r.Quantity > 0 || r.Article == wholeBasket {
		stored, _ := s.repriced.Get(key)
		s.repriced.Put(key, repricings{All: append(slices.Clip(stored.All), r)})
	}
}

// restoreItem makes an item count as never refunded. The amount repeats [Item.Refunded], because another buyer may
// have refunded more. A refund that still waits is declined instead, which would otherwise restore the item twice.
func (x act) restoreItem(key Key, amount int64, r repricing) error {
	receipt := x.Receipt(key.In, key.Of)
	i := slices.IndexFunc(receipt, func(item Item) bool { return item.Article == r.Article })
	if i < 0 || receipt[i].Refunded != amount {
		return reason.New("order/other-refund", key.Of)
	}
	for c := range x.Allowances.Of(key.In) {
		if c.To == key.Of && c.Status == allowance.Waiting {
			return reason.New("order/refund-waits", key.Of)
		}
	}
	receipt[i].Spoiled = 0
	receipt[i].Empties = 0
	receipt[i].Refunded = 0
	x.receipts.Put(key, encodeRow(receipt))
	x.spreadRepricings(key, receipt[i], r) // even without an amount, for the unpaid part
	return nil
}

// spreadRepricings adds some repricings to those of an item, and makes all of them count for its whole quantity.
func (s *State) spreadRepricings(key Key, item Item, added ...repricing) {
	stored, _ := s.repriced.Get(key)
	all := slices.Concat(stored.All, added)
	for i := range all {
		if all[i].Article == item.Article {
			all[i].Quantity = item.Quantity
		}
	}
	if len(all) > 0 {
		s.repriced.Put(key, repricings{All: all})
	}
}
