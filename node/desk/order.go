package desk

import (
	"slices"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/ledger"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/record"
)

// The kinds of tasks of collective orders.
const (
	TaskCheckBasket  TaskKind = "check-basket"  // review a basket that lost some of its lines
	TaskFillBasket   TaskKind = "fill-basket"   // take part in an open order
	TaskDeliverOrder TaskKind = "deliver-order" // record the delivery of a closed order
	TaskSettleOrder  TaskKind = "settle-order"  // charge the members for a delivered order
)

// orderTopic is the [topic] of collective orders.
type orderTopic struct{}

// FindOrder returns the order whose ID starts with typed.
func FindOrder(s *coop.State, typed string) (order.Order, error) {
	if err := s.People.NeedRules(2); err != nil {
		return order.Order{}, err
	}
	return findRow(s.Orders.Orders, typed, reason.New("order/none", typed))
}

// FindSupplier returns the supplier that has a name or an ID prefix.
func FindSupplier(s *coop.State, typed string) (order.Supplier, error) {
	owner, ok := FindOwner(s, typed, ledger.OwnerSupplier)
	if supplier, known := s.Orders.Suppliers.Get(owner.ID); ok && known {
		return supplier, nil
	}
	return order.Supplier{}, reason.New("supplier/none", typed)
}

func (orderTopic) identify(s *coop.State, id record.ID) Thing {
	if o, ok := s.Orders.Orders.Get(id); ok {
		return Thing{Kind: "order", ID: id, Title: o.Title}
	}
	if supplier, ok := s.Orders.Suppliers.Get(id); ok {
		return Thing{Kind: "supplier", ID: id, Title: supplier.Name}
	}
	return Thing{}
}

func (orderTopic) taskSources() []taskSource {
	return []taskSource{
		{TaskCheckBasket, orderTasks((*Desk).checkBasketTask)},
		{TaskFillBasket, orderTasks((*Desk).fillBasketTask)},
		{TaskDeliverOrder, orderTasks((*Desk).deliverOrderTask)},
		{TaskSettleOrder, orderTasks((*Desk).settleOrderTask)},
	}
}

// orderTasks returns a source that asks task about each order in progress, and keeps the tasks with a sentence.
func orderTasks(task func(*Desk, order.Order) Task) func(*Desk) TaskList {
	return func(d *Desk) (list TaskList) {
		for o := range d.State.Orders.Active() {
			if t := task(d, o); t.What != nil {
				t.About = o.ID
				list.Tasks = append(list.Tasks, t)
			}
		}
		slices.Reverse(list.Tasks)
		return list
	}
}

// BasketWarning says why the user's basket in an open order has less than they asked for, or returns nil.
func (d *Desk) BasketWarning(o order.Order) *reason.Reason {
	if o.Status != order.Open {
		return nil
	}
	key := order.Key{In: o.ID, Of: d.Me.ID}
	missed, _ := d.State.Orders.Missed.Get(key)
	basket, _ := d.State.Orders.Baskets.Get(key)
	switch dropped := d.State.Orders.Dropped(o, basket); {
	case missed.Short:
		return reason.New("task/standing-short", o.Title)
	case dropped != nil:
		return reason.New("task/price-rose", o.Title, dropped)
	case len(missed.Codes) > 0:
		return reason.New("task/standing-missed", o.Title, missed.Codes)
	}
	return nil
}

func (d *Desk) checkBasketTask(o order.Order) (t Task) {
	if t.What = d.BasketWarning(o); t.What != nil {
		t.Dismiss = dismissKey(TaskCheckBasket, o.ID, *t.What)
	}
	return t
}

func (d *Desk) fillBasketTask(o order.Order) (t Task) {
	key := order.Key{In: o.ID, Of: d.Me.ID}
	if o.Status != order.Open || d.State.Orders.Baskets.Has(key) || d.State.Orders.Missed.Has(key) ||
		d.Me.MayWrite(order.KindBasket) != nil {
		return t
	}
	return Task{What: reason.New("task/fill-basket", o.Title), Dismiss: dismissKey(TaskFillBasket, o.ID)}
}

func (d *Desk) deliverOrderTask(o order.Order) (t Task) {
	if o.Status == order.Closed && d.State.People.MayBuy(d.Me) {
		t.What = reason.New("task/deliver-order", o.Title)
	}
	return t
}

func (d *Desk) settleOrderTask(o order.Order) (t Task) {
	if o.Status == order.Delivered && d.State.People.MayBuy(d.Me) {
		t.What = reason.New("task/settle-order", o.Title)
	}
	return t
}

// orderTitle returns the title of an order, or its short ID if it is unknown.
func (d *Desk) orderTitle(id record.ID) string {
	if o, ok := d.State.Orders.Orders.Get(id); ok {
		return o.Title
	}
	return id.Short()
}

