package ordersapi

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/sale"
	"coop/crdt/text"
	"coop/node/service/accounts"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/words"
)

// replyWriter words the answer to a customer, in their language and the co-op's time zone.
type replyWriter struct {
	*api.Presenter
	zone    *time.Location
	request view.CustomerRequest
}

func newReplyWriter(pr *api.Presenter, r view.CustomerRequest) replyWriter {
	front, _ := pr.State.Sales.Storefront()
	language := words.LanguageByTag(cmp.Or(r.Language, front.Details.Language, pr.Language.Tag))
	local := view.ZoneOf(pr.State.People)
	return replyWriter{api.NewPresenter(pr.View, words.Speaker{Language: language.In(local)}), local, r}
}

// writeReply returns the confirmation of a request's sale, or else a refusal. It repeats nothing that the customer
// typed, because anyone can enter another person's address.
func writeReply(pr *api.Presenter, r view.CustomerRequest) view.Reply {
	if r.Cancels != (record.ID{}) { // the customer hears of it through their first request
		return view.Reply{State: view.ReplyPending, Declined: true}
	}
	w := newReplyWriter(pr, r)
	x, _ := pr.State.Sales.BySource(r.ID)
	return w.reply(x, cmp.Or(w.openingFor(x), reason.New("reply/confirmed")))
}

// openingFor returns the first sentence about a sale that does not exist or has come to nothing, and nil for any other.
func (w replyWriter) openingFor(x sale.Sale) *reason.Reason {
	switch {
	case x.Status == "", w.getsNothing(x):
		return reason.New("reply/declined")
	case x.Status == sale.Cancelled:
		return reason.New("reply/cancelled")
	}
	return nil
}

func (w replyWriter) reply(x sale.Sale, opening *reason.Reason) view.Reply {
	front, _ := w.State.Sales.Storefront()
	parts := []string{w.say(opening) + "."}
	var receipt PublicReceipt
	switch w.addSale(&receipt, x, w.request.Items); x.Status {
	case "": // one of several days may be declined
		for _, item := range w.request.Items {
			x.Lines = append(x.Lines, sale.Line{Goods: sale.Goods{Order: item.Seen.Order}})
		}
		parts = append(parts, w.pickups(x)...)
	case sale.Cancelled:
		goods := api.AppendEach(nil, x.Lines, func(l sale.Line) string {
			return presentSaleLine(w.Presenter, l).Name()
		})
		parts = append(parts, strings.Join(goods, ", "), strings.Join(w.pickups(x), "\n"), receipt.Payment)
	case sale.Open, sale.Completed:
		if !receipt.Final && !receipt.Advance {
			receipt.Payment = w.say(reason.New("reply/estimate")) + ". " +
				cmp.Or(receipt.Payment, w.say(reason.New("reply/not-final"))+".")
		}
		parts = append(parts, w.goods(x, receipt), receipt.Payment, front.Details.Pickup)
	}
	return view.Reply{
		State: view.ReplyPending, Declined: x.Status == "", Amount: x.Amount,
		Stage:   sales.NewOutlook(&w.State.Acts).Stage(x.Source),
		Subject: w.say(reason.New("reply/subject", w.shopName())),
		Body:    w.letterBody(parts, w.say(reason.New("reply/link"))+":"),
	}
}

// shopName returns the name under which customers know the co-op.
func (w replyWriter) shopName() string {
	front, _ := w.State.Sales.Storefront()
	return cmp.Or(front.Details.Name, w.State.People.Name)
}

// letterBody ends some paragraphs with the customer's link and the co-op's signature. It skips empty ones.
func (w replyWriter) letterBody(paragraphs []string, linkLabel string) string {
	if link := w.link(); link != "" {
		paragraphs = append(paragraphs, linkLabel+"\n"+link)
	}
	front, _ := w.State.Sales.Storefront()
	paragraphs = append(paragraphs, w.shopName()+"\n"+front.Details.Contact)
	return strings.TrimSpace(strings.Join(nonEmpty(paragraphs...), "\n\n")) + "\n"
}

