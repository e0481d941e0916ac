package desk

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/order"
	"coop/crdt/rules/sale"
	"coop/node/format/statement"
	"coop/node/reminder"
)

// The kinds of tasks about sales.
const (
	TaskRefundSale TaskKind = "refund-sale" // give a customer their money back
	TaskUnpaidSale TaskKind = "unpaid-sale" // remind a customer who has not paid, or cancel their sale
)

const (
	maxSalesScanned = 1000 // by tasks, search and calendars
	unpaidSaleDays  = 14   // after which the seller is reminded
)

// saleSubject is the [subject] of the storefront and its sales.
type saleSubject struct{ noSubject }

// SaleReference returns the ISO 11649 reference with which the customer of a request pays.
func SaleReference(source record.ID) string {
	return statement.CreditorReference(string(sale.CodeOf(source)))
}

// ReferencedSale returns the only sale whose reference a line of a bank statement has.
func ReferencedSale(s *coop.State, l statement.Line) (found sale.Sale, ok bool) {
	if s.Sales.Sales.Len() == 0 {
		return found, false
	}
	for _, code := range l.References(sale.CodeLen) {
		if x, known := s.Sales.ByCode(sale.Code(code)); known && ok && x.ID != found.ID {
			return sale.Sale{}, false
		} else if known {
			found, ok = x, true
		}
	}
	return found, ok
}

// FindSale returns the sale that has typed as its reference, or whose ID starts with it.
func FindSale(s *coop.State, typed string) (sale.Sale, error) {
	if x, ok := ReferencedSale(s, statement.Line{Reference: typed}); ok {
		return x, nil
	}
	return findRow(s.Sales.Sales, typed, reason.New("sale/none", typed))
}

// SaleLineTitle names the goods of a line. For a listing that was erased, it is the start of its ID.
func SaleLineTitle(s *coop.State, l sale.Line) string {
	listed, _ := s.Listings.Get(l.Goods.Listing)
	return cmp.Or(l.Name, listed.Title, l.Goods.Listing.Short())
}

// SaleWarnings lists the articles of an open sale that their order will not supply to all customers.
func (d *Desk) SaleWarnings(x sale.Sale) (all []*reason.Reason) {
	bill, billed := d.State.Sales.BillOf(x.ID)
	outlook := NewOutlook(&d.State.Acts)
	for i, l := range x.Lines {
		o, ok := d.State.Orders.Orders.Get(l.Goods.Order)
		if !ok || x.Status != sale.Open {
			continue
		}
		l.Name = WithSize(l.Name, SizeOf(d.State, l.Goods))
		if (billed && bill.Lines[i].Quantity == 0 && l.Goods.Quantity > 0) || (!billed && d.fallsShort(o, l)) {
			all = append(all, reason.New("sale/undelivered", l.Name, o.Title))
		} else if _, short := outlook.Expected(x, i); short {
			all = append(all, reason.New("sale/waiting-list", l.Name))
		}
	}
	return all
}

func (d *Desk) fallsShort(o order.Order, l sale.Line) bool {
	if !o.Status.Final() {
		lot := d.State.Orders.Demand(o).Lots[l.Article]
		return lot.Delivered < lot.Promised
	}
	left := d.State.Orders.ForCustomers(o.ID, l.Article)
	for _, x := range latestSales(d.State.Sales.Of(o.ID)) {
		for _, other := range x.Lines {
			if x.Status != sale.Cancelled && other.Goods.Order == o.ID && other.Article == l.Article {
				left -= other.Goods.Quantity
			}
		}
	}
	return o.Status != order.Settled || left < 0
}

// PaidByCustomers returns how much of an order's goods its customers have paid for so far, in minor units.
func (d *Desk) PaidByCustomers(id record.ID) (paid int64) {
	for _, x := range latestSales(d.State.Sales.Of(id)) {
		var value int64
		for _, l := range x.Lines {
			if l.Goods.Order == id && x.Status != sale.Cancelled {
				value += l.Value
			}
		}
		if bill, billed := d.State.Sales.BillOf(x.ID); billed {
			paid += max(0, min(value, x.Paid-bill.Covered))
		}
	}
	return paid
}

func latestSales(all iter.Seq[sale.Sale]) []sale.Sale {
	return slices.Collect(firstOf(all, maxSalesScanned))
}

// BookedSales returns the recent sales in which a customer booked one of the user's listings, newest first.
func (d *Desk) BookedSales() []sale.Sale {
	return slices.DeleteFunc(latestSales(d.State.Sales.Of(record.ID{})), func(x sale.Sale) bool {
		return x.Payee != d.Me.ID || !slices.ContainsFunc(x.Lines, func(l sale.Line) bool { return l.Goods.From != 0 })
	})
}

