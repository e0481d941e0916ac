package orders

import (
	"cmp"
	"slices"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/ordersapi"
	"coop/ui/web/internal/kit"
)

const dayPath = "/sales/day/"

// dayPage leads through a pickup day of the co-op's own goods: accept, make, hand over and count the cash.
type dayPage struct {
	ordersapi.SaleDayResponse
	Waiting   requestList
	Made      bool // whether the goods are ready
	ToTick    int  // how many have not collected theirs
	OwesCash  bool // whether a customer has yet to pay
	CashBoxes []api.Who
	Doubted   string // see [confirmDoubts]
	Coin      string
	Whole     bool                 // whether it has all orders of the day
	Ticks     map[record.ID]bool   // the members who can be ticked
	Amounts   map[record.ID]string // what each member pays for the goods that have arrived
	Owed      map[record.ID]string // what they are asked to accept beyond that, if anything
}

// addAmounts sums what each member is charged for the orders that are delivered or settled.
func (d *dayPage) addAmounts(pr *api.Presenter, orders ...ordersapi.OrderResponse) {
	unit, _ := pr.State.People.Unit(d.Order.Unit)
	sums := map[record.ID]int64{}
	owed := map[record.ID]int64{}
	for _, o := range orders {
		if o.Status != order.Delivered.String() && o.Status != order.Settled.String() {
			continue
		}
		for _, m := range o.Members {
			charge, _ := ledger.ParseAmount(cmp.Or(m.Net, m.Charge), unit) // the presenter formatted it
			sums[m.Who.ID] += charge
			if n, _ := ledger.ParseAmount(m.StillOwed(), unit); n > 0 {
				owed[m.Who.ID] += n
			}
		}
	}
	d.Amounts = map[record.ID]string{}
	for id, sum := range sums {
		d.Amounts[id] = ledger.FormatAmount(sum, unit)
	}
	d.Owed = map[record.ID]string{}
	for id, sum := range owed {
		d.Owed[id] = ledger.FormatAmount(sum, unit)
	}
}

// usedCoin returns the smallest coin to which cash for an order was rounded, or "".
func usedCoin(pr *api.Presenter, o order.Order) string {
	unit, _ := pr.State.People.Unit(o.Unit)
	for x := range pr.State.Sales.Of(o.ID) {
		h, _ := pr.State.Sales.HistoryOf(x.ID)
		if n := len(h.Corrections); n > 0 && h.Corrections[n-1].Coin > 0 && x.Status == sale.Completed {
			return ledger.FormatAmount(h.Corrections[n-1].Coin, unit)
		}
	}
	return ""
}

func showDay(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	o, err := orders.FindOrder(pr.State, r.PathValue("id"))
	if err := cmp.Or(order.CheckBuyer(pr.State.People, pr.Me), err); err != nil {
		return out, err
	} else if !pr.State.Orders.SellsOwn(o) {
		return showSupplyDay(pr, r, o)
	}
	day, err := ordersapi.SaleDayRoute.Answer(pr, ordersapi.SaleDayRequest{ID: o.ID.String()})
	d := newDayPage(pr, r, day, o)
	if err == nil && d.Made && len(d.Members) > 0 {
		var whole ordersapi.OrderResponse
		whole, err = ordersapi.OrderRoute.Answer(pr, ordersapi.OrderRequest{ID: o.ID.String(), Members: true})
		d.addAmounts(pr, whole)
	}
	return kit.Page{Template: "sale-day", Title: "{0}", TitleArg: o.Title, Data: d, Live: "requests",
		Style: orderStyle}, err
}

func newDayPage(pr *api.Presenter, r *kit.Request, day ordersapi.SaleDayResponse, all ...order.Order) dayPage {
	d := dayPage{
		SaleDayResponse: day, Waiting: newRequestList(day.Requests, day.Unreadable), Ticks: map[record.ID]bool{},
	}
	d.Doubted, _ = r.Result.(string)
	orders := &pr.State.Orders
	for _, o := range all {
		d.Made = d.Made || o.Status == order.Delivered || o.Status == order.Settled
		d.Coin = cmp.Or(d.Coin, usedCoin(pr, o))
		if o.Status != order.Delivered {
			continue
		}
		for _, m := range d.Members {
			if !m.Collected && orders.Baskets.Has(order.Key{In: o.ID, Of: m.Who.ID}) {
				d.Ticks[m.Who.ID] = true
			}
		}
	}
	d.ToTick = len(d.Ticks)
	for _, c := range d.Customers {
		d.OwesCash = d.OwesCash || kit.ToFloat(c.ToPay) > 0
		if c.Status == string(sale.Open) {
			d.ToTick++
		}
	}
	for _, box := range sales.CashBoxes(pr.State, day.Order.Unit) {
		d.CashBoxes = append(d.CashBoxes, api.Who{ID: box.ID, Name: box.Name})
	}
	return d
}