// link returns the address of the customer's receipt, or "".
func (w replyWriter) link() string {
	front, _ := w.State.Sales.Storefront()
	if key := w.request.Receipt; front.Address != "" && receiptKey().MatchString(key) {
		return front.Address + "/receipt?key=" + key
	}
	return ""
}

// receiptKey keeps a host or a seller from putting other text into an email.
var receiptKey = lazy.Regexp(`^[A-Z2-7]{26}$`)

func (w replyWriter) say(r *reason.Reason) string { return api.Heading(w.Speaker, r) }

func (w replyWriter) moment(at time.Time) string {
	if w.zone == time.UTC {
		return at.UTC().Format("2006-01-02 15:04 UTC")
	}
	return at.In(w.zone).Format("2006-01-02 15:04")
}

func (w replyWriter) period(from, until time.Time) string {
	return w.moment(from) + " – " + w.moment(until)
}

func (w replyWriter) goods(x sale.Sale, r PublicReceipt) string {
	var lines []string
	for i, l := range r.Lines {
		if i >= len(x.Lines) && l.Charge != "" { // a correction
			l.Goods += ": " + l.Charge
		}
		lines = append(lines, l.Goods)
		if l.Period != "" {
			lines = append(lines, "  "+l.Period)
		}
		if l.Warning != "" {
			lines = append(lines, "  "+l.Warning)
		} else if missing := w.missing(x, i); missing != nil {
			lines = append(lines, "  "+w.say(missing))
		}
	}
	if r.Other != "" {
		lines = append(lines, r.OtherText+": "+r.Other)
	}
	if x.Invoiced() {
		return strings.Join(lines, "\n")
	}
	total := w.say(reason.New("reply/total", reason.Amount{N: x.Amount, Unit: x.Unit}))
	return strings.Join(slices.Concat(lines, []string{total}, w.pickups(x)), "\n")
}

// missing says how much less than ordered a line of x gets, or returns nil. A portion may be a little light.
func (w replyWriter) missing(x sale.Sale, line int) *reason.Reason {
	const lightParts = 10
	bill, _ := w.State.Sales.BillOf(x.ID)
	if line >= min(len(x.Lines), len(bill.Lines)) {
		return nil
	}
	g := x.Lines[line].Goods
	short := g.Quantity - bill.Lines[line].Quantity
	if g.Order == (record.ID{}) || short <= 0 || (g.Per != 1 && short*lightParts <= g.Quantity) {
		return nil
	}
	return reason.New("reply/missing", w.quantity(g.Per, short)+" "+presentSaleLine(w.Presenter, x.Lines[line]).Name(),
		strings.TrimSuffix(w.quantity(g.Per, g.Quantity), " ×"))
}

func (w replyWriter) pickups(x sale.Sale) (pickups []string) {
	for _, l := range x.Lines {
		if at := w.State.Orders.PlanOf(l.Goods.Order).Pickup; at != 0 {
			line := w.say(reason.New("reply/pickup", w.moment(time.UnixMilli(at))))
			o, _ := w.State.Orders.Orders.Get(l.Goods.Order)
			if place := orders.PickupPlace(&w.State.Acts, o); place != "" {
				line += " · " + text.Line(place)
			}
			pickups = append(pickups, line)
		}
	}
	slices.Sort(pickups)
	return slices.Compact(pickups)
}

// payment says how to pay for x, at the pickup or in advance.
func (w replyWriter) payment(x sale.Sale, advance bool) string {
	reference := view.SaleReference(x.Source)
	transfer := reason.New("reply/transfer", reference)
	if advance {
		transfer = reason.New("reply/transfer-now", reference)
	}
	for _, a := range accounts.BankAccounts(w.State) {
		if d := accounts.BankDetailsOf(w.Presenter.View, a.Details); a.Unit == x.Unit && d.IBAN != "" {
			return w.say(transfer) + ":\n" +
				strings.TrimSpace(text.Line(d.Holder)+"\n"+text.Line(d.IBAN)+"\n"+text.Line(d.BIC))
		}
	}
	return w.say(reason.New("reply/cash", reference)) + "."
}