func (saleSubject) identify(s *coop.State, id record.ID) Thing {
	x, ok := s.Sales.Sales.Get(id)
	if !ok {
		return Thing{}
	}
	var names []string
	for _, l := range x.Lines {
		names = append(names, WithSize(SaleLineTitle(s, l), SizeOf(s, l.Goods)))
	}
	return Thing{Kind: "sale", ID: id, Title: excerpt(SaleReference(x.Source) + ": " + strings.Join(names, ", "))}
}

func (saleSubject) kinds() []thingKind { return []thingKind{{"sale", "", reminder.Other}} }

func (saleSubject) comingDates(d *Desk) (all []UpcomingDate) {
	for _, x := range d.BookedSales() {
		for _, l := range x.Lines {
			if x.Status == sale.Open && l.Goods.Until > d.Now.UnixMilli() {
				all = append(all, dateOf("booking", l.Goods.From, Thing{"sale", x.ID, SaleLineTitle(d.State, l)}))
			}
		}
	}
	return all
}

func (saleSubject) searchable(d *Desk) (ids []record.ID) {
	for _, x := range latestSales(d.State.Sales.Of(record.ID{})) {
		ids = append(ids, x.ID)
	}
	return ids
}

func (saleSubject) taskSources() []taskSource {
	return []taskSource{
		{TaskRequest, (*Desk).requestTasks}, {TaskRefundSale, (*Desk).refundSaleTasks},
		{TaskUnpaidSale, (*Desk).unpaidSaleTasks}, {TaskSaleDay, (*Desk).saleDayTasks},
	}
}

func (d *Desk) refundSaleTasks() (list TaskList) {
	if !d.Me.Holds(member.Treasurer) {
		return list
	}
	for _, x := range latestSales(d.State.Sales.Unfinished()) {
		if x.Due() >= 0 || !d.State.Sales.IsFinal(x) {
			continue
		}
		if due := StillDue(d.State, x); due < 0 {
			what := reason.New("task/refund-sale", reason.Amount{N: -due, Unit: x.Unit}, SaleReference(x.Source))
			key := dismissKey(TaskRefundSale, x.ID, due)
			list.add(Task{What: what, About: x.ID, Dismiss: key})
		}
	}
	return list
}

func (d *Desk) unpaidSaleTasks() (list TaskList) {
	before := d.Now.AddDate(0, 0, -unpaidSaleDays).UnixMilli()
	for _, x := range latestSales(d.State.Sales.Unfinished()) {
		if x.By != d.Me.ID || x.Due() <= 0 || x.Time >= before || !d.State.Sales.IsFinal(x) {
			continue
		}
		if due := StillDue(d.State, x); due > 0 {
			what := reason.New("task/unpaid-sale", reason.Amount{N: due, Unit: x.Unit}, SaleReference(x.Source))
			list.add(Task{What: what, About: x.ID, Dismiss: dismissKey(TaskUnpaidSale, x.ID)})
		}
	}
	return list
}

func (saleSubject) describePayment(d *Desk, p ledger.Payment, label string) *reason.Reason {
	if d.State.Sales.Sales.Len() == 0 || (label != bank.LabelLine && label != bank.LabelReassigned) {
		return nil
	}
	l, _ := d.State.Bank.LineOf(p.ID)
	switch x, ok := d.State.Sales.Sales.Get(d.State.Bank.PurposeOf(l.Key).Sale); {
	case !ok:
		return nil
	case l.Amount < 0:
		return reason.New("sale/for-refund", SaleReference(x.Source))
	default:
		return reason.New("sale/for-payment", SaleReference(x.Source))
	}
}

func (saleSubject) describeRecord(_ *Desk, r *record.Record) *reason.Reason {
	switch r.Kind {
	case sale.KindEdit:
		return reason.New("record/storefront-edit")
	case sale.KindPublish:
		if b, _ := decodeFields[sale.PublishBody](r); b.Public {
			return reason.New("record/listings-public")
		}
		return reason.New("record/listings-private")
	case sale.KindOpen:
		b, _ := decodeFields[sale.OpenBody](r)
		return reason.New("record/sale-open", SaleReference(b.Source))
	case sale.KindReprice:
		b, _ := decodeFields[sale.RepriceBody](r)
		return reason.New("record/sale-reprice", b.Sale.Short())
	case sale.KindHandOver:
		b, _ := decodeFields[sale.HandOverBody](r)
		if b.Undo {
			return reason.New("record/sale-reopen", b.Sale.Short())
		}
		return reason.New("record/sale-complete", b.Sale.Short())
	case sale.KindClose:
		b, _ := decodeFields[sale.CloseBody](r)
		if b.Cancelled {
			return reason.New("record/sale-cancel", b.Sale.Short())
		}
		return reason.New("record/sale-complete", b.Sale.Short())
	}
	return nil
}

