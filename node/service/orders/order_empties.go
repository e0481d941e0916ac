package orders

import (
	"cmp"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/order"
	"coop/crdt/rules/shelf"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/view"
)

// Empties are containers from one order whose deposit a member has not got back.
type Empties struct {
	Order   order.Order
	Article order.Article
	Item    order.Item
	Owner   record.ID // whose receipt has the item
}

// Left returns the number of containers.
func (e Empties) Left() int64 { return e.Item.EmptiesLeft() }

// Return returns the item after count containers have come back.
func (e Empties) Return(s *coop.State, count int64) (order.Item, error) {
	return refundItem(s, order.Key{In: e.Order.ID, Of: e.Owner}, e.Item, e.Article, count, true)
}

// refundItem is [order.State.Refund] in the state s.
func refundItem(
	s *coop.State, receipt order.Key, item order.Item, a order.Article, count int64, empties bool,
) (order.Item, error) {
	return s.Orders.Refund(order.Env{People: s.People, Allowances: &s.Allowances}, receipt, item, a, count, empties)
}

// EmptiesOf returns a member's empties from the latest settled orders, the oldest first.
func EmptiesOf(v *view.View, who record.ID) (all []Empties) {
	m, _ := v.State.People.Members.Get(who)
	for o := range view.RecentOrders(v) {
		owner := basketOwner(v.State, o, m)
		receipt := v.State.Orders.Receipt(o.ID, owner)
		if len(receipt) == 0 {
			continue
		}
		for _, sold := range v.State.Orders.Sold(o.ID) {
			i := slices.IndexFunc(receipt, func(item order.Item) bool { return item.Article == sold.Number })
			if i < 0 {
				continue
			}
			e := Empties{o, sold.Article(), receipt[i], owner}
			if _, err := e.Return(v.State, 1); err == nil && e.Left() > 0 {
				all = append(all, e)
			}
		}
	}
	slices.Reverse(all)
	return all
}

// ReturnEmpties refunds the deposit of containers that a member brings back, whichever orders they came from.
type ReturnEmpties struct {
	Who   string        `json:"who"`
	Lines []EnteredLine `json:"lines"` // each names its article by code or by name
}

func (cmd ReturnEmpties) Records(a *command.Author) (all []command.Unsigned, err error) {
	who, err := view.FindMember(a.State, cmd.Who)
	if err := cmp.Or(checkBuyer(a), err); err != nil {
		return nil, err
	}
	out, fromShelf := EmptiesOf(a.View, who.ID), ShelfEmptiesOf(a.View, who.ID)
	for _, l := range cmd.Lines {
		typed := text.Line(l.Code)
		count, err := ReadQuantity(order.Article{Name: typed, Per: 1}, l.Count)
		if err != nil {
			return nil, err
		}
		left := count
		isMeant, err := emptiesMeant(out, typed, count)
		if err != nil {
			return nil, err
		}
		for i, e := range out {
			n := min(left, e.Left())
			if n == 0 || !isMeant(e.Article) {
				continue
			}
			all = append(all, command.FieldRecord(order.KindCredit, order.CreditBody{
				Order: e.Order.ID, Article: e.Item.Article, Code: e.Article.Code, Member: e.Owner, Count: n,
				Empties: true, Refunded: e.Item.Refunded,
			})...)
			if out[i].Item, err = e.Return(a.State, n); err != nil {
				return nil, err
			}
			left -= n
		}
		for i, e := range fromShelf {
			if n := min(left, e.Refund.Empties); n > 0 && isMeant(e.Article) {
				rest := &fromShelf[i].Refund
				e.Refund.Empties, rest.Empties, rest.Returned, left = n, rest.Empties-n, rest.Returned+n, left-n
				all = append(all, command.FieldRecord(shelf.KindRefund, e.Refund)...)
			}
		}
		if left > 0 {
			return nil, reason.New("order/empties-count", who.ID, count-left, typed)
		}
	}
	if all == nil {
		return nil, reason.New("order/nothing-changed")
	}
	return all, nil
}

// emptiesMeant returns a test for the articles with a name or a code. Suppliers can share a code, so names go first if
// they have that many containers. It fails only if the refund would depend on an arbitrary choice.
func emptiesMeant(all []Empties, typed string, count int64) (func(order.Article) bool, error) {
	named := func(x order.Article) bool { return text.Same(x.Name, typed) }
	either := func(x order.Article) bool { return named(x) || text.Same(x.Code, typed) }
	all = slices.DeleteFunc(slices.Clone(all), func(e Empties) bool { return e.Left() == 0 || !either(e.Article) })
	var byName, total int64
	for _, e := range all {
		total += e.Left()
		if named(e.Article) {
			byName += e.Left()
		}
	}
	if byName >= count {
		return named, nil
	}
	for _, e := range all {
		if first := all[0]; e.Order.Supplier != first.Order.Supplier && e.Article.Deposit != first.Article.Deposit &&
			!text.Same(e.Article.Name, first.Article.Name) && count < total {
			return nil, reason.New("order/empties-code", typed, first.Article.Name, e.Article.Name)
		}
	}
	return either, nil
}
