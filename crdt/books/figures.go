package books

import (
	"cmp"

	"coop/crdt/ledger"
	"coop/crdt/record"
)

// FiguresKey identifies one account in one period.
type FiguresKey struct {
	_       struct{} `cbor:",toarray"`
	Period  PeriodNumber
	Account ledger.AccountKey
}

// Compare orders keys by period, then by account.
func (k FiguresKey) Compare(o FiguresKey) int {
	return cmp.Or(k.Period.Compare(o.Period), k.Account.Compare(o.Account))
}

// Figures sums up one account's entries in one period. Amounts are in minor units.
type Figures struct {
	_                struct{} `cbor:",toarray"`
	Opening, Closing int64
	In, Out          int64 // the sums of the credits and of the debits; neither is negative
	Lowest, Highest  int64 // the extremes of the balance, including the opening one
	Received         int64 // payments from people, less the refunds that the owner made to people
	Purchases        int64 // payments for orders and shelf goods, less their refunds
	Deals            int64 // payments for deals, less their refunds
	FirstEntry       uint64
	EndEntry         uint64 // the number of the first entry of the next period

	oldest ledger.Number // the lowest number of the entries' payments; not stored
}

// Running returns an account's figures for the entries since the last period closed. The first period
// includes everything since the founding.
func (e Env) Running(k ledger.AccountKey) Figures {
	last, ok := e.Books.Figures.Get(FiguresKey{Period: e.Books.Closed(), Account: k})
	opening := last.Closing
	if !ok {
		opening = e.foundingBalance(k)
	}
	f := Figures{
		Opening: opening, Closing: opening, Lowest: opening, Highest: opening,
		FirstEntry: last.EndEntry, EndEntry: last.EndEntry,
	}
	e.addEntries(&f, k)
	return f
}

// foundingBalance returns an account's balance before its first entry.
func (e Env) foundingBalance(k ledger.AccountKey) int64 {
	if first, ok := e.Ledger.Entries.Get(ledger.EntryKey{Account: k}); ok {
		return first.Balance - first.Change
	}
	return e.Ledger.Account(k).Balance
}

// addEntries adds the entries that f does not include yet.
func (e Env) addEntries(f *Figures, k ledger.AccountKey) {
	for entry, p := range e.Ledger.Statement(k, f.EndEntry) {
		if f.EndEntry == f.FirstEntry || p.Number < f.oldest {
			f.oldest = p.Number
		}
		f.EndEntry++
		f.Closing, f.Lowest, f.Highest = entry.Balance, min(f.Lowest, entry.Balance), max(f.Highest, entry.Balance)
		f.In, f.Out = addCapped(f.In, max(entry.Change, 0)), addCapped(f.Out, max(-entry.Change, 0))
		label := e.label(p.ID)
		f.Received = addCapped(f.Received, e.receipt(entry, p, label))
		if weight := e.weightOf(f, entry, p, label); weight != nil {
			*weight = addCapped(*weight, -entry.Change)
		}
	}
}

// receipt returns what an entry adds to [Figures.Received].
func (e Env) receipt(entry ledger.Entry, p ledger.Payment, label string) int64 {
	refund := p.Reverses != (record.ID{})
	if entry.Change > 0 == refund || label == LabelAdjustment || label == LabelEstate ||
		!e.People.Members.Has(p.To) || !e.People.Members.Has(p.From) {
		return 0
	}
	return entry.Change
}

// weightOf returns the dividend weight in f that an entry counts towards, or nil. Only the buyer's side of a
// purchase or its refund counts.
func (e Env) weightOf(f *Figures, entry ledger.Entry, p ledger.Payment, label string) *int64 {
	byBuyer := entry.Change < 0
	if p.Reverses != (record.ID{}) {
		label, byBuyer = e.label(p.Reverses), !byBuyer
	}
	switch {
	case byBuyer && (label == "order/charge" || label == "shelf/take"),
		!byBuyer && (label == "order/refund" || label == "shelf/refund"):
		return &f.Purchases
	case byBuyer && label == "deal/payment":
		return &f.Deals
	}
	return nil
}

// maxSum bounds the magnitude of the sums in [Figures].
const maxSum = 1 << 61

// addCapped returns a+b, limited to ±maxSum. Neither may exceed that.
func addCapped(a, b int64) int64 { return min(max(a+b, -maxSum), maxSum) }

// label returns the label of a derived payment, or "".
func (e Env) label(payment record.ID) string {
	label, _ := e.Ledger.Labels.Get(payment)
	return label
}
