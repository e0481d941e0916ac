package report

import (
	"cmp"
	"iter"
	"slices"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/order"
	"coop/crdt/rules/year"
	"coop/crdt/table"
)

// Entry is a payment or a dated entry, as the [Books] have it.
type Entry struct {
	ID record.ID
	year.Date
	Amount   int64
	Payment  *ledger.Payment // nil for an entry between categories
	Label    string          // see [ledger.Derived]
	Document record.ID       // its description and files, or zero
	Postings []Posting       // they add up to zero; there are none if a reversal cancelled it
}

// datedPayment is the part of an [Entry] that is needed to sort it.
type datedPayment struct {
	*ledger.Payment
	year.Date
}

func (p datedPayment) compare(o datedPayment) int {
	return cmp.Or(cmp.Compare(p.Counts, o.Counts), p.Number.Compare(o.Number))
}

func (b Books) paymentEntry(p datedPayment) Entry {
	booking, _ := b.acts.Bank.Bookings.Get(p.ID)
	e := Entry{ID: p.ID, Date: p.Date, Amount: p.Amount, Payment: p.Payment, Document: booking.Document}
	e.Label, _ = b.acts.Ledger.Labels.Get(p.ID)
	add := func(f year.Flow, amount int64) {
		f.From, f.To = b.sidesOf(*p.Payment) // a flow does not tell people apart
		for _, side := range b.postings(f, amount) {
			same := func(o Posting) bool { return o.Account == side.Account && o.Fund == side.Fund }
			if at := slices.IndexFunc(e.Postings, same); at >= 0 {
				e.Postings[at].Debit += side.Debit
			} else {
				e.Postings = append(e.Postings, side)
			}
		}
	}
	for f, amount := range b.years.FlowsOf(*p.Payment) {
		add(f, amount)
	}
	if e.Postings == nil && !booking.Cancelled() { // it is between two people
		add(year.Flow{}, p.Amount)
	}
	return e
}

// entries iterates over all entries of some months, by the day on which they count.
func (b Books) entries(during year.Year) iter.Seq[Entry] {
	return b.entriesAmong(values(table.Scan(b.acts.Ledger.Payments)), during)
}

// fundEntries iterates over the entries of some days that have a posting of a fund, and may include others. Unlike
// entries, it does not read the whole ledger.
func (b Books) fundEntries(during dayRange) iter.Seq[Entry] {
	months := year.Year{First: year.MonthOf(during.first), Until: year.MonthOf(during.last) + 1}
	candidates := b.paymentsNear(months, func(p Posting) bool { return p.Fund != record.ID{} })
	return func(yield func(Entry) bool) {
		for e := range b.entriesAmong(candidates, months) {
			if during.Contains(e.Counts) && !yield(e) {
				return
			}
		}
	}
}

// entriesAmong is like entries, but looks only at some of the payments. A day's dated entries follow its payments.
func (b Books) entriesAmong(candidates iter.Seq[ledger.Payment], during year.Year) iter.Seq[Entry] {
	var payments []datedPayment
	for p := range candidates {
		if p.Unit != b.unit || p.Status != ledger.StatusAccepted || p.Asked {
			continue
		}
		if date := b.years.DateOf(p); during.Contains(date.Counts) {
			payments = append(payments, datedPayment{new(p), date})
		}
	}
	slices.SortFunc(payments, datedPayment.compare)
	dated := slices.SortedStableFunc(b.datedEntries(during), func(x, y Entry) int {
		return cmp.Compare(x.Counts, y.Counts)
	})
	return func(yield func(Entry) bool) {
		for payments, dated := payments, dated; len(payments)+len(dated) > 0; {
			var e Entry
			if len(dated) == 0 || (len(payments) > 0 && payments[0].Counts <= dated[0].Counts) {
				e, payments = b.paymentEntry(payments[0]), payments[1:]
			} else {
				e, dated = dated[0], dated[1:]
			}
			if !yield(e) {
				return
			}
		}
	}
}

func values[K, V any](rows iter.Seq2[K, V]) iter.Seq[V] {
	return func(yield func(V) bool) { rows(func(_ K, v V) bool { return yield(v) }) }
}

// EntriesOf iterates over the entries behind a figure of a year, oldest first. A sum has none.
func (b Books) EntriesOf(f Figure, y year.Year) iter.Seq[Entry] {
	candidates := b.paymentsNear(y, f.includes)
	if f.Class == Suspense {
		candidates = b.inSuspense()
	} else if f.Class != "" && !f.Class.isFund() {
		candidates = values(b.acts.Ledger.Statement(ledger.AccountKey{Unit: b.unit, Owner: f.Owner}, 0))
	}
	return func(yield func(Entry) bool) {
		if f.IsSum() {
			return
		}
		for e := range b.entriesAmong(candidates, y) {
			if slices.ContainsFunc(e.Postings, f.includes) && !yield(e) {
				return
			}
		}
	}
}

// paymentsNear iterates over the stretches of the ledger that hold the payments of some months with a wanted posting.
func (b Books) paymentsNear(y year.Year, wanted func(Posting) bool) iter.Seq[ledger.Payment] {
	return func(yield func(ledger.Payment) bool) {
		var stretches []year.Total
		for flow, total := range b.acts.Years.Flows(b.unit, y.First, y.Until) {
			if sides := b.postings(flow, total.Amount); slices.ContainsFunc(sides[:], wanted) {
				stretches = append(stretches, total)
			}
		}
		slices.SortFunc(stretches, func(x, y year.Total) int { return x.First.Compare(y.First) })
		var next ledger.Number
		for _, s := range stretches {
			for next = max(next, s.First); next <= s.Last; next++ {
				id, _ := b.acts.Ledger.Numbers.Get(next)
				if p, _ := b.acts.Ledger.Payments.Get(id); !yield(p) {
					return
				}
			}
		}
	}
}

// Receipts returns the documents and photos that prove an entry. For the cost of an order, those are its invoices.
func (e Entry) Receipts(a *coop.Acts) (documents []record.ID, photos []listing.Photo) {
	documents = []record.ID{e.Document}
	switch e.Label {
	case fund.LabelExpense:
		claim, _ := a.Funds.Claims.Get(e.Payment.For)
		photos = claim.Receipts
	case order.LabelSupplier, order.LabelInvoice:
		for v := range a.Invoices.Of(e.Payment.For) {
			documents, photos = append(documents, v.Document), append(photos, v.Photos...)
		}
	}
	return slices.DeleteFunc(documents, func(id record.ID) bool { return id == record.ID{} }), photos
}
