package api

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/sale"
	"coop/crdt/text"
	"coop/node/desk"
	"coop/node/zone"
	"coop/ui/words"
)

// replyWriter words the answer to a customer, in their language and the co-op's time zone.
type replyWriter struct {
	*View
	zone *time.Location
}

// writeReply returns the confirmation of a request's sale, or else a refusal. It repeats nothing that the customer
// typed, because anyone can enter another person's address.
func writeReply(v *View, r desk.Request) desk.Reply {
	front, _ := v.State.Sales.Storefront()
	language := words.LanguageByTag(cmp.Or(r.Language, front.Details.Language, v.language.Tag))
	local := cmp.Or(zone.Find(v.State.People.Bylaws.Text(member.TimeZone)), time.UTC)
	w := replyWriter{ViewOf(v.Desk, words.Speaker{Language: language.In(local)}), local}
	shop := cmp.Or(front.Details.Name, v.State.People.Name)
	x, sold := v.State.Sales.BySource(r.ID)
	parts := []string{w.say(reason.New("reply/declined")) + "."}
	if sold && x.Status != sale.Cancelled {
		parts = []string{w.say(reason.New("reply/confirmed")) + ".", w.goods(x), w.payment(x), front.Details.Pickup}
	}
	parts = slices.DeleteFunc(append(parts, shop+"\n"+front.Details.Contact), func(s string) bool { return s == "" })
	return desk.Reply{
		State: desk.ReplyPending, Declined: !sold, Amount: x.Amount, Subject: w.say(reason.New("reply/subject", shop)),
		Body: strings.TrimSpace(strings.Join(parts, "\n\n")) + "\n",
	}
}

func (w replyWriter) say(r *reason.Reason) string { return heading(w.speaker, r) }

func (w replyWriter) moment(at time.Time) string { return at.In(w.zone).Format("2006-01-02 15:04") }

func (w replyWriter) goods(x sale.Sale) string {
	var lines []string
	for _, sold := range x.Lines {
		l, times := w.saleLine(sold), " × "
		if l.Weighed {
			times = " kg "
		}
		lines = append(lines, w.language.Number(l.Quantity)+times+l.Title)
		if l.From != nil && l.Until != nil {
			lines = append(lines, "  "+w.moment(*l.From)+" – "+w.moment(*l.Until))
		}
		if at := w.State.Orders.PlanOf(sold.Goods.Order).Pickup; at != 0 {
			lines = append(lines, "  "+w.say(reason.New("reply/pickup", w.moment(time.UnixMilli(at)))))
		}
	}
	total := reason.New("reply/total", reason.Amount{N: x.Amount, Unit: x.Unit})
	return strings.Join(append(lines, w.say(total)), "\n")
}

func (w replyWriter) payment(x sale.Sale) string {
	reference := desk.SaleReference(x.Source)
	for _, a := range desk.BankAccounts(w.State) {
		if d := w.BankDetails(a.Details); a.Unit == x.Unit && d.IBAN != "" {
			return w.say(reason.New("reply/transfer", reference)) + ":\n" +
				strings.TrimSpace(text.Line(d.Holder)+"\n"+text.Line(d.IBAN)+"\n"+text.Line(d.BIC))
		}
	}
	return w.say(reason.New("reply/cash", reference)) + "."
}
