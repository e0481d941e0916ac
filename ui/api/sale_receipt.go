package api

import (
	"cmp"
	"time"

	"coop/crdt/order"
	"coop/crdt/reason"
	"coop/crdt/sale"
	"coop/node/customer"
	"coop/node/desk"
)

type (
	// PublicReceipt is what a customer sees of one request, worded in their language. It names no member.
	PublicReceipt struct {
		Status    string // received, confirmed, ready, completed, cancelling, cancelled or declined
		Name      string // the customer's
		Reference string
		Lines     []ReceiptLine
		Other     string // what the seller added or took off, or empty
		Total     string // empty if the seller has yet to state it
		Final     bool   // whether the total no longer depends on the delivery
		Payment   string // how to pay what is due, or that it is paid; empty until the total is final
		Pickup    time.Time

		MayCancel   bool
		CancelUntil time.Time // or zero
	}

	// ReceiptLine is one line of a [PublicReceipt].
	ReceiptLine struct {
		Goods   string // the quantity that the customer gets, and its title
		Ordered string // the quantity that they ordered, if it differs
		Period  string // of a booking
		Charge  string // or empty
		Weighed bool   // whether the charge is an estimate until the goods are weighed
	}
)

// Receipt returns the present state of a request, according to the committed records.
func (v *View) Receipt(r customer.Receipt) PublicReceipt {
	w := newReplyWriter(v, r.Request)
	x, sold := v.State.Minuted.Sales.BySource(r.ID)
	out := PublicReceipt{Status: "received", Name: r.Customer.Name, Reference: desk.SaleReference(r.ID),
		MayCancel: !r.Cancelled && (sold && x.Status == sale.Open || !sold && !r.Refused)}
	if sold {
		w.addSale(&out, x, r.Items)
	} else {
		w.addItems(&out, r.Items)
	}
	for _, item := range r.Items {
		o, ordered := v.State.Minuted.Orders.Orders.Get(item.Seen.Order)
		deadline := item.From
		if ordered && o.ClosesAt != 0 {
			deadline = time.UnixMilli(o.ClosesAt)
		}
		if !deadline.IsZero() && (out.CancelUntil.IsZero() || deadline.Before(out.CancelUntil)) {
			out.CancelUntil = deadline
		}
		out.MayCancel = out.MayCancel && (!ordered || o.Status == order.Open) &&
			(deadline.IsZero() || deadline.After(v.Now))
		if at := v.State.Minuted.Orders.PlanOf(o.ID).Pickup; at != 0 && time.UnixMilli(at).After(out.Pickup) {
			out.Pickup = time.UnixMilli(at)
		}
	}
	switch {
	case sold && x.Status == sale.Cancelled, !sold && r.Cancelled:
		out.Status = "cancelled"
	case sold && x.Status == sale.Completed:
		out.Status = "completed"
	case r.Cancelled:
		out.Status = "cancelling"
	case sold && out.Final && !out.Pickup.IsZero():
		out.Status = "ready"
	case sold:
		out.Status = "confirmed"
	case r.Refused:
		out.Status = "declined"
	}
	return out
}

func (w replyWriter) money(n int64, unit string) string {
	return w.language.FormatAmount(w.amount(n, unit), unit)
}

func (w replyWriter) quantity(per, n int64) string {
	a := order.Article{Per: per}
	if a.Weighed() {
		return w.language.Number(quantityOf(a, n)) + " kg"
	}
	return w.language.Number(quantityOf(a, n)) + " ×"
}

func (w replyWriter) addItems(out *PublicReceipt, items []desk.SaleItem) {
	var total int64
	priced := true
	for _, item := range items {
		seen := item.Seen
		l := ReceiptLine{Goods: w.quantity(seen.Per, item.Quantity) + " " + seen.Title}
		if !item.From.IsZero() {
			l.Period = w.period(item.From, item.Until)
		}
		if priced, total = priced && seen.Priced, total+seen.Charge; seen.Priced {
			l.Charge, l.Weighed = w.money(seen.Charge, seen.Unit), seen.Per == order.Kilogram && seen.IsOrdered()
		}
		if out.Lines, out.Total = append(out.Lines, l), ""; priced {
			out.Total = w.money(total, seen.Unit)
		}
	}
}

// addSale adds the lines of a sale. items has the prices of the goods that are not from an order.
func (w replyWriter) addSale(out *PublicReceipt, x sale.Sale, items []desk.SaleItem) {
	sales := &w.State.Sales
	if committed, _ := w.State.Minuted.Sales.Sales.Get(x.ID); committed.Amount == x.Amount && committed.ID == x.ID {
		sales = &w.State.Minuted.Sales
	}
	bill, billed := sales.BillOf(x.ID)
	other, itemized := x.Amount, true
	for i, sold := range x.Lines {
		g := sold.Goods
		l := ReceiptLine{Goods: w.quantity(g.Per, g.Quantity) + " " + desk.SaleLineTitle(w.State, sold)}
		if g.From != 0 {
			l.Period = w.period(time.UnixMilli(g.From), time.UnixMilli(g.Until))
		}
		charge, known := desk.SeenCharge(items, sold)
		if billed && i < len(bill.Lines) && w.State.Orders.Orders.Has(g.Order) {
			b := bill.Lines[i]
			charge, known, l.Weighed = b.Charge, true, g.Per == order.Kilogram && !b.Final && x.Status == sale.Open
			if b.Quantity != g.Quantity {
				l.Goods, l.Ordered = w.quantity(g.Per, b.Quantity)+" "+sold.Name, w.quantity(g.Per, g.Quantity)
			}
		}
		if other, itemized = other-charge, itemized && known; known {
			l.Charge = w.money(charge, x.Unit)
		}
		out.Lines = append(out.Lines, l)
	}
	if itemized && other != 0 {
		out.Other = w.money(other, x.Unit)
	}
	out.Total, out.Final = w.money(x.Amount, x.Unit), sales.IsFinal(x)
	switch due := x.Due(); {
	case due < 0 && (out.Final || x.Status == sale.Cancelled):
		out.Payment = w.say(reason.New("reply/refund", reason.Amount{N: -due, Unit: x.Unit})) + "."
	case !out.Final || x.Status == sale.Cancelled || x.Amount == 0:
	case due == 0:
		out.Payment = w.say(reason.New("reply/paid")) + "."
	case x.Paid > 0:
		out.Payment = w.say(reason.New("reply/rest", reason.Amount{N: due, Unit: x.Unit})) + ". " + w.payment(x)
	default:
		out.Payment = w.payment(x)
	}
}

// UpdateLetter words the email about a change of a sale. The result is false if the committed sale is at another stage.
func (v *View) UpdateLetter(u customer.Update) (customer.Letter, bool) {
	x, _ := v.State.Minuted.Sales.BySource(u.ID)
	w := newReplyWriter(v, desk.Request{ID: u.ID, Language: u.Language, Receipt: u.Receipt})
	reply := w.reply(x, cmp.Or(w.openingFor(x), reason.New("reply/changed")))
	return customer.Letter{ID: u.ID, To: u.To, Subject: reply.Subject, Body: reply.Body},
		desk.SaleStage(v.State.Minuted, u.ID) == u.Stage
}
