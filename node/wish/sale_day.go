package wish

import (
	"cmp"
	"slices"
	"time"

	"coop/crdt/bank"
	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/sale"
	"coop/crdt/text"
	"coop/internal/edition"
	"coop/node/desk"
)

// AddOwnGoods starts a list of products that the co-op makes itself.
type AddOwnGoods AddSupplier

func (w AddOwnGoods) Statements(a *Author) ([]Statement, error) {
	all, err := AddSupplier(w).Statements(a)
	own := order.OwnBody{Supplier: order.SupplierID(a.State.People.Coop, text.Line(w.Name)), Own: true}
	if a.State.Orders.Suppliers.Has(own.Supplier) {
		return nil, reason.New("sale/goods-exist", text.Line(w.Name))
	}
	return append(all, fieldStatement(order.KindOwn, own)...), err
}

// HandOver records that several customers and members have collected their goods.
type HandOver struct {
	Sales   []string `json:"sales,omitempty"`
	Cash    bool     `json:"cash,omitempty"`    // whether those customers who still owed something paid it in cash
	Account string   `json:"account,omitempty"` // the cash box, if there are several
	Order   string   `json:"order,omitempty"`   // from which the members collected
	Members []string `json:"members,omitempty"`
	// for each sale, what the user saw as still to pay; if that has changed, no cash is recorded
	Seen []string `json:"seen,omitempty"`
	Coin string   `json:"coin,omitempty"` // with cash, the smallest coin, to which the totals are rounded
}

func (w HandOver) Statements(a *Author) (all []Statement, err error) {
	if len(w.Sales)+len(w.Members) == 0 {
		return nil, reason.New("sale/none-chosen")
	}
	paying := PaySales{Account: w.Account}
	for i, typed := range w.Sales {
		x, err := desk.FindSale(a.State, typed)
		unit, _ := a.State.People.Unit(x.Unit)
		switch due := desk.StillDue(a.State, x); {
		case err != nil:
			return nil, err
		case slices.Contains(w.Sales[:i], typed):
		case w.Cash && i < len(w.Seen) && w.Seen[i] != ledger.FormatAmount(due, unit):
			now := reason.Amount{N: due, Unit: x.Unit}
			return nil, reason.New("sale/due-changed", desk.SaleReference(x.Source), now)
		case w.Cash && due > 0:
			if paying.Sales = append(paying.Sales, typed); len(desk.CashBoxes(a.State, x.Unit)) == 0 {
				return nil, reason.New("sale/no-cash-box")
			}
		case x.Status != sale.Completed: // a colleague may have ticked it meanwhile
			completed, err := a.completeSale(x)
			if all = append(all, completed...); err != nil {
				return nil, err
			}
		}
	}
	var paid, collected []Statement
	if len(paying.Sales) > 0 {
		paid, err = paying.roundedTo(a, w.Coin)
	}
	if len(w.Members) > 0 && err == nil {
		collected, err = CollectOrder{Order: w.Order, Who: w.Members}.Statements(a)
	}
	if all = slices.Concat(all, paid, collected); len(all) == 0 && err == nil {
		err = reason.New("sale/is-completed")
	}
	return all, err
}

// completeSale returns the statement that a customer has what the user now sees for them.
func (a *Author) completeSale(x sale.Sale) ([]Statement, error) {
	if edition.Of(a.State.People).Orders.SalesByDay {
		return fieldStatement(sale.KindHandOver, x.HandOver(&a.State.Orders)), a.checkGetsAll(x)
	}
	return fieldStatement(sale.KindClose, sale.CloseBody{Sale: x.ID}), nil
}

// checkGetsAll refuses a hand-over before the delivery if the packing list has less than was ordered. The customer
// would be billed for all of it, and others would lose goods.
func (a *Author) checkGetsAll(x sale.Sale) error {
	outlook := desk.NewOutlook(&a.State.Acts)
	for i, l := range x.Lines {
		o, _ := a.State.Orders.Orders.Get(l.Goods.Order)
		if _, short := outlook.Expected(x, i); short && o.Status == order.Closed {
			return reason.New("sale/before-delivery", l.Name, o.Title)
		}
	}
	return nil
}

// completeSaleOn records a hand-over on a day in the co-op's time zone.
func (a *Author) completeSaleOn(x sale.Sale, typed string) ([]Statement, error) {
	local := desk.ZoneOf(a.State.People)
	first, today := bank.DayOf(time.UnixMilli(x.Time).In(local)), bank.DayOf(a.Now.In(local))
	day, err := readDayOr(typed, today)
	if err == nil && (day < min(first, a.Today()) || day > max(today, a.Today())) {
		err = reason.New("sale/handed-day", first.String())
	}
	b, d := x.HandOver(&a.State.Orders), day.Time()
	b.At = time.Date(d.Year(), d.Month(), d.Day(), 12, 0, 0, 0, local).UnixMilli()
	return fieldStatement(sale.KindHandOver, b), cmp.Or(a.State.People.Need(member.SettledOrders), err,
		a.checkGetsAll(x))
}

// ReopenSale takes back that a customer has their goods. It also discards the cash that was entered with the
// hand-over, if nobody has confirmed it yet and the user may.
type ReopenSale struct {
	Sale string `json:"sale"` // its reference, its ID or a prefix of that
}

func (w ReopenSale) Statements(a *Author) (all []Statement, err error) {
	x, err := desk.FindSale(a.State, w.Sale)
	if err != nil {
		return nil, err
	}
	for _, k := range desk.WaitingForSale(a.State, x.ID) {
		if a.State.Ledger.KindOf(k.Account) != ledger.OwnerCash || k.Amount < 0 || !a.paidAtHandOver(x.ID, k) {
			continue
		}
		discard := bookStatements(bank.BookBody{Account: k.Account, Lines: []bank.LineBody{k.Signed(bank.Version{})}})
		if a.checkStatement(discard[0]) == nil {
			all = append(all, discard...)
		}
	}
	if len(all) > 0 {
		all = append(all, a.undoRounding(x)...)
	}
	return append(all, fieldStatement(sale.KindHandOver, sale.HandOverBody{Sale: x.ID, Undo: true})...), nil
}

// paidAtHandOver reports whether the line k was entered by the same command as the latest hand-over of a sale. That
// signs the line just before.
func (a *Author) paidAtHandOver(id record.ID, k bank.Key) bool {
	const maxRead, maxCommandMillis = 2000, 200
	h := a.Coop.History()
	latest := func(kind string, is func(*record.Record) bool) *record.Record {
		refs := h.OfKind(kind)
		for _, ref := range slices.Backward(refs[max(0, len(refs)-maxRead):]) {
			if r := a.Coop.Record(ref); is(r) && !a.State.Acts.Problems.Has(r.ID) {
				return r
			}
		}
		return nil
	}
	handed := latest(sale.KindHandOver, func(r *record.Record) bool {
		var b sale.HandOverBody
		return a.State.People.DecodeBody(r, &b) == nil && b.Sale == id
	})
	paid := latest(bank.KindBook, func(r *record.Record) bool {
		var b bank.BookBody
		isLine := func(l bank.LineBody) bool { return l.Day == k.Day && l.Amount == k.Amount && l.N == k.N }
		return a.State.People.DecodeBody(r, &b) == nil && b.Account == k.Account && slices.ContainsFunc(b.Lines, isLine)
	})
	return handed != nil && paid != nil && paid.Device == handed.Device && paid.Seq+1 == handed.Seq &&
		handed.Time-paid.Time <= maxCommandMillis
}