func closeDay(r *kit.Request) (string, error) {
	return r.Sign(orders.CloseOrder{Order: r.PathValue("id")})
}

// recordMade records the quantities that were filled in. The others stay as they are.
func recordMade(r *kit.Request) (string, error) {
	cmd := postedDelivery(r, r.PathValue("id"), "")
	if err := r.ReadView(func(at *api.Presenter) error { return confirmDoubts(r, cmd.Doubts(at.View)) }); err != nil {
		return "", err
	}
	return r.Sign(cmd)
}

func handOver(r *kit.Request) (string, error) {
	cmd := sales.HandOver{Order: r.PathValue("id"), Sales: r.PostForm["sale"], Members: r.PostForm["member"],
		Cash: r.Typed("do") == "cash", Account: r.Typed("account"), Coin: r.Typed("coin"),
		WholeDay: r.Typed("whole") != ""}
	if r.Typed("everyone") != "" { // of those whom the page showed
		cmd.Sales, cmd.Members = slices.Concat(cmd.Sales, r.PostForm["open-sale"]), r.PostForm["open-member"]
	}
	for _, id := range cmd.Sales {
		cmd.Seen = append(cmd.Seen, r.Typed("due:"+id))
	}
	return r.Sign(cmd)
}

// undoHandOver takes back the tick of the member or the sale that the form names, or else of the page's sale.
func undoHandOver(r *kit.Request) (string, error) {
	if who := r.Typed("member"); who != "" {
		cmd := orders.CollectOrder{Order: r.PathValue("id"), Who: []string{who}, Undo: true}
		if from := r.PostForm["from:"+who]; len(from) > 0 {
			cmd.Order, cmd.Also = from[0], from[1:]
		}
		return undoTick(r, cmd, "")
	}
	made, err := r.Do(sales.ReopenSale{Sale: cmp.Or(r.Typed("sale"), r.PathValue("id"))})
	if slices.ContainsFunc(made.Warnings, func(w *api.Localized) bool { return w.Code == "sale/payment-stays" }) {
		r.SetConfirmation(r.Say("The order is open again, and its payment stays. A treasurer can correct that."))
	}
	return "", err
}

func finishDay(r *kit.Request) (string, error) {
	cmd := orders.SettleOrder{Order: r.PathValue("id"), Charged: r.Typed("charged")}
	return r.SignAndConfirm(cmd, r.Say("The day is finished."), dayPath+cmd.Order)
}

// ownGoodsPage lists what the co-op makes itself, and the steps that remain before customers can order it.
type ownGoodsPage struct {
	Lists    []ownGoods
	Units    []string
	Currency string
	HasTill  bool
}

type ownGoods struct {
	api.Who
	Articles int
	Public   bool
}

func showOwnGoods(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	d := ownGoodsPage{Units: view.Units(pr.State), Currency: sales.CustomersUnit(pr.State)}
	d.HasTill = len(sales.CashBoxes(pr.State, d.Currency)) > 0
	front, open := pr.State.Sales.Storefront()
	for id, s := range pr.State.Orders.Suppliers.All() {
		if pr.State.Orders.IsOwn(id) {
			public := open && slices.Contains(front.Suppliers, id)
			d.Lists = append(d.Lists, ownGoods{api.Who{ID: id, Name: s.Name}, int(s.Articles), public})
		}
	}
	return kit.Page{Template: "sale-goods", Title: "What we make", Data: d}, order.CheckBuyer(pr.State.People, pr.Me)
}

func addOwnGoods(r *kit.Request) (string, error) {
	return r.Sign(sales.AddOwnGoods{Name: r.Typed("supplier"), Unit: r.Typed("unit")})
}