// readNews tells everyone of corrections to the storefront. It tells a sale's author when someone else changes or
// cancels it and, if it sold the co-op's goods, the treasurers too.
func (saleSubject) readNews(r *newsReader, n News, kind string, ref history.Ref) {
	ours := kind == sale.KindEdit || kind == sale.KindReprice || kind == sale.KindClose
	if !ours || n.by == r.Me.ID || r.State.Acts.Problems.Has(n.ID) || n.Time.UnixMilli() <= r.Me.Since {
		return
	}
	var x sale.Sale
	var what *reason.Reason
	switch kind {
	case sale.KindEdit:
		r.notify(n, WhyYours, n.by, reason.New("news/storefront-edit", n.by))
	case sale.KindReprice:
		b, _ := decodeFields[sale.RepriceBody](r.Load(ref))
		x, _ = r.State.Sales.Sales.Get(b.Sale)
		what = reason.New("news/sale-reprice", n.by, SaleReference(x.Source), reason.Amount{N: b.Amount, Unit: x.Unit})
	default:
		if b, _ := decodeFields[sale.CloseBody](r.Load(ref)); b.Cancelled {
			x, _ = r.State.Sales.Sales.Get(b.Sale)
			what = reason.New("news/sale-cancel", n.by, SaleReference(x.Source))
		}
	}
	switch {
	case x.ID == record.ID{}:
	case x.By == r.Me.ID:
		r.notify(n, WhyYours, x.ID, what)
	case !x.Own && r.Me.Holds(member.Treasurer):
		r.notify(n, WhyTreasurer, x.ID, what)
	}
}

// readSaleLine tells a seller of a payment or refund, if the record n posted one of its payments.
func (r *newsReader) readSaleLine(n News, k bank.Key, x sale.Sale) {
	sum := reason.Amount{N: k.Magnitude(), Unit: x.Unit}
	what := reason.New("news/sale-paid", sum, SaleReference(x.Source))
	if k.Amount < 0 {
		what = reason.New("news/sale-refunded", sum, SaleReference(x.Source))
	}
	posted := func(id record.ID) bool { _, ok := r.postedBy(n, id); return ok }
	if slices.ContainsFunc(r.State.Bank.PaymentsOf(k), posted) {
		r.notify(n, WhyAccount, x.ID, what)
	}
}

// SalePurpose returns what a line of this magnitude says if it names a sale. Its counter-account is the payee.
func SalePurpose(x sale.Sale, magnitude int64) bank.Purpose {
	if x.Own {
		return bank.Purpose{Sale: x.ID}
	}
	return bank.Purpose{Sale: x.ID, Split: category.Whole(category.Sales, magnitude)}
}

// WaitingForSale returns the bank and cash lines that name a sale and lack their second signature.
func WaitingForSale(s *coop.State, id record.ID) (all []bank.Key) {
	for k, versions := range s.Bank.Waiting.All() {
		names := func(v bank.Version) bool { return s.Bank.SignedPurpose(k, v.By).Sale == id }
		if slices.ContainsFunc(versions, names) {
			all = append(all, k)
		}
	}
	return all
}

// StillDue returns what a customer has to pay once the lines of [WaitingForSale] and the waiting corrections are
// confirmed. It is negative for a refund.
func StillDue(s *coop.State, x sale.Sale) int64 {
	due := x.Due()
	for _, k := range WaitingForSale(s, x.ID) {
		due -= k.Amount
	}
	return due - movingToSale(s, x.ID)
}

// movingToSale sums the posted lines that one signer has assigned to a sale, less those moving to another.
func movingToSale(s *coop.State, id record.ID) (sum int64) {
	for k, versions := range s.Bank.Reassigning.All() {
		names := func(v bank.Version) bool { return s.Bank.SignedPurpose(k, v.By).Sale == id }
		if slices.ContainsFunc(versions, names) {
			sum += k.Amount
		}
	}
	for c := range s.Bank.OpenCorrections() {
		l, _ := s.Bank.LineOf(c.Change.Target)
		switch was, is := c.Was.Sale == id, c.Change.Purpose.Sale == id; {
		case is && !was && !s.Bank.Reassigning.Has(l.Key):
			sum += l.Amount
		case was && !is && c.Change.Purpose.ForSale():
			sum -= l.Amount
		}
	}
	return sum
}
