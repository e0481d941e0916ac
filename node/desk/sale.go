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

// SaleSubject is the [Subject] of the storefront and its sales.
var SaleSubject = Subject{
	Tasks: []taskSource{
		{Kind: TaskRequest, Find: (*View).requestTasks},
		{Kind: TaskRefundSale, Find: (*View).refundSaleTasks},
		{Kind: TaskUnpaidSale, Find: (*View).unpaidSaleTasks},
		{Kind: TaskSaleDay, Find: (*View).saleDayTasks},
	},
	Kinds:           []itemKind{{Name: "sale", Reminders: reminder.Other}},
	Identify:        identifySale,
	Searchable:      searchableSaleIDs,
	ComingDates:     comingSaleDates,
	DescribeRecord:  describeSaleRecord,
	DescribePayment: describeSalePayment,
	Notify:          notifyOfSale,
}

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
func (v *View) SaleWarnings(x sale.Sale) (all []*reason.Reason) {
	bill, billed := v.State.Sales.BillOf(x.ID)
	outlook := NewOutlook(&v.State.Acts)
	for i, l := range x.Lines {
		o, ok := v.State.Orders.Orders.Get(l.Goods.Order)
		if !ok || x.Status != sale.Open {
			continue
		}
		l.Name = WithSize(l.Name, SizeOf(v.State, l.Goods))
		if (billed && bill.Lines[i].Quantity == 0 && l.Goods.Quantity > 0) || (!billed && v.fallsShort(o, l)) {
			all = append(all, reason.New("sale/undelivered", l.Name, o.Title))
		} else if _, short := outlook.Expected(x, i); short {
			all = append(all, reason.New("sale/waiting-list", l.Name))
		}
	}
	return all
}

func (v *View) fallsShort(o order.Order, l sale.Line) bool {
	if !o.Status.Final() {
		lot := v.State.Orders.Demand(o).Lots[l.Article]
		return lot.Delivered < lot.Promised
	}
	left := v.State.Orders.ForCustomers(o.ID, l.Article)
	for _, x := range latestSales(v.State.Sales.Of(o.ID)) {
		for _, other := range x.Lines {
			if x.Status != sale.Cancelled && other.Goods.Order == o.ID && other.Article == l.Article {
				left -= other.Goods.Quantity
			}
		}
	}
	return o.Status != order.Settled || left < 0
}

// PaidByCustomers returns how much of an order's goods its customers have paid for so far, in minor units.
func (v *View) PaidByCustomers(id record.ID) (paid int64) {
	for _, x := range latestSales(v.State.Sales.Of(id)) {
		var value int64
		for _, l := range x.Lines {
			if l.Goods.Order == id && x.Status != sale.Cancelled {
				value += l.Value
			}
		}
		if bill, billed := v.State.Sales.BillOf(x.ID); billed {
			paid += max(0, min(value, x.Paid-bill.Covered))
		}
	}
	return paid
}

func latestSales(all iter.Seq[sale.Sale]) []sale.Sale {
	return slices.Collect(firstOf(all, maxSalesScanned))
}

// BookedSales returns the recent sales in which a customer booked one of the user's listings, newest first.
func (v *View) BookedSales() []sale.Sale {
	return slices.DeleteFunc(latestSales(v.State.Sales.Of(record.ID{})), func(x sale.Sale) bool {
		return x.Payee != v.Me.ID || !slices.ContainsFunc(x.Lines, func(l sale.Line) bool { return l.Goods.From != 0 })
	})
}

func identifySale(s *coop.State, id record.ID) Item {
	x, ok := s.Sales.Sales.Get(id)
	if !ok {
		return Item{}
	}
	var names []string
	for _, l := range x.Lines {
		names = append(names, WithSize(SaleLineTitle(s, l), SizeOf(s, l.Goods)))
	}
	return Item{Kind: "sale", ID: id, Title: excerpt(SaleReference(x.Source) + ": " + strings.Join(names, ", "))}
}

func comingSaleDates(v *View) (all []UpcomingDate) {
	for _, x := range v.BookedSales() {
		for _, l := range x.Lines {
			if x.Status == sale.Open && l.Goods.Until > v.Now.UnixMilli() {
				all = append(all, dateOf("booking", l.Goods.From, Item{"sale", x.ID, SaleLineTitle(v.State, l)}))
			}
		}
	}
	return all
}

func searchableSaleIDs(v *View) (ids []record.ID) {
	for _, x := range latestSales(v.State.Sales.Of(record.ID{})) {
		ids = append(ids, x.ID)
	}
	return ids
}

func (v *View) refundSaleTasks() (list TaskList) {
	if !v.Me.Holds(member.Treasurer) {
		return list
	}
	for _, x := range latestSales(v.State.Sales.Unfinished()) {
		if x.Due() >= 0 || !v.State.Sales.IsFinal(x) {
			continue
		}
		if due := StillDue(v.State, x); due < 0 {
			what := reason.New("task/refund-sale", reason.Amount{N: -due, Unit: x.Unit}, SaleReference(x.Source))
			key := dismissKey(TaskRefundSale, x.ID, due)
			list.add(Task{What: what, About: x.ID, Dismiss: key})
		}
	}
	return list
}

func (v *View) unpaidSaleTasks() (list TaskList) {
	before := v.Now.AddDate(0, 0, -unpaidSaleDays).UnixMilli()
	for _, x := range latestSales(v.State.Sales.Unfinished()) {
		if x.By != v.Me.ID || x.Due() <= 0 || x.Time >= before || !v.State.Sales.IsFinal(x) {
			continue
		}
		if due := StillDue(v.State, x); due > 0 {
			what := reason.New("task/unpaid-sale", reason.Amount{N: due, Unit: x.Unit}, SaleReference(x.Source))
			list.add(Task{What: what, About: x.ID, Dismiss: dismissKey(TaskUnpaidSale, x.ID)})
		}
	}
	return list
}

func describeSalePayment(v *View, p ledger.Payment, label string) *reason.Reason {
	if v.State.Sales.Sales.Len() == 0 || (label != bank.LabelLine && label != bank.LabelReassigned) {
		return nil
	}
	l, _ := v.State.Bank.LineOf(p.ID)
	switch x, ok := v.State.Sales.Sales.Get(v.State.Bank.PurposeOf(l.Key).Sale); {
	case !ok:
		return nil
	case l.Amount < 0:
		return reason.New("sale/for-refund", SaleReference(x.Source))
	default:
		return reason.New("sale/for-payment", SaleReference(x.Source))
	}
}

func describeSaleRecord(_ *View, r *record.Record) *reason.Reason {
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

// notifyOfSale tells everyone of corrections to the storefront. It tells a sale's author when someone else changes
// or cancels it and, if it sold the co-op's goods, the treasurers too.
func notifyOfSale(r *notifier, n Notification, kind string, ref history.Ref) {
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
func (r *notifier) readSaleLine(n Notification, k bank.Key, x sale.Sale) {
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