func (orderTopic) describePayment(d *Desk, p ledger.Payment, label string) *reason.Reason {
	switch label {
	case order.LabelCharge:
		return reason.New("order/paid-charge", d.orderTitle(p.For))
	case order.LabelSupplier:
		return reason.New("order/paid-supplier", d.orderTitle(p.For))
	case order.LabelRefund:
		return reason.New("order/paid-refund", d.orderTitle(p.For))
	}
	return nil
}

// describeOrderBody describes a record whose body is a field list of type B.
func describeOrderBody[B any](r *record.Record, describe func(B) *reason.Reason) *reason.Reason {
	if body, ok := decodeFields[B](r); ok {
		return describe(body)
	}
	return nil
}

func (orderTopic) describeRecord(d *Desk, r *record.Record) *reason.Reason {
	switch r.Kind {
	case order.KindSupplier:
		return describeOrderBody(r, func(b order.SupplierBody) *reason.Reason {
			return reason.New("order/says-supplier", b.Name)
		})
	case order.KindCatalogue:
		return describeOrderBody(r, func(b order.CatalogueBody) *reason.Reason {
			return reason.New("order/says-catalogue", b.Supplier)
		})
	case order.KindOpen:
		return describeOrderBody(r, func(b order.OpenBody) *reason.Reason {
			return reason.New("order/says-open", b.Title)
		})
	case order.KindStanding:
		return describeOrderBody(r, func(b order.StandingBody) *reason.Reason {
			return reason.New("order/says-standing", b.Series)
		})
	}
	id, ok := order.NamedBy(r)
	if !ok {
		return nil
	}
	switch title := d.orderTitle(id); r.Kind {
	case order.KindArticles:
		return reason.New("order/says-articles", title)
	case order.KindBasket:
		return reason.New("order/says-basket", title)
	case order.KindPrice:
		return reason.New("order/says-price", title)
	case order.KindClose, order.KindExpire:
		return reason.New("order/says-close", title)
	case order.KindCancel:
		return reason.New("order/says-cancel", title)
	case order.KindDeliver:
		return reason.New("order/says-deliver", title)
	case order.KindSettle:
		return reason.New("order/says-settle", title)
	default:
		return reason.New("order/says-credit", title)
	}
}

// RejectedBasket returns why the user's latest basket for an order had no effect, or nil if it had. It looks only as
// far back as notifications do.
func (d *Desk) RejectedBasket(id record.ID) *reason.Reason {
	for _, n := range d.cachedNews().news {
		if n.About == id && n.What.Code == "order/news-rejected" {
			return n.What
		}
	}
	return nil
}

func (orderTopic) readNews(r *newsReader, n News, kind string, ref history.Ref) {
	if !order.IsKind(kind) {
		return
	}
	problem, rejected := r.State.Problem(n.ID)
	switch mine := n.by == r.Me.ID; {
	case kind == order.KindBasket && mine:
		r.readOwnBasket(n, ref, problem.Reason)
	case rejected || kind == order.KindBasket:
	case kind == order.KindOpen:
		if o, _ := r.State.Orders.Orders.Get(n.ID); o.Status == order.Open && !mine {
			r.notify(n, WhyAll, o.ID, reason.New("order/news-open", n.by, o.Title))
		}
	case kind == order.KindCredit:
		if b, _ := decodeFields[order.CreditBody](r.Load(ref)); b.Member == r.Me.ID {
			r.notify(n, WhyAccount, b.Order, reason.New("order/news-refund", r.orderTitle(b.Order)))
		}
	case kind == order.KindExpire || !mine:
		r.readOrderEnd(n, kind, r.Load(ref))
	}
}

// readOwnBasket reports a basket of the user that was rejected, unless they have placed another since. Records are
// read from the latest back.
func (r *newsReader) readOwnBasket(n News, ref history.Ref, why reason.Reason) {
	id, _ := order.NamedBy(r.Load(ref))
	key := ledger.DerivedID(id, order.KindBasket, r.Me.ID)
	if !r.ended[key] && !why.Zero() {
		r.notify(n, WhyAccount, id, reason.New("order/news-rejected", why))
	}
	r.ended[key] = true
}

// readOrderEnd reports that an order was settled, cancelled, or failed.
func (r *newsReader) readOrderEnd(n News, kind string, rec *record.Record) {
	id, _ := order.NamedBy(rec)
	switch o, _ := r.State.Orders.Orders.Get(id); {
	case kind == order.KindSettle:
		if p, ok := r.State.Ledger.Payments.Get(ledger.DerivedID(id, order.LabelCharge, r.Me.ID)); ok {
			r.notify(n, WhyAccount, id, reason.New("order/news-charged", o.Title,
				reason.Amount{N: p.Amount, Unit: p.Unit}))
		}
	case kind == order.KindCancel && o.Status == order.Cancelled:
		r.notify(n, WhyAll, id, reason.New("order/is-cancelled", o.Title))
	case (kind == order.KindClose || kind == order.KindExpire) && o.Status == order.Failed && !r.ended[id]:
		r.ended[id] = true
		r.notify(n, WhyAll, id, reason.New("order/is-failed", o.Title))
	}
}
