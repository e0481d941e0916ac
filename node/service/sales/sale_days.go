package sales

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/node/service/accounts"
	"coop/node/service/orders"
	"coop/node/view"
)

// TaskSaleDay asks a seller to make, hand over or finish the co-op's own goods for a pickup day.
const TaskSaleDay view.TaskKind = "sale-day"

// SaleDays returns the orders of the co-op's own goods that are in progress, earliest pickup first.
func SaleDays(v *view.View) []order.Order {
	orders := &v.State.Orders
	all := slices.DeleteFunc(slices.Collect(orders.Active()), func(o order.Order) bool { return !orders.SellsOwn(o) })
	slices.SortFunc(all, func(a, b order.Order) int {
		return cmp.Or(cmp.Compare(orders.CollectedAt(a), orders.CollectedAt(b)), cmp.Compare(a.Number, b.Number))
	})
	return all
}

func saleDayTask(v *view.View, o order.Order) (t view.Task) {
	switch orders := &v.State.Orders; {
	case !orders.SellsOwn(o) || !v.State.People.MayBuy(v.Me):
	case o.Status == order.Closed && !o.BelowMinimum():
		t.What = reason.New("task/make-goods", o.Title)
	case o.Status == order.Delivered:
		t.What = reason.New("task/hand-over", o.Title)
	}
	return t
}

// UnplacedStanding names the members who have no basket in an order because their standing order lacked funds, or
// returns nil. They may have topped up since.
func UnplacedStanding(v *view.View, id record.ID) *reason.Reason {
	orders := &v.State.Orders
	var members []record.ID
	for who, missed := range order.Within(orders.Missed, id) {
		if missed.Short && !orders.Baskets.Has(order.Key{In: id, Of: who}) {
			members = append(members, who)
		}
	}
	o, _ := orders.Orders.Get(id)
	if members != nil && v.State.People.MayBuy(v.Me) {
		return reason.New("task/unplaced-standing", o.Title, members)
	}
	return nil
}

func unplacedStandingTask(v *view.View, o order.Order) (t view.Task) {
	if o.Status <= order.Closed && v.State.Orders.SellsOwn(o) {
		t.What, t.Dismiss = UnplacedStanding(v, o.ID), view.DismissKey(TaskSaleDay, o.ID, o.Status)
	}
	return t
}

func saleDayTasks(v *view.View) view.TaskList {
	list := orders.OrderTasks(saleDayTask)(v)
	for _, t := range orders.OrderTasks(unplacedStandingTask)(v).Tasks {
		list.Add(t)
	}
	addOversoldTasks(v, &list)
	return list
}

// CashBoxes returns the co-op's cash boxes in a unit.
func CashBoxes(s *coop.State, unit string) []accounts.BankAccount {
	return slices.DeleteFunc(accounts.BankAccounts(s), func(b accounts.BankAccount) bool {
		return b.Unit != unit || s.Ledger.KindOf(b.ID) != ledger.OwnerCash
	})
}

// CashTaken returns the cash that customers paid on a day, less refunds, whichever day their goods are for. Entries
// count from their first signature.
func CashTaken(s *coop.State, unit string, day bank.Day) (sum int64) {
	for _, box := range CashBoxes(s, unit) {
		for k := range s.Bank.Posted.From(bank.Key{Account: box.ID, Day: day, Amount: math.MinInt64}) {
			if k.Account != box.ID || k.Day != day {
				break
			}
			if s.Bank.PurposeOf(k).ForSale() {
				sum += k.Amount
			}
		}
		for l := range s.Bank.WaitingLines(box.ID) {
			forSale := func(v bank.Version) bool { return s.Bank.SignedPurpose(l.Key, v.By).ForSale() }
			if l.Day == day && slices.ContainsFunc(l.Versions, forSale) {
				sum += l.Amount
			}
		}
	}
	return sum
}

// TillDay returns the day whose cash is counted with an order: that of its pickup once it has come, or else today.
func TillDay(v *view.View, id record.ID) bank.Day {
	if pickup := v.State.Orders.PlanOf(id).Pickup; pickup != 0 {
		return min(v.Today(), bank.DayOf(time.UnixMilli(pickup)))
	}
	return v.Today()
}

// oversold names the pieces of a settled order that a customer still expects, although late hand-overs have taken them.
func oversold(v *view.View, o order.Order) (names []string) {
	given, expected := map[uint32]int64{}, map[uint32]bool{}
	for x := range v.State.Sales.Of(o.ID) {
		bill, _ := v.State.Sales.BillOf(x.ID)
		for i, b := range bill.Lines {
			if l := x.Lines[i]; l.Goods.Order == o.ID && x.Status != sale.Cancelled && b.Quantity > 0 {
				given[l.Article] += b.Quantity
				if x.Status == sale.Open && l.Goods.Per == 1 {
					expected[l.Article] = true
				}
			}
		}
	}
	if len(expected) == 0 {
		return nil
	}
	for t := range v.State.Orders.Tabs(o.ID) {
		for _, item := range v.State.Orders.Receipt(o.ID, t.Member) {
			given[item.Article] += v.State.Orders.SettledQuantity(order.Key{In: o.ID, Of: t.Member}, item)
		}
	}
	for _, s := range v.State.Orders.Sold(o.ID) {
		if expected[s.Number] && given[s.Number] > s.Delivered {
			names = append(names, orders.WithSize(s.Name, s.Measure))
		}
	}
	return names
}

// addOversoldTasks looks only at the latest orders, because goods are collected soon.
func addOversoldTasks(v *view.View, list *view.TaskList) {
	const maxOrders = 10
	for o := range view.FirstOf(v.State.Orders.Latest(), maxOrders) {
		if !v.State.People.MayBuy(v.Me) {
			return
		}
		if o.Status != order.Settled {
			continue
		}
		if names := oversold(v, o); names != nil {
			list.Add(view.Task{What: reason.New("task/oversold", o.Title, strings.Join(names, ", ")), About: o.ID,
				Dismiss: view.DismissKey(TaskSaleDay, o.ID, o.Status)})
		}
	}
}
